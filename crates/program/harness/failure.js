// @ts-check
// Records the exception that ends a step, with a hint at its likely cause.

import { lineOf, needLiveState, refuseIfExhausted, usage } from './budget.js';
import { builtInNamesAnd, isUnsupported } from './realm.js';
import { own, show } from './show.js';
import { step } from './step.js';

/** Standard functions that the engine leaves out. */
const UNSUPPORTED_CALL =
  /\.(to(Locale)?(Date|Time)String|to(UTC|GMT)String|getTimezoneOffset|fromAsync)$|^Date\.(parse|UTC)$|^(console|performance)\.\w+$/;
const WORKING_CALL = /^console\.(log|debug|info|warn|error|table|assert)$|^performance\.now$/;
const MAX_SUSPECTS = 3;

/** Whether an error's text says that the program has tried to change something frozen. */
const isFrozenError = (/** @type {string} */ text) => /read-only|not extensible|could not delete/.test(text);

/**
 * Runs for each exception that leaves a `try` block, and returns it. Storing state freezes functions and prototypes.
 * @param {unknown} error
 */
export function noteCatch(error) {
  if (step.isStored && error instanceof TypeError && isFrozenError(error.message))
    needLiveState('it catches the error of changing a function or another frozen object', lineOf(error));
  return error;
}

/** The engine says only "not a function", so this names the calls on a line that can have failed. */
function explainCall(/** @type {number | undefined} */ line = 0) {
  const { calls, functions } = step.process.program;
  const suspects = calls.filter(call => call.first <= line && line <= call.last && !WORKING_CALL.test(call.callee));
  const handler = suspects.find(({ method }) => /^receive./.test(method));
  if (handler) {
    const { callee, method, object } = handler;
    return `\`${callee}\` is not a function. A process is a name, so write \`send(${object}, "${method.slice('receive'.length)}", …)\``;
  }
  const unsupported = suspects.find(({ callee }) => UNSUPPORTED_CALL.test(callee));
  if (unsupported) return `\`${unsupported.method}\` is standard JavaScript, but is not supported here`;
  const known = builtInNamesAnd(functions.map(({ name }) => name));
  const unknown = suspects.filter(({ method }) => !known.has(method));
  const names = [...new Set((unknown.length ? unknown : suspects).map(({ callee }) => `\`${callee}\``))];
  return names.length ? `${names.slice(0, MAX_SUSPECTS).join(' or ')} is not a function` : 'not a function';
}

/** @type {(message: string, line: number | undefined) => string} Returns a hint if only an unset property of `disk` can be the undefined object. */
function hintAtDisk(message, line) {
  const { program, disk } = step.process,
    onLine = program.accesses.filter(access => access.line === line),
    named = onLine.filter(({ key }) => message.includes(`'${key}'`));
  const suspects = named.length ? named : onLine.filter(({ key }) => !key);
  const [unset] = suspects.flatMap(({ onDisk }) => (onDisk && own(disk, onDisk) === undefined ? [onDisk] : []));
  return unset && suspects.every(({ onDisk }) => onDisk)
    ? `. \`disk\` starts empty, so write \`disk.${unset} ??= …\` at the top level`
    : '';
}

/** @type {(error: Error, line: number | undefined) => string} Rewrites an error of the engine to suggest a next step. */
function explain({ message }, line) {
  if (message === 'not a function') return explainCall(line);
  if (message.endsWith(' of undefined')) return message + hintAtDisk(message, line);
  const [, name] = /^'?([\w$]+)'? is not defined$/.exec(message) ?? [];
  if (!name) return message;
  if (own(step.process.disk, name) !== undefined) return `${name} is not defined. Did you mean \`disk.${name}\`?`;
  return isUnsupported(name)
    ? `\`${name}\` is standard in browsers or Node.js, but is not supported here`
    : `${name} is not defined. Check its spelling, or declare it. A program gets \`send\`, \`learn\`, \`me\`, \`sender\`, \`acceptors\` and the rest of the contract`;
}

/**
 * Records an exception as the failure of the step, unless it rejects the program.
 * @param {any} error
 */
export function fail(error) {
  if (usage.refusal) throw usage.refusal;
  const thrownAt = usage.thrown?.value === error ? usage.thrown?.line : undefined;
  if (!thrownAt || error !== null) refuseIfExhausted(error, step.line);
  const line = thrownAt ?? lineOf(error),
    isExplained = !thrownAt && (step.isDetailed || step.isStarting);
  let text =
    error instanceof Error
      ? `${error.name}: ${isExplained ? explain(error, line) : error.message}`
      : `uncaught ${show(error)}`;
  if (!thrownAt && isFrozenError(text)) {
    text += '. Constants, frozen objects, built-ins and the arrays of names cannot change: use a variable or a copy';
  }
  step.reply.failure ??= { property: 'exception', text, line };
}
