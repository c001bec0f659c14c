// @ts-check
/// <reference types="../build.d.ts" />
// Downloads the app, shows the progress, and starts it.

import { appShown, domReady, parameters, root } from './dom.js';

/** A download counts as stalled after this many milliseconds without a byte. */
const STALL = 8_000;

/** Returns the smallest executable that has what the URL asks for. */
function executable() {
  const hasTools =
    parameters.getAll('controls').includes('full') ||
    ['compare', 'goal', 'predict', 'present'].some(name => parameters.has(name)) ||
    location.hash.includes('~');
  return parameters.has('embed') && !hasTools ? EXECUTABLES.embed : EXECUTABLES.full;
}

/** @type {ReturnType<typeof setTimeout> | undefined} */
let watchdog;

/** Shows the share of the download that has arrived, and calls it stalled unless more follows. */
function showProgress(/** @type {number} */ share) {
  document.querySelector('.loads progress')?.setAttribute('value', share.toFixed(3));
  root.dataset.download = 'running';
  clearTimeout(watchdog);
  watchdog = setTimeout(() => (root.dataset.download = 'stalled'), STALL);
}

/** Returns the response once all of it has arrived. It is still unread, so the browser can cache the compiled code. */
async function fetchWasm(/** @type {{ wasm: string, bytes: number }} */ { wasm, bytes }) {
  // A preload link would make WebKit load the file twice.
  const response = await fetch(wasm, { credentials: 'same-origin' });
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  const reader = response.clone().body?.getReader();
  for (let received = 0, chunk; reader && !(chunk = await reader.read()).done;) {
    received += chunk.value.length;
    showProgress(received / bytes);
  }
  return response;
}

/** Returns once the reader's language has all of its catalogs. */
async function loadCatalogs() {
  await Reflect.get(window, 'paxosLanguage');
  if (Reflect.has(window, 'paxosCatalog')) await (await import('../front-language.js')).addScenarioCatalog();
}

/** @type {Promise<() => Promise<unknown>> | undefined} */
let downloading;

/** Downloads the app once, and returns the function that runs it. After a failure, the next call tries again. */
export function download() {
  if (downloading) return downloading;
  const files = executable();
  showProgress(0);
  downloading = Promise.all([fetchWasm(files), import(files.bindings), loadCatalogs()])
    .then(([response, bindings]) => {
      return () => bindings.default({ module_or_path: response });
    })
    .finally(() => {
      clearTimeout(watchdog);
      delete root.dataset.download;
    });
  downloading.catch(() => (downloading = undefined));
  return downloading;
}

/** Starts the app, behind the opening if there is one. */
export async function start(/** @type {import('./openings.js').Shown | undefined} */ opening) {
  const [run] = await Promise.all([download(), domReady()]);
  await opening?.makeRoom();
  await run();
  await appShown();
  opening?.handOver();
}
