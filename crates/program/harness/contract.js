// @ts-check
// The functions that every program gets. docs/programs.md describes them.

import { lineOf, needLiveState, Refusal, refuse, usage } from './budget.js';
import { cluster, recipients, refuseUnhandled } from './cluster.js';
import { isPlain } from './live.js';
import { noteDeepIteration } from './meter.js';
import { ALL_ORDERED } from './process.js';
import { stringify, wellFormed } from './realm.js';
import { show, showBoth, showCommand } from './show.js';
import { expectChanges } from './snapshot.js';
import { step } from './step.js';
import { lineOfSend } from './tracing.js';

/** @typedef {import('./live.js').LiveProcess} LiveProcess */

const MESSAGES = 256;
const COMMITS = 10_000;
const LOG_LINES = 100;

/** The running process, for a feature that the exhaustive search does not have. */
function live(/** @type {string} */ feature) {
  if (step.isDescribing && feature !== 'Date')
    refuse(`it cannot use \`${feature}\`, because it only describes the server`);
  return step.isStored ? needLiveState(`the program uses \`${feature}\``) : /** @type {LiveProcess} */ (step.process);
}

function checkStarted(/** @type {string} */ verb) {
  if (step.isDescribing) live(verb);
  if (step.isStarting) refuse(`top-level code cannot ${verb}. Do that in a handler, or write \`setTimeout(start, 1)\``);
}

function describeArguments(/** @type {string} */ name, /** @type {unknown[]} */ args) {
  const texts = args.map(arg => showBoth(arg));
  return wellFormed([
    texts.map(({ text }) => text).join(', '),
    texts.map(({ brief }) => brief).join(' '),
    lineOfSend(name, args) ?? null,
  ]);
}

/**
 * Sends a message.
 * @param {unknown} to
 * @param {number} handler
 * @param {unknown[]} args
 * @param {number | null} id of the call that it makes or answers
 */
export function post(to, handler, args, id) {
  const list = recipients(to),
    { process } = step,
    name = cluster.handlers[handler].message ?? '';
  const packed = step.isStored
    ? stringify(process.copy(args, `the message "${name}"`))
    : /** @type {LiveProcess} */ (process).pack(args, name);
  const details = step.isDetailed ? describeArguments(name, args) : 'null';
  step.sends += `${step.sends && ','}[[${list}],${handler},${packed},${id},${details}]`;
  if (step.sent <= MESSAGES) return;
  const cause = `a handler can send at most ${MESSAGES} messages. Send each one once: the network duplicates them by itself`;
  throw (usage.refusal ??= Object.assign(new Refusal(cause, lineOf()), { isBurst: true }));
}

/** The handler of a message that `send` or `call` has got. */
function receiver(/** @type {string} */ verb, /** @type {unknown} */ to, /** @type {unknown} */ name) {
  const handler = cluster.receivers.get(name);
  if (handler && !step.isStarting && !step.isDescribing) return handler;
  checkStarted(verb);
  if (cluster.receivers.has(to) && !cluster.indices.has(to))
    refuse(`the recipient comes first. Write \`${verb}(to, ${show(to)}, ...args)\``);
  if (typeof name !== 'string')
    refuse(`the name of a message must be a string, but is ${show(name)}. Write \`${verb}(to, "Prepare", n)\``);
  return refuseUnhandled(step.process.program, name);
}

/** A learned or committed value, with its text and its line. */
function decision(/** @type {unknown} */ value, /** @type {string} */ json) {
  if (!step.isDetailed) return [json, '', null, null];
  expectChanges();
  return [json, show(value), lineOf() ?? null, showCommand(value)];
}

/** An encoding that is equal for equal values. */
const canonical = (/** @type {unknown} */ value, /** @type {string} */ what) =>
  stringify(step.process.copy(value, what, 0));

const log = (/** @type {unknown[]} */ ...parts) => {
  if (!step.isDetailed || (step.reply.logs ??= []).length === LOG_LINES) return;
  step.reply.logs.push(parts.map(part => (typeof part === 'string' ? part : show(part))).join(' '));
};

function assert(/** @type {unknown} */ condition, /** @type {unknown} */ text = '') {
  step.reply.asserts = true;
  if (condition) return;
  // The failure counts even if the program catches the error.
  step.reply.failure ??= { property: 'assertion', text: typeof text === 'string' ? text : show(text), line: lineOf() };
  throw new Error('assertion failed');
}

const clearTimer = (/** @type {unknown} */ handle) => void (step.isStored || live('clearTimeout').clearTimer(handle));

