// @ts-check
// Runs users' code for the editor, so that it cannot block the page. One worker takes steps, and one searches.
//
// To it:    { modules } once, { id, method, args }, or { stop: id }, which ends the checks up to that request
// From it:  any number of { id, progress } and of empty signs of life, and then { id, result } or { id, error, isBroken }

import { embedded } from '../loader.js';
// @ts-expect-error: wasm-bindgen generates this file during the build.
import init from '../playground_code.js';
import { core, perform, prepareEngine, pulse, takeEngine } from '../program-jobs.js';

/** @type {(request: string) => string} */
let engine;
let stopped = 0;

/** @type {Record<string, (id: number, ...args: any[]) => unknown>} */
const methods = {
  /** Answers a `Batch` of crates/program/src/remote.rs. */
  async step(_, /** @type {boolean} */ isFirst, /** @type {string[]} */ requests) {
    if (isFirst) engine = await takeEngine();
    return requests.reduce((_reply, request) => engine(request), '');
  },

  job: (id, /** @type {import('../program-jobs.js').Job} */ job) =>
    id <= stopped
      ? undefined
      : perform(job, { isStopped: () => id <= stopped, onProgress: progress => postMessage({ id, progress }) }),
};

function serve() {
  pulse.onBeat = () => postMessage({});
  /** @type {Promise<WebAssembly.Module[]>} */
  const modules = new Promise(resolve =>
    addEventListener('message', ({ data }) => data.modules && resolve(data.modules)),
  );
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
        const { message, reason, line } = /** @type {any} */ (error);
        postMessage({ id, error: { message: reason ?? message, line }, isBroken: core.isBroken() });
      }
      // The next program should not wait for its engine. If this fails, so does the request that takes the engine.
      clearTimeout(idle);
      idle = setTimeout(() => prepareEngine().catch(() => {}), 30);
    });
  });
}

// The page loads this file too, for the bindings of their common module, which it would otherwise download twice.
if ('document' in globalThis) Object.assign(globalThis, { paxosInit: init });
else serve();
