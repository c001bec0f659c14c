// @ts-check
// A process whose state can be saved and restored, as the exhaustive search needs.
//
// Restoring builds new objects, except for those that something other than a variable may refer to: constants,
// functions, prototypes, and the receivers of bound and arrow functions. Those are *pinned*: they keep their identity,
// and their contents are replaced, or else they are frozen.

import { needLiveState, Refusal, usage } from './budget.js';
import { ARRAY, builtInLayouts, Decoder, Encoder, OBJECT, PINNED, Unstorable, unstorable } from './codec.js';
import { Process } from './process.js';
import {
  boundParts,
  defineProperty,
  freeze,
  getPrototypeOf,
  intrinsics,
  isObject,
  keys,
  ownKeys,
  properties,
  stringify,
} from './realm.js';
import { show } from './show.js';

/**
 * @typedef {import('./compile.js').Compiled} Compiled
 * @typedef {{ name: string, line: number }} Origin the path by which an object was found, and its variable's line
 */

const STORED_SIZE = 20_000;

export class Instance extends Process {
  /**
   * @param {Compiled} program
   * @param {number} ordered the kinds of container that keep their order, as in the format
   */
  constructor(program, ordered) {
    super(program, { size: STORED_SIZE, ordered, usesSymbols: program.usesSymbols });
    this.stateFormat = { ...this.format, isState: true };
    /** The layouts of all classes, including those that only this process has. */
    this.layouts = builtInLayouts();
    /** @type {any[]} */
    this.pins = [];
    /** @type {Map<unknown, unknown>} */
    this.pinCodes = new Map();
    /** @type {({ object: any, layout: import('./codec.js').Layout, isExtensible: boolean } & Origin)[]} The pinned objects that can change. */
    this.mutable = [];
    /** @type {Set<string>} The paths of the class instances that the top-level code has created. */
    this.nested = new Set();
  }

  /**
   * Finds every object that the top-level code has left behind, and pins those that need it.
   * @param {object} contract whose arrays of names a handler may keep
   */
  pin(contract) {
    const { receivers } = this,
      shared = this.classLayouts();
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
    for (const [name, value] of Object.entries(contract)) if (Array.isArray(value)) reach(value, name, 1, true);
    receivers.forEach((receiver, index) => reach(receiver, `this${index || ''}`, 1, true));

    const isConstant = (/** @type {any} */ object) =>
      object instanceof RegExp || (Object.isFrozen(object) && !(object instanceof Set || object instanceof Map));
    for (const [object, { name, line }] of found) {
      if (!isObject(object) || intrinsics.has(object)) continue;
      const isFunction = typeof object === 'function';
      const captured = isFunction ? this.info(object)?.captured : undefined;
      if (captured) {
        needLiveState(
          `\`${captured.name}\` is hidden in the closure of \`${name}\`, so it cannot be stored`,
          captured.line,
        );
      }
      const [parent, isFixed] = [getPrototypeOf(object), isConstant(object)];
      if (isFixed) pinned.add(object);
      for (const [key, value] of properties(object))
        reach(value, `${name}.${key}`, line, isFixed || (isFunction && key === 'prototype'));
      if (isFunction && isObject(object.prototype)) prototypes.add(object.prototype);
      for (const [index, part] of (boundParts.get(object) ?? []).entries())
        reach(part, `${name}.bound${index}`, line, true);
      if (!prototypes.has(object) && (object instanceof Set || object instanceof Map))
        for (const item of [...object.entries()].flat()) reach(item, `${name}[…]`, line, false);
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
      const unique =
        shared.get(prototype)?.name || (this.prototypes.has(name) ? `${name}${this.prototypes.size}` : name);
      this.prototypes.set(unique, prototype);
      this.layouts.set(prototype, { tag, name: unique });
    }
    for (const [object, origin] of found) {
      if (!pinned.has(object)) continue;
      this.pinCodes.set(object, [PINNED, this.pins.push(object) - 1]);
      if (!isObject(object) || intrinsics.has(object)) continue;
      const isCode = typeof object === 'function' || prototypes.has(object);
      const layout = isCode ? { tag: OBJECT, name: /** @type {0} */ (0) } : this.layouts.get(getPrototypeOf(object));
      if (!layout && !(object instanceof RegExp))
        needLiveState(`\`${origin.name}\` ${unstorable(object).cause}`, origin.line);
      if (object instanceof RegExp && (object.global || object.sticky)) {
        needLiveState(`\`${origin.name}\` remembers its last match, which cannot be stored`, origin.line);
      }
      if (!layout || isConstant(object) || (isCode && keys(object).every(key => typeof object[key] === 'function'))) {
        freeze(object);
        continue;
      }
      // Only enumerable properties, such as static fields, are state.
      for (const key of layout.tag === ARRAY ? [] : ownKeys(object)) {
        const descriptor = Object.getOwnPropertyDescriptor(object, key);
        if (!descriptor?.enumerable)
          defineProperty(
            object,
            key,
            descriptor?.writable ? { writable: false, configurable: false } : { configurable: false },
          );
      }
      this.mutable.push({ object, layout, isExtensible: Object.isExtensible(object), ...origin });
    }
  }

