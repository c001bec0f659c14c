// @ts-check
// Serves a folder on loopback over a simulated slow line. The server shapes the traffic, because a browser's own
// throttling spares the service worker.

import { existsSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';

/** 1.6 Mbit/s, which all responses share. */
const BYTES_PER_MILLISECOND = 200;
const ROUND_TRIP = 150;
const PACKET = 1_400;

/** @type {Record<string, string>} */
const TYPES = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.wasm': 'application/wasm',
};

/** Starts the server, and returns its URL and the function that stops it. */
export async function serveSlowly(/** @type {string} */ folder) {
  /** The time until which the line is busy. */
  let busy = 0;
  const server = createServer(async (request, response) => {
    const file = join(folder, new URL(request.url ?? '', 'http://host').pathname.replace(/\/$/, '/index.html'));
    const latency = sleep(ROUND_TRIP);
    const content = existsSync(file) && statSync(file).isFile() ? await promisify(gzip)(readFileSync(file)) : undefined;
    await latency;
    if (!content) return void response.writeHead(404).end();
    const type = TYPES[extname(file)] ?? 'application/octet-stream';
    response.writeHead(200, { 'content-type': type, 'content-encoding': 'gzip', 'cache-control': 'max-age=600' });
    for (let sent = 0; sent < content.length && !response.destroyed; sent += PACKET) {
      const packet = content.subarray(sent, sent + PACKET);
      // A timer that fires a little late must not slow the line down.
      busy = Math.max(busy, performance.now() - 5) + packet.length / BYTES_PER_MILLISECOND;
      await sleep(Math.max(0, busy - performance.now()));
      response.write(packet);
    }
    response.end();
  });
  await new Promise(listening => server.listen(0, '127.0.0.1', () => listening(undefined)));
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  return {
    url: `http://127.0.0.1:${port}/`,
    stop() {
      server.closeAllConnections();
      server.close();
    },
  };
}
