// @ts-check
// The harness that runs a program inside QuickJS. Its one function answers a JSON request with a JSON reply, which
// src/harness.rs defines. After `load`, a reply depends only on its request.

import { lineOf, Refusal, refuse, refuseIfExhausted, resetUsage, usage } from './budget.js';
import { compile } from './compile.js';
import { Instance } from './instance.js';
import { harden, lockDown } from './realm.js';
import { show } from './show.js';

const MESSAGES = 256;
const LOG_LINES = 100;
/** Each restart with another disk may need an instance of its own. */
const INSTANCES = 128;

/**
 * @typedef {[id: number, me: string, disk: unknown]} Boot
 * @typedef {{ property: string, text: string, line?: number }} Failure
 * @typedef {{ state?: unknown, sends?: object[], learns?: object[], logs?: string[], failure?: Failure, [more: string]: unknown }} Reply
 */

/** @type {import('./compile.js').Compiled} */
let program;
/** @type {{ processes: string[], proposers: string[], acceptors: string[], learners: string[] }} */
let cluster;
/** @type {Map<string, number>} The index among the top-level bindings of `propose` and of each handler. */
const handlers = new Map();
/** @type {Map<number, Instance>} */
const instances = new Map();

/** @type {Instance | undefined} The instance whose handler is running. Top-level code has none. */
let running;
/** @type {Reply} */
let reply = {};
let isDetailed = false;

/** @param {string} name */
function checkHandler(name, /** @type {number | undefined} */ line = undefined) {
  if (handlers.has(`receive${name}`)) return;
  reply.unhandled = [name, program.bindings.map(binding => binding.name)];
  refuse(`the message ${show(name)} has no handler`, line);
}

const effects = {
  send(/** @type {unknown} */ to, /** @type {unknown} */ name, /** @type {unknown[]} */ ...args) {
    if (!running) refuse('top-level code cannot send. Call `send` from `propose` or from a handler');
    if (typeof to === 'string' && handlers.has(`receive${to}`) && !cluster.processes.includes(to)) {
      refuse(`the recipient comes first. Write \`send(to, ${show(to)}, ...args)\``);
    }
    if (typeof name !== 'string') refuse(`the name of a message must be a string, but is ${show(name)}. Write \`send(to, "Prepare", n)\``);
    checkHandler(name);
    const message = { name, args: running.copy(args, `the message ${show(name)}`), ...isDetailed && { line: lineOf(), text: show(args).slice(1, -1), brief: args.map(arg => show(arg, true)).join(' ') } };
    for (const recipient of Array.isArray(to) || to instanceof Set ? to : [to]) {
      const index = cluster.processes.indexOf(recipient);
      if (index < 0) refuse(`there is no process ${show(recipient)}. Send to \`proposers\`, \`acceptors\`, \`learners\`, one of their names (${cluster.processes.join(', ')}), or, in a handler of a message, \`sender\``);
      if ((reply.sends ??= []).push({ to: index, ...message }) > MESSAGES) refuse(`a handler can send at most ${MESSAGES} messages. Send each one once: the network duplicates them by itself`);
    }
  },
  learn(/** @type {unknown} */ value) {
    if (!running) refuse('top-level code cannot learn. Call `learn` from a handler');
    if ((reply.learns ??= []).length === MESSAGES) refuse(`a handler can call \`learn\` at most ${MESSAGES} times`);
    reply.learns.push({ value: running.copy(value, 'the learned value'), text: isDetailed ? show(value) : '', line: isDetailed ? lineOf() : undefined });
  },
  assert(/** @type {unknown} */ condition, /** @type {unknown} */ text = '') {
    if (condition) return;
    // The failure counts even if the program catches the error.
    reply.failure ??= { property: 'assertion', text: typeof text === 'string' ? text : show(text), line: lineOf() };
    throw new Error('assertion failed');
  },
  structuredClone(/** @type {unknown} */ value) {
    if (!running) refuse('top-level code cannot call `structuredClone`. Write a function that returns a new object');
    return running.paste(running.copy(value, 'the argument of `structuredClone`'));
  },
  console: {},
};
const log = (/** @type {unknown[]} */ ...parts) => {
  if (!isDetailed || (reply.logs ??= []).length === LOG_LINES) return;
  reply.logs.push(parts.map(part => typeof part === 'string' ? part : show(part)).join(' '));
};
effects.console = { log, debug: log, info: log, warn: log, error: log, table: log, assert: effects.assert };

/**
 * Records an exception as the failure of the current call, unless it rejects the program.
 * @param {any} error
 * @param {number} line where the handler starts
 */
