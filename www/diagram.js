// @ts-check
// <paxos-diagram>: the view `sequence`, `lanes` or `log` of the shown run, which follows playback and seeks on a click.
// The core draws it, as it does for exports. crates/ui/src/app/timeline/chart.rs is the other side.

import { t } from './i18n.js';
import { loadCore, make } from './run-files.js';

/** @typedef {[markup: string, from: number, time: number, until?: number]} Part `from` and `until` count events. */
/** @typedef {{ width: number, height: number, head: number, description: string, parts: Part[] }} Chart */

const SVG = 'http://www.w3.org/2000/svg';
/** The widest that a chart is drawn, in pixels. */
const WIDEST = 900;
/** The least time between two drawings, in milliseconds. */
const INTERVAL = 150;

/**
 * @param {number} width
 * @param {number} height
 * @param {Part[]} parts
 */
function picture(width, height, parts) {
  const svg = document.createElementNS(SVG, 'svg');
  const attributes = { viewBox: `0 0 ${width} ${height}`, width, 'aria-hidden': true, translate: 'no' };
  for (const [name, value] of Object.entries(attributes)) svg.setAttribute(name, String(value));
  svg.innerHTML = parts.map(([markup]) => `<g>${markup}</g>`).join('');
  return svg;
}

class PaxosDiagram extends HTMLElement {
  static observedAttributes = ['view', 'revision', 'at'];

  #dark = /** @type {HTMLLinkElement} */ (make('link', { rel: 'stylesheet', href: 'chart-dark.css' }));
  #place = make('div', {}, make('p', { role: 'status' }, t('The diagram is loading…')));
  /** @type {{ part: Part, node: Element }[]} */
  #drawn = [];
  /** The latest request with the page's answer, and the chart that is shown, both as JSON. */
  #request = '';
  #shown = '';
  #isDue = false;
  #drawnAt = -Infinity;
  #resized = new ResizeObserver(() => this.#drawSoon());
  #switched = new MutationObserver(() => this.#matchTheme());

