// @ts-check
// Builds elements. Text only ever becomes text nodes and attributes.

/** @typedef {Node | string | false | 0 | null | undefined} Child */

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, unknown>} attributes functions become listeners; `false` and `undefined` are left out
 * @param {Child[]} children
 */
export function h(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') element.addEventListener(name, /** @type {EventListener} */ (value));
    else if (value !== false && value !== undefined) element.setAttribute(name, value === true ? '' : String(value));
  }
  fill(element, ...children);
  return element;
}

/**
 * Replaces an element's children. If that removes the focused control, its replacement or the element gets the focus.
 * @param {HTMLElement} element
 * @param {Child[]} children
 */
export function fill(element, ...children) {
  const controls = () => [...element.querySelectorAll('button, input, summary, a')];
  const focused = element.firstChild && element.contains(document.activeElement) ? controls().indexOf(/** @type {Element} */ (document.activeElement)) : -1;
  element.replaceChildren(...children.filter(/** @returns {child is Node | string} */ child => Boolean(child)));
  if (focused >= 0) /** @type {HTMLElement} */ (controls()[focused] ?? element).focus({ preventScroll: true });
}

/**
 * @param {Child} label
 * @param {() => unknown} click
 * @param {Record<string, unknown>} attributes
 */
export const button = (label, click, attributes = {}) => h('button', { type: 'button', click: () => click(), ...attributes }, label);

/** A text in which backticks surround code. */
export const prose = (/** @type {string} */ text) => text.split('`').map((part, index) => index % 2 ? h('code', {}, part) : part);

/** @returns {Node} */
export function svg(/** @type {import('./types.js').Tree} */ tree) {
  if (typeof tree === 'string') return document.createTextNode(tree);
  const [tag, attributes, children] = tree;
  const node = tag ? document.createElementNS('http://www.w3.org/2000/svg', tag) : document.createDocumentFragment();
  for (const [name, value] of Object.entries(attributes)) /** @type {Element} */ (node).setAttribute(name, value);
  node.append(...children.map(svg));
  return node;
}

export const icon = (/** @type {string} */ d) => svg(['svg', { class: 'icon', viewBox: '0 0 20 20', 'aria-hidden': 'true' }, [['path', { d }, []]]]);

/**
 * Opens a modal dialog, which is removed when it closes.
 * @param {string} title
 * @param {Child[]} children
 */
export function openDialog(title, ...children) {
  const header = h('header', {}, h('h2', {}, title), button('×', () => dialog.close(), { class: 'icon', 'aria-label': 'Close' }));
  /** @type {HTMLDialogElement} */
  const dialog = h('dialog', { class: 'dialog studio-dialog', 'aria-label': title, close: () => dialog.remove() }, header, ...children);
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

export const plural = (/** @type {number} */ count, /** @type {string} */ noun) => `${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`;

export const capitalized = (/** @type {string} */ text) => text.replace(/^[a-z](?=[a-z]*\b)/, first => first.toUpperCase());

/** A clause as a sentence. */
export const sentence = (/** @type {string} */ text) => capitalized(text).replace(/(?:[^.?!])$/, '$&.');
