// @ts-check
// Reduces the global environment to deterministic built-ins, and freezes them so that they cannot hold state.

import { refuse } from './budget.js';
import { meterBuiltIns } from './meter.js';
import { standardizeSorting } from './sorting.js';

export const {
  create,
  defineProperty,
  freeze,
  getOwnPropertyDescriptor,
  getPrototypeOf,
  keys,
  setPrototypeOf,
  values: ownValues,
} = Object;
export const { ownKeys } = Reflect;
export const { sort } = Array.prototype;
export const { parse, stringify } = JSON;
// oxlint-disable-next-line no-eval -- this runs inside QuickJS, and is how the program is compiled.
export const evaluate = globalThis.eval;

const { includes } = String.prototype;

/**
 * JSON whose texts do not hold half of a surrogate pair. An encoded value has already escaped its own.
 * @param {unknown} value
 */
export function wellFormed(value) {
  const json = stringify(value);
  return includes.call(json, '\\ud')
    ? json.replace(/\\(?:\\|(ud[89a-f]..))/g, (whole, half) => (half ? '\ufffd' : whole))
    : json;
}

const KEPT =
  `Array BigInt Boolean Date Error AggregateError Infinity Iterator JSON Map Math NaN Number Object Promise Proxy
  RangeError ReferenceError Reflect RegExp Set String Symbol SyntaxError TypeError WeakMap WeakSet isFinite isNaN parseFloat
  parseInt performance queueMicrotask undefined`.split(/\s+/);

export const isGlobal = (/** @type {string} */ name) => KEPT.includes(name);

/** Globals of browsers and Node.js that have no alternative here. A program fails only if it reaches one. */
const UNSUPPORTED =
  /^(alert|atob|btoa|(en|de)codeURI(Component)?|Text(En|De)coder|URL|AbortController|Event(Target)?|Buffer|requestAnimationFrame)$/;

export const isUnsupported = (/** @type {string} */ name) => UNSUPPORTED.test(name);

/** The names that a program cannot mention, grouped with the reason and the alternative. */
const UNAVAILABLE = [
  ['Temporal', 'there is no calendar. Write `Date.now()`'],
  ['Intl', 'there are no locales. Compare texts with `<` or `localeCompare`'],
  ['crypto', 'a run must be repeatable. Write `Math.random()`, which follows the seed'],
  ['setImmediate', 'write `setTimeout(callback, 1)`'],
  [
    'require module exports',
    'a program is one file without imports or exports. Declare `propose` and the handlers at the top level',
  ],
  ['fetch XMLHttpRequest WebSocket', 'there is no network. Write `send(to, "Name", ...args)`'],
  ['localStorage sessionStorage indexedDB', 'there is no such storage. Write `disk.name = value`'],
  ['globalThis window self global document process', 'there is no host environment. Use top-level variables'],
  ['eval Function', 'code cannot be created at run time. Declare a function'],
  ['WeakRef FinalizationRegistry', 'a run must be repeatable, and garbage collection is not. Use a variable'],
  ['ArrayBuffer DataView Uint8Array Int32Array Uint32Array Float64Array', 'there is no binary data. Use an array'],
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

/** @type {(more: string[]) => Set<string | symbol>} The names of all built-in properties, and these. */
export const builtInNamesAnd = more => new Set([...intrinsics].flatMap(object => ownKeys(Object(object))).concat(more));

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
    set(value) {
      defineProperty(this, key, { value, writable: true, enumerable: true, configurable: true });
    },
  });
  return inherited;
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

/** @param {object} globals replace the engine's own */
export function lockDown(globals) {
  const realm = /** @type {any} */ (globalThis);
  const unavailable = (/** @type {string} */ name) => () => refuse(String(whyUnavailable(name)));
  for (const [name, value] of Object.entries(globals)) defineProperty(realm, name, { value });
  delete realm.Array.fromAsync;
  for (const name of ['__proto__', '__defineGetter__', '__defineSetter__']) delete realm.Object.prototype[name];
  for (const name of ['prepareStackTrace', 'stackTraceLimit']) delete realm.Error[name];
  const functionKinds = [
    () => {},
    function* () {
      yield;
    },
    async () => {},
    async function* () {
      yield;
    },
  ].map(getPrototypeOf);
  for (const prototype of functionKinds) defineProperty(prototype, 'constructor', { value: unavailable('Function') });

  const { bind } = Function.prototype;
  realm.Function.prototype.bind = function (/** @type {[any]} */ ...args) {
    const bound = bind.apply(this, args);
    boundParts.set(bound, [this, ...args]);
    return bound;
  };
  standardizeSorting();
  meterBuiltIns();

  for (const key of ownKeys(realm)) if (!isGlobal(String(key))) delete realm[key];
  const inherited = [
    ...ownKeys(Object.prototype).map(key => allowOverride(Object.prototype, key)),
    ...[Error, AggregateError, RangeError, TypeError].flatMap(({ prototype }) =>
      ['name', 'message'].map(key => allowOverride(prototype, key)),
    ),
  ];
  const iterators = [
    [].values(),
    new Map().keys(),
    new Set().keys(),
    ''[Symbol.iterator](),
    ''.matchAll(/./g),
    realm.Iterator.from([]).drop(0),
  ];
  [realm, ...inherited, ...functionKinds, ...iterators.map(getPrototypeOf)].forEach(harden);
}
