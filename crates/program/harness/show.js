// @ts-check
// Writes values as text, for people and as the sort key of objects. It runs none of the program's code.

import { getOwnPropertyDescriptor, getPrototypeOf, isObject, keys, stringify } from './realm.js';
import { Snapshot } from './snapshot.js';
import { step } from './step.js';

/** A value whose parts are shared can be exponentially longer as text than in memory. */
const PARTS = 2_000;
const LEVELS = 16;
const OPERATIONS = new Set(['get', 'set', 'add', 'cas']);
const { exec: matches } = RegExp.prototype;
/** In a variable of a log, a collection with more items than the first number is written as its first and last few. */
const [MANY, FIRST, LAST] = [64, 2, 10];

/**
 * @param {object | null} object
 * @param {string} key
 */
export const own = (object, key) => object && getOwnPropertyDescriptor(object, key)?.value;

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
  if (type !== 'string' && type !== 'bigint' && (type !== 'number' || Number.isNaN(a - b)))
    [a, b] = [a, b].map(value => new TextWriter(false, inOrder).write(value).text);
  return a < b ? -1 : Number(a > b);
}

/** Whether an object with these keys is a client's command. */
const isCommand = (/** @type {object} */ value, /** @type {string[]} */ names) =>
  names[0] === 'id' &&
  names[1] === 'op' &&
  names[2] === 'key' &&
  names[3] === 'value' &&
  (names.length === 4 || (names.length === 5 && names[4] === 'expected')) &&
  OPERATIONS.has(own(value, 'op'));

/**
 * The id and the text of the first client command in a value, such as a log entry or a batch.
 * @param {any} root
 * @returns {[string, string] | null}
 */
export function showCommand(root) {
  if (isObject(root) && isCommand(root, keys(root))) return [show(own(root, 'id')), showBoth(root, true).brief];
  const queue = [root];
  for (const value of queue) {
    if (typeof value !== 'object' || value === null) continue;
    const names = keys(value);
    if (isCommand(value, names)) return showCommand(value);
    queue.push(...names.slice(0, PARTS - queue.length).map(name => own(value, name)));
  }
  return null;
}

/** Sorts texts, by their leading numbers if they have any. */
const inOrder = (/** @type {string[]} */ texts) =>
  texts.sort((a, b) => parseFloat(a) - parseFloat(b) || (a < b ? -1 : Number(a > b)));

/** @typedef {{ text: string, brief: string }} Texts the brief one, for pictures, has no quotes and no names of classes or fields */

/** @type {WeakMap<object, Snapshot>} The objects in variables. A step changes few of them. */
export const snapshots = new WeakMap();
const ELLIPSIS = { text: '…', brief: '…' };

/** @type {Map<string, [string, string]>} Matching a name takes longer than writing its field. */
const labels = new Map();
const MAX_LABELS = 1_000;

/** What precedes a field's value in both forms. The brief one names only indexes and processes. */
function labelsOf(/** @type {string} */ key) {
  let known = labels.get(key);
  if (!known) {
    const label = `${matches.call(/^[\w$]+$/, key) ? key : stringify(key)}: `;
    known = [label, matches.call(/^(\d+|[A-Z])$/, key) ? label : ''];
    if (labels.size < MAX_LABELS && key.length < 40) labels.set(key, known);
  }
  return known;
}

/** Writes one value in both forms. */
class TextWriter {
  /**
   * @param {boolean} isVariable whether to leave out the middle of a long collection, and to reuse unchanged texts
   * @param {(items: string[]) => string[]} [arrange] orders the items of a Set, a Map or an object
   */
  constructor(isVariable, arrange) {
    this.isVariable = isVariable;
    this.arrange = arrange;
    this.parts = 0;
    /** @type {Set<unknown>} */
    this.enclosing = new Set();
  }

