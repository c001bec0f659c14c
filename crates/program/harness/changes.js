// @ts-check
// Lists the parts of a variable that a step has changed, such as `state.mode` or `disk.log[3]`.

import { stringify } from './realm.js';
import { show } from './show.js';
import { lineOfWrite } from './tracing.js';

/**
 * @typedef {{ value: unknown, snapshot?: import('./snapshot.js').Snapshot }} Shown a value as it was last written as text
 * @typedef {[path: string, text: string, line: number | undefined]} Change
 */

/** A text up to the first length is always given whole, and one beyond the second only in parts. */
const [WHOLE, SPLIT] = [40, 120];
const MAX_CHANGES = 24;

const textOf = (/** @type {Shown} */ { value, snapshot }) => snapshot?.text ?? show(value);

/** @type {(snapshot: import('./snapshot.js').Snapshot) => Map<unknown, Shown>} The direct contents, by their keys. */
function contentsOf({ object, names, values, items = [], parts }) {
  const inner = new Map(parts.map(part => [part.object, part]));
  let [labels, contents] = /** @type {any[][]} */ ([names, values]);
  if (object instanceof Set) [labels, contents] = [items, items.map(() => true)];
  if (object instanceof Map) [labels, contents] = [items.slice(0, items.length / 2), items.slice(items.length / 2)];
  return new Map(contents.map((value, index) => [labels[index], { value, snapshot: inner.get(value) }]));
}

/** @type {(object: unknown, key: any) => string} The code that reads a key. */
function accessorOf(object, key) {
  if (object instanceof Set) return `.has(${show(key)})`;
  if (object instanceof Map) return `.get(${show(key)})`;
  return /^[a-z_$][\w$]*$/i.test(key) ? `.${key}` : `[${/^\d+$/.test(key) ? key : stringify(key)}]`;
}

/**
 * @param {string} path
 * @param {[string, unknown][]} named the names in the path before its first index, as `lineOfWrite` takes them
 * @param {boolean} isIndexed whether the path has an index
 * @param {Shown | undefined} before
 * @param {Shown} after
 * @returns {Change[]}
 */
function changedParts(path, named, isIndexed, before, after) {
  const { value, snapshot } = after;
  if (before && before.value === value && before.snapshot === snapshot) return [];
  const text = textOf(after);
  if (before && textOf(before) === text) return [];
  const isAlike = before?.snapshot && before.snapshot.prototype === snapshot?.prototype;
  /** @type {Change[]} */
  const parts = [];
  if (snapshot && text.length > (isAlike ? WHOLE : SPLIT)) {
    const [old, now] = [isAlike && before.snapshot ? contentsOf(before.snapshot) : new Map(), contentsOf(snapshot)];
    if (Array.isArray(value) && now.size < old.size) now.set('length', { value: value.length });
    else
      for (const key of old.keys())
        if (!now.has(key)) now.set(key, { value: value instanceof Set ? false : undefined });
    for (const [key, part] of now) {
      if (parts.length > MAX_CHANGES) break;
      const accessor = accessorOf(value, key),
        isName = !isIndexed && !Array.isArray(value) && /^\.([\w$]{2,}|[a-z])$/.test(accessor);
      const names = isName ? [/** @type {[string, unknown]} */ ([key, part.value]), ...named] : named;
      parts.push(...changedParts(path + accessor, names, !isName, old.get(key), part));
    }
  }
  const isShorter = text.length <= SPLIT && `${path}${text}`.length <= parts.map(it => it[0] + it[1]).join().length;
  return parts.length && !isShorter ? parts : [[path, text.slice(0, 4 * SPLIT), lineOfWrite(named)]];
}

/**
 * The changed parts of a process's variables.
 * @param {Map<string, Shown>} before
 * @param {Map<string, Shown>} after
 */
export function listChanges(before, after) {
  return [...new Set([...after.keys(), ...before.keys()])].flatMap(name => {
    const shown = after.get(name) ?? { value: undefined };
    const parts = changedParts(name, [[name.replace(/.*[.#]/, ''), shown.value]], false, before.get(name), shown);
    return parts.length > MAX_CHANGES ? [...parts.slice(0, MAX_CHANGES), [`other parts of ${name}`, '…', null]] : parts;
  });
}
