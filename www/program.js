// @ts-check
// Runs, tests and checks a user's own algorithm. Importing this loads nothing else. program.d.ts has the types.

/** How long a worker may take to obey a stop, in milliseconds, before it is terminated. */
const PATIENCE = 2_000;
/** After how many silent seconds a worker that has started is stuck. They are counted, since a machine may sleep. */
const SILENCE = 10;
/** program-worker.js with its imports, for Firefox before version 114, which has no module workers. */
const CLASSIC = 'program-worker-classic.js';

/**
 * @typedef {import('./program-jobs.js').Job} Job
 * @typedef {(progress: object) => void} OnProgress
 */

/** A worker whose script is `source`. A script must have the page's origin, but may import from another one. */
function fromSource(/** @type {string} */ source, /** @type {WorkerOptions} */ options) {
  const url = URL.createObjectURL(new Blob([source], { type: 'text/javascript' }));
  const worker = new Worker(url, options);
  return { worker, end: () => [worker.terminate(), URL.revokeObjectURL(url)] };
}

/** A worker, and the function that ends it. */
function startWorker(/** @type {boolean} */ isClassic) {
  const { protocol, origin, href } = new URL(import.meta.url);
  // Bundlers replace `import.meta.url` with a `file:` URL, and recognize a worker only in the exact form below.
  if (protocol === 'file:' || origin === globalThis.location?.origin) {
    const worker = isClassic
      ? new Worker(href.replace(/[^/]*$/, CLASSIC))
      : new Worker(new URL('program-worker.js', import.meta.url), { type: 'module' });
    return { worker, end: () => worker.terminate() };
  }
  return isClassic
    ? fromSource(`importScripts(self.scriptURL = ${JSON.stringify(new URL(CLASSIC, href))});`, {})
    : fromSource(`import ${JSON.stringify(new URL('program-worker.js', import.meta.url))};`, { type: 'module' });
}

/**
 * @param {Job} job
 * @param {AbortSignal | undefined} signal
 * @param {OnProgress} onProgress
 * @returns {Promise<unknown>}
 */
function inWorker(job, signal, onProgress, isClassic = false) {
  const { worker, end } = startWorker(isClassic);
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  /** @type {ReturnType<typeof setInterval> | undefined} */
  let watchdog;
  let silence = 0;
  const listening = new AbortController();
  return new Promise((resolve, reject) => {
    const stop = () => {
      worker.postMessage({ stop: true });
      timer = setTimeout(() => reject(signal?.reason), PATIENCE);
    };
    worker.addEventListener('error', event => {
      event.preventDefault();
      // A browser without module workers reads the script as a classic one.
      if (!isClassic && event.message?.startsWith('SyntaxError')) resolve(inWorker(job, signal, onProgress, true));
      else reject(new Error(`the worker for programs failed: ${event.message || 'it did not load'}`));
    });
    worker.addEventListener('message', ({ data }) => {
      silence = 0;
      watchdog ??= setInterval(
        () =>
          ++silence > SILENCE &&
          reject(
            new Error(
              'one step of the program does not end, inside a built-in function. Use smaller numbers and texts',
            ),
          ),
        1_000,
      );
      try {
        if (data.progress) onProgress(data.progress);
      } catch (error) {
        reject(error);
      }
      if (data.error)
        reject(Object.assign(new Error(data.error.message), data.error.line && { line: data.error.line }));
      if ('result' in data) resolve(data.result);
    });
    worker.postMessage({ job });
    if (signal?.aborted) stop();
    else signal?.addEventListener('abort', stop, { signal: listening.signal });
  }).finally(() => {
    clearTimeout(timer);
    clearInterval(watchdog);
    listening.abort();
    end();
  });
}

/**
 * @param {Job['kind']} kind
 * @param {unknown} program
 * @param {Record<string, any> | undefined} given
 * @param {OnProgress} onProgress
 */
async function start(kind, program, given, onProgress = () => {}) {
  const { signal, name = 'program', ...options } = given ?? {};
  if (typeof onProgress !== 'function') throw new TypeError('onProgress must be a function');
  if (typeof program !== 'string' && (typeof program !== 'object' || program === null)) {
    throw new TypeError('program must be source code, or a scenario with a program field');
  }
  if (typeof program === 'string' && /^[\w./-]+\.(js|json)$/.test(program))
    throw new TypeError('program must be the contents of a file, not its name');
  const isSearch = kind === 'check' || kind === 'test';
  for (const [key, value] of Object.entries(options)) {
    if (kind === 'export' && ['format', 'view', 'width', 'catalog'].includes(key)) continue;
    if (value === undefined || (key === 'property' && isSearch)) continue;
    if (kind === 'test' && ['maxStates', 'maxMemory', 'shortest'].includes(key))
      throw new Error(`${key} is an option of checkProgram, not of testProgram`);
    if (!isSearch && !['seed', 'maxEvents'].includes(key))
      throw new Error(`${key} is not an option; expected seed, maxEvents, name or signal`);
    if (key === 'shortest') continue;
    if (!Number.isSafeInteger(value) || value < 0)
      throw new Error(`${key} is ${String(value)}, but must be a whole number`);
  }
  const job = {
    kind,
    name: String(name),
    text: typeof program === 'string' ? program : JSON.stringify(program),
    options,
  };
  // Node.js has no such workers. A page never falls back to its own thread, which a program could block.
  const result =
    typeof Worker === 'function'
      ? await inWorker(job, signal, onProgress)
      : await (await import('./program-jobs.js')).perform(job, { isStopped: () => signal?.aborted, onProgress });
  if (!isSearch) signal?.throwIfAborted();
  return result;
}

/**
 * @param {unknown} program
 * @param {Record<string, any>} [options]
 * @param {OnProgress} [onProgress]
 */
export const checkProgram = (program, options, onProgress) => start('check', program, options, onProgress);

/**
 * @param {unknown} program
 * @param {Record<string, any>} [options]
 * @param {OnProgress} [onProgress]
 */
export const testProgram = (program, options, onProgress) => start('test', program, options, onProgress);

/**
 * @param {unknown} program
 * @param {Record<string, any>} [options]
 */
export const runProgram = (program, options) => start('run', program, options);

/**
 * @param {unknown} program
 * @param {string} format
 * @param {Record<string, any>} [options]
 */
export async function exportProgram(program, format, options) {
  const { catalogOf, exportLanguage, loadLanguage } = await import('./catalogs.js');
  const { lang, ...others } = options ?? {};
  const language = exportLanguage(String(format), lang, languageOf(program));
  await loadLanguage(language);
  return start('export', program, { ...others, format: String(format), catalog: catalogOf(language) });
}

/**
 * Returns the language that a program's scenario names, if it has a scenario.
 * @param {any} program
 * @returns {string | undefined}
 */
function languageOf(program) {
  try {
    return (typeof program === 'string' ? JSON.parse(program) : program).lang;
  } catch {
    return undefined;
  }
}
