// @ts-check
// Gives `sort` and `localeCompare` the results of Node.js 20, where the standard leaves them to the engine.

import { refuse } from './budget.js';

const {
  sort: nativeSort,
  toSorted: nativeToSorted,
  includes: hasItem,
} = /** @type {Record<string, Function>} */ (/** @type {unknown} */ (Array.prototype));

/** The characters of ASCII that come before the digits in Unicode's default collation, in that order. */
const PUNCTUATION = '\t\n\v\f\r _-,;:!?.\'"()[]{}@*/\\&#%`^+<=>|~$';
/** Numbers with up to so many digits compare by their value. */
const DIGITS = 40;

/** V8 sorts a shorter array by binary insertion, after the run of ordered items at its start. */
const MERGED = 64;

/**
 * Makes the comparisons that V8 makes. QuickJS makes others, which can hide the bug in a comparator that returns a
 * boolean or `NaN`.
 * @param {unknown[]} array
 * @param {(a: unknown, b: unknown) => number} order
 */
function sortLikeV8(array, order) {
  // This moves `undefined` and holes to the end.
  if (hasItem.call(array, undefined)) nativeSort.call(array, () => 0);
  let [run, count] = [2, 0];
  while (array[count] !== undefined) count++;
  if (count < 2) return array;
  const isDescending = order(array[1], array[0]) < 0;
  while (run < count && order(array[run], array[run - 1]) < 0 === isDescending) run++;
  for (let low = 0, high = run - 1; isDescending && low < high; low++, high--)
    [array[low], array[high]] = [array[high], array[low]];
  for (; run < count; run++) {
    const item = array[run];
    let low = 0;
    for (let high = run; low < high;) {
      const middle = (low + high) >> 1;
      if (order(item, array[middle]) < 0) high = middle;
      else low = middle + 1;
    }
    for (let index = run; index > low; index--) array[index] = array[index - 1];
    array[low] = item;
  }
  return array;
}

const isShortSort = (/** @type {unknown} */ array, /** @type {unknown} */ order) =>
  typeof order === 'function' && Array.isArray(array) && array.length < MERGED;

/** A text whose code units are in the order of collation: by its letters, and then with lowercase first. */
function collationKey(/** @type {string} */ text, /** @type {boolean} */ isNumeric) {
  const padded = isNumeric ? text.replace(/\d+/g, digits => digits.padStart(DIGITS, '0')) : text;
  const rank = (/** @type {string} */ mark) =>
    PUNCTUATION.includes(mark) ? String.fromCharCode(1 + PUNCTUATION.indexOf(mark)) : mark;
  return `${padded.toLowerCase().replace(/[^\da-z]/g, rank)}\0${padded.replace(/[^A-Z]/g, '0')}`;
}

export function standardizeSorting() {
  const [arrays, texts] = /** @type {any[]} */ ([Array.prototype, String.prototype]);
  arrays.sort = function (/** @type {any} */ order) {
    return isShortSort(this, order) ? sortLikeV8(this, order) : nativeSort.call(this, order);
  };
  arrays.toSorted = function (/** @type {any} */ order) {
    return isShortSort(this, order) ? sortLikeV8([...this], order) : nativeToSorted.call(this, order);
  };
  texts.localeCompare = function (
    /** @type {unknown} */ other,
    /** @type {unknown} */ _locales,
    { numeric = false, ...options } = {},
  ) {
    for (const name in options) refuse(`\`localeCompare\` has only the option \`numeric\`. Remove \`${name}\``);
    const [a, b] = [collationKey(`${this}`, numeric), collationKey(`${other}`, numeric)];
    return a < b ? -1 : Number(a > b);
  };
}
