// What the articles do beside telling: a first figure can be attacked, the text leads the figures beside
// it, rules can be switched off, and there is a check at the end. Without this script they are text and pictures.

const find = (what, within = document) => within.querySelector(what);
const all = (what, within = document) => within.querySelectorAll(what);
/** Shows numbers in a line that has a place for each. */
const count = (line, ...numbers) => all('b', line).forEach((place, i) => { place.textContent = numbers[i]; });
const whole = number => number.toLocaleString('en');
/** Lets offline.js cache the site, which a reader who only reads does not download. */
const allowCaching = () => { document.documentElement.dataset.ready = 'true'; };

/** Returns a function that shows a notice on a figure until the latest promise that it was given has settled. */
function waitingNotice(figure) {
  const notice = figure.appendChild(Object.assign(document.createElement('p'), { className: 'waiting' }));
  notice.setAttribute('role', 'status');
  let latest;
  return async promise => {
    latest = promise;
    // A loaded player answers sooner than this.
    const timer = setTimeout(() => { if (latest === promise) notice.textContent = 'Loading the playground…'; }, 100);
    // A player that does not load says so itself.
    await promise.catch(() => {});
    clearTimeout(timer);
    if (latest === promise) notice.textContent = '';
  };
}

/** The first figure: what the reader does to it, and what comes of that. */
function attack(figure) {
  const waitFor = waitingNotice(figure);
  let queue = Promise.resolve();
  const seen = { crashed: new Set(), lost: new Set(), chosen: new Set() };
  figure.addEventListener('paxos:ready', () => {
    for (const set of Object.values(seen)) set.clear();
    count(find('.tally', figure), 0, 0, 0);
    figure.classList.add('counting');
  });
  figure.addEventListener('paxos:event', ({ detail: { event, at, text, value } }) => {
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
    if (!act) return;
    // Presses that come while the player loads are applied in order.
    queue = queue.catch(() => {}).then(async () => {
      const cluster = await find('paxos-figure', figure).goLive();
      if (!cluster) return;
      const state = await cluster.state();
      for (const command of act(state)) await cluster.do(command);
      // There is always somebody who tries again.
      if (state.over) await cluster.do({ do: 'propose', process: 'Q', value: 'World' });
      await cluster.play();
    });
    waitFor(queue);
  });
}

/** A figure beside its text goes to the moment of the paragraph that is read, until the reader takes it in hand. */
function lead(told) {
  const figure = find('figure', told);
  const player = find('paxos-figure', figure);
  const follows = find('.follows input', figure);
  const steps = [...find('.beats', told).children];
  let here = null, soon;
  const go = () => {
    clearTimeout(soon);
    // Whoever scrolls past is not followed at every step.
    soon = setTimeout(() => follows.checked && player.seek(Number((here ?? steps[0]).dataset.at)), 150);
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
  // A figure that follows the text does not start by itself.
  if (getComputedStyle(figure).position === 'sticky') go();
  player.addEventListener('click', () => { follows.checked = false; });
  player.addEventListener('keydown', ({ key }) => {
    if (/^(Arrow|Home|End)/.test(key)) follows.checked = false;
  }, { capture: true });
  follows.addEventListener('change', go);
}

/** A rule that is switched off is compared with itself. The quorums are no rule: there it is a link to two runs. */
function rule(figure) {
  const [input, still, cluster] = ['input', '.paxos-figure', 'paxos-playground'].map(it => find(it, figure));
  const waitFor = waitingNotice(figure);
  const isLink = input.value.includes('~');
  if (isLink) cluster.replaceChildren();
  const show = () => {
    const attribute = isLink ? 'link' : 'compare';
    [still.hidden, cluster.hidden] = [!input.checked, input.checked];
    if (input.checked) cluster.removeAttribute(attribute);
    else cluster.setAttribute(attribute, input.value);
    waitFor(input.checked ? Promise.resolve() : customElements.whenDefined('paxos-playground').then(() => cluster.state()));
  };
  input.addEventListener('change', show);
  // The reader may have been faster than this script.
  if (!input.checked) show();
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
    allowCaching();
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
    said.className = 'verdict';
    said.textContent = 'Checking…';
    steps.hidden = true;
    for (const old of [steps, played]) old.replaceChildren();
    button.textContent = 'Stop';
    run().catch(({ message }) => { said.textContent = message; }).finally(() => {
      running = null;
      button.textContent = name;
    });
  });
}

addEventListener('paxos:ready', allowCaching);
all('#attack').forEach(attack);
all('.told').forEach(lead);
all('.ruled').forEach(rule);
all('.check').forEach(checks);
