// @ts-check
// Writes values as text, for people and as the sort key of objects. It runs none of the program's code.

import { getOwnPropertyDescriptor, getPrototypeOf, keys } from './realm.js';

/** A value whose parts are shared can be exponentially longer as text than in memory. */
const PARTS = 2_000;

/**
 * @param {object | null} object
 * @param {string} key
 */
const own = (object, key) => object && getOwnPropertyDescriptor(object, key)?.value;

/**
 * The name of an object's class, or an empty string for a plain object.
 * @param {object} object
 */
export function className(object) {
  const name = own(own(getPrototypeOf(object), 'constructor'), 'name');
  return typeof name === 'string' && name !== 'Object' ? name : '';
}

/**
 * The order of the elements of a Set and the keys of a Map: by type, and then by value.
 * @param {any} a
 * @param {any} b
 */
export function compare(a, b) {
  const type = typeof a;
  if (type !== typeof b) return type < typeof b ? -1 : 1;
  if (type !== 'string' && type !== 'bigint' && (type !== 'number' || Number.isNaN(a - b))) [a, b] = [show(a), show(b)];
  return a < b ? -1 : Number(a > b);
}

/** Sorts texts, by their leading numbers if they have any. */
const inOrder = (/** @type {string[]} */ texts) => texts.sort((a, b) => parseFloat(a) - parseFloat(b) || (a < b ? -1 : Number(a > b)));

/**
 * @param {unknown} root
 * @param {boolean} isBrief whether to leave out quotes and the names of classes and fields, for pictures
 * @returns {string}
 */
export function show(root, isBrief = false) {
  let parts = 0;
  /** @type {unknown[]} */
  const enclosing = [];
  const label = (/** @type {string} */ key) => isBrief && !/^(\d+|[A-Z])$/.test(key) ? '' : `${/^[\w$]+$/.test(key) ? key : JSON.stringify(key)}: `;
  /** @type {(value: any) => string} */
  const write = value => {
    if (typeof value === 'string') return isBrief && value ? value : JSON.stringify(value);
    if (typeof value === 'bigint') return `${value}n`;
    if (typeof value === 'function') return `function ${own(value, 'name')}`;
    if (typeof value !== 'object' || value === null) return String(value);
    if (++parts > PARTS || enclosing.length > 16 || enclosing.includes(value)) return '…';
    enclosing.push(value);
    const names = keys(value);
    const isList = Array.isArray(value) && names.length === value.length;
    const items = [
      ...value instanceof Set ? inOrder([...value].map(write)) : [],
      ...value instanceof Map ? inOrder([...value].map(([key, item]) => `${write(key)} => ${write(item)}`)) : [],
      ...isList ? value.map(write) : names.sort().map(key => label(key) + write(own(value, key))),
    ];
    enclosing.pop();
    if (isBrief) return enclosing.length || !items.length ? `(${items.join(' ')})` : items.join(' ');
    return Array.isArray(value) ? `[${items.join(', ')}]` : `${className(value)} {${items.join(', ')}}`.trimStart();
  };
  return write(root);
}
