// @ts-check
// Finds the lines that act in a detailed step, however many dispatchers, classes or generators lie between them and the
// handler. A *traced* copy of the program notes what it writes and where it leaves early. Searches run without it.

import { cluster } from './cluster.js';
import { around } from './instrument.js';
import { isObject, keys, stringify } from './realm.js';
import { isClass, isFunction } from './scopes.js';
import { own } from './show.js';
import { step } from './step.js';

/**
 * @typedef {import('./scopes.js').Node} Node
 * @typedef {{ line: number, name: string, owners?: string[], value: unknown }} Write An assignment or a call that
 *   changes its `owners`, or else a field of an object literal. `name` has got `value`. A string literal has neither.
 */

const MUTATOR = /^(push|pop|shift|unshift|splice|sort|reverse|fill|add|set|delete|clear)$/;

/** @type {(target: Node | undefined) => string[]} The names along a path such as `disk.log[i].term`, or in a pattern. */
function namesIn(target) {
  if (!target) return [];
  if (target.type === 'Identifier') return [target.name];
  if (target.object) return [...namesIn(target.object), ...(target.computed ? [] : [target.property.name])];
  const parts = target.elements ?? target.properties ?? [target.callee?.object ?? target.left ?? target.value];
  return parts.flatMap(namesIn);
}

/** @type {(node: Node) => Node | undefined} What an expression changes in place. */
function targetOf({ type, operator, left, argument, callee, arguments: args }) {
  if (type === 'AssignmentExpression') return left;
  if (type === 'UpdateExpression' || operator === 'delete') return argument;
  if (type !== 'CallExpression') return undefined;
  return callee.name === 'apply' ? args[0] : MUTATOR.test(callee.property?.name) ? callee.object : undefined;
}

/** Hooks the `return` or `continue` that ends a branch, unless it only gives a helper's answer or dispatches. */
function hookExit(/** @type {Node} */ branch) {
  const last = branch?.type === 'BlockStatement' ? branch.body.at(-1) : branch,
    { type, argument, loc } = last ?? {};
  if (!/^(Return|Continue)/.test(type) || argument?.type === 'Literal' || argument?.callee?.computed) return [];
  const hook = ` __paxos.noteExit(${loc.start.line}, ${type === 'ContinueStatement'}`;
  return [argument ? around(argument, `${hook}, (`, '))') : around(last, `{${hook});`, '}')];
}

/**
 * What surrounds a node or its children in the traced copy.
 * @param {Node} node
 * @param {Node} parent
 * @param {string} source
 * @returns {import('./instrument.js').Wrapper[]}
 */
export function tracingHooks(node, parent, source) {
  const { type, key, value, object, property, computed } = node,
    { line } = node.loc.start;
  const note = (/** @type {string} */ name, /** @type {string[] | undefined} */ owners = undefined) =>
    ` __paxos.noteWrite(${line}, ${stringify(name)}, ${stringify(owners)}, (`;
  if (type === 'IfStatement') return [node.consequent, node.alternate].flatMap(hookExit);
  const isPassed = parent.value === node || parent.arguments?.includes(node);
  if (type === 'Literal') return typeof value === 'string' && isPassed ? [around(node, note(''), '))')] : [];
  if (type === 'Property') {
    // Wrapping a function would take its name away.
    if (parent.type !== 'ObjectExpression' || computed || !key.name || isFunction(value) || isClass(value)) return [];
    if (!node.shorthand) return [around(value, note(key.name), '))')];
    return key.name === '__proto__' ? [] : [around(node, '', `:${note(key.name)}${key.name}))`)];
  }
  // Wrapping a part of a chain would change what `?.` skips, and what `new` or a call applies to.
  if (parent.object === node || parent.callee === node) return [];
  if (object && !computed && /^(length|size)$/.test(property.name) && object.type !== 'Super') {
    const text = source.slice(node.start, node.end);
    return text.includes('?.') ? [] : [around(object, ` __paxos.noteCount(${line}, ${stringify(text)}, (`, '))')];
  }
  const target = targetOf(node),
    owners = namesIn(target),
    isNamed = type === 'AssignmentExpression' && (target.name || (target.property && !target.computed));
  return owners.length ? [around(node, note((isNamed && owners.pop()) || '', owners), '))')] : [];
}

/** What the traced copy calls. Each returns its last argument. */
export const tracers = {
  /** @type {(line: number, name: string, owners: string[] | undefined, value: unknown) => unknown} */
  noteWrite(line, name, owners, value) {
    step.writes.push({ line, name, owners, value });
    return value;
  },
  /** @type {(line: number, continues: boolean, result: unknown) => unknown} */
  noteExit(line, continues, result) {
    step.exits.push({ line, continues, result });
    return result;
  },
  /** @type {(line: number, text: string, counted: any) => unknown} `text` reads `length` or `size`. */
  noteCount(line, text, counted) {
    const isKeyed = counted instanceof Set || counted instanceof Map,
      name = isKeyed ? 'length' : 'size';
    if ((isKeyed || Array.isArray(counted)) && text.endsWith(name) && !(name in counted))
      step.reply.miscount ??= [text, line];
    return counted;
  },
};

/**
 * The line that has written a value in this step, if that is certain.
 * @param {[name: string, value: unknown][]} path the names that lead to it, innermost first, with their values
 */
export function lineOfWrite(path) {
  const { writes } = step;
  for (const [index, [name, value]] of path.entries()) {
    const exact = writes.filter(write => write.name === name && write.value === value),
      inPlace = index === 0 ? writes.filter(write => write.owners?.includes(name)).pop() : undefined;
    const write = inPlace ?? exact.find(({ owners }) => owners) ?? exact[0];
    if (write) return write.line;
  }
  return undefined;
}

/**
 * Finds the early exit that has decided a step. A handler without one of its own may have passed the message on.
 * @param {number | undefined} line where the step's function has returned
 * @param {any} returned its result
 */
export function decidingExit(line, returned) {
  const isKnown = returned !== undefined && typeof returned?.then !== 'function';
  const exits = step.exits.filter(({ result }) => !isKnown || result === returned);
  return exits.find(exit => exit.line === line) ?? exits[0] ?? { line, continues: false };
}

/** The first thing that this step has changed in place, with its line. It may be a local variable. */
export function firstMutation() {
  const write = step.writes.find(({ name, owners }) => !name && owners);
  return write && [write.owners?.at(-1), write.line];
}

/**
 * The line that names the kind of a message that is being sent, or else the line of the `send`. With a single handler,
 * the kind is the first text in the message.
 * @param {string} name
 * @param {any[]} args
 */
export function lineOfSend(name, args) {
  const parts = args.flatMap(arg => (isObject(arg) ? keys(arg).map(key => own(arg, key)) : [arg]));
  const tag = cluster.receivers.size === 1 && parts.find(it => typeof it === 'string' && !cluster.indices.has(it));
  const lines = new Set(
    step.writes.filter(it => !it.name && !it.owners && it.value === (tag || name)).map(it => it.line),
  );
  const callers = [...String(new Error().stack).matchAll(/<input>:(\d+)/g)].map(([, line]) => Number(line));
  return callers.find(line => lines.has(line)) ?? (lines.size === 1 ? [...lines][0] : callers[0]);
}
