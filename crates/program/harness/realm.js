// @ts-check
// Reduces the global environment to deterministic built-ins, and freezes them so that they cannot hold state.

import { countElements, refuse } from './budget.js';

export const { create, defineProperty, freeze, getOwnPropertyDescriptor, getPrototypeOf, keys, setPrototypeOf } = Object;
export const { ownKeys } = Reflect;
export const { sort } = Array.prototype;
// oxlint-disable-next-line no-eval -- this runs inside QuickJS, and is how the program is compiled.
export const evaluate = globalThis.eval;

const KEPT = `Array BigInt Boolean Error Infinity Iterator JSON Map Math NaN Number Object RangeError ReferenceError RegExp Set
  String Symbol SyntaxError TypeError isFinite isNaN parseFloat parseInt undefined`.split(/\s+/);

/** The names that a program cannot use, grouped with the reason and the alternative. */
const UNAVAILABLE = [
  ['Date performance Temporal', 'handlers have no clock. For unique ballots, write `round * proposers.length + proposers.indexOf(me)`'],
  ['Math.random crypto', 'handlers must be deterministic. For unique ballots, write `round * proposers.length + proposers.indexOf(me)`'],
  ['setTimeout setInterval setImmediate clearTimeout clearInterval queueMicrotask', 'there are no timers. A retry is another call of `propose(value)`, which the simulator or the checker makes'],
  ['Promise', 'handlers cannot wait. Write `send(acceptors, "Prepare", n)`, and handle each reply in a function such as `receivePromise`'],
  ['require module exports', 'a program is one file without imports or exports. Declare `propose` and the handlers at the top level'],
  ['fetch XMLHttpRequest WebSocket', 'there is no network. Write `send(to, "Name", ...args)`'],
  ['localStorage sessionStorage indexedDB', 'there is no such storage. Write `disk.name = value`'],
  ['globalThis window self global document process', 'there is no host environment. Use top-level variables'],
  ['eval Function', 'code cannot be created at run time. Declare a function'],
  ['WeakMap WeakSet WeakRef Proxy Reflect Object.defineProperty Object.defineProperties Object.setPrototypeOf', 'it can hide state. Use a class, a plain object, a Map or a Set'],
  ['ArrayBuffer DataView Uint8Array Int32Array Uint32Array Float64Array', 'binary data cannot be stored. Use an array'],
];

/**
 * Why a global name is missing, if it is missing on purpose.
 * @param {string} name
 */
export function whyUnavailable(name) {
  const entry = UNAVAILABLE.find(([names]) => names.split(' ').includes(name));
  return entry && `\`${name}\` is not available: ${entry[1]}`;
}

/** @type {Set<unknown>} The frozen built-in objects. */
export const intrinsics = new Set();

/** @type {WeakMap<Function, unknown[]>} The target, receiver and arguments of each bound function. */
export const boundParts = new WeakMap();

/** @type {(value: unknown) => boolean} */
export const isObject = value => typeof value === 'function' || (typeof value === 'object' && value !== null);

/**
 * The values and accessors of an object's own properties.
 * @param {any} object
 * @returns {[string, unknown][]}
 */
export function properties(object) {
  return ownKeys(object).flatMap(key => {
    const { value, get, set } = /** @type {PropertyDescriptor} */ (getOwnPropertyDescriptor(object, key));
    return (get || set ? [get, set] : [value]).map(part => /** @type {[string, unknown]} */ ([String(key), part]));
  });
}

/**
 * Lets objects that inherit from a frozen prototype have a property of this name. Returns the inherited value.
 * @param {any} prototype
 * @param {string | symbol} key
 * @returns {unknown}
 */
function allowOverride(prototype, key) {
  const inherited = prototype[key];
  defineProperty(prototype, key, {
    get: () => inherited,
    set(value) { defineProperty(this, key, { value, writable: true, enumerable: true, configurable: true }); },
  });
  return inherited;
}

/**
 * Runs `before` with the receiver and the arguments of each call of a method.
 * @param {any} owner
 * @param {string} name
 * @param {(receiver: any, args: any[]) => void} before
 */
function intercept(owner, name, before) {
  const original = owner[name];
  owner[name] = function (/** @type {any[]} */ ...args) {
    before(this, args);
    return original.apply(this, args);
  };
}

/** @param {any} root */
export function harden(root) {
  const pending = [root];
  while (pending.length) {
    const object = pending.pop();
    if (!isObject(object) || intrinsics.has(object)) continue;
    intrinsics.add(freeze(object));
    pending.push(getPrototypeOf(object));
    for (const key of ownKeys(object)) {
      const { value, get, set } = /** @type {PropertyDescriptor} */ (getOwnPropertyDescriptor(object, key));
      pending.push(value, get, set);
    }
  }
}

export function lockDown() {
  const realm = /** @type {any} */ (globalThis);
  const unavailable = (/** @type {string} */ name) => () => refuse(String(whyUnavailable(name)));
  Math.random = unavailable('Math.random');
  for (const name of ['defineProperty', 'defineProperties', 'setPrototypeOf']) realm.Object[name] = unavailable(`Object.${name}`);
  intercept(Object, 'create', (_, args) => args[1] && unavailable('Object.defineProperties')());
  for (const name of ['__proto__', '__defineGetter__', '__defineSetter__']) delete realm.Object.prototype[name];
  for (const name of ['prepareStackTrace', 'stackTraceLimit']) delete realm.Error[name];
  const functionKinds = [() => {}, function* () { yield; }, async () => {}, async function* () { yield; }].map(getPrototypeOf);
  for (const prototype of functionKinds) defineProperty(prototype, 'constructor', { value: unavailable('Function') });

  const { bind } = Function.prototype;
  realm.Function.prototype.bind = function (/** @type {[any]} */ ...args) {
    const bound = bind.apply(this, args);
    boundParts.set(bound, [this, ...args]);
    return bound;
  };
  const constantTime = ['constructor', 'length', 'at', 'push', 'pop', 'keys', 'values', 'entries'];
  for (const name of Object.getOwnPropertyNames(Array.prototype)) {
    if (!constantTime.includes(name)) intercept(Array.prototype, name, array => countElements(array.length));
  }
  intercept(Array, 'from', (_, [items]) => countElements(items?.length));
  intercept(String.prototype, 'repeat', (text, [count]) => countElements(text.length * count));
  for (const name of ['padStart', 'padEnd']) intercept(String.prototype, name, (_, [length]) => countElements(length));

  for (const key of ownKeys(realm)) if (!KEPT.includes(String(key))) delete realm[key];
  const inherited = [
    ...ownKeys(Object.prototype).map(key => allowOverride(Object.prototype, key)),
    ...[Error, RangeError, TypeError].flatMap(({ prototype }) => ['name', 'message'].map(key => allowOverride(prototype, key))),
  ];
  const iterators = [[].values(), new Map().keys(), new Set().keys(), ''[Symbol.iterator](), ''.matchAll(/./g), realm.Iterator.from([]).drop(0)];
  [realm, ...inherited, ...functionKinds, ...iterators.map(getPrototypeOf)].forEach(harden);
}
