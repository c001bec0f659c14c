// @ts-check
// Calls the optional `status()` of a log, for the picture. src/status.rs reads the result.

import { lineOf, Refusal, refuse, usage } from './budget.js';
import { invoke } from './meter.js';
import { isObject } from './realm.js';
import { show, showBoth, showCommand } from './show.js';
import { step } from './step.js';
import { listVariables } from './variables.js';

/** How many of a log's last entries are described. A table has fewer columns. */
const ENTRIES = 16;
const SHAPE = 'Return `{ role, term, log: [{ term, command }] }`';

/** How many of a process's first calls are checked for side effects, which doubles the cost of a step. */
const WATCHED = 40;

/** @type {WeakMap<object, object>} The error of each process whose `status()` is too slow or harmful to be called again. */
const retired = new WeakMap();
/** @type {WeakMap<object, number>} */
const callCounts = new WeakMap();

/** @type {(what: string, value: unknown) => never} */
function reject(what, value) {
  throw new Refusal(`${what} is ${show(value).slice(0, 60)}. ${SHAPE}`, undefined);
}

const brief = (/** @type {unknown} */ value) => {
  const text = showBoth(value, true).brief;
  return text.length > 60 ? text.slice(0, 60) : text;
};

/** Paxos calls a term a ballot. */
function termOf(/** @type {any} */ object) {
  const term = object.term ?? object.ballot;
  return term === undefined || term === null ? '' : brief(term);
}

function describeStatus(/** @type {any} */ status) {
  if (typeof status?.then === 'function') {
    // An unhandled rejection would fail a later step.
    status.then(undefined, () => {});
    refuse('it cannot be `async`');
  }
  if (!isObject(status) || !['role', 'term', 'ballot', 'log'].some(key => key in status)) reject('its result', status);
  const { role = '', log } = status,
    entries = [];
  if (typeof role !== 'string') reject('`role`', role);
  if (log !== undefined && (!Array.isArray(log) || log.length > 2 ** 31)) reject('`log`', log);
  // Many implementations start with a placeholder, so that an entry's index is its slot.
  const first = Number(log?.[0]?.term === 0 && (log[0].command ?? null) === null);
  for (let index = Math.max(first, log?.length - ENTRIES); index < log?.length; index++) {
    const entry = log[index];
    if (entry === undefined || entry === null) entries.push(null);
    else if (!isObject(entry) || !('command' in entry)) reject(`\`log[${index}]\``, entry);
    else entries.push([termOf(entry), brief(entry.command ?? 'no-op'), showCommand(entry.command)]);
  }
  return {
    role: brief(role || ' ')
      .trim()
      .toLowerCase(),
    term: termOf(status),
    length: log && log.length - first,
    entries,
  };
}

/**
 * What `status()` says, or why it says nothing. It must not change the step, which a search takes without calling it.
 * @param {import('./live.js').LiveProcess} process
 * @param {unknown[][]} variables those of the process
 */
export function readStatus(process, variables) {
  const { bindings, entry } = process.program,
    index = bindings.findIndex(it => it.name === 'status');
  const status = entry === 'request' && process.scope.all()[index];
  // A function with parameters has another purpose.
  if (typeof status !== 'function' || status.length > 0) return undefined;
  const saved = { ...usage },
    { reply } = step;
  step.reply = {};
  step.isDescribing = true;
  try {
    if (retired.has(process)) return retired.get(process);
    const described = describeStatus(invoke(status, undefined, [])),
      count = (callCounts.get(process) ?? 0) + 1;
    callCounts.set(process, count);
    const changed =
      count <= WATCHED && listVariables(process, process.nested).find((it, at) => it[1] !== variables[at]?.[1]);
    return changed
      ? refuse(`it changes \`${changed[0]}\`, so this run may differ from those of the tests`, bindings[index].line)
      : described;
  } catch (error) {
    const refusal = usage.refusal ?? (error instanceof Refusal ? error : undefined);
    const message =
      refusal?.message ?? `it throws ${error instanceof Error ? `${error.name}: ${error.message}` : show(error)}`;
    const line = refusal ? refusal.line : (usage.thrown?.line ?? lineOf(error));
    const failed = { error: [message.slice(0, 300), line ?? bindings[index].line] };
    if (usage.refusal) retired.set(process, failed);
    return failed;
  } finally {
    Object.assign(usage, saved);
    step.reply = reply;
    step.isDescribing = false;
  }
}