  /** Everything that restoring does not replace. Instances with the same shape can restore each other's state. */
  shape() {
    const encoder = new Encoder(this.layouts, this.pinCodes, this.format),
      values = this.scope.all();
    const constant = (/** @type {unknown} */ value) => encoder.value(value, 0);
    const pins = this.pins.map(object => {
      if (!isObject(object) || intrinsics.has(object)) return show(object);
      const text =
        typeof object === 'function' ? isObject.toString.call(object) : object instanceof RegExp ? String(object) : '';
      const fixed = Object.isFrozen(object)
        ? properties(object).map(([key, value]) => [key, this.pinCodes.get(value) ?? show(value)])
        : [];
      return [text, this.layouts.get(getPrototypeOf(object)) ?? 0, fixed, (boundParts.get(object) ?? []).map(constant)];
    });
    return stringify([
      pins,
      this.program.bindings.map(({ isAssigned }, index) => isAssigned || constant(values[index])),
    ]);
  }

  /**
   * The state as canonical JSON.
   * @param {string} after the code that has just run, for errors
   */
  save(after) {
    const encoder = new Encoder(this.layouts, this.pinCodes, this.stateFormat);
    const state = this.scope.get(),
      { mutable } = this,
      count = state.length;
    let index = 0;
    try {
      for (; index < count; index++) {
        const value = state[index];
        if (value === null) continue;
        state[index] = encoder.value(value, 0);
        if (typeof value !== 'number') encoder.charge(0);
      }
      for (; index < count + mutable.length; index++) {
        const { object, layout, isExtensible } = mutable[index - count];
        if (isExtensible && !Object.isExtensible(object))
          throw new Unstorable('is frozen or sealed, which cannot be stored for a constant');
        state.push(encoder.contents(object, layout, 0));
        encoder.charge(0);
      }
    } catch (error) {
      if (!(error instanceof Unstorable)) throw error;
      const { name, line } = this.program.variables[index] ?? mutable[index - count];
      const refusal = new Refusal(`after ${after}, \`${name}\` ${error.cause}`, name === 'disk' ? undefined : line);
      refusal.needsLiveState = true;
      if (error.isOversized) refusal.oversized = name;
      throw (usage.refusal ??= refusal);
    }
    return stringify(state);
  }

  /**
   * Returns the decoder, which knows the containers that it has filled.
   * @param {any[]} state
   * @param {string | null} sender
   */
  restore(state, sender) {
    const decoder = new Decoder(this.setClass, this.pins),
      count = this.program.variables.length,
      values = [];
    for (let index = 0; index < count; index++) {
      const json = state[index];
      values[index] = typeof json === 'object' ? decoder.value(json) : json;
    }
    for (let index = count; index < state.length; index++)
      decoder.refill(this.mutable[index - count].object, state[index]);
    this.scope.set(values);
    this.setSender(sender);
    return decoder;
  }
}
