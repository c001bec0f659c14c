// @ts-check
// The processes and the kinds of message, which are the same for every step of a loaded program.

import { refuse } from './budget.js';
import { show } from './show.js';
import { step } from './step.js';

/**
 * @typedef {object} Handler
 * @property {string} name of the function, or of the message if it has none
 * @property {string | null} message
 * @property {number} line
 * @property {number} binding the function's index among the top-level bindings, or -1 for the result of a call
 * @property {number} [result] the handler of the message that answers a call
 */

export const cluster = {
  /** @type {Map<unknown, number>} The number of each process that runs the program. */
  indices: new Map(),
  /** @type {Handler[]} `propose` or `request`, the handlers of messages, and then the results of calls. */
  handlers: [],
  /** @type {Map<unknown, number>} The handler of each message that the program can send. */
  receivers: new Map(),
};

/**
 * Numbers the handlers.
 * @param {import('./compile.js').Compiled} program
 * @param {Map<number, number>} lines the line of each binding that is a function on some process
 */
export function listHandlers({ bindings, entry, traits }, lines) {
  const start = bindings.findIndex(({ name }) => name === entry);
  const handlers = (cluster.handlers = /** @type {Handler[]} */ ([
    { name: entry, message: null, line: lines.get(start) ?? 1, binding: start },
  ]));
  for (const [binding, line] of lines) {
    const { name } = bindings[binding],
      message = name.slice('receive'.length);
    if (binding !== start) cluster.receivers.set(message, handlers.push({ name, message, line, binding }) - 1);
  }
  for (const handler of traits.usesCall ? handlers.slice(1) : []) {
    let message = `${handler.message}Result`;
    while (cluster.receivers.has(message)) message += '_';
    handler.result = handlers.push({ name: String(handler.message), message, line: handler.line, binding: -1 }) - 1;
  }
}

/**
 * @param {import('./compile.js').Compiled} program
 * @param {string} name
 * @param {number} [line]
 * @returns {never}
 */
export function refuseUnhandled({ bindings }, name, line) {
  if (bindings.some(binding => binding.name === `receive${name}`))
    refuse(`\`receive${name}\` must be a function`, line);
  step.reply.unhandled = [name, bindings.map(binding => binding.name)];
  refuse(`the message ${show(name)} has no handler`, line);
}

/**
 * Counts the recipients of a message: a process, or an array or a Set of them. Returns their numbers, with commas.
 * @param {any} to
 */
export function recipients(to) {
  const one = cluster.indices.get(to);
  if (one !== undefined) {
    step.sent += 1;
    return one;
  }
  const names = Array.isArray(to) ? to : to instanceof Set ? [...to] : [to];
  let list = '';
  for (let index = 0; index < names.length; index++) {
    const found = cluster.indices.get(names[index]);
    if (found === undefined) {
      const groups = step.process.program.traits.usesServers ? '`servers`' : '`proposers`, `acceptors`, `learners`';
      refuse(
        `there is no process ${show(names[index])}. Send to ${groups}, one of their names (${[...cluster.indices.keys()].join(', ')}), or, in a handler of a message, \`sender\``,
      );
    }
    list += index ? `,${found}` : found;
  }
  step.sent += names.length || 1;
  return list;
}
