// @ts-check
// Runs and checks programs in slices, on the thread that calls it.

import { loader, turn } from './loader.js';
// @ts-expect-error: wasm-bindgen generates this file during the build.
import init, { engineSetup, ProgramCheck, ProgramRun } from './paxos_program.js';
import { startEngine } from './program-engine.js';

/** How long a slice is, and how often a check reports its progress, in milliseconds. */
const SLICE = 25;
const REPORT = 100;

/**
 * @typedef {{ kind: 'check' | 'run' | 'export', name: string, text: string, options: Record<string, any> }} Job
 * @typedef {{ isStopped(): boolean, onProgress(progress: object): void }} Caller
 */

/** @type {WebAssembly.Module} */
let quickjs;
/** @param {{ module_or_path: URL | Uint8Array | WebAssembly.Module }} source */
async function compileEngine({ module_or_path: source }) {
  if (source instanceof WebAssembly.Module) return void (quickjs = source);
  const response = source instanceof URL ? await fetch(source) : undefined;
  if (response?.ok === false) throw new Error(`cannot load ${source}: status ${response.status}`);
  quickjs = await WebAssembly.compile(await response?.arrayBuffer() ?? /** @type {BufferSource} */ (source));
}

export const core = loader('program', init, new URL('paxos_program_bg.wasm', import.meta.url));
const engine = loader('engine', compileEngine, new URL('quickjs.wasm', import.meta.url));

/** @type {Promise<(request: string) => string> | undefined} */
let nextEngine;
const load = () => Promise.all([core.load(), engine.load()]);

/** Starts the engine for the next program. An engine runs only one. */
export const prepareEngine = () => nextEngine ??= load().then(() => startEngine(quickjs, JSON.parse(engineSetup())));

export function takeEngine() {
  const taken = prepareEngine();
  nextEngine = undefined;
  return taken;
}

/**
 * @param {any} check
 * @param {Caller} caller
 * @param {number} begun
 */
async function finishCheck(check, caller, begun) {
  const seconds = () => (performance.now() - begun) / 1000;
  let states = 1_000, reported = -Infinity;
  for (;;) {
    if (caller.isStopped()) check.stop();
    const start = performance.now();
    if (core.guarded(() => check.advance(states))) break;
    const now = performance.now();
    states = Math.max(100, Math.min(2 * states, Math.round(states * SLICE / Math.max(now - start, 1))));
    if (now - reported > REPORT) {
      reported = now;
      caller.onProgress({ ...JSON.parse(check.progress()), seconds: seconds() });
    }
    await turn();
  }
  const [report, counterexample] = JSON.parse(core.guarded(() => check.result(seconds())));
  return { ...report, counterexample };
}

/**
 * @param {any} run
 * @param {Caller} caller
 * @param {{ format?: string, url?: string }} options
 */
async function finishRun(run, caller, { format, url }) {
  const events = [];
  let start = performance.now();
  for (let step; (step = core.guarded(() => run.step())) !== undefined;) {
    events.push(...JSON.parse(step));
    if (performance.now() - start < SLICE) continue;
    await turn();
    if (caller.isStopped()) return undefined;
    start = performance.now();
  }
  const end = JSON.parse(run.summary());
  if (format === undefined) return { events, end };
  if (end.limit) throw new Error(end.limit);
  return JSON.parse(core.guarded(() => run.export(format, url)));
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
  const work = core.guarded(() => kind === 'check'
    ? new ProgramCheck(name, text, JSON.stringify(options), call)
    : new ProgramRun(name, text, options.seed, options.maxEvents, call));
  try {
    return await (kind === 'check' ? finishCheck(work, caller, begun) : finishRun(work, caller, options));
  } finally {
    if (!core.isBroken()) work.free();
  }
}
