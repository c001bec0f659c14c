// @ts-check
// Plays a figure: keeps its time, and operates its controls and captions. Times are milliseconds.

/** @typedef {{ from: number, html: string, table?: boolean }} Line A caption, which appears at `from`. */
/** @typedef {Line & { rest: number, until: number }} Stop The picture stands still from `rest` to `until`. */
/** @typedef {(english: string, values?: Record<string, unknown>) => string} Say Translates a label. */
/**
 * @typedef {object} Drawing
 * @property {number} duration
 * @property {Stop[]} stops
 * @property {Line[]} remarks the captions between the stops
 * @property {number[][]} clock pairs of a time of the figure and the time of the run
 * @property {import('./stage.js').Layout[]} layouts for a column and for a phone
 * @property {string} legend
 * @property {string} light the style sheet of the picture
 * @property {string} dark what a dark page overrides
 * @property {boolean} [diagram] whether it is a chart, which is complete at first and never starts by itself
 * @property {boolean} [ghosts] whether what has not happened yet is faint, rather than absent
 * @property {string} [scenario] what the live player loads
 */

const reduced = matchMedia('(prefers-reduced-motion:reduce)');

export class Player {
  /** @type {Drawing | undefined} Absent while the figure is far from the viewport. */
  drawing;
  /** @type {(at: number) => void} */
  paint = () => {};
  // While the figure plays, it was at `time` when the clock showed `since`, and it pauses at `goal`.
  #time = 0;
  #since = 0;
  #goal = 0;
  #frame = 0;
  #timer = 0;
  #updated = 0;
  #ratio = 0;
  #hasStarted = false;
  #prefersTable = false;
  /** @type {number | undefined} The time of the run to show once the drawing has loaded. */
  #sought;
  /** @type {Line | undefined} */
  #line;
  /** @type {Line[]} */
  #lines = [];
  #find;
  #say;
  #onCaption;

  /**
   * @param {(selector: string) => any} find looks in the figure's shadow root
   * @param {Say} say
   * @param {(text: string) => void} onCaption
   */
  constructor(find, say, onCaption) {
    this.#find = find;
    this.#say = say;
    this.#onCaption = onCaption;
    const [section, caption] = [find('section'), find('.narration')];
    find('.next').onclick = () => this.#forward();
    find('.back').onclick = () => this.#backward();
    find('.play').onclick = () => {
      if (this.#goal > this.#time) this.pause();
      else this.#command(this.#duration > this.#time ? this.#time : 0, this.#duration);
    };
    find('input').oninput = () => this.#command(Number(find('input').value));
    find('.turn').onclick = () => this.#showTable((this.#prefersTable = !section.classList.contains('turned')));
    // Books and slide decks turn the page on the keys that operate these controls. A presenter's clicker sends
    // PageUp and PageDown, which stay theirs.
    section.onkeyup = section.onkeydown = (/** @type {KeyboardEvent} */ event) => {
      if (event.altKey || event.metaKey) return;
      if (/^(Arrow|Home|End|Enter| )/.test(event.key)) event.stopPropagation();
      if (event.key.startsWith('Page')) find('input').blur();
      if (event.type === 'keyup' || !['ArrowLeft', 'ArrowRight'].includes(event.key)) return;
      event.preventDefault();
      if (event.key === 'ArrowLeft') this.#backward();
      else if (this.drawing?.diagram) this.#forward();
      else this.#command(this.#restAfter(this.#now));
    };
    // Captions are announced only to a reader who uses the figure.
    section.addEventListener('focusin', () => caption.setAttribute('aria-live', 'polite'));
    section.addEventListener('focusout', () => caption.removeAttribute('aria-live'));
  }

  /**
   * Takes a drawing, or lets go of it. The position stays.
   * @param {Drawing} [drawing]
   */
  load(drawing) {
    const { stops = [], remarks = [], duration = 0 } = drawing ?? {};
    this.drawing = drawing;
    this.#lines = [...stops, ...remarks].sort((one, other) => one.from - other.from);
    if (!drawing) return this.resume();
    this.#find('input').max = duration;
    if (drawing.diagram && !this.#hasStarted) [this.#hasStarted, this.#time, this.#goal] = [true, duration, duration];
    const ticks = stops.map(({ rest }) => {
      const tick = document.createElement('i');
      tick.style.left = `calc(6px + (100% - 16px) * ${rest / duration})`;
      return tick;
    });
    this.#find('.ticks').replaceChildren(...ticks);
    if (this.#sought !== undefined) this.seek(this.#sought);
  }

  /** Follows a change of language. */
  relabel() {
    const play = this.#find('.play');
    play.textContent = this.#say(play.dataset.does ?? 'Play');
    delete this.#find('.count').dataset.text;
  }

  /** Returns to the start, for another run. */
  reset() {
    this.#time = this.#since = this.#goal = 0;
    this.#hasStarted = false;
    this.#sought = undefined;
  }

  /**
   * Continues, if the figure is in view.
   * @param {number} ratio the share of it that is in the viewport
   */
  resume(ratio = this.#ratio) {
    this.#ratio = ratio;
    this.#go(this.#now, this.#goal);
  }

  pause() {
    this.#command(this.#now);
  }

  /** Pauses after the last event up to this time of the run: at its note, or else just before the next event. */
  seek(/** @type {number} */ time) {
    this.#sought = this.drawing ? undefined : time;
    const clock = this.drawing?.clock ?? [];
    const count = clock.filter(([, at]) => at <= time).length;
    const [start, end] = [clock[count - 1]?.[0] ?? 0, (clock[count]?.[0] ?? this.#duration + 1) - 1];
    const stop = this.#stops[this.#stopAt(end)];
    this.#command(stop?.from >= start && clock[count] ? Math.min(stop.rest, end) : Math.max(0, end));
  }

  /** The time of the run that is shown. */
  get runTime() {
    return this.drawing?.clock.filter(([at]) => at <= this.#shown).pop()?.[1] ?? 0;
  }

  get #duration() {
    return this.drawing?.duration ?? 0;
  }

  get #stops() {
    return this.drawing?.stops ?? [];
  }

  get #now() {
    return this.#since ? Math.min(this.#goal, this.#time + performance.now() - this.#since) : this.#time;
  }

  /** With reduced motion, the picture jumps from stop to stop. */
  get #shown() {
    const now = this.#now;
    return this.#since && reduced.matches && now < this.#duration ? (this.#stops[this.#stopAt(now)]?.rest ?? 0) : now;
  }

  /** A slide or a tab can be in the viewport and yet invisible, which no observer reports. */
  get #isOnScreen() {
    return this.#find('section').checkVisibility?.({ checkOpacity: true, checkVisibilityCSS: true }) ?? true;
  }

  #stopAt(/** @type {number} */ at) {
    return this.#stops.filter(stop => at >= stop.from).length - 1;
  }

