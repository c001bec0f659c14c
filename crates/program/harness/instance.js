// @ts-check
// One run of a program's top-level code, whose state can be saved and restored.
//
// Restoring builds new objects, except for those that something other than a variable may refer to: constants,
// functions, prototypes, and the receivers of bound and arrow functions. Those are *pinned*: they keep their identity,
// and their contents are replaced, or else they are frozen.

import { countIteration, noteThrow, Refusal, refuse, usage } from './budget.js';
import { ARRAY, builtInLayouts, Decoder, Encoder, OBJECT, PINNED, Unstorable, unstorable } from './codec.js';
import { boundParts, defineProperty, freeze, getPrototypeOf, intrinsics, isObject, keys, ownKeys, properties, setPrototypeOf } from './realm.js';
import { className, show } from './show.js';

/**
 * @typedef {import('./compile.js').Compiled} Compiled
 * @typedef {{ name: string, line: number }} Origin the path by which an object was found, and its variable's line
 */

/** @type {Map<unknown, unknown>} */
const NO_PINS = new Map();

export class Instance {
  /**
   * Runs the top-level code.
   * @param {Compiled} program
   * @param {object} contract the names that every program gets, except `disk`
   * @param {unknown} savedDisk the encoded disk, or null for an empty one
   */
  constructor(program, contract, savedDisk) {
    this.program = program;
    /** The layouts of all classes, and of those that every process has. */
    this.layouts = builtInLayouts();
    this.sharedLayouts = builtInLayouts();
    /** @type {Map<string, object>} */
    this.prototypes = new Map();
    this.setClass = (/** @type {object} */ object, /** @type {string} */ name) => void setPrototypeOf(object, this.prototypes.get(name) ?? null);
    /** @type {any[]} */
    this.pins = [];
    /** @type {Map<unknown, unknown>} */
    this.pinCodes = new Map();
    /** @type {({ object: any, layout: import('./codec.js').Layout } & Origin)[]} The pinned objects that can change. */
    this.mutable = [];
    /** @type {Set<string>} The paths of the class instances that the top-level code has created. */
    this.nested = new Set();

    // Instances on the disk get their class as soon as the file has declared it.
    /** @type {[object, string][]} */
    const waiting = [];
    this.disk = savedDisk ? new Decoder((object, name) => waiting.push([object, name]), []).value(savedDisk) : {};
    /** @type {(() => unknown)[] | undefined} */
    let receivers = [];
    /** @type {Set<string>} */
    const classes = new Set();
    const hooks = {
      countIteration,
      noteThrow,
      noteClass: (/** @type {string} */ name, /** @type {Function} */ { prototype }) => {
        classes.add(`${name}.prototype`);
        for (const [object, wanted] of waiting) if (wanted === `${name}.prototype`) setPrototypeOf(object, prototype);
      },
      noteReceiver: (/** @type {() => unknown} */ receiver, /** @type {Function} */ arrow) => {
        receivers?.push(receiver);
        return arrow;
      },
    };
    this.scope = program.run(hooks, { ...contract, disk: this.disk });
    const hidden = receivers.map(receiver => receiver()).filter(isObject);
    receivers = undefined;
    this.pin(hidden);
    for (const [prototype, layout] of this.layouts) if (classes.has(String(layout.name))) this.sharedLayouts.set(prototype, layout);
  }

  /**
   * What is known about one of the program's functions.
   * @param {Function} target
   * @returns {import('./compile.js').FunctionInfo | undefined}
   */
  info(target) {
    const parts = boundParts.get(target);
    if (parts) return this.info(/** @type {Function} */ (parts[0]));
    const text = isObject.toString.call(target);
    return this.program.functions[parseInt(text.slice(text.lastIndexOf('/*@') + 3))];
  }

