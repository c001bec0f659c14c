// What the articles do beside telling: a first figure can be attacked, the text leads the figures beside
// it, rules can be switched off, and there is a check at the end. Without this script they are text and pictures.

const find = (what, within = document) => within.querySelector(what);
const all = (what, within = document) => within.querySelectorAll(what);
/** Shows numbers in a line that has a place for each. */
const count = (line, ...numbers) => all('b', line).forEach((place, i) => { place.textContent = numbers[i]; });
const whole = number => number.toLocaleString('en');
/** Does something with a figure once it can be asked. One that does not load says so itself. */
const ask = what => customElements.whenDefined('paxos-playground').then(what).catch(() => {});

/** The first figure: what the reader does to it, and what comes of that. */
function attack(figure) {
  const cluster = find('paxos-playground', figure);
  const seen = { crashed: new Set(), lost: new Set(), chosen: new Set() };
  cluster.addEventListener('paxos:event', ({ detail: { event, at, text, value } }) => {
    // What is gone back over is told again.
    seen[event]?.add(value ?? at + text);
    count(find('.tally', figure), seen.crashed.size, seen.lost.size, `${seen.chosen.size}${[...seen.chosen].map(it => ` “${it}”`)}`);
  });
  const harm = {
    crash({ processes }) {
      const up = processes.filter(it => it.up && it.acceptor);
      return up.length ? [{ do: 'crash', process: up[Math.floor(Math.random() * up.length)].name }] : [];
    },
    drop: ({ inFlight }) => inFlight.map(({ id }) => ({ do: 'drop', message: { id } })),
    restart: ({ processes }) => processes.filter(it => !it.up).map(({ name }) => ({ do: 'restart', process: name })),
  };
  find('.acts', figure).addEventListener('click', ({ target }) => {
    const act = harm[target.name];
    if (act) ask(async () => {
      const state = await cluster.state();
      for (const command of act(state)) await cluster.do(command);
      // There is always somebody who tries again.
      if (state.over) await cluster.do({ do: 'propose', process: 'Q', value: 'World' });
      await cluster.play();
    });
  });
  if (!matchMedia('(prefers-reduced-motion: reduce)').matches) cluster.setAttribute('autoplay', '');
  // The playground is much to load for who only opens the page: it comes with the reader's first move.
  for (const move of ['pointermove', 'pointerdown', 'keydown', 'scroll']) {
    addEventListener(move, () => { cluster.hidden = false; }, { once: true, passive: true });
  }
  cluster.addEventListener('paxos:ready', () => find('img', figure)?.remove());
}

/** A figure beside its text goes to the moment of the paragraph that is read, until the reader takes it in hand. */
function lead(told) {
  const figure = find('figure', told);
  let cluster = find('paxos-playground', figure);
  const follows = find('.follows input', figure);
  const steps = [...find('.beats', told).children];
  let here, soon;
  const go = () => {
    clearTimeout(soon);
    // Whoever scrolls past is not followed at every step.
    soon = setTimeout(() => follows.checked && here && ask(() => cluster.seek(here.dataset.at)), 150);
  };
  const read = () => {
    const { top, bottom } = told.getBoundingClientRect();
    // Where there is no room beside the text, the figure is by itself.
    if (bottom < 0 || top > innerHeight || getComputedStyle(figure).position !== 'sticky') return;
    const now = steps.findLast(step => step.getBoundingClientRect().top < innerHeight * 0.6);
    if (now === here) return;
    here?.classList.remove('here');
    now?.classList.add('here');
    here = now;
    go();
  };
  addEventListener('scroll', read, { passive: true });
  // All that is heard of a click into a frame.
  addEventListener('blur', () => setTimeout(() => {
    if (document.activeElement === cluster) follows.checked = false;
  }));
  follows.addEventListener('change', () => {
    if (!follows.checked) return;
    // The reader may have changed what happens in this one.
    const fresh = cluster.cloneNode(true);
    cluster.replaceWith(fresh);
    cluster = fresh;
    go();
  });
}

/** A rule that is switched off is compared with itself. The quorums are no rule: there it is a link to two runs. */
function rule({ target }) {
  const cluster = find('paxos-playground', target.closest('figure'));
  const [one, other] = target.value.split('~');
  if (other) cluster.setAttribute('link', target.checked ? one : target.value);
  else if (target.checked) cluster.removeAttribute('compare');
  else cluster.setAttribute('compare', one);
}

/** What came out of a check, in a sentence: `wrong` is what it looked for, and `right` is said if there is none. */
function verdict({ verdict, steps, vacuous, advice }, wrong, right) {
  if (verdict === 'incomplete') return ['', `The check stopped before it finished. ${advice.join(' ')}`];
  if (verdict === 'violated') return ['wrong', `After ${steps} steps, ${wrong}. This is the shortest counterexample.`];
  return vacuous ? ['', `No violation found, but that proves nothing: ${vacuous}.`] : ['right', right];
}

/** The check at the end. */
function checks(form) {
  const button = find('button', form);
  const name = button.textContent;
  const [said, steps, played] = ['.verdict', '.steps', '.played'].map(it => find(it, form));
  const tell = ({ distinct, depth, seconds }) => count(find('.tally', form), whole(distinct), depth, seconds.toFixed(1));
  let running;

  function play(scenario) {
    const cluster = document.createElement('paxos-playground');
    const inside = Object.assign(document.createElement('script'), { type: 'application/json', textContent: JSON.stringify(scenario) });
    cluster.append(inside);
    played.append(cluster);
  }

  async function run() {
    const { check } = await import('./check.js');
    const rule = form.rule.selectedOptions[0].dataset;
    const result = await check(null, {
      protocol: form.dataset.protocol,
      ballots: Number(form.ballots.value),
      break: form.rule.value.split(' ').filter(Boolean),
      property: rule.property ?? 'agreement',
      maxMemory: 512,
      signal: running.signal,
    }, tell);
    tell(result);
    [said.className, said.textContent] = verdict(result, rule.wrong ?? form.rule.dataset.wrong, form.dataset.right);
    said.classList.add('verdict');
    steps.append(...result.trace.map(({ says }) => Object.assign(document.createElement('li'), { textContent: says })));
    steps.hidden = result.trace.length === 0;
    if (result.counterexample) play(result.counterexample);
  }

  // A verdict must not stand beside options that it was not checked with.
  form.addEventListener('change', () => {
    running?.abort();
    said.textContent = '';
  });

  form.addEventListener('submit', event => {
    event.preventDefault();
    if (running) return running.abort();
    running = new AbortController();
    said.textContent = '';
    steps.hidden = true;
    for (const old of [steps, played]) old.replaceChildren();
    button.textContent = 'Stop';
    run().catch(({ message }) => { said.textContent = message; }).finally(() => {
      running = null;
      button.textContent = name;
    });
  });
}

all('#attack').forEach(attack);
all('.told').forEach(lead);
for (const one of all('.ruled input')) one.addEventListener('change', rule);
all('.check').forEach(checks);
