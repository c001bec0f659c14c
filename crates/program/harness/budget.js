// @ts-check
// The budgets of one handler call, and the errors that reject a program. docs/limits.md states these numbers.

const ITERATIONS = 20_000;
const ELEMENTS = 2_000_000;
const PROMISES = 20_000;

/** An error in the program itself, as opposed to a property that it violates. */
export class Refusal {
  /**
   * @param {string} message
   * @param {number | undefined} line
   */
  constructor(message, line) {
    this.message = message;
    this.line = line;
    /** @type {string | undefined} The variable that has grown too large, if that is the cause. */
    this.oversized = undefined;
    /** Whether the program is valid, and only the exhaustive search cannot run it. */
    this.needsLiveState = false;
    /** Whether a handler has sent too many messages, as a correct one may for a long log. */
    this.isBurst = false;
  }
}

/** What the current call has used. `refusal` outlasts the program's own `catch`. */
export const usage = {
  iterations: 0,
  elements: 0,
  calls: 0,
  promises: 0,
  /** @type {Set<unknown> | undefined} The collections whose order the program has seen, if that is tracked. */
  iterated: undefined,
  /** @type {number | undefined} */
  loopLine: undefined,
  /** @type {{ value: unknown, line: number } | undefined} What the program has last thrown itself. */
  thrown: undefined,
  /** @type {Refusal | undefined} */
  refusal: undefined,
};

export function resetUsage() {
  usage.iterations = usage.elements = usage.calls = usage.promises = 0;
  usage.loopLine = usage.thrown = usage.refusal = usage.iterated = undefined;
}

/** What the program's own code has done in the current call. Every engine counts the same. */
export const work = () => (usage.calls + usage.iterations + 10 * usage.promises + usage.elements / 4) | 0;

/**
 * The innermost line of the program in an error's stack trace.
 * @param {any} error
 * @returns {number | undefined}
 */
export function lineOf(error = new Error()) {
  const frame = /<input>:(\d+)/.exec(error instanceof Error ? String(error.stack) : '');
  return frame ? Number(frame[1]) : undefined;
}

/**
 * @param {string} message
 * @param {number | undefined} line
 * @returns {never}
 */
export function refuse(message, line = lineOf()) {
  throw (usage.refusal ??= new Refusal(message, line));
}

/**
 * Ends a step of the exhaustive search, which stores the state between steps.
 * @param {string} cause
 * @param {number | undefined} line
 * @returns {never}
 */
export function needLiveState(cause, line = lineOf()) {
  throw (usage.refusal ??= Object.assign(new Refusal(cause, line), { needsLiveState: true }));
}

export function countPromise() {
  if (++usage.promises <= PROMISES) return;
  refuse(`this chain of promises does not end within ${PROMISES} links. Wait for a \`call\` or a timer`);
}

/**
 * Runs at the start of each iteration of the program's loops.
 * @param {number} line
 */
export function countIteration(line) {
  usage.loopLine = line;
  if (++usage.iterations <= ITERATIONS) return;
  refuse(
    `this loop does not end within ${ITERATIONS} iterations. Nothing arrives while it runs: return and continue in another handler, or \`await\` a \`call\` or a timer`,
    line,
  );
}

/**
 * Runs in each of the program's `throw` statements.
 * @param {number} line
 * @param {unknown} value
 */
export function noteThrow(line, value) {
  usage.thrown = { value, line };
  return value;
}

/**
 * Charges for the work of a built-in method, which the engine cannot interrupt.
 * @param {any} count
 */
export function countElements(count) {
  if (!(count > 0) || (usage.elements += +count) <= ELEMENTS) return;
  refuse(
    `this call creates or visits more than ${ELEMENTS} array elements or characters. Keep only the data that the protocol needs`,
  );
}

/**
 * Refuses the program if an exception means that it has exhausted the engine.
 * @param {any} error
 * @param {number} line where the handler starts
 */
export function refuseIfExhausted(error, line) {
  const message = error instanceof Error ? `${error.name}: ${error.message}` : '';
  if (/^(RangeError: Maximum call stack|InternalError: stack overflow)/.test(message)) {
    refuse('the recursion is too deep. Give it a base case, or use a loop', lineOf(error) ?? line);
  }
  // The engine throws null if it has no memory left for an error.
  if (
    error === null ||
    /^(InternalError: (out of memory|string too long)|RangeError: invalid string length)/.test(message)
  ) {
    refuse(
      'the program ran out of memory. Keep only the data that the protocol needs',
      usage.loopLine ?? lineOf(error) ?? line,
    );
  }
}