  /**
   * Finds every object that the top-level code has left behind, and pins those that need it.
   * @param {unknown[]} receivers
   */
  pin(receivers) {
    /** @type {Map<any, Origin>} */
    const found = new Map();
    const [pinned, prototypes] = [new Set(), new Set()];
    /** @type {(value: any, name: string, line: number, isPinned: boolean) => void} */
    const reach = (value, name, line, isPinned) => {
      if (!isObject(value) && typeof value !== 'symbol') return;
      if (!found.has(value)) found.set(value, { name, line });
      if (isPinned || typeof value !== 'object' || intrinsics.has(value) || value instanceof RegExp) pinned.add(value);
    };
    const values = this.scope.all();
    this.program.bindings.forEach(({ name, line, isAssigned }, index) => reach(values[index], name, line, !isAssigned));
    reach(this.disk, 'disk', 1, true);
    receivers.forEach((receiver, index) => reach(receiver, `this${index || ''}`, 1, true));

    const isConstant = (/** @type {any} */ object) => object instanceof RegExp || (Object.isFrozen(object) && !(object instanceof Set || object instanceof Map));
    for (const [object, { name, line }] of found) {
      if (!isObject(object) || intrinsics.has(object)) continue;
      const isFunction = typeof object === 'function';
      const captured = isFunction ? this.info(object)?.captured : undefined;
      if (captured) {
        refuse(`\`${captured.name}\` is hidden in the closure of \`${name}\`, so it cannot be stored between steps. Make it a top-level variable or a field of a class`, captured.line);
      }
      const [parent, isFixed] = [getPrototypeOf(object), isConstant(object)];
      if (isFixed) pinned.add(object);
      for (const [key, value] of properties(object)) reach(value, `${name}.${key}`, line, isFixed || (isFunction && key === 'prototype'));
      if (isFunction && isObject(object.prototype)) prototypes.add(object.prototype);
      for (const [index, part] of (boundParts.get(object) ?? []).entries()) reach(part, `${name}.bound${index}`, line, true);
      if (!prototypes.has(object) && (object instanceof Set || object instanceof Map)) for (const item of [...object.entries()].flat()) reach(item, `${name}[…]`, line, false);
      if (!parent || intrinsics.has(parent)) continue;
      prototypes.add(parent);
      this.nested.add(name);
      reach(parent, `${name}.__proto__`, line, true);
    }

    for (const [prototype, { name }] of found) {
      let base = prototype;
      while (base && !intrinsics.has(base)) base = getPrototypeOf(base);
      const tag = prototypes.has(prototype) && !intrinsics.has(prototype) && this.layouts.get(base)?.tag;
      if (!tag) continue;
      const unique = this.prototypes.has(name) ? `${name}${this.prototypes.size}` : name;
      this.prototypes.set(unique, prototype);
      this.layouts.set(prototype, { tag, name: unique });
    }
    for (const [object, origin] of found) {
      if (!pinned.has(object)) continue;
      this.pinCodes.set(object, [PINNED, this.pins.push(object) - 1]);
      if (!isObject(object) || intrinsics.has(object)) continue;
      const isCode = typeof object === 'function' || prototypes.has(object);
      const layout = isCode ? { tag: OBJECT, name: /** @type {0} */ (0) } : this.layouts.get(getPrototypeOf(object));
      if (!layout && !(object instanceof RegExp)) refuse(`\`${origin.name}\` ${unstorable(object).cause}`, origin.line);
      if (object instanceof RegExp && (object.global || object.sticky)) {
        refuse(`\`${origin.name}\` remembers its last match, which cannot be stored. Remove its g or y flag, or create it inside the handler`, origin.line);
      }
      if (!layout || isConstant(object) || (isCode && keys(object).every(key => typeof object[key] === 'function'))) {
        freeze(object);
        continue;
      }
      // Only enumerable properties, such as static fields, are state.
      for (const key of layout.tag === ARRAY ? [] : ownKeys(object)) {
        const descriptor = Object.getOwnPropertyDescriptor(object, key);
        if (!descriptor?.enumerable) defineProperty(object, key, descriptor?.writable ? { writable: false, configurable: false } : { configurable: false });
      }
      this.mutable.push({ object, layout, ...origin });
    }
  }

