// @ts-check
// Converts values to canonical JSON and back. Equal state gives equal JSON, and shared objects stay shared.
//
// A string, boolean, null or ordinary number is itself. Anything else is an array that starts with a tag. A container
// is `[tag, prototype, count, ...items, key, value, key, value, …]`, where `prototype` is 0 for the built-in one, and
// `count` is inverted bit by bit if the container is frozen.

import { create, defineProperty, freeze, getPrototypeOf, keys, setPrototypeOf, sort } from './realm.js';
import { className, compare } from './show.js';

const DEPTH = 64;
/** Names of processes are so common that strings below this length skip the general path, and count as one value. */
const SHORT = 4;
/** These iterate without counting as the program's own work. */
const [setKeys, mapKeys] = [Set.prototype.keys, Map.prototype.keys];

export const [UNDEFINED, NUMBER, BIGINT, PINNED, REPEATED, OBJECT, ARRAY, SET, MAP] = [0, 1, 2, 3, 4, 5, 6, 7, 8];

/**
 * @typedef {{ tag: number, name: string | 0 }} Layout how instances of a prototype are written
 * @typedef {Map<unknown, Layout>} Layouts
 * @typedef {object} Format
 * @property {number} size the most values and characters
 * @property {number} ordered a bit for each tag whose containers keep their order of insertion; the others are sorted
 * @property {boolean} usesSymbols
 * @property {boolean} [isState] whether frozen objects stay frozen, which copies do not
 */

/** @returns {Layouts} */
export const builtInLayouts = () =>
  new Map(
    /** @type {[unknown, Layout][]} */ ([
      [Object.prototype, { tag: OBJECT, name: 0 }],
      [null, { tag: OBJECT, name: 'null' }],
      [Array.prototype, { tag: ARRAY, name: 0 }],
      [Set.prototype, { tag: SET, name: 0 }],
      [Map.prototype, { tag: MAP, name: 0 }],
    ]),
  );

/** Why a value cannot be encoded. */
export class Unstorable {
  /**
   * @param {string} cause follows the name of the variable
   * @param {boolean} isOversized
   */
  constructor(cause, isOversized = false) {
    this.cause = cause;
    this.isOversized = isOversized;
  }
}

/** @param {any} value */
export function unstorable(value) {
  if (typeof value === 'function')
    return new Unstorable('holds a function, which cannot be copied or stored. Use plain data');
  const what =
    typeof value === 'symbol'
      ? 'a symbol'
      : `an object of type ${value[Symbol.toStringTag] ?? (className(value) || 'unknown')}`;
  return new Unstorable(
    `holds ${what}, which cannot be copied or stored. Use plain data, arrays, Set, Map, or instances of top-level classes without private fields`,
  );
}

/**
 * @param {Iterable<unknown>} items
 * @returns {any[]}
 */
function sorted(items) {
  const list = /** @type {any[]} */ ([...items]);
  // Most collections are still in the order in which they were restored.
  let index = 1;
  const type = typeof list[0];
  if (type === 'string' || type === 'number')
    while (index < list.length && typeof list[index] === type && list[index - 1] < list[index]) index++;
  if (index >= list.length) return list;
  return sort.call(list, compare);
}

export class Encoder {
  /**
   * @param {Layouts} layouts
   * @param {Map<unknown, unknown>} pins the encoding of each object that keeps its identity
   * @param {Format} format
   */
  constructor(layouts, pins, format) {
    this.layouts = layouts;
    this.pins = pins;
    this.format = format;
    /** @type {Map<unknown, number>} */
    this.seen = new Map();
    this.size = 0;
  }

  /**
   * @param {any} value
   * @param {number} depth
   * @returns {unknown}
   */
  value(value, depth) {
    switch (typeof value) {
      case 'string':
        this.size += value.length;
        return value;
      case 'number':
        if (value - value === 0 && (value !== 0 || 1 / value > 0)) return value;
        return [NUMBER, value === 0 ? '-0' : String(value)];
      case 'boolean':
        return value;
      case 'undefined':
        return [UNDEFINED];
      case 'bigint':
        return [BIGINT, this.value(String(value), depth)];
    }
    if (value === null) return null;
    const pinned = this.pins.get(value);
    if (pinned) return pinned;
    const { seen } = this,
      index = seen.get(value);
    if (index !== undefined) return [REPEATED, index];
    const layout = this.layouts.get(getPrototypeOf(value));
    if (!layout) throw unstorable(value);
    seen.set(value, seen.size);
    return this.contents(value, layout, depth + 1);
  }