export const contract = {
  send(/** @type {unknown} */ to, /** @type {unknown} */ name, /** @type {unknown[]} */ ...args) {
    post(to, receiver('send', to, name), args, null);
  },
  call(/** @type {unknown} */ to, /** @type {unknown} */ name, /** @type {unknown[]} */ ...args) {
    const handler = receiver('call', to, name),
      process = live('call'),
      id = process.nextCall++;
    post(to, handler, args, id);
    const line = step.isDetailed ? lineOf() : undefined;
    return new Promise(resolve => void process.calls.set(id, { resolve, line }));
  },
  learn(/** @type {unknown} */ value, /** @type {unknown} */ second) {
    checkStarted('learn');
    if ((step.reply.learns ??= []).length === MESSAGES)
      refuse(`a handler can call \`learn\` at most ${MESSAGES} times`);
    step.reply.learns.push(decision(value, canonical(value, 'the learned value')));
    if (second !== undefined && step.isDetailed) step.reply.learnsPairs = true;
  },
  commit(/** @type {unknown} */ key, /** @type {unknown} */ value) {
    live('commit');
    if ((typeof key !== 'string' && !Number.isFinite(key)) || arguments.length < 2) {
      refuse(
        `\`commit\` needs a slot number or a text, and then a value, but has got ${show(key)}. Write \`commit(slot, command)\``,
      );
    }
    if ((step.reply.commits ??= []).length === COMMITS)
      refuse(`a handler can call \`commit\` at most ${COMMITS} times`);
    // The monitor compares plain JSON whatever the order of its keys.
    const json = isPlain([value]) ? stringify(value) : `#${canonical(value, 'the committed value')}`;
    usage.elements += json.length;
    step.reply.commits.push([`${key}`, decision(value, json)]);
  },
  reply(/** @type {any} */ command, /** @type {any} */ result) {
    live('reply');
    if (!Number.isSafeInteger(command?.id))
      refuse(`\`reply\` needs the command that \`request\` has got, with its \`id\`, but has got ${show(command)}`);
    const isNumber = Number.isSafeInteger(result);
    if (command.op === 'get' && !isNumber && result !== null && result !== undefined) {
      refuse(
        `the result of a get must be a whole number or null, as \`apply\` returns it, but is ${show(result)}. Any reply means success: to refuse a command, do not reply`,
      );
    }
    if (!isNumber && result !== null && result !== undefined)
      (step.reply.unchecked ??= []).push([command.id, show(result).slice(0, 120)]);
    (step.reply.replies ??= []).push([command.id, isNumber ? result : null, isNumber || result === null]);
  },
  apply(/** @type {any} */ store, /** @type {any} */ command) {
    if (typeof store !== 'object' || store === null)
      throw new TypeError(`the store must be an object, but is ${show(store)}`);
    if (command === null) return null;
    const { op, key, value } = command,
      isMap = store instanceof Map;
    const now = (isMap ? store.get(key) : Object.hasOwn(store, key) ? store[key] : null) ?? null;
    if (op === 'get' || (op === 'cas' && now !== command.expected)) return now;
    if (op !== 'set' && op !== 'add' && op !== 'cas') throw new TypeError(`${show(command)} is not a command`);
    const next = op === 'add' ? (now ?? 0) + value : value;
    if (isMap) store.set(key, next);
    else store[key] = next;
    return next;
  },
  assert,
  structuredClone(/** @type {unknown} */ value) {
    noteDeepIteration(value);
    return step.process.paste(step.process.copy(value, 'the argument of `structuredClone`', ALL_ORDERED));
  },
  console: { log, debug: log, info: log, warn: log, error: log, table: log, assert },
  setTimeout: (/** @type {unknown} */ callback, /** @type {unknown} */ delay, /** @type {unknown[]} */ ...args) =>
    live('setTimeout').setTimer(callback, delay, args, false),
  setInterval: (/** @type {unknown} */ callback, /** @type {unknown} */ delay, /** @type {unknown[]} */ ...args) =>
    live('setInterval').setTimer(callback, delay, args, true),
  clearTimeout: clearTimer,
  clearInterval: clearTimer,
};

/** Makes `Math.random` follow the seed, and returns the globals that read the run's clock. */
export function virtualClock() {
  const NativeDate = Date,
    now = () => live('Date') && step.clock;
  Math.random = () => live('Math.random').random();
  // The engine's own dates would reveal the host's time zone.
  class VirtualDate {
    static name = 'Date';
    static now = now;
    constructor(time = now()) {
      this.time = Number(time);
    }
    getTime() {
      return this.time;
    }
    valueOf() {
      return this.time;
    }
    toISOString() {
      return new NativeDate(this.time).toISOString();
    }
    toJSON() {
      return this.toISOString();
    }
    toString() {
      return this.toISOString();
    }
  }
  for (const name of Object.getOwnPropertyNames(NativeDate.prototype).filter(it => /^([gs]etUTC|setTime$)/.test(it))) {
    for (const alias of [name, name.replace('UTC', '')]) {
      /** @type {any} */ (VirtualDate.prototype)[alias] = function (/** @type {number[]} */ ...args) {
        const date = /** @type {any} */ (new NativeDate(this.time)),
          result = date[name](...args);
        this.time = date.getTime();
        return result;
      };
    }
  }
  return { Date: VirtualDate, performance: { now } };
}
