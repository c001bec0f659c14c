// @ts-check
// Lists the variables of a process for people. The fields of objects that stay in place count as variables.

import { boundParts, getPrototypeOf, intrinsics, isObject, keys } from './realm.js';
import { className, own, showBoth, snapshots } from './show.js';
import { expectChanges } from './snapshot.js';

const MAX_FIELDS = 32;

/** @param {any} value */
const isRecord = value =>
  isObject(value) &&
  !intrinsics.has(value) &&
  !(
    value instanceof Array ||
    value instanceof Set ||
    value instanceof Map ||
    value instanceof Promise ||
    value instanceof RegExp ||
    value instanceof Date
  );

/** Whether a function has nothing to list, as most have. */
const isBare = (/** @type {Function} */ value) =>
  keys(value).length === 0 && !boundParts.has(value) && keys(own(value, 'prototype') ?? 0).length === 0;

/** The fields of a record that is too large for one row of a card. Slots and processes as keys do not count. */
function fieldRows(/** @type {string} */ name, /** @type {any} */ value) {
  const fields = isRecord(value) ? keys(value) : [],
    isLarge = fields.length + Number(fields.some(key => isObject(own(value, key)))) > 3;
  if (!isLarge || fields.length > MAX_FIELDS || !fields.every(key => /^[a-z_]\w*$/.test(key))) return [];
  return fields.map(key => {
    const { text, brief } = showBoth(own(value, key), true);
    return [`${name}.${key}`, text, brief];
  });
}

/**
 * The name, text, brief text and fields of each variable.
 * @param {import('./process.js').Process} process
 * @param {Set<string>} nested the paths of class instances whose fields are listed
 * @param {boolean} findsNested whether to add the paths of the current instances first
 * @param {Map<string, import('./changes.js').Shown>} [shown] gets the values
 */
export function listVariables(
  { program, scope, disk, receivers, privateFields },
  nested,
  findsNested = false,
  shown = undefined,
) {
  /** @type {[name: string, text: string, brief: string, fields: string[][]][]} */
  const rows = [];
  expectChanges();
  const values = scope.all(),
    listed = new Set();
  // Prototypes and the receivers of bound and arrow functions have no variable of their own.
  /** @type {[name: string | undefined, value: any][]} */
  const hidden = receivers.map(receiver => [undefined, receiver]);
  const constants = new Set(values.filter((_, index) => !program.bindings[index].isAssigned));
  const fieldsOf = (/** @type {object} */ object) => [
    ...keys(object)
      .sort()
      .map(key => [key, own(object, key)]),
    ...privateFields.filter(([, isIn]) => isIn(object)).map(([key, , read]) => [key, read(object)]),
  ];
  /** @type {(name: string, value: any, isFixed: boolean, owner?: object) => void} */
  const add = (name, value, isFixed, owner) => {
    if (isFixed && typeof value === 'function' && (intrinsics.has(value) || isBare(value))) return;
    if (!isFixed || !isRecord(value)) {
      const { text, brief } = showBoth(value, true);
      shown?.set(name, { value, owner, snapshot: snapshots.get(value) });
      return void rows.push([name, text, brief, shown ? fieldRows(name, value) : []]);
    }
    if (listed.has(value)) return;
    listed.add(value);
    for (const [key, field] of fieldsOf(value)) {
      if (field === disk) continue;
      const path = `${name}.${key}`;
      if (findsNested && isRecord(field) && !intrinsics.has(getPrototypeOf(field)) && fieldsOf(field).length)
        nested.add(path);
      // A restart rebuilds the objects on the disk, so they must be listed alike whatever refers to them.
      add(
        path,
        field,
        value !== disk && (typeof field === 'function' || constants.has(field) || nested.has(path)),
        value,
      );
    }
    if (typeof value === 'function')
      hidden.push([`${name}.prototype`, own(value, 'prototype')], [undefined, boundParts.get(value)?.[1]]);
  };
  program.bindings.forEach(({ name, isAssigned }, index) => add(name, values[index], !isAssigned));
  add('disk', disk, true);
  for (const [name, value] of hidden) if (isRecord(value)) add(name ?? (className(value) || 'this'), value, true);
  return rows;
}
