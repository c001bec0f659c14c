// @ts-check
// The page's end of worker.js.

/** How long a worker may take to give up its work, in milliseconds, before it is replaced. */
const PATIENCE = 1_500;
/** After how many silent seconds a worker that has work is stuck. */
const SILENCE = 10;

/** @type {Map<string, Promise<WebAssembly.Module>>} */
const compiled = new Map();

/** The page's own module and the engine. It loads them for all workers, whose requests can miss the offline cache in WebKit. */
export function modules() {
  const compile = async (/** @type {string} */ name) => {
    const response = await fetch(name);
    if (!response.ok) throw new Error(`${name} has status ${response.status}`);
    const streams = response.headers.get('Content-Type') === 'application/wasm';
    return streams ? WebAssembly.compileStreaming(response) : WebAssembly.compile(await response.arrayBuffer());
  };
  const load = (/** @type {string} */ name) => {
    const module = compiled.get(name) ?? compile(name);
    compiled.set(name, module);
    module.catch(() => compiled.delete(name));
    return module;
  };
  return ['playground_code_bg.wasm', 'quickjs.wasm'].map(load);
}

export class Remote {
  /** @type {Worker | undefined} */
  #worker;
  #lastId = 0;
  /** @type {ReturnType<typeof setInterval> | undefined} */
  #watchdog;
  /** @type {Map<number, { request: object, resolve(result: any): void, reject(error: Error): void, onProgress?(progress: any): void }>} */
  #pending = new Map();

  /**
   * @param {string} method
   * @param {unknown[]} args
   * @param {(progress: any) => void} [onProgress]
   * @returns {Promise<any>}
   */
  call(method, args, onProgress) {
    const request = { id: ++this.#lastId, method, args };
    return new Promise((resolve, reject) => {
      this.#start().postMessage(request);
      this.#pending.set(request.id, { request, resolve, reject, onProgress });
    });
  }

  /** Gives up the requests so far. If the worker is stuck in one of them, a new one takes the later requests. */
  cancel() {
    const last = this.#lastId;
    if (this.#pending.size === 0) return;
    this.#worker?.postMessage({ stop: last });
    setTimeout(() => {
      if ([...this.#pending.keys()].some(id => id <= last)) this.restart(last, 'a newer request has replaced this one');
    }, PATIENCE);
  }

  /** Replaces the worker, which also frees its memory. The requests up to `last` fail. */
  restart(last = 0, why = '') {
    this.#worker?.terminate();
    clearInterval(this.#watchdog);
    this.#worker = undefined;
    for (const [id, { request, reject }] of this.#pending) {
      if (id > last) {
        this.#start().postMessage(request);
      } else {
        this.#pending.delete(id);
        reject(Object.assign(new Error(why), { isStopped: true }));
      }
    }
  }

  /** Counts the seconds from the worker's latest sign of life, for as long as it has work. */
  #watch() {
    let silence = 0;
    clearInterval(this.#watchdog);
    this.#watchdog = setInterval(() => {
      if (this.#pending.size === 0) clearInterval(this.#watchdog);
      else if (++silence > SILENCE)
        this.restart(
          Infinity,
          'one step of the program does not end, inside a built-in function. Use smaller numbers and texts',
        );
    }, 1_000);
  }

  #start() {
    if (this.#worker) return this.#worker;
    const worker = (this.#worker = new Worker('./code-worker.js'));
    const fail = (/** @type {{ message: string }} */ { message }) =>
      worker === this.#worker &&
      this.restart(Infinity, `the engine has failed (${message || 'it did not load'}). Press Check to try again`);
    Promise.all(modules()).then(modules => worker.postMessage({ modules }), fail);
    worker.addEventListener('error', fail);
    worker.addEventListener('message', ({ data: { id, progress, result, error, isBroken } }) => {
      this.#watch();
      const call = this.#pending.get(id);
      if (progress) return call?.onProgress?.(progress);
      this.#pending.delete(id);
      if (error) call?.reject(Object.assign(new Error(error.message), error));
      else call?.resolve(result);
      if (isBroken) this.restart();
    });
    return worker;
  }
}
