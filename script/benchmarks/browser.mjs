// Serves dist/, or the folder SITE, on this machine and opens it in fresh windows of Chromium: for the benchmarks.

import { spawn } from 'node:child_process';
import { createReadStream, readFileSync, readdirSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname } from 'node:path';
import { createGzip } from 'node:zlib';

const types = { '.css': 'text/css', '.html': 'text/html', '.js': 'text/javascript', '.svg': 'image/svg+xml', '.wasm': 'application/wasm' };
const site = createServer((request, response) => {
  const path = new URL(request.url, 'http://site').pathname;
  const file = path === '/' ? '/index.html' : path;
  response.setHeader('content-type', types[extname(file)] ?? 'application/octet-stream');
  const content = createReadStream(`${process.env.SITE ?? 'dist'}${file}`).on('error', () => response.writeHead(404).end());
  if (!process.env.COMPRESS) return content.pipe(response);
  response.setHeader('content-encoding', 'gzip');
  content.pipe(createGzip()).pipe(response);
});
await new Promise(listening => site.listen(0, '127.0.0.1', listening));
export const address = `http://127.0.0.1:${site.address().port}/`;

const driver = spawn('chromedriver', ['--port=0'], { stdio: ['ignore', 'pipe', 'ignore'] });
/** The process from which all of the browser descends. */
const driverProcess = driver.pid;
const driverPort = await new Promise(found => {
  driver.stdout.on('data', text => {
    const told = /successfully on port (\d+)/.exec(text);
    if (told) found(told[1]);
  });
});

export const ask = async (method, path, body) => {
  const response = await fetch(`http://127.0.0.1:${driverPort}${path}`, { method, body: body && JSON.stringify(body) });
  const { value } = await response.json();
  if (value?.error) throw new Error(value.message);
  return value;
};

/** Opens a fresh window, hands its session over, and closes it. */
export async function inWindow(use) {
  const options = JSON.parse(readFileSync('webdriver.json', 'utf8'));
  const capabilities = { alwaysMatch: { ...options, pageLoadStrategy: 'eager' } };
  const session = `/session/${(await ask('POST', '/session', { capabilities })).sessionId}`;
  try {
    return await use(session);
  } finally {
    await ask('DELETE', session);
  }
}

/** Runs a script that calls its last argument when it is done. */
export const run = (session, script) => ask('POST', `${session}/execute/async`, { script, args: [] });

/** The share of memory, in bytes, of the processes of our browser that have this option. */
export function memory(option = '') {
  const parents = new Map();
  for (const name of readdirSync('/proc').filter(name => /^\d+$/.test(name))) {
    try {
      const [, parent] = /^PPid:\s+(\d+)/m.exec(readFileSync(`/proc/${name}/status`, 'utf8'));
      parents.set(Number(name), Number(parent));
    } catch { /* It has ended meanwhile. */ }
  }
  const isOurs = pid => pid === driverProcess || (pid > 1 && isOurs(parents.get(pid) ?? 0));
  let sum = 0;
  for (const pid of parents.keys()) {
    if (pid === driverProcess || !isOurs(pid)) continue;
    if (!readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes(option)) continue;
    const [, kilobytes] = /^Pss:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8')) ?? [];
    sum += Number(kilobytes ?? 0) * 1024;
  }
  return sum;
}

/** Nothing is left running. */
export function close() {
  driver.kill();
  site.close();
}