function fail(error, line) {
  if (usage.refusal) throw usage.refusal;
  const thrownAt = usage.thrown?.value === error ? usage.thrown?.line : undefined;
  if (!thrownAt || error !== null) refuseIfExhausted(error, line);
  let text = error instanceof Error ? `${error.name}: ${error.message}` : `uncaught ${show(error)}`;
  if (!thrownAt && /read-only|not extensible|could not delete/.test(text)) {
    text += '. Constants, functions, prototypes, built-ins and the arrays of names cannot change: use a variable or a copy';
  }
  reply.failure ??= { property: 'exception', text, line: thrownAt ?? lineOf(error) };
}

/**
 * Runs the top-level code, and returns nothing if it fails.
 * @param {string} me
 * @param {unknown} disk
 */
function boot(me, disk) {
  try {
    const instance = new Instance(program, { ...cluster, ...effects, me, sender: null }, disk);
    return reply.failure ? undefined : instance;
  } catch (error) {
    return void fail(error, 1);
  }
}

/** @param {Boot} key */
function instanceOf([id, me, disk]) {
  let instance = instances.get(id);
  if (instance) return instance;
  if (instances.size === INSTANCES) instances.clear();
  // This code has run before, so it succeeds, and its output is already recorded.
  instance = /** @type {Instance} */ (boot(me, disk));
  instances.set(id, instance);
  reply = {};
  resetUsage();
  return instance;
}

const operations = {
  load(/** @type {string} */ source, /** @type {typeof cluster} */ names) {
    program = compile(source);
    cluster = names;
    lockDown();
    [cluster, effects].forEach(harden);
    program.bindings.forEach(({ name }, index) => /^(propose$|receive.)/.test(name) && handlers.set(name, index));
    reply.orderLine = program.orderLine;
    if (!handlers.has('propose')) {
      refuse('the program has no `propose`. Add a top-level `function propose(value) { … }`; with a class, let it call your instance', 1);
    }
    for (const { name, line } of program.sent) checkHandler(name, line);
  },

  /** Runs the file with a disk. */
  start(/** @type {string} */ me, /** @type {unknown} */ disk) {
    const instance = boot(me, disk);
    if (!instance) return;
    const values = instance.scope.all();
    // Variables such as `received` only look like handlers.
    reply.handlers = [...handlers].filter(([, index]) => typeof values[index] === 'function')
      .map(([name, index]) => [name, instance.info(values[index])?.line ?? program.bindings[index].line]);
    reply.state = instance.save('the top-level code');
    reply.shape = instance.shape();
  },

  /** Returns what survives a crash. */
  disk(/** @type {Boot} */ key, /** @type {unknown[]} */ state) {
    const instance = instanceOf(key);
    instance.restore(state, null);
    reply.state = instance.copy(instance.disk, '`disk`');
  },

  call(/** @type {Boot} */ key, /** @type {unknown[]} */ state, /** @type {string} */ name, /** @type {string | null} */ sender, /** @type {unknown} */ args) {
    const instance = instanceOf(key), index = Number(handlers.get(name)), { line } = program.bindings[index];
    instance.restore(state, sender);
    const handler = instance.scope.all()[index];
    if (typeof handler !== 'function') refuse(`\`${name}\` is ${show(handler)} on ${key[1]}, but must be a function`, line);
    try {
      running = instance;
      handler(...sender === null ? [args] : instance.paste(args));
    } catch (error) {
      fail(error, line);
    }
    if (!reply.failure && !usage.refusal) reply.state = instance.save(name);
  },

  variables(/** @type {Boot} */ key, /** @type {unknown[]} */ state) {
    const instance = instanceOf(key);
    instance.restore(state, null);
    reply.variables = instance.variables();
  },
};

/** @param {string} request */
export function answer(request) {
  // The engine may have stopped the previous call without letting it reply.
  if (request === 'last loop') return String(usage.loopLine);
  /** @type {[keyof typeof operations, boolean, ...any[]]} */
  const parts = JSON.parse(request);
  [reply, running, isDetailed] = [{}, undefined, parts[1]];
  resetUsage();
  try {
    /** @type {Function} */ (operations[parts[0]])(parts[2], parts[3], parts[4], parts[5], parts[6]);
  } catch (error) {
    if (!(error instanceof Refusal)) usage.refusal ??= new Refusal(`the program's state cannot be stored (${error}). Use plain data`, lineOf(error));
  }
  if (usage.refusal) reply = { refusal: usage.refusal, unhandled: reply.unhandled };
  const json = JSON.stringify(reply);
  if (!json.includes('\\ud')) return json;
  // An encoded value may hold half of a surrogate pair, but a text for people may not.
  const isEncoded = (/** @type {string} */ key) => key === 'state' || key === 'args' || key === 'value';
  /** @type {(part: any) => any} */
  const repair = part => typeof part === 'string' ? part.replace(/\p{Surrogate}/gu, '\ufffd')
    : Array.isArray(part) ? part.map(repair)
      : part && typeof part === 'object' ? Object.fromEntries(Object.entries(part).map(([key, it]) => [key, isEncoded(key) ? it : repair(it)])) : part;
  return JSON.stringify(repair(reply));
}
