// @ts-check
// Gives `sort` and `localeCompare` the results of Node.js and Chrome, where the standard leaves them to the engine.

import { refuse } from './budget.js';

const { sort: nativeSort, toSorted: nativeToSorted, includes: hasItem } = /** @type {Record<string, Function>} */ (/** @type {unknown} */ (Array.prototype));

/** The characters of ASCII that come before the digits in Unicode's default collation, in that order. */
const PUNCTUATION = '\t\n\v\f\r _-,;:!?.\'"()[]{}@*/\\&#%`^+<=>|~$';
/** Numbers with up to so many digits compare by their value. */
const DIGITS = 40;

/**
 * V8 moves an item ahead of an earlier one only if comparing the two, in that order, gives a negative number. QuickJS
 * asks the opposite question, so it would hide the bug in a comparator that returns a boolean.
 * @param {unknown[]} array
 * @param {(a: unknown, b: unknown) => number} order
 */
function sortLikeV8(array, order) {
  // This moves `undefined` and holes to the end.
  if (hasItem.call(array, undefined)) nativeSort.call(array, () => 0);
  const items = /** @type {unknown[]} */ ([]), places = /** @type {number[]} */ ([]);
  for (let index = 0; array[index] !== undefined; index++) [items[index], places[index]] = [array[index], index];
  nativeSort.call(places, (/** @type {number} */ a, /** @type {number} */ b) => a < b ? (order(items[b], items[a]) < 0 ? 1 : -1) : (order(items[a], items[b]) < 0 ? -1 : 1));
  for (let index = 0; index < places.length; index++) array[index] = items[places[index]];
  return array;
}

/** A text whose code units are in the order of collation: by its letters, and then with lowercase first. */
function collationKey(/** @type {string} */ text, /** @type {boolean} */ isNumeric) {
  const padded = isNumeric ? text.replace(/\d+/g, digits => digits.padStart(DIGITS, '0')) : text;
  const rank = (/** @type {string} */ mark) => PUNCTUATION.includes(mark) ? String.fromCharCode(1 + PUNCTUATION.indexOf(mark)) : mark;
  return `${padded.toLowerCase().replace(/[^\da-z]/g, rank)}\0${padded.replace(/[^A-Z]/g, '0')}`;
}

export function standardizeSorting() {
  const [arrays, texts] = /** @type {any[]} */ ([Array.prototype, String.prototype]);
  arrays.sort = function (/** @type {any} */ order) {
    return typeof order === 'function' && Array.isArray(this) ? sortLikeV8(this, order) : nativeSort.call(this, order);
  };
  arrays.toSorted = function (/** @type {any} */ order) {
    return typeof order === 'function' && Array.isArray(this) ? sortLikeV8([...this], order) : nativeToSorted.call(this, order);
  };
  texts.localeCompare = function (/** @type {unknown} */ other, /** @type {unknown} */ _locales, { numeric = false, ...options } = {}) {
    for (const name in options) refuse(`\`localeCompare\` has only the option \`numeric\`. Remove \`${name}\``);
    const [a, b] = [collationKey(`${this}`, numeric), collationKey(`${other}`, numeric)];
    return a < b ? -1 : Number(a > b);
  };
}
