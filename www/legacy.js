// @ts-check
/// <reference types="./build.d.ts" />
// Supplies what Firefox lacks before version 121. Only browsers without `:has()` load this file.

/**
 * Returns the elements that match `:has(relative)`. It starts from the few elements that the argument can match,
 * because testing every element after every simulation event would be too slow.
 * @param {string} relative
 */
function anchors(relative) {
  const [combinator] = relative;
  const isSibling = '+~'.includes(combinator);
  const step = isSibling ? 'previousElementSibling' : 'parentElement';
  /** @type {Set<Element>} */
  const found = new Set();
  for (const match of document.querySelectorAll(relative.replace(/^[>+~]/, ''))) {
    for (let element = match[step]; element && !found.has(element); element = element[step]) {
      found.add(element);
      if (combinator === '+') break;
    }
  }
  return [...found].filter(element => isSibling || element.querySelector(`:scope ${relative}`));
}

/** Lists in each element's `data-has` the tokens of the `:has()` selectors that it matches. */
function mark() {
  /** @type {Map<Element, string>} */
  const tokens = new Map();
  for (const [token, relative] of Object.entries(RELATIVES)) {
    for (const element of anchors(relative)) tokens.set(element, `${tokens.get(element) ?? ''} ${token}`);
  }
  for (const element of document.querySelectorAll('[data-has]')) {
    if (!tokens.has(element)) element.removeAttribute('data-has');
  }
  for (const [element, list] of tokens) {
    if (element.getAttribute('data-has') !== list) element.setAttribute('data-has', list);
  }
}

const attributes = [
  ...Object.values(RELATIVES)
    .join()
    .matchAll(/\[([\w-]+)/g),
].map(([, name]) => name);
new MutationObserver(mark).observe(document, {
  subtree: true,
  childList: true,
  attributeFilter: ['class', 'id', ...attributes],
});
mark();

// Module workers need Firefox 114. This classic script is checker.js with its imports.
window.Worker = class extends Worker {
  /** @param {string | URL} url @param {WorkerOptions} [options] */
  constructor(url, options) {
    if (url === './checker.js') super('./legacy-checker.js');
    else super(url, options);
  }
};
