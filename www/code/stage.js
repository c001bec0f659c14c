// @ts-check
// Draws the cluster: a card for each process, and the links and messages that the worker lays out around them.

import { button, capitalized, fill, h, svg } from './dom.js';
import { NAMES, freeName } from './library.js';

/**
 * @typedef {import('./types.js').Card} Card
 * @typedef {import('./types.js').Point} Point
 * @typedef {import('./types.js').Selection} Selection
 * @typedef {keyof typeof NAMES} Role
 */

/** A narrower stage has its roles in rows, not in columns. */
const UPRIGHT = 540;
/** The most variables on a card, and the width of a character there. */
const ROWS = 7;
const CHARACTER = 7;

const translate = (/** @type {Point} */ [x, y]) => `translate(${x}px, ${y}px)`;
const isCalm = () => matchMedia('(prefers-reduced-motion: reduce)').matches;
const layer = (/** @type {string} */ name) => /** @type {SVGElement} */ (svg(['g', { class: name }, []]));
/** A name that gives way in its middle, because names such as `acceptedNumber` and `acceptedValue` differ at their ends. */
const shortenable = (/** @type {string} */ name) => h('span', {}, ...name.split(/(?=[A-Z_.][a-z]*$)/).map(part => h('span', {}, part)));
/** @returns {Role} */
export const roleOf = (/** @type {import('./types.js').Process} */ { roles }) => roles.includes('acceptor') ? 'acceptor' : roles.includes('proposer') ? 'proposer' : 'learner';

export class Stage {
  /** @type {import('./types.js').Scene | undefined} */
  scene;
  #groups = h('div', { class: 'groups' });
  #boundary = layer('islands');
  #links = layer('links');
  #messages = layer('flights');
  /** @type {HTMLButtonElement[]} */
  #cards = [];
  /** @type {import('./types.js').Geometry | undefined} */
  #geometry;
  /** @type {Map<number, { node: SVGElement, message: import('./types.js').Message }>} */
  #flights = new Map();
  #requests = 0;

