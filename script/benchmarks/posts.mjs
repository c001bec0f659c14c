// @ts-check
// Opens a post with ten figures from the markdown-it plugin, and one with the same runs in Mermaid's browser build, at
// 1.6 Mbit/s and 150 ms latency. Then times the plugin for up to 100 figures.

import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { extname, join, resolve } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';

import { ask, close, inWindow, memory, run } from './browser.mjs';

const { SITE = 'dist', NPM_PLUGINS = '' } = process.env;
const { Cluster } = await import(pathToFileURL(resolve(SITE, 'node/index.js')).href);
const folder = mkdtempSync(join(tmpdir(), 'paxos-posts-'));

/** The README's script, with other values for each figure. */
const example = readFileSync('crates/scenario/src/scenario/text/example.paxos', 'utf8').trim();
const scripts = (/** @type {number} */ count) =>
  Array.from({ length: count }, (_, index) => example.replace(/\b[XY]\b/g, `$&${index}`));
const PROSE = 'A proposer first asks a majority what they have voted for, and only then asks them to vote. '.repeat(3);
const post = (/** @type {string[]} */ blocks) =>
  blocks.map((block, index) => `<h2>Case ${index + 1}</h2><p>${PROSE}</p>\n\n${block}\n\n`).join('');
const writePage = (/** @type {string} */ name, /** @type {string} */ body) =>
  writeFileSync(
    join(folder, name),
    `<!DOCTYPE html><meta charset="utf-8"><title>Post</title><link rel="icon" href="data:,">
    <main style="max-width: 680px; margin: auto; font: 18px/1.5 serif">${body}</main>`,
  );

/** Renders a post in a new process, as a build does, and returns its HTML and the seconds that this took. */
function build(/** @type {number} */ count) {
  const modules = [
    createRequire(join(NPM_PLUGINS, 'package.json')).resolve('markdown-it'),
    resolve(SITE, 'node/markdown/markdown-it.cjs'),
  ];
  const code = `const [md, plugin] = ${JSON.stringify(modules)}.map(name => require(name));
    console.log(md({ html: true }).use(plugin, { outDir: '.' }).render(require('fs').readFileSync(0, 'utf8')))`;
  const input = post(scripts(count).map(script => `\`\`\`paxos\n${script}\n\`\`\``));
  const start = performance.now();
  const html = execFileSync(process.execPath, ['-e', code], { cwd: folder, input, encoding: 'utf8' });
  return { html, seconds: (performance.now() - start) / 1000 };
}

/** @param {string} script */
function mermaid(script) {
  const cluster = new Cluster(script);
  cluster.run();
  return `<pre class="mermaid">${cluster.export('mermaid')[0].text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</pre>`;
}

writePage('empty.html', PROSE);
writePage('figures.html', build(10).html);
symlinkSync(join(NPM_PLUGINS, 'node_modules/mermaid/dist'), join(folder, 'mermaid'));
const LOAD_MERMAID = `<script type="module">import mermaid from './mermaid/mermaid.esm.min.mjs'; mermaid.run();</script>`;
writePage('mermaid.html', post(scripts(10).map(mermaid)) + LOAD_MERMAID);

/** @type {Record<string, string>} */
const TYPES = { '.html': 'text/html', '.svg': 'image/svg+xml', '.json': 'application/json' };
/** @type {Map<string, Buffer>} */
const compressed = new Map();
const server = createServer((request, response) => {
  const file = join(folder, new URL(String(request.url), 'http://localhost').pathname);
  if (!existsSync(file)) return response.writeHead(404).end();
  if (!compressed.has(file)) compressed.set(file, gzipSync(readFileSync(file)));
  const headers = { 'content-type': TYPES[extname(file)] ?? 'text/javascript', 'cache-control': 'max-age=600' };
  response.writeHead(200, { ...headers, 'content-encoding': 'gzip' }).end(compressed.get(file));
}).listen(0, '127.0.0.1');
await once(server, 'listening');
const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());

/** Records when the first picture is in a frame, when the first figure plays, and all layout shifts. */
const WATCH = `window.seen = { shift: 0 };
  new PerformanceObserver(list => list.getEntries().forEach(({ value }) => (seen.shift += value))).observe({ type: 'layout-shift' });
  const look = () => {
    if (document.querySelector('paxos-figure img')?.naturalWidth || document.querySelector('.mermaid > svg text')) seen.picture ??= performance.now();
    if (document.querySelector('paxos-figure')?.shadowRoot?.querySelector('.drawn')) seen.drawn ??= performance.now();
    if (performance.now() < 6000 || !seen.picture) requestAnimationFrame(look);
  };
  look();`;
/** Counts every response that was requested before the first picture, even if it arrived later. */
const READ = `const entries = [...performance.getEntriesByType('navigation'), ...performance.getEntriesByType('resource')];
  const early = entries.filter(({ startTime }) => startTime < seen.picture);
  arguments[0]({ ...seen, bytes: early.reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0) });`;

/** @param {string} page */
const visit = page =>
  inWindow(async (/** @type {string} */ window) => {
    /** @type {(cmd: string, params?: object) => Promise<any>} */
    const cdp = (cmd, params = {}) => ask('POST', `${window}/goog/cdp/execute`, { cmd, params });
    await cdp('Emulation.setDeviceMetricsOverride', { width: 1280, height: 900, deviceScaleFactor: 1, mobile: false });
    await cdp('Network.enable');
    await cdp('Network.emulateNetworkConditions', {
      offline: false,
      latency: 150,
      downloadThroughput: 200_000,
      uploadThroughput: 94_000,
    });
    await cdp('Page.addScriptToEvaluateOnNewDocument', { source: WATCH });
    // The browser is still starting its other processes.
    await pause(2000);
    await ask('POST', `${window}/url`, { url: `http://127.0.0.1:${port}/${page}.html` });
    await pause(6000);
    while (await run(window, 'const before = scrollY; scrollBy(0, 450); arguments[0](scrollY > before)'))
      await pause(500);
    return { ...(await run(window, READ)), memory: memory('--type=renderer') };
  });

try {
  const empty = await visit('empty');
  const posts = [await visit('figures'), await visit('mermaid')];
  /** @type {(what: string, cell: (post: any) => string) => void} */
  const print = (what, cell) => console.log(`${what}: ${posts.map(cell).join(' | ')}`);
  print('first picture, ms', ({ picture }) => picture.toFixed(0));
  print('first figure plays, ms', ({ drawn }) => drawn?.toFixed(0) ?? '');
  print('requested until the first picture, gzip, KB', ({ bytes }) => (bytes / 1000).toFixed(1));
  print('renderer memory above an empty page, after scrolling, MB', it =>
    ((it.memory - empty.memory) / 1e6).toFixed(0),
  );
  print('layout shift, sum', ({ shift }) => shift.toFixed(3));
  for (const count of [1, 10, 100])
    console.log(`build with ${count} of them, s: ${build(count).seconds.toFixed(2)} | `);
} finally {
  server.close();
  close();
  rmSync(folder, { recursive: true });
}
