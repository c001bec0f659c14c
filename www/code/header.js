// @ts-check
// The header: the choice of program, Run, Share and the menu.

import { button, fill, h } from './dom.js';
import { course, examples, own, passed } from './library.js';

/** @typedef {[label: string, action: () => unknown] | false} Item */

/** A menu that asks for its items each time it opens. */
function menu(/** @type {() => Item[]} */ items) {
  const list = h('div', { class: 'items', tabindex: -1 });
  const setOpen = (/** @type {boolean} */ isOpen) => opener.setAttribute('aria-expanded', String(element.classList.toggle('open', isOpen)));
  const close = () => [setOpen(false), opener.focus()];
  const opener = button('⋯', () => {
    fill(list, ...items().map(item => item && button(item[0], () => [close(), item[1]()])));
    setOpen(!element.classList.contains('open'));
  }, { class: 'icon opener', 'aria-label': 'More', 'aria-expanded': 'false' });
  const element = h('div', { class: 'menu popup', keydown: (/** @type {KeyboardEvent} */ { key }) => key === 'Escape' && close() }, opener, list);
  for (const name of ['pointerdown', 'focusin']) {
    document.addEventListener(name, ({ target }) => element.contains(/** @type {Node} */ (target)) || setOpen(false));
  }
  return element;
}

export class Header {
  /**
   * @param {boolean} isEmbedded
   * @param {{ onOpen(id: string): void, onRun(): void, onShare(): void, items(): Item[] }} listeners
   */
  constructor(isEmbedded, { onOpen, onRun, onShare, items }) {
    this.picker = h('select', { 'aria-label': 'Program', change: () => onOpen(this.picker.value) });
    this.title = h('h1');
    const run = button('Run', onRun, { class: 'primary', title: 'Run from the start (Ctrl+Enter)' });
    const start = isEmbedded ? [this.title] : [h('h1', {}, h('a', { href: './' }, 'Paxos', h('span', {}, ' Playground'))), this.picker];
    this.element = h('header', { class: 'bar' }, ...start, run, !isEmbedded && button('Share', onShare, { class: 'share-button' }), menu(items));
  }

  show(/** @type {import('./types.js').Doc} */ doc) {
    const done = passed();
    const group = (/** @type {string} */ label, /** @type {{ id: string, title: string }[]} */ entries) =>
      entries.length > 0 && h('optgroup', { label }, ...entries.map(({ id, title }) => h('option', { value: id, selected: id === doc.id }, title)));
    const saved = own(), isListed = [...examples, ...course, ...saved].some(it => it.id === doc.id);
    fill(this.picker,
      group('Examples', examples),
      group('Build Paxos yourself', course.map(({ id, title }, index) => ({ id, title: `${index + 1}. ${title}${done.includes(id) ? ' ✓' : ''}` }))),
      group('Your programs', saved),
      group('Not saved', isListed ? [] : [doc]));
    this.title.textContent = doc.title;
    document.title = `${doc.title} · Paxos Playground`;
  }
}
