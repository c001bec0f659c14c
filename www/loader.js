// @ts-check
// Loads a WebAssembly module once, and stops using it after a trap.

/** @type {Record<string, (() => Promise<Uint8Array>) | undefined>} Programs that node/wasm.js supplies, by name. */
export const embedded = {};

/**
 * @param {"core" | "checker" | "program" | "engine"} program
 * @param {(options: { module_or_path: URL | Uint8Array }) => Promise<unknown>} init the module's bindings
 * @param {URL} wasm
 */
export function loader(program, init, wasm) {
  /** @type {Promise<void> | undefined} */
  let loading;
  /** @type {Error | undefined} Set after a trap. What a trap leaves behind is neither called again nor freed. */
  let broken;

  async function begin() {
    const bytes = embedded[program]?.();
    if (bytes) {
      await init({ module_or_path: await bytes });
    } else if (wasm.protocol === 'file:' && /** @type {any} */ (globalThis).process?.versions?.node) {
      // Node cannot fetch files. The name is a variable so that no bundler looks for the module.
      const name = 'node:fs/promises';
      const { readFile } = await import(/* webpackIgnore: true */ /* @vite-ignore */ name);
      await init({ module_or_path: await readFile(wasm) });
    } else {
      await init({ module_or_path: wasm });
    }
  }

  return {
    isBroken: () => broken !== undefined,

    /** @returns {Promise<void>} */
    load() {
      if (broken) return Promise.reject(broken);
      loading ??= begin().catch(error => {
        loading = undefined;
        throw error;
      });
      return loading;
    },

    /**
     * Calls into the module, and turns a trap into an ordinary error.
     * @template T
     * @param {() => T} call
     * @returns {T}
     */
    guarded(call) {
      if (broken) throw broken;
      try {
        return call();
      } catch (error) {
        if (!(error instanceof WebAssembly.RuntimeError)) throw error;
        broken = new Error('the WebAssembly core crashed earlier: reload the page');
        throw new Error(`the WebAssembly core crashed: ${error.message}`);
      }
    },
  };
}

/**
 * Yields to other tasks. A timeout of 0 would soon be stretched to 4 ms, so this uses a channel, except where there is
 * setImmediate: in Node, a channel would keep the program from ending.
 * @type {() => Promise<void>}
 */
export const turn = (() => {
  const { setImmediate } = /** @type {any} */ (globalThis);
  if (typeof setImmediate === 'function') return () => new Promise(resolve => setImmediate(resolve));
  const { port1, port2 } = new MessageChannel();
  /** @type {(() => void)[]} Several checks may run at once. */
  const waiting = [];
  port1.onmessage = () => waiting.shift()?.();
  return () =>
    new Promise(resolve => {
      waiting.push(resolve);
      port2.postMessage(null);
    });
})();
