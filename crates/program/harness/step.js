// @ts-check
// The step that is running: whose it is, and what it has done so far. src/reply.rs reads the reply.

/**
 * @typedef {{ property: string, text: string, line?: number }} Failure
 * @typedef {{ learns?: unknown[][], commits?: unknown[][], replies?: unknown[][], unchecked?: unknown[][],
 *   logs?: string[], failure?: Failure,
 *   [more: string]: unknown }} Reply what the step has done besides sending
 */

export const step = {
  process: /** @type {import('./process.js').Process} */ (/** @type {unknown} */ (undefined)),
  /** @type {Reply} */
  reply: {},
  /** Its messages, as the items of a JSON array. Joining texts is several times faster than `JSON.stringify`. */
  sends: '',
  /** How many messages those are. */
  sent: 0,
  /** @type {import('./tracing.js').Write[]} What a detailed step has written. */
  writes: [],
  /** @type {{ line: number, continues: boolean, result: unknown }[]} Where it has left a function or an iteration early. */
  exits: [],
  /** @type {[line: number | undefined, result: unknown]} Where its own function has returned, and what. */
  ending: [undefined, undefined],
  /** The run's clock, in milliseconds. */
  clock: 0,
  /** Where the code that runs starts. */
  line: 1,
  /** Whether the reply also has texts, lines and log output. */
  isDetailed: false,
  /** Whether the top-level code is running. */
  isStarting: false,
  /** Whether the state is stored after the step, as the exhaustive search needs. */
  isStored: false,
  /** Whether `status()` is running. */
  isDescribing: false,
};

export function clearReply() {
  step.reply = {};
  step.sends = '';
  step.sent = 0;
  if (step.isDetailed) Object.assign(step, { writes: [], exits: [], ending: [] });
}