  constructor() {
    super();
    const sheets = ['chart.css', 'diagram.css'].map(href => make('link', { rel: 'stylesheet', href }));
    this.attachShadow({ mode: 'open' }).append(sheets[0], this.#dark, sheets[1], this.#place);
    this.#place.addEventListener('click', event => this.#seekNear(event));
    this.addEventListener('keydown', event => this.#onKey(event));
  }

  connectedCallback() {
    this.tabIndex = 0;
    this.setAttribute('role', 'group');
    this.setAttribute('aria-label', t('Diagram. The left and right arrow keys step through it.'));
    this.#resized.observe(this);
    this.#switched.observe(document.documentElement, { attributeFilter: ['data-theme', 'data-asks'] });
    this.#matchTheme();
  }

  disconnectedCallback() {
    this.#resized.disconnect();
    this.#switched.disconnect();
  }

  attributeChangedCallback(/** @type {string} */ name) {
    // The page is in the middle of rendering.
    if (name === 'at') requestAnimationFrame(() => this.#follow());
    else this.#drawSoon();
  }

  #drawSoon() {
    if (this.#isDue) return;
    this.#isDue = true;
    const draw = () => {
      [this.#isDue, this.#drawnAt] = [false, performance.now()];
      this.#draw();
    };
    setTimeout(draw, Math.max(0, this.#drawnAt + INTERVAL - performance.now()));
  }

  get #at() {
    return Number(this.getAttribute('at'));
  }

  #matchTheme() {
    const { theme, asks } = document.documentElement.dataset;
    this.#dark.media = { dark: 'screen', light: 'not all' }[theme ?? ''] ?? 'screen and (prefers-color-scheme: dark)';
    this.#place.classList.toggle('quiz', asks !== undefined);
  }

  async #draw() {
    const [view, width] = [this.getAttribute('view'), Math.min(WIDEST, this.clientWidth)];
    if (!width) return;
    /** @type {{ view: string | null, width: number, link?: string, chart?: string, error?: string }} */
    const detail = { view, width };
    window.dispatchEvent(new CustomEvent('paxos:diagram', { detail }));
    const request = JSON.stringify(detail);
    if (request === this.#request) return;
    this.#request = request;
    try {
      if (detail.error) throw new Error(detail.error);
      const { link } = detail;
      const loaded = link === undefined ? undefined : await loadCore();
      if (request !== this.#request) return;
      const json = loaded?.guarded(() => loaded.core.chart(link, view, width)) ?? detail.chart;
      if (json !== this.#shown) this.#show(JSON.parse((this.#shown = json)));
    } catch (error) {
      const { message } = /** @type {Error} */ (error);
      [this.#drawn, this.#shown] = [[], ''];
      this.#place.replaceChildren(
        make('p', { role: 'status' }, t('There is no diagram: {reason}.', { reason: message })),
      );
    }
  }

  #show(/** @type {Chart} */ { width, height, head, description, parts }) {
    const svg = picture(width, height, parts);
    this.#drawn = parts.map((part, index) => ({ part, node: svg.children[index] }));
    this.#place.replaceChildren(svg, make('p', { class: 'unseen' }, description));
    if (head) {
      // The names stay in view while the rows scroll.
      const fixed = parts.filter(([, from]) => from === 0);
      const names = picture(width, head, fixed);
      this.#place.prepend(make('div', { class: 'names' }, names));
    }
    this.#follow();
  }

  #follow() {
    // In a post, the diagram is complete until the reader starts it.
    const isWhole = this.#at === 0 && this.parentElement?.matches('.figure') && !this.#place.matches('.quiz');
    const at = isWhole ? Infinity : this.#at;
    const isLog = this.getAttribute('view') === 'log';
    let latest;
    for (const drawn of this.#drawn) {
      const [, from, , until] = drawn.part;
      const isGone = until !== undefined && until <= at;
      drawn.node.setAttribute('class', isGone || (isLog && from > at) ? 'absent' : from > at ? 'ahead' : '');
      // The view follows the picture, in which a note has its number, and not the list of notes below it.
      if (isGone || drawn.node.firstElementChild?.matches('.footnote')) continue;
      if (from <= at && from >= (latest?.part[1] ?? 1)) latest = drawn;
    }
    if (!isWhole) this.#reveal(latest?.node);
  }

  /** Scrolls only this element, so that the stage stays in view. */
  #reveal(/** @type {Element | undefined} */ node) {
    if (!node) return this.scrollTo(0, 0);
    const [own, { top, bottom }] = [this.getBoundingClientRect(), node.getBoundingClientRect()];
    if (top < own.top + 50 || bottom > own.bottom - 30) this.scrollBy(0, bottom - own.top - own.height * 0.6);
  }

  /** Seeks to the step that draws a part, or to just `before` it. */
  #seek(/** @type {Part | undefined} */ part, before = false) {
    const [, events = 0, time = 0] = part ?? [];
    window.dispatchEvent(new CustomEvent('paxos:diagram', { detail: { events, time, before } }));
  }

  #seekNear(/** @type {MouseEvent} */ { clientX: x, clientY: y }) {
    let [nearest, least] = [/** @type {Part | undefined} */ (undefined), Infinity];
    for (const { part, node } of this.#drawn) {
      const { left, right, top, bottom, width } = node.getBoundingClientRect();
      // Of the parts under the pointer, the smallest is the most specific.
      const distance = Math.hypot(Math.max(left - x, x - right, 0), Math.max(top - y, y - bottom, 0));
      const score = distance + (width * (bottom - top)) / 1e6;
      if (part[1] > 0 && width > 0 && score < least) [nearest, least] = [part, score];
    }
    if (nearest) this.#seek(nearest);
  }

  #onKey(/** @type {KeyboardEvent} */ event) {
    if (event.altKey || event.ctrlKey || event.metaKey || !event.key.startsWith('Arrow')) return;
    // The up and down keys scroll.
    event.stopPropagation();
    const parts = this.#drawn.map(({ part }) => part).sort((one, other) => one[1] - other[1]);
    const next = parts.find(([, from]) => from > this.#at);
    if (event.key === 'ArrowRight') {
      if (next) this.#seek(next);
      // A program's diagram has only the steps that have been played.
      else window.dispatchEvent(new CustomEvent('paxos:diagram', { detail: { step: true } }));
    }
    const latest = parts.filter(([, from]) => from <= this.#at).pop();
    if (event.key === 'ArrowLeft') this.#seek(latest, true);
  }
}

customElements.define('paxos-diagram', PaxosDiagram);
