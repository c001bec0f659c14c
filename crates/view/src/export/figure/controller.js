// @ts-check
// Controls the figures on a page. The browser runs their CSS animations; this script only starts, stops and seeks them.
// The export joins these lines and drops those that start with a slash, so every statement needs its semicolon.
// The code has no less-than sign and no ampersand: WordPress takes the first for a tag, and escapes the second in it.
for (const host of document.querySelectorAll('.paxos-figure:not([data-ready])')) {
  host.setAttribute('data-ready', '');
  // Older browsers and `innerHTML` leave the template alone.
  const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
  const template = host.querySelector('template');
  if (template) root.append(template.content);
  /** @type {(selector: string) => any[]} */
  const all = selector => [...root.querySelectorAll(selector)];
  const [[section], [back, play, next], [slider], [count], [captions], [turn]] = [
    'section',
    '.bar button',
    'input',
    '.count',
    '.captions',
    '.legend button',
  ].map(all);
  // The playground's preview adopts the style sheets.
  const dark = all('style')[1] ?? root.adoptedStyleSheets[1];
  const duration = Number(host.getAttribute('data-duration'));
  const reduced = matchMedia('(prefers-reduced-motion:reduce)');

  /** @type {(item: Element) => HTMLElement} */
  const captionOf = item => {
    const caption = document.createElement('p');
    caption.dir = 'auto';
    caption.setAttribute('aria-hidden', 'true');
    // A translator may change the caption, but not this copy.
    caption.dataset.text = String(item.textContent);
    caption.toggleAttribute('data-table', item.hasAttribute('data-table'));
    caption.append(...item.cloneNode(true).childNodes);
    return caption;
  };
  // At each stop, the caption appears at `from`, and the picture stands still from `rest` to `until`.
  const stops = [...host.querySelectorAll('li')].map(item => {
    const [from, rest, until] = String(item.dataset.times).split(' ').map(Number);
    const tick = document.createElement('i');
    tick.style.left = `calc(6px + (100% - 16px) * ${rest / duration})`;
    slider.before(tick);
    return { from, rest, until, caption: captionOf(item) };
  });
  // Between the stops, the run narrates itself.
  const remarks = all('[data-from]').map(item => ({ from: Number(item.dataset.from), caption: captionOf(item) }));
  const lines = [...stops, ...remarks].sort((one, other) => one.from - other.from);
  captions.replaceChildren(...lines.map(line => line.caption));

  // While the figure plays, it was at `time` when the clock showed `since`, and it pauses at `goal`.
  let time = 0,
    since = 0,
    goal = 0,
    timer = 0,
    isVisible = false,
    hasStarted = false;
  /** @type {typeof lines[number] | undefined} */
  let current;
  const now = () => (since ? Math.min(goal, time + performance.now() - since) : time);
  /** @type {(at: number) => number} */
  const stopAt = at => stops.filter(stop => at >= stop.from).length - 1;
  /** @type {(at: number) => number} */
  const restAfter = at => stops.find(stop => stop.rest > at)?.rest ?? duration;

  // With reduced motion, the picture jumps from stop to stop.
  const shown = () => (!since || !reduced.matches || now() >= duration ? now() : (stops[stopAt(now())]?.rest ?? 0));

  const pose = () => {
    const moves = since ? !reduced.matches : false,
      at = shown();
    for (const animation of root.getAnimations()) {
      if (moves) animation.play();
      else animation.pause();
      animation.currentTime = at;
    }
  };

  // A program's listing follows the line that a caption names. It starts at the first edit.
  /** @type {(caption: string) => void} */
  const follow = caption => {
    const listing = host.nextElementSibling?.querySelector('.paxos-code:scope > pre');
    if (!listing) return;
    const rows = [...listing.querySelectorAll('span')],
      named = rows[Number(/\b[Ll]ine (\d+)/.exec(caption)?.[1]) - 1];
    for (const row of rows) row.style.background = row === named ? '#58f4' : '';
    const target = named ?? (listing.scrollTop ? null : listing.querySelector('mark'));
    if (target) listing.scrollTop += target.getBoundingClientRect().top - listing.getBoundingClientRect().top - 48;
  };

  // The table stays in front if the reader has turned to it, and otherwise only for a caption about it.
  let prefersTable = false;
  /** @type {(isInFront: boolean) => void} */
  const showTable = isInFront => turn?.setAttribute('aria-pressed', section.classList.toggle('turned', isInFront));
  if (turn) turn.onclick = () => showTable((prefersTable = !section.classList.contains('turned')));

  const show = () => {
    const at = now(),
      index = stopAt(at),
      label = `${index + 1} / ${stops.length}`;
    slider.value = at;
    back.setAttribute('aria-disabled', !at);
    next.setAttribute('aria-disabled', at >= duration);
    const picture = shown(),
      line = lines.filter(({ from }) => picture >= from).pop();
    if (line !== current) {
      current?.caption.setAttribute('aria-hidden', 'true');
      line?.caption.removeAttribute('aria-hidden');
      current = line;
      showTable(prefersTable || Boolean(line?.caption.hasAttribute('data-table')));
      follow(line?.caption.dataset.text ?? '');
    }
    // A note is about its own moment, so it fades if nothing replaces it after the run has moved on.
    captions.classList.toggle(
      'gone',
      line === stops[index] ? at > (stops[index + 1] ? stops[index]?.until + 2500 : duration) : false,
    );
    if (count.dataset.text === label) return;
    count.textContent = count.dataset.text = label;
    slider.setAttribute('aria-valuetext', index === -1 ? 'Start' : `Note ${index + 1} of ${stops.length}`);
    if (reduced.matches) pose();
  };

  // Shows the moment `at`, and plays from there to `to`. Out of view, the figure waits.
  /** @type {(at: number, to?: number) => void} */
  const go = (at, to = at) => {
    clearTimeout(timer);
    [time, goal] = [at, to];
    since = at >= to || !isVisible || document.hidden ? 0 : performance.now();
    play.textContent = play.dataset.does = to > at ? 'Pause' : duration > at ? 'Play' : 'Replay';
    const tick = () => {
      show();
      if (!since) return;
      if (goal > now()) timer = window.setTimeout(tick, Math.min(100, goal - now()));
      else go(goal);
    };
    pose();
    tick();
  };

  const forward = () => {
    // A second press finishes the first one, so that no caption is skipped.
    if (!(time >= goal || goal >= duration)) return go(goal);
    const at = now();
    const stop = stops[stopAt(at)],
      to = restAfter(stop ? Math.max(at, stop.rest) : at);
    go(reduced.matches ? to : Math.max(at, stop?.until ?? 0), to);
  };
  const backward = () => go(stops[stopAt(now()) - 1]?.rest ?? 0);
  next.onclick = forward;
  back.onclick = backward;
  play.onclick = () => (goal > time ? go(now()) : go(duration > time ? time : 0, duration));
  slider.max = duration;
  slider.oninput = () => go(Number(slider.value));
  // Books and slide decks turn the page on the keys that operate these controls.
  section.onkeyup = section.onkeydown = (/** @type {KeyboardEvent} */ event) => {
    if (event.altKey || event.metaKey) return;
    if (/^(Arrow|Page|Home|End|Enter| )/.test(event.key)) event.stopPropagation();
    if (event.type === 'keyup' || !['ArrowLeft', 'ArrowRight'].includes(event.key)) return;
    event.preventDefault();
    if (event.key === 'ArrowLeft') backward();
    else go(restAfter(now()));
  };
  // Captions are announced only to a reader who uses the figure.
  section.addEventListener('focusin', () => captions.setAttribute('aria-live', 'polite'));
  section.addEventListener('focusout', () => captions.removeAttribute('aria-live'));

  const { body, documentElement: page } = document;
  if (host.parentNode === body) {
    addEventListener('DOMContentLoaded', () => {
      if (body.children.length > 1 || document.styleSheets.length) return;
      host.classList.add('alone');
      body.style.margin = '0';
      page.style.colorScheme = 'light dark';
    });
  }
  // A page with light text is dark, whatever the system prefers.
  const matchTheme = () => {
    const probe = /** @type {CanvasRenderingContext2D} */ (document.createElement('canvas').getContext('2d'));
    probe.fillStyle = getComputedStyle(host).color;
    probe.fillRect(0, 0, 1, 1);
    dark.media = probe.getImageData(0, 0, 1, 1).data[1] > 140 ? 'all' : 'not all';
  };
  // The page may animate its own change of theme.
  const onThemeChanged = () => [0, 600].forEach(delay => setTimeout(matchTheme, delay));
  const themes = new MutationObserver(onThemeChanged);
  for (const node of [page, body]) themes.observe(node, { attributes: true });
  matchMedia('(prefers-color-scheme:dark)').addEventListener('change', onThemeChanged);
  addEventListener('load', matchTheme);
  // The listing comes after this script.
  addEventListener('DOMContentLoaded', () => follow(''));
  matchTheme();

  // A rule for each animation's name would add a tenth to the file.
  for (const group of all('.f,.s')) group.style.animationName = group.classList[1];
  for (const picture of all('svg')) picture.setAttribute('translate', 'no');
  section.classList.add('live');
  go(0);
  const resume = () => go(now(), goal);
  // The other layout has animations of its own.
  new ResizeObserver(resume).observe(section);
  document.addEventListener('visibilitychange', resume);
  new IntersectionObserver(
    entries => {
      const { isIntersecting, intersectionRatio } = entries[entries.length - 1];
      isVisible = isIntersecting;
      if (!(0.5 > intersectionRatio || hasStarted || reduced.matches)) {
        hasStarted = true;
        if (!goal) goal = duration;
      }
      resume();
    },
    { threshold: [0, 0.5] },
  ).observe(host);
}