  /**
   * @param {any} object
   * @param {Layout} layout
   * @param {number} depth
   */
  contents(object, { tag, name }, depth) {
    if (depth > DEPTH) throw new Unstorable(`is nested more than ${DEPTH} levels deep. Use an array`, true);
    /** @type {unknown[]} */
    const out = [tag, name, 0];
    const isSorted = ((this.format.ordered >> tag) & 1) === 0;
    let names = keys(object);
    this.charge(tag >= SET ? object.size : names.length);
    if (tag >= SET) {
      const inserted = (tag === SET ? setKeys : mapKeys).call(object),
        items = isSorted ? sorted(inserted) : [...inserted];
      for (let index = 0; index < items.length; index++) {
        const item = items[index];
        out.push(typeof item === 'string' && item.length < SHORT ? item : this.value(item, depth));
        if (tag === MAP) out.push(this.value(object.get(item), depth));
      }
    } else if (tag === ARRAY) {
      const { length } = object;
      if (names.length === length && (length === 0 || names[length - 1] === `${length - 1}`)) {
        for (let index = 0; index < length; index++) out.push(this.value(object[index], depth));
        names = [];
      } else {
        names.push('length');
      }
    }
    out[2] = out.length - 3;
    if (depth > 0 && this.format.isState && !Object.isExtensible(object)) {
      if (!Object.isFrozen(object)) throw new Unstorable('is sealed, which cannot be stored');
      out[2] = ~(out.length - 3);
    }
    // Only the order of a plain object's keys is ever varied, so that of any other container is kept.
    if (isSorted && tag === OBJECT && names.length > 1) sort.call(names);
    for (let index = 0; index < names.length; index++) {
      out.push(this.value(names[index], depth), this.value(object[names[index]], depth));
    }
    if (this.format.usesSymbols && Object.getOwnPropertySymbols(object).length)
      throw new Unstorable('has a symbol as a key, which cannot be stored. Use a string');
    return out;
  }

  /** @param {number} count */
  charge(count) {
    this.size += count;
    if (this.size > this.format.size)
      throw new Unstorable(
        `is too large: the limit is ${this.format.size} values and characters. Keep only the data that the protocol needs`,
        true,
      );
  }
}

export class Decoder {
  /**
   * @param {(object: object, name: string) => void} setClass
   * @param {unknown[]} pins
   */
  constructor(setClass, pins) {
    this.setClass = setClass;
    this.pins = pins;
    /** @type {unknown[]} */
    this.seen = [];
    /** @type {unknown[]} The objects whose contents it has replaced. */
    this.refilled = [];
  }

  /**
   * @param {any} json
   * @returns {any}
   */
  value(json) {
    if (typeof json !== 'object' || json === null) return json;
    const tag = json[0];
    if (tag < OBJECT) {
      if (tag === PINNED) return this.pins[json[1]];
      if (tag === REPEATED) return this.seen[json[1]];
      return tag === NUMBER ? Number(json[1]) : tag === BIGINT ? BigInt(json[1]) : undefined;
    }
    const object = /** @type {any} */ (
      tag === SET ? new Set() : tag === MAP ? new Map() : tag === ARRAY ? [] : json[1] === 'null' ? create(null) : {}
    );
    this.seen.push(object);
    for (let index = this.items(object, json); index < json.length; index += 2)
      object[json[index]] = this.value(json[index + 1]);
    // The class comes last, so that its setters and overridden methods do not run.
    if (json[1] && json[1] !== 'null') this.setClass(object, json[1]);
    return json[2] < 0 ? freeze(object) : object;
  }

  /**
   * Adds the items to an empty container, and returns where the properties start.
   * @param {any} object
   * @param {any[]} json
   */
  items(object, json) {
    const tag = json[0],
      end = 3 + (json[2] < 0 ? ~json[2] : json[2]);
    for (let index = 3; index < end; index++) {
      const item = typeof json[index] === 'object' ? this.value(json[index]) : json[index];
      if (tag === SET) object.add(item);
      else if (tag === MAP) object.set(item, this.value(json[++index]));
      else object.push(item);
    }
    return end;
  }

  /**
   * Replaces the contents of an object that keeps its identity.
   * @param {any} object
   * @param {any[]} json
   */
  refill(object, json) {
    const tag = json[0],
      isSubclass = tag !== OBJECT && json[1],
      prototype = isSubclass && getPrototypeOf(object);
    this.refilled.push(object);
    if (isSubclass) setPrototypeOf(object, (tag === SET ? Set : tag === MAP ? Map : Array).prototype);
    if (tag === ARRAY) object.length = 0;
    else if (tag !== OBJECT) object.clear();
    const names = keys(object),
      start = this.items(object, json);
    let hasSameKeys = start + 2 * names.length === json.length;
    for (let index = 0; hasSameKeys && index < names.length; index++)
      hasSameKeys = names[index] === json[start + 2 * index];
    const isRebuilt = !hasSameKeys && Object.isExtensible(object);
    if (isRebuilt) for (const name of names) delete object[name];
    for (let index = start; index < json.length; index += 2) {
      const key = json[index],
        value = this.value(json[index + 1]);
      if (isRebuilt && tag !== ARRAY)
        defineProperty(object, key, { value, writable: true, enumerable: true, configurable: true });
      else object[key] = value;
    }
    if (isSubclass) setPrototypeOf(object, prototype);
  }
}
