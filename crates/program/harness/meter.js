// @ts-check
// Counts the work of built-in functions, and notes when they reveal the order of a collection or tell values apart.
//
// The exhaustive search proposes the letters w to z. A program that only moves them and tests them for equality behaves
// alike whichever proposer has which. Anything else that it does with such a letter makes the search try each way.

import { countElements, needLiveState, usage } from './budget.js';
import { step } from './step.js';

const { keys: ownNames } = Object;
export const { apply: invoke } = Reflect;
const { exec } = RegExp.prototype,
  PROPOSED = /[w-z]/;

/**
 * Runs `before` with the receiver and the arguments of each call of a method.
 * @param {any} owner
 * @param {string | symbol} name
 * @param {(receiver: any, args: any[]) => void} before
 */
function intercept(owner, name, before) {
  const original = owner[name];
  if (typeof original !== 'function') return;
  owner[name] = function (/** @type {any[]} */ ...args) {
    before(this, args);
    return invoke(original, this, args);
  };
}

/**
 * Runs for the operand of `...` and of `for…in`, and returns it.
 * @param {any} collection
 */
export function noteIteration(collection) {
  if (Array.isArray(collection) || typeof collection === 'string') countElements(collection.length);
  else usage.iterated?.add(collection);
  return collection;
}

/**
 * Notes that the program sees the order of every collection within a value.
 * @param {any} root
 */
export function noteDeepIteration(root) {
  const found = new Set(usage.iterated && [root]);
  for (const value of found) {
    if (typeof value !== 'object' || value === null) continue;
    usage.iterated?.add(value);
    if (value instanceof Set || value instanceof Map) value.forEach((item, key) => found.add(item).add(key));
    for (const name of ownNames(value)) found.add(value[name]);
  }
}

/**
 * Runs for an operand of `<` and the like, or of a built-in function that reads a text, and returns it.
 * @param {any} operand
 */
export function noteComparison(operand) {
  if (typeof operand === 'number' || !usage.iterated) return operand;
  // An object converts itself to any text that it likes.
  if (Array.isArray(operand)) operand.forEach(noteComparison);
  else if (typeof operand === 'string' ? invoke(exec, PROPOSED, [operand]) : typeof operand === 'object' && operand)
    step.reply.comparesValues = true;
  return operand;
}

function meterCollections() {
  const constantTime = ['constructor', 'length', 'at', 'push', 'pop', 'keys', 'values', 'entries'];
  for (const name of Object.getOwnPropertyNames(Array.prototype)) {
    if (!constantTime.includes(name)) intercept(Array.prototype, name, array => countElements(array.length));
  }
  intercept(Array, 'from', (_, [items]) => countElements(items?.length));
  for (const name of ['sort', 'toSorted'])
    intercept(Array.prototype, name, (array, [order]) => order || noteComparison(array));

  const keyed = ['constructor', 'size', 'add', 'clear', 'delete', 'get', 'has', 'set'];
  for (const { prototype } of [Set, Map]) {
    for (const name of [Symbol.iterator, ...Object.getOwnPropertyNames(prototype).filter(it => !keyed.includes(it))]) {
      intercept(prototype, name, collection => {
        usage.iterated?.add(collection);
        countElements(collection.size);
      });
    }
  }
  for (const name of ['keys', 'values', 'entries', 'assign', 'getOwnPropertyNames', 'getOwnPropertyDescriptors']) {
    intercept(Object, name, (_, objects) => {
      for (let index = 0; index < objects.length; index++) noteIteration(objects[index]);
    });
  }
}

function meterText() {
  intercept(String.prototype, 'repeat', (text, [count]) => countElements(text.length * count));
  for (const name of ['padStart', 'padEnd']) intercept(String.prototype, name, (_, [length]) => countElements(length));
  // A search can compare the whole needle at each position.
  for (const name of ['includes', 'indexOf', 'lastIndexOf', 'split', 'replace', 'replaceAll']) {
    intercept(String.prototype, name, (text, [needle]) => countElements(text.length * (1 + (needle?.length >> 4))));
  }
  const noteTexts = (/** @type {unknown} */ receiver, /** @type {unknown[]} */ args) => {
    if (usage.iterated)
      noteComparison([receiver, ...args].filter(it => typeof it === 'string' || it instanceof String));
  };
  for (const name of Object.getOwnPropertyNames(String.prototype))
    if (name !== 'constructor') intercept(String.prototype, name, noteTexts);
  intercept(RegExp.prototype, 'exec', noteTexts);
  for (const owner of [globalThis, Number]) intercept(owner, 'parseInt', noteTexts);

  const { stringify: write } = JSON,
    { toString: digits } = BigInt.prototype;
  intercept(JSON, 'parse', (_, [text]) => countElements(text?.length));
  JSON.stringify = (/** @type {any} */ value, /** @type {any} */ replacer, /** @type {any} */ space) => {
    noteDeepIteration(value);
    const text = write(value, replacer, space);
    countElements(text?.length);
    return text;
  };
  // Converting to decimal takes quadratic time, and converting to hexadecimal does not.
  intercept(BigInt.prototype, 'toString', number => countElements(digits.call(number, 16).length ** 2 / 256));
}

export function meterBuiltIns() {
  meterCollections();
  meterText();
  const hidesState = (/** @type {string} */ name) =>
    step.isStored && needLiveState(`\`Object.${name}\` can hide state`);
  for (const name of ['defineProperty', 'defineProperties', 'setPrototypeOf'])
    intercept(Object, name, () => hidesState(name));
  intercept(Object, 'create', (_, [, descriptors]) => descriptors && hidesState('defineProperties'));
}