  /**
   * @param {import('./player.js').Player} player
   * @param {{ onSelect(selection?: Selection): void, onAdd(role: Role): void, onScene(): void }} listeners
   */
  constructor(player, listeners) {
    this.player = player;
    this.listeners = listeners;
    const [below, above] = [[this.#boundary, this.#links], [this.#messages]].map(layers => {
      const root = /** @type {SVGElement} */ (svg(['svg', { class: 'stage' }, []]));
      root.append(...layers);
      return root;
    });
    below.setAttribute('aria-hidden', 'true');
    below.addEventListener('click', ({ target }) => {
      const ends = /** @type {Element} */ (target).getAttribute('data-link')?.split(' ').map(Number);
      listeners.onSelect(ends && { link: [ends[0], ends[1]] });
    });
    this.plane = h('div', { class: 'plane' }, below, this.#groups, above);
    this.element = h('div', { class: 'cluster', role: 'group', 'aria-label': 'Cluster', tabindex: -1 }, this.plane);
    // Changing the layout inside the callback would be reported as an error.
    new ResizeObserver(() => requestAnimationFrame(() => this.#measure() && this.show(false))).observe(this.element);
  }

  /** Makes the cards for a new run. Their rows stay the same through all of its steps. */
  build() {
    const { played, processes } = this.player;
    const proposers = processes.filter(it => it.roles.includes('proposer'));
    this.#cards = !played ? [] : processes.map((process, index) => {
      const hue = proposers.indexOf(process);
      return button(undefined, () => this.listeners.onSelect({ process: index }), { class: hue < 0 ? 'card' : `card owner hue-${hue % 6}`, 'data-process': process.id });
    });
    const group = (/** @type {Role} */ role) => {
      const cards = this.#cards.filter((_, index) => roleOf(processes[index]) === role);
      const isFull = !freeName(role, processes);
      const add = button('+', () => this.listeners.onAdd(role), { class: 'add', 'aria-label': `Add ${role}`, title: `Add ${role}`, disabled: isFull });
      return h('div', { class: 'group' }, h('header', {}, h('span', {}, `${capitalized(role)}s`), add), h('div', { class: 'cards' }, ...cards));
    };
    fill(this.#groups, .../** @type {Role[]} */ (played ? Object.keys(NAMES) : []).map(group));
    if (!played) this.#draw({ boundary: '', links: '', messages: [], cuts: [] }, false);
    this.#geometry = undefined;
    this.#fillCards();
    this.#measure();
  }

  #measure() {
    const { clientWidth } = this.element;
    if (clientWidth === 0 || this.#cards.length === 0) return false;
    this.element.classList.toggle('upright', clientWidth < UPRIGHT);
    const { left, top, width, height } = this.plane.getBoundingClientRect();
    const cards = this.#cards.map(card => card.getBoundingClientRect())
      .map(box => [box.left - left + box.width / 2, box.top - top + box.height / 2, box.width / 2, box.height / 2]);
    this.#geometry = { width, height, cards };
    return true;
  }

  #fillCards() {
    const { played, processes, step } = this.player;
    this.player.cards().forEach((card, index) => {
      const element = this.#cards[index], isActing = step?.process === index;
      const room = (2 * (this.#geometry?.cards[index][2] ?? 80) - 24) / CHARACTER;
      const row = (/** @type {string} */ name) => {
        const variable = card.variables.find(it => it.name === name), isKept = card.isUp || name.startsWith('disk.');
        const label = name.replace(/^disk\./, '');
        const { text = '', brief = '' } = isKept && variable || {};
        const state = !isKept ? 'wiped' : isActing && step.changed.includes(name) ? 'changed' : '';
        return h('span', { class: `row ${state}`, title: isKept ? `${name} = ${text}` : `${name} is lost` },
          shortenable(label), ' ', h('b', {}, !isKept ? 'lost' : label.length + text.length <= room ? text : brief.replace(/^\(\)$/, text)));
      };
      const names = played?.rows[index] ?? [], onDisk = names.filter(name => name.startsWith('disk.')).slice(0, ROWS);
      const inMemory = names.filter(name => !name.startsWith('disk.')).slice(0, ROWS), hidden = names.length - onDisk.length - inMemory.length;
      const status = !card.isUp ? 'down' : card.learned && `learned ${card.contradicted ? `${card.contradicted}, ` : ''}${card.learned}`;
      fill(element,
        h('span', { class: 'head' }, h('b', {}, processes[index].id), ' ', status && h('span', { title: status }, status)),
        ...inMemory.map(row),
        hidden > 0 && h('span', { class: 'row' }, `and ${hidden} more`),
        onDisk.length > 0 && h('span', { class: 'disk' }, h('small', {}, 'disk'), ...onDisk.map(row)));
      element.dataset.state = !card.isUp ? 'down' : isActing && step.violation ? 'wrong' : card.learned ? 'learned' : 'up';
      element.classList.toggle('acting', isActing);
    });
  }

  /** Shows the cursor's step. If it follows the previous one, messages glide. */
  async show(/** @type {boolean} */ isNext) {
    const number = ++this.#requests, { cursor, remote, played } = this.player;
    this.#fillCards();
    if (!this.#geometry || !played) return;
    // This fails only if another run has replaced this one, and that is drawn next.
    const scene = await remote.call('scene', [cursor, this.#geometry]).catch(() => undefined);
    if (!scene || number !== this.#requests || played !== this.player.played) return;
    this.#draw(scene, isNext && !isCalm());
    this.listeners.onScene();
  }

  /**
   * @param {import('./types.js').Scene} scene
   * @param {boolean} glides
   */
  #draw(scene, glides) {
    const before = this.#flights, { step } = this.player;
    const focused = [...before].find(([, { node }]) => node === document.activeElement)?.[0];
    [this.scene, this.#flights] = [scene, new Map()];
    this.#boundary.replaceChildren(svg(scene.boundary));
    this.#links.replaceChildren(svg(scene.links));
    this.#messages.replaceChildren();
    for (const message of scene.messages) {
      const node = this.#addMessage(message), from = before.get(message.id)?.message.at ?? message.start;
      if (glides) node.animate({ transform: [translate(from), translate(message.at)] }, { duration: 380, easing: 'ease-out' });
    }
    const gone = before.get(step?.message ?? -1)?.node;
    // During playback, it has arrived already.
    if (glides && step && gone && !this.player.isPlaying) {
      gone.setAttribute('aria-hidden', 'true');
      gone.removeAttribute('tabindex');
      this.#messages.append(gone);
      this.#fly(/** @type {any} */ (before.get(Number(step.message))), step, 300).addEventListener('finish', () => gone.remove());
    }
    if (focused !== undefined) (this.#flights.get(focused)?.node ?? this.element).focus();
  }

  #addMessage(/** @type {import('./types.js').Message} */ message) {
    const node = /** @type {SVGElement} */ (svg(message.drawing)), select = () => this.listeners.onSelect({ message: message.id });
    for (const [name, value] of Object.entries({ role: 'button', tabindex: '0', 'aria-label': `${node.textContent} ${message.route}` })) node.setAttribute(name, value);
    node.toggleAttribute('data-labelled', message.hasRoom);
    node.style.transform = translate(message.at);
    node.prepend(svg(['circle', { class: 'touch', r: '14' }, []]));
    node.addEventListener('click', select);
    node.addEventListener('keydown', event => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      select();
    });
    this.#flights.set(message.id, { node, message });
    return this.#messages.appendChild(node);
  }

  /**
   * @param {{ node: SVGElement, message: import('./types.js').Message }} flight
   * @param {import('./types.js').Step} step
   * @param {number} duration
   */
  #fly({ node, message }, step, duration) {
    node.toggleAttribute('data-labelled', true);
    const transform = [message.at, step.action.do === 'drop' ? message.at : message.end].map(translate);
    return node.animate({ transform, opacity: [1, step.handler ? 0.9 : 0] }, { duration, easing: 'ease-in', fill: 'forwards' });
  }

  /** Lets a step's message fly to its receiver, or fade if it is lost. */
  approach(/** @type {import('./types.js').Step} */ step, /** @type {number} */ duration) {
    const flight = this.#flights.get(step.message ?? -1);
    if (flight && !isCalm()) this.#fly(flight, step, duration);
  }

  markSelected(/** @type {Selection | undefined} */ selection) {
    const { process, message, link } = /** @type {Record<string, any>} */ (selection ?? {});
    this.#cards.forEach((card, index) => card.setAttribute('aria-pressed', String(index === process)));
    for (const [id, { node }] of this.#flights) node.classList.toggle('selected', id === message);
    for (const path of this.#links.querySelectorAll('.touch')) path.classList.toggle('selected', path.getAttribute('data-link') === link?.join(' '));
  }
}