  #restAfter(/** @type {number} */ at) {
    return this.#stops.find(stop => stop.rest > at)?.rest ?? this.#duration;
  }

  #forward() {
    // A second press finishes the first one, so that no caption is skipped.
    if (this.#time < this.#goal && this.#goal < this.#duration) return this.#command(this.#goal);
    const at = this.#now;
    if (this.drawing?.diagram && at >= this.#duration) return this.#command(this.#restAfter(0));
    const stop = this.#stops[this.#stopAt(at)];
    const to = this.#restAfter(stop ? Math.max(at, stop.rest) : at);
    this.#command(reduced.matches ? to : Math.max(at, stop?.until ?? 0), to);
  }

  #backward() {
    this.#command(this.#stops[this.#stopAt(this.#now) - 1]?.rest ?? 0);
  }

  /** Once the reader has used a control, the figure no longer starts by itself. */
  #command(/** @type {number} */ at, to = at) {
    if (!this.drawing) return;
    this.#hasStarted = true;
    this.#go(at, to);
  }

  /** Shows the moment `at`, and plays from there to `to`. Out of view, the figure waits. */
  #go(/** @type {number} */ at, to = at) {
    cancelAnimationFrame(this.#frame);
    clearTimeout(this.#timer);
    const starts = !this.#hasStarted && this.#ratio >= 0.5 && !reduced.matches;
    const isDue = this.drawing && this.#ratio > 0 && !document.hidden && (starts || to > at);
    const plays = isDue && this.#isOnScreen;
    if (isDue && !plays) this.#timer = window.setTimeout(() => this.resume(), 300);
    if (plays && starts) [this.#hasStarted, to] = [true, this.#duration];
    [this.#time, this.#goal, this.#since] = [at, to, plays ? performance.now() : 0];
    if (!this.drawing) return;
    this.#updated = -Infinity;
    const play = this.#find('.play');
    const does = to > at ? 'Pause' : this.#duration > at || this.drawing.diagram ? 'Play' : 'Replay';
    if (play.dataset.does !== does) [play.textContent, play.dataset.does] = [this.#say(does), does];
    const tick = () => {
      this.#show();
      if (!plays) return;
      const goesOn = () => this.#goal > this.#now && this.#isOnScreen;
      this.#frame = requestAnimationFrame(() => (goesOn() ? tick() : this.resume()));
    };
    tick();
  }

  /** The table stays in front if the reader has turned to it, and otherwise only for a caption about it. */
  #showTable(/** @type {boolean} */ isInFront) {
    this.#find('.turn').setAttribute('aria-pressed', this.#find('section').classList.toggle('turned', isInFront));
  }

  #show() {
    const [find, stops, at, shown] = [this.#find, this.#stops, this.#now, this.#shown];
    this.paint(shown);
    // The controls need no more than ten updates a second.
    if (this.#since && at - this.#updated < 100) return;
    this.#updated = at;
    const [index, caption, count] = [this.#stopAt(at), find('.narration'), find('.count')];
    find('input').value = at;
    find('.back').setAttribute('aria-disabled', !at);
    find('.next').setAttribute('aria-disabled', at >= this.#duration && !this.drawing?.diagram);
    const line = this.#lines.filter(({ from }) => shown >= from).pop();
    if (line !== this.#line) {
      if (line?.html !== this.#line?.html) caption.innerHTML = line?.html ?? '';
      this.#line = line;
      this.#showTable(this.#prefersTable || Boolean(line?.table));
      this.#onCaption(caption.textContent);
    }
    // A note is about its own moment, so it fades if nothing replaces it after the run has moved on.
    caption.classList.toggle(
      'gone',
      line === stops[index] && index + 1 < stops.length && at > stops[index]?.until + 2500,
    );
    const label = `${index + 1} / ${stops.length}`;
    // A translator may change the text, but not this copy.
    if (count.dataset.text === label) return;
    count.textContent = count.dataset.text = label;
    const position = index < 0 ? 'Start' : 'Note {number} of {count}';
    find('input').setAttribute('aria-valuetext', this.#say(position, { number: index + 1, count: stops.length }));
  }
}
