// Has the page start its wasm by itself: on the first screen, which does without, once the reader makes a move,
// and otherwise at once. A link that preloads it makes WebKit load it twice: what a
// script fetches it does not take from there. The text that is there meanwhile is painted first: on a slow
// network it would share the little there is with the wasm, and a browser that measures would count the one
// as part of the other. Not every browser tells when it paints, so nobody waits for that for long; and not at
// all in a tab that is hidden, nor in a frame, which is loaded while it is still out of sight.
//
// A module that waits by itself, outside of a function, would hang the whole tab in WebKit, when it waits in a
// frame that is taken out of its page: there, JavaScriptCore asks again and again for the rest of the module.
// And a page that is being left has no time to say that it was not loaded to its end. Firefox cancels its requests
// as soon as the navigation starts, which can be seconds before the page goes.
//
// node script/site/start.mjs [FOLDER]

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { folder } from './folder.mjs';

const file = join(folder, 'index.html');
let page = readFileSync(file, 'utf8');

/** Takes the one place that looks like this out of the page, and says what it was. */
function take(what, pattern) {
  const found = page.match(pattern);
  if (!found) throw new Error(`index.html has no ${what}`);
  page = page.replace(found[0], '');
  return found;
}

take('link that preloads the wasm', /<link rel="preload"[^>]*_bg\.wasm"[^>]*>/);
const [, glue, wasm] = take(
  'script that starts the page',
  /<script type="module">\s*import init[^]*? from '(\S+?)';[^]*?module_or_path: '(\S+?)'[^]*?<\/script>/,
);
const start = `<script type="module" async>
let patience = 1000;
const leave = () => { patience = 30000; };
addEventListener('beforeunload', leave);
(async () => {
  const root = document.documentElement;
  if (root.dataset.halted) return;
  let given;
  if (root.dataset.front === 'open') await new Promise(then => {
    const touched = new AbortController();
    for (const name of ['pointermove', 'pointerdown', 'keydown', 'focusin', 'click', 'dragenter', 'paste', 'drop'])
      addEventListener(name, () => then(touched.abort()), { capture: true, passive: true, signal: touched.signal });
    // A link to a run differs from this page only in its fragment, so the browser does not load it.
    addEventListener('hashchange', () => location.reload(), { signal: touched.signal });
    if (root.dataset.door) then();
    given = early(root);
  });
  else if (!document.hidden && parent === window) await new Promise(then => {
    new PerformanceObserver(list => {
      if (list.getEntriesByName('first-contentful-paint').length) then();
    }).observe({ type: 'paint', buffered: true });
    requestAnimationFrame(() => setTimeout(then, 500));
    setTimeout(then, 2000);
  });
  const asked = new URLSearchParams(location.search);
  if (asked.has('code')) {
    if (!CSS.supports('selector(:has(a))')) await import('./legacy.js');
    const { default: start } = await import('./code.js');
    if (document.readyState === 'loading') await new Promise(then => addEventListener('DOMContentLoaded', then));
    await start();
    return removeEventListener('beforeunload', leave);
  }
  const needsTools = asked.getAll('controls').includes('full') || ['compare', 'goal', 'predict', 'present'].some(name => asked.has(name));
  const isSmall = asked.has('embed') && !needsTools && !location.hash.includes('~');
  const wasm = fetch(isSmall ? './playground_embed_bg.wasm' : '${wasm}', { credentials: 'same-origin' });
  wasm.catch(() => {});
  if (!CSS.supports('selector(:has(a))')) await import('./legacy.js');
  const { default: init } = await import(isSmall ? './playground_embed.js' : '${glue}');
  if (document.readyState === 'loading') await new Promise(then => addEventListener('DOMContentLoaded', then));
  await window.paxosLanguage;
  if (window.paxosCatalog) await (await import('./front-language.js')).addScenarioCatalog();
  await init({ module_or_path: wasm });
  removeEventListener('beforeunload', leave);
  await given;
})().catch(error => setTimeout(() => { throw Object.assign(error, { whileLoading: true }); }, patience));

// What is pasted or dropped before the page is there is given to it once it is.
async function early(root) {
  const kept = new DataTransfer();
  const over = new AbortController();
  let event;
  const keep = ({ type, clipboardData, dataTransfer }) => {
    if (type === 'paste') kept.setData('text/plain', clipboardData.getData('text/plain'));
    else for (const file of dataTransfer.files) kept.items.add(file);
    event = type;
  };
  const { signal } = over;
  addEventListener('paste', keep, { signal });
  addEventListener('dragover', event => event.preventDefault(), { signal });
  addEventListener('drop', event => (event.preventDefault(), keep(event)), { signal });
  while (root.dataset.playing === undefined) await new Promise(then => setTimeout(then, 100));
  over.abort();
  // Firefox makes its own clipboard, of these two.
  const text = { data: kept.getData('text/plain'), dataType: 'text/plain' };
  if (event === 'paste') document.body.dispatchEvent(new ClipboardEvent(event, { clipboardData: kept, ...text, bubbles: true }));
  else if (event) document.body.dispatchEvent(new DragEvent(event, { dataTransfer: kept, bubbles: true }));
}
</script>`;
take('link that preloads the glue', /<link rel="modulepreload"[^>]*>/);
// After the script that says whether the first screen is seen, and before what is waited for.
writeFileSync(file, page.replace('<title>', title => `${start}\n    ${title}`));