  /** @type {(value: any, outer?: Snapshot) => Texts} */
  write(value, outer) {
    if (typeof value === 'string') return { text: stringify(value), brief: value || '""' };
    if (typeof value !== 'object' || value === null) {
      const text =
        typeof value === 'bigint'
          ? `${value}n`
          : typeof value === 'function'
            ? `function ${own(value, 'name')}`.trimEnd()
            : String(value);
      return { text, brief: text };
    }
    const { enclosing, parts } = this;
    if (parts >= PARTS || enclosing.size > LEVELS || enclosing.has(value)) {
      if (outer) outer.isReusable = false;
      return ELLIPSIS;
    }
    if (!this.isVariable) return this.container(value);
    let snapshot = snapshots.get(value);
    if (
      snapshot?.isReusable &&
      parts + snapshot.size <= PARTS &&
      enclosing.size + snapshot.height <= LEVELS &&
      snapshot.isCurrent()
    ) {
      this.parts += snapshot.size;
    } else {
      snapshot = new Snapshot(value);
      ({ text: snapshot.text, brief: snapshot.brief } = this.container(value, snapshot));
      snapshot.size = this.parts - parts;
      snapshots.set(value, snapshot);
    }
    if (outer) {
      outer.parts.push(snapshot);
      outer.isReusable &&= snapshot.isReusable;
      if (outer.height <= snapshot.height) outer.height = snapshot.height + 1;
    }
    return snapshot;
  }

  /** @type {(value: any, snapshot?: Snapshot) => Texts} */
  container(value, snapshot) {
    const names = keys(value),
      write = (/** @type {unknown} */ item) => this.write(item, snapshot);
    this.parts += 1;
    this.enclosing.add(value);
    const texts = isCommand(value, names) ? commandTexts(value, write) : this.items(value, names, write);
    this.enclosing.delete(value);
    return texts;
  }

  /** @type {(value: any, names: string[], write: (item: unknown) => Texts) => Texts} */
  items(value, names, write) {
    let text = '',
      brief = '';
    /** @type {(items: any[], writeItem: (item: any) => Texts, arrange?: (items: string[]) => string[]) => void} */
    const add = (items, writeItem, arrange) => {
      const isLong = this.isVariable && items.length > MANY && step.process.program.entry === 'request';
      const skipped = isLong ? items.length - FIRST - LAST : 0,
        texts = [];
      for (let index = 0; index < items.length; index++) {
        const gap = skipped && index === FIRST && `… ${skipped} more …`,
          item = gap ? { text: gap, brief: gap } : writeItem(items[index]);
        if (gap) index += skipped - 1;
        texts.push(item.text);
        brief += brief ? ` ${item.brief}` : item.brief;
      }
      if (texts.length) text += (text && ', ') + (arrange?.(texts) ?? texts).join(', ');
    };
    const entry = (/** @type {unknown[]} */ pair) => {
      const key = write(pair[0]),
        item = write(pair[1]);
      return { text: `${key.text} => ${item.text}`, brief: `${key.brief} => ${item.brief}` };
    };
    const field = (/** @type {string} */ key) => {
      const [label, briefLabel] = labelsOf(key),
        item = write(own(value, key));
      // Without its name, an object's only field would pass for the object.
      return { text: label + item.text, brief: (names.length === 1 ? label : briefLabel) + item.brief };
    };
    if (value instanceof Set || value instanceof Map)
      add([...value], value instanceof Map ? entry : write, this.arrange);
    if (Array.isArray(value) && names.length === value.length) add(value, write);
    else add(names, field, this.arrange);
    const name = className(value);
    return { text: Array.isArray(value) ? `[${text}]` : `${name && `${name} `}{${text}}`, brief: `(${brief})` };
  }
}

/** @type {(command: object, write: (item: unknown) => Texts) => Texts} */
function commandTexts(command, write) {
  let words = own(command, 'op');
  for (const key of ['key', 'expected', 'value']) {
    const word = own(command, key) ?? null;
    if (word !== null) words += ` ${typeof word === 'string' ? word : write(word).text}`;
  }
  return { text: `<#${write(own(command, 'id')).text} ${words}>`, brief: words };
}

/**
 * @param {any} root
 * @param {boolean} isVariable whether it is in a variable
 * @returns {Texts}
 */
export function showBoth(root, isVariable = false) {
  if (typeof root === 'number') return { text: `${root}`, brief: `${root}` };
  const known = isVariable && snapshots.get(root),
    texts = known && known.isReusable && known.isCurrent() ? known : new TextWriter(isVariable).write(root),
    { text, brief } = texts;
  return brief[0] === '(' && typeof root === 'object' && brief !== '()' ? { text, brief: brief.slice(1, -1) } : texts;
}

export const show = (/** @type {unknown} */ root, isBrief = false) => showBoth(root)[isBrief ? 'brief' : 'text'];
