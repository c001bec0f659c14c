// @ts-check
// Runs users' code for the editor, so that it cannot block the page. One worker holds the sandbox, and one checks.
//
// To it:    { modules } once, { id, method, args }, or { stop: id }, which ends the checks up to that request
// From it:  any number of { id, progress } and of empty signs of life, and then { id, result } or { id, error, isBroken }

import { embedded } from '../loader.js';
// @ts-expect-error: wasm-bindgen generates this file during the build.
import { importProgram, ProgramSandbox } from '../paxos_program.js';
import { core, perform, prepareEngine, pulse, takeEngine } from '../program-jobs.js';

/** @type {{ scenario: string, sandbox: any } | undefined} */
let current;
let stopped = 0;
pulse.onBeat = () => postMessage({});

/** @type {Record<string, (id: number, ...args: any[]) => unknown>} */
const methods = {
  async import(_, /** @type {string} */ name, /** @type {string} */ text) {
    const engine = await takeEngine();
    return JSON.parse(core.guarded(() => importProgram(name, text, engine)));
  },

  async play(_, /** @type {string} */ scenario, /** @type {object[]} */ schedule) {
    if (current?.scenario !== scenario) {
      const engine = await takeEngine();
      const sandbox = core.guarded(() => new ProgramSandbox(scenario, engine));
      current?.sandbox.free();
      current = { scenario, sandbox };
    }
    return JSON.parse(core.guarded(() => current?.sandbox.play(JSON.stringify(schedule))));
  },

  scene: (_, /** @type {number} */ step, /** @type {object} */ geometry) =>
    JSON.parse(core.guarded(() => current?.sandbox.scene(step, JSON.stringify(geometry)))),

  job: (id, /** @type {import('../program-jobs.js').Job} */ job) => id <= stopped ? undefined
    : perform(job, { isStopped: () => id <= stopped, onProgress: progress => postMessage({ id, progress }) }),
};

/** @type {Promise<WebAssembly.Module[]>} */
const modules = new Promise(resolve => addEventListener('message', ({ data }) => data.modules && resolve(data.modules)));
Object.assign(embedded, { program: async () => (await modules)[0], engine: async () => (await modules)[1] });

let queue = Promise.resolve();
/** @type {ReturnType<typeof setTimeout> | undefined} */
let idle;

addEventListener('message', ({ data: { id, method, args, stop } }) => {
  if (stop) stopped = stop;
  if (!method) return;
  queue = queue.then(async () => {
    try {
      postMessage({ id, result: await methods[method](id, ...args) });
    } catch (error) {
      const { message, reason, line, needsServers } = /** @type {any} */ (error);
      postMessage({ id, error: { message: reason ?? message, line, needsServers }, isBroken: core.isBroken() });
    }
    // The next program should not wait for its engine. If this fails, so does the request that takes the engine.
    clearTimeout(idle);
    idle = setTimeout(() => prepareEngine().catch(() => {}), 30);
  });
});