  /** Everything that restoring does not replace. Instances with the same shape can restore each other's state. */
  shape() {
    const encoder = new Encoder(this.layouts, this.pinCodes, false), values = this.scope.all();
    const constant = (/** @type {unknown} */ value) => encoder.value(value, 0);
    const pins = this.pins.map(object => {
      if (!isObject(object) || intrinsics.has(object)) return show(object);
      const text = typeof object === 'function' ? isObject.toString.call(object) : object instanceof RegExp ? String(object) : '';
      const fixed = Object.isFrozen(object) ? properties(object).map(([key, value]) => [key, this.pinCodes.get(value) ?? show(value)]) : [];
      return [text, this.layouts.get(getPrototypeOf(object)) ?? 0, fixed, (boundParts.get(object) ?? []).map(constant)];
    });
    return JSON.stringify([pins, this.program.bindings.map(({ isAssigned }, index) => isAssigned || constant(values[index]))]);
  }

  /**
   * The state as canonical JSON.
   * @param {string} after the code that has just run, for errors
   */
  save(after) {
    const encoder = new Encoder(this.layouts, this.pinCodes, this.program.usesSymbols);
    const state = this.scope.get(), { mutable } = this, count = state.length;
    let index = 0;
    try {
      for (; index < count; index++) {
        const value = state[index];
        if (value === null) continue;
        state[index] = encoder.value(value, 0);
        if (typeof value !== 'number') encoder.charge(0);
      }
      for (; index < count + mutable.length; index++) {
        const { object, layout } = mutable[index - count];
        state.push(encoder.contents(object, layout, 0));
        encoder.charge(0);
      }
    } catch (error) {
      if (!(error instanceof Unstorable)) throw error;
      const { name, line } = this.program.variables[index] ?? mutable[index - count];
      const refusal = new Refusal(`after ${after}, \`${name}\` ${error.cause}`, name === 'disk' ? undefined : line);
      if (error.isOversized) refusal.oversized = name;
      throw usage.refusal ??= refusal;
    }
    return state;
  }

  /**
   * @param {any[]} state
   * @param {string | null} sender
   */
  restore(state, sender) {
    const decoder = new Decoder(this.setClass, this.pins), count = this.program.variables.length, values = [];
    for (let index = 0; index < count; index++) {
      const json = state[index];
      values[index] = typeof json === 'object' ? decoder.value(json) : json;
    }
    for (let index = count; index < state.length; index++) decoder.refill(this.mutable[index - count].object, state[index]);
    this.scope.set(values, sender);
  }

  /**
   * Encodes a value so that another process, or this one after a restart, can decode it.
   * @param {unknown} value
   * @param {string} what the subject of an error
   */
  copy(value, what) {
    if (typeof value === 'string' && value.length < 100) return value;
    try {
      const encoder = new Encoder(this.sharedLayouts, NO_PINS, this.program.usesSymbols), json = encoder.value(value, 0);
      encoder.charge(0);
      return json;
    } catch (error) {
      if (error instanceof Unstorable) refuse(`${what} ${error.cause}`);
      throw error;
    }
  }

  /** @param {unknown} json the result of `copy` */
  paste(json) {
    return new Decoder(this.setClass, this.pins).value(json);
  }

  /** The name and text of each variable. The fields of objects that stay in place count as variables. */
  variables() {
    /** @type {[name: string, text: string, brief: string][]} */
    const rows = [];
    const listed = new Set();
    /** @type {(name: string, value: any, isFixed: boolean) => void} */
    const add = (name, value, isFixed) => {
      const isRecord = typeof value === 'function' || (isObject(value) && this.layouts.get(getPrototypeOf(value))?.tag === OBJECT);
      if (!isRecord || !isFixed) return void rows.push([name, show(value), show(value, true)]);
      if (listed.has(value) || intrinsics.has(value)) return;
      listed.add(value);
      for (const key of keys(value).sort()) add(`${name}.${key}`, value[key], this.pinCodes.has(value[key]) || this.nested.has(`${name}.${key}`));
    };
    const values = this.scope.all();
    this.program.bindings.forEach(({ name, isAssigned }, index) => add(name, values[index], !isAssigned));
    add('disk', this.disk, true);
    // Prototypes and the receivers of bound functions have no variable of their own.
    for (const { name, object, layout } of this.mutable) {
      if (layout.tag === OBJECT) add((/^this\d*$|\.bound\d+$/.test(name) && className(object)) || name, object, true);
    }
    return rows;
  }
}
