// @ts-check
// Runs, tests and checks programs in slices, on the thread that calls it.

import { loader, turn } from './loader.js';
// @ts-expect-error: wasm-bindgen generates this file during the build.
import init, * as bindings from './paxos_program.js';
import { startEngine } from './program-engine.js';

/** How long a slice is, and how often a check reports its progress, in milliseconds. */
const SLICE = 25;
const REPORT = 100;
/** How long a slice may take without a worker, and how often a worker says that it is not stuck. */
const STUCK = 30_000;
const PULSE = 500;

/** A worker listens here, because it can be ended only from outside once a built-in function keeps its engine busy. */
export const pulse = { onBeat() {} };

/**
 * @typedef {{ kind: 'check' | 'test' | 'run' | 'export', name: string, text: string, options: Record<string, any> }} Job
 * @typedef {{ isStopped(): boolean, onProgress(progress: object): void }} Caller
 */

/** @type {WebAssembly.Module} */
let quickjs;
/** @param {{ module_or_path: URL | Uint8Array | WebAssembly.Module }} source */
async function compileEngine({ module_or_path: source }) {
  if (source instanceof WebAssembly.Module) return void (quickjs = source);
  const response = source instanceof URL ? await fetch(source) : undefined;
  if (response?.ok === false) throw new Error(`cannot load ${source}: status ${response.status}`);
  quickjs = await WebAssembly.compile((await response?.arrayBuffer()) ?? /** @type {BufferSource} */ (source));
}

export const core = loader('program', init, new URL('paxos_program_bg.wasm', import.meta.url));
const engine = loader('engine', compileEngine, new URL('quickjs.wasm', import.meta.url));

/** @type {Promise<(request: string) => string> | undefined} */
let nextEngine;
const load = () => Promise.all([core.load(), engine.load()]);

/** Starts the engine for the next program. An engine runs only one. */
export const prepareEngine = () =>
  (nextEngine ??= load().then(() => startEngine(quickjs, JSON.parse(bindings.engineSetup()))));

export async function takeEngine() {
  const taken = prepareEngine();
  nextEngine = undefined;
  const call = await taken;
  let beaten = -Infinity;
  return (/** @type {string} */ request) => {
    const now = performance.now();
    if (now - beaten > PULSE) {
      beaten = now;
      pulse.onBeat();
    }
    return call(request);
  };
}

/** Node.js runs programs on the caller's thread, where only its `vm` can end a slice that is stuck. */
const vm = /** @type {any} */ (globalThis).process?.getBuiltinModule?.('node:vm');
const watched = vm && { script: new vm.Script('work()'), context: vm.createContext({}) };

/**
 * Runs a slice of a job.
 * @template T
 * @param {() => T} work
 * @returns {T}
 */
function slice(work) {
  if (!watched) return core.guarded(work);
  try {
    watched.context.work = work;
    return core.guarded(() => watched.script.runInContext(watched.context, { timeout: STUCK, displayErrors: false }));
  } catch (error) {
    if (/** @type {any} */ (error)?.code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    throw Object.assign(
      new Error('one step of the program does not end, inside a built-in function. Use smaller numbers and texts'),
      { isStuck: true },
    );
  }
}

/**
 * Advances a check or a test to its end.
 * @param {any} check
 * @param {Caller} caller
 * @param {number} begun
 */
async function finishSearch(check, caller, begun) {
  const seconds = () => (performance.now() - begun) / 1000;
  let states = 1_000,
    reported = -Infinity;
  for (;;) {
    if (caller.isStopped()) check.stop();
    const start = performance.now();
    if (slice(() => check.advance(states))) break;
    const now = performance.now();
    states = Math.max(100, Math.min(2 * states, Math.round((states * SLICE) / Math.max(now - start, 1))));
    if (now - reported > REPORT) {
      reported = now;
      caller.onProgress({ ...JSON.parse(check.progress()), seconds: seconds() });
    }
    await turn();
  }
  const [report, counterexample] = JSON.parse(slice(() => check.result(seconds())));
  return { ...report, counterexample };
}

/**
 * @param {any} run
 * @param {Caller} caller
 * @param {{ format?: string, url?: string, view?: string, width?: number, catalog?: string }} options
 */
async function finishRun(run, caller, { format, url, view, width, catalog }) {
  if (typeof format === 'string') run.stopFor(format);
  /** @type {object[]} */
  const events = [];
  const advance = () => {
    for (const start = performance.now(); performance.now() - start < SLICE;) {
      const step = run.step();
      if (step === undefined) return true;
      events.push(...JSON.parse(step));
    }
    return false;
  };
  while (!slice(advance)) {
    await turn();
    if (caller.isStopped()) return undefined;
  }
  const end = JSON.parse(run.summary());
  if (format === undefined) return { events, end };
  if (end.limit) throw new Error(end.limit);
  return JSON.parse(core.guarded(() => run.export(format, url, view, width, catalog)));
}

/**
 * Does a job in a new engine. A run that is stopped has no result.
 * @param {Job} job
 * @param {Caller} caller
 * @returns {Promise<unknown>}
 */
export async function perform({ kind, name, text, options }, caller) {
  await load();
  const begun = performance.now();
  const call = await takeEngine();
  const Search = { check: bindings.ProgramCheck, test: bindings.ProgramTest, run: undefined, export: undefined }[kind];
  let work = slice(() =>
    Search
      ? new Search(name, text, JSON.stringify(options), call)
      : new bindings.ProgramRun(name, text, options.seed, options.maxEvents, call),
  );
  try {
    return await (Search ? finishSearch(work, caller, begun) : finishRun(work, caller, options));
  } catch (error) {
    // What was cut off in the middle of a call cannot be freed.
    if (/** @type {any} */ (error)?.isStuck) work = undefined;
    throw error;
  } finally {
    if (!core.isBroken()) work?.free();
  }
}
