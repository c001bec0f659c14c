// @ts-check
// Measures HTML figures in Chromium: their size, how soon one moves on a slow line, and what ten of them cost at rest.

import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';

import { ask, close, inWindow, run } from './browser.mjs';

const { Cluster } = await import(pathToFileURL(join(process.env.SITE ?? 'dist', 'node/index.js')).href);

/** @param {string} id */
function figure(id) {
  const cluster = new Cluster(readFileSync(`crates/scenario/src/scenario/library/${id}.json`, 'utf8'));
  cluster.run();
  return /** @type {string} */ (cluster.export('html')[0].text);
}

for (const id of ['hello', 'late-proposer', 'duel', 'log-election'])
  console.log(`${id}, gzip: ${gzipSync(figure(id), { level: 9 }).length} bytes`);

const largest = figure('duel').split('\n')[1];
const blog = createServer((request, response) => {
  const body = `${largest}<div style="height: 3000px"></div>`.repeat(request.url === '/ten' ? 10 : 1);
  response.setHeader('content-type', 'text/html; charset=utf-8').setHeader('content-encoding', 'gzip');
  response.end(gzipSync(`<!DOCTYPE html><title>Blog</title><main style="width: 680px">${body}</main>`));
});
await new Promise(listening => blog.listen(0, '127.0.0.1', () => listening(undefined)));
const { port } = /** @type {import('node:net').AddressInfo} */ (blog.address());

const FIRST = "document.querySelector('paxos-figure').shadowRoot";
/** @type {(window: string, cmd: string, params?: object) => Promise<any>} */
const cdp = (window, cmd, params = {}) => ask('POST', `${window}/goog/cdp/execute`, { cmd, params });

/** @param {string} window */
async function scriptTime(window) {
  /** @type {{ metrics: { name: string, value: number }[] }} */
  const { metrics } = await cdp(window, 'Performance.getMetrics');
  return 1000 * Number(metrics.find(({ name }) => name === 'ScriptDuration')?.value);
}

try {
  await inWindow(async (/** @type {string} */ window) => {
    await cdp(window, 'Network.enable');
    await cdp(window, 'Network.emulateNetworkConditions', {
      offline: false,
      latency: 150,
      downloadThroughput: 200_000,
      uploadThroughput: 94_000,
    });
    await ask('POST', `${window}/url`, { url: `http://127.0.0.1:${port}/` });
    const playing = await run(
      window,
      `const done = arguments[0];
      const look = () => ${FIRST}?.querySelector('.drawn [data-does=Pause]') ? done(performance.now()) : requestAnimationFrame(look);
      look();`,
    );
    console.log(`duel at 1.6 Mbit/s and 150 ms latency, until it plays: ${playing.toFixed(0)} ms`);
  });
  await inWindow(async (/** @type {string} */ window) => {
    await ask('POST', `${window}/url`, { url: `http://127.0.0.1:${port}/ten` });
    await pause(2000);
    await run(window, `${FIRST}.querySelector('.play').click(); arguments[0]()`);
    await cdp(window, 'Performance.enable');
    await pause(1000);
    const before = await scriptTime(window);
    await pause(4000);
    console.log(
      `script time in 4 s of ten figures, one paused and nine out of view: ${((await scriptTime(window)) - before).toFixed(1)} ms`,
    );
  });
} finally {
  blog.close();
  close();
}
