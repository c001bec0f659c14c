// @ts-check
// Starts the page's build for programs, which www/start loads if the URL has `code`. It gives that page the code editor
// and the workers; crates/ui/src/app/program/glue.rs is the other end.

// @ts-expect-error: script/site/scripts.mjs generates it from examples/programs.
import catalog from 'site:examples';
import { CONTRACT } from './contract.js';
import { Editor, mountStylesIn } from './editor.js';
import { Remote, modules } from './remote.js';

/** After a search that has used this many bytes, its worker is replaced to give the memory back. */
const LARGE = 64 << 20;

/** @typedef {(result: string | Error) => void} Done */

function provide(/** @type {Editor} */ editor) {
  const steps = new Remote(),
    searches = new Remote();
  const paxosCode = {
    catalog: () => JSON.stringify(catalog),
    contract: () => JSON.stringify(CONTRACT),
    editor: () => editor,
    step(/** @type {boolean} */ isFirst, /** @type {string[]} */ requests, /** @type {Done} */ done) {
      // The prefix is `STOPPED` in crates/program/src/engine.rs.
      steps
        .call('step', [isFirst, requests])
        .then(done, error => done(error.isStopped ? new Error(`stopped: ${error.message}`) : error));
    },
    search(/** @type {string} */ job, /** @type {(json: string) => void} */ onProgress, /** @type {Done} */ done) {
      searches
        .call('job', [JSON.parse(job)], progress => onProgress(JSON.stringify(progress)))
        .then(report => {
          if (report?.bytes > LARGE) searches.restart();
          done(JSON.stringify(report ?? null));
        }, done);
    },
    stopSearch: () => searches.cancel(),
  };
  Object.assign(globalThis, { paxosCode });
}

/** The code that the URL names, if it is at hand without the page. */
async function previewed() {
  const query = new URLSearchParams(location.search),
    id = query.get('code') || catalog.examples[0].id;
  if (query.get('embed') === 'inline') return undefined;
  if (id !== 'link') {
    const saved = parent === window && JSON.parse(localStorage.getItem(`paxos-code:${id}`) ?? '{}').source;
    return saved || catalog.examples.find((/** @type {{ id: string }} */ it) => it.id === id)?.source;
  }
  const bytes = Uint8Array.from(
    atob(location.hash.slice('#js.1'.length, 9_000).replaceAll('-', '+').replaceAll('_', '/')),
    it => it.charCodeAt(0),
  );
  const reader = new Blob([bytes])
    .stream()
    .pipeThrough(new DecompressionStream('deflate-raw'))
    .pipeThrough(new TextDecoderStream())
    .getReader();
  // With a `Response`, Firefox would report a damaged link in the console.
  let json = '';
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) json += chunk.value;
  const { source, program } = JSON.parse(json);
  return source ?? [program].flat().join('\n');
}

async function showPreview(/** @type {Editor} */ editor) {
  const source = await previewed().catch(() => undefined),
    playground = document.getElementById('playground');
  if (typeof source !== 'string' || !playground) return;
  const listing = Object.assign(document.createElement('div'), { className: 'listing early' });
  const status = Object.assign(document.createElement('p'), {
    className: 'early',
    role: 'status',
    textContent: 'The playground is loading…',
  });
  editor.preview(source.slice(0, 100_000));
  editor.mount(listing);
  document.getElementById('front')?.setAttribute('hidden', '');
  playground.replaceChildren(listing, status);
}

/** Asks the service worker to cache the editor's files, which other visitors never download. */
async function cacheForOffline() {
  try {
    const { active, waiting } = await navigator.serviceWorker.ready;
    for (const worker of [active, waiting]) worker?.postMessage('editor');
  } catch {
    /* Without a service worker, the page needs the network. */
  }
}

export default async function start() {
  const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href: './code.css' });
  await new Promise((resolve, reject) => {
    link.addEventListener('load', resolve);
    link.addEventListener('error', () => reject(new Error('its style sheet is missing')));
    document.head.append(link);
  });
  const [page] = modules();
  const bindings = import(new URL('code-worker.js', import.meta.url).href);
  mountStylesIn(/** @type {CSSStyleSheet} */ (link.sheet));
  const editor = new Editor();
  provide(editor);
  await showPreview(editor);
  const [module] = await Promise.all([page, bindings]);
  await /** @type {any} */ (globalThis).paxosInit({ module_or_path: module });
  document.getElementById('front')?.remove();
  if (parent === window) cacheForOffline();
}
