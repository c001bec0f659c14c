// Builds one site of this folder, serves it on loopback under a base path, and visits it. Run script/test-generators.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

import { fillIn } from './runs.mjs';

const BASE = '/blog/';
const { NPM_TEST, SITE, CHROMIUM, PACKAGES } = process.env;
const require = createRequire(join(NPM_TEST, 'package.json'));
const { chromium } = require('playwright-core');
const serveFile = require('serve-handler');

/** Copies a site's source into `folder`, with the scripts in place of `%first%` and `%second%`. */
function copySource(name, folder) {
  fs.cpSync(join(import.meta.dirname, name), folder, { recursive: true });
  fs.rmSync(join(folder, 'site.mjs'));
  for (const file of fs.readdirSync(folder, { recursive: true }).map(file => join(folder, file))) {
    if (fs.statSync(file).isFile()) fs.writeFileSync(file, fillIn(fs.readFileSync(file, 'utf8'), file));
  }
}

/** Returns what a site's `build` is given. */
function buildTools(folder, url) {
  const run = (command, args, env = {}) =>
    execFileSync(command, args, { cwd: folder, env: { ...process.env, ...env }, encoding: 'utf8', stdio: 'pipe' });
  return {
    folder,
    url,
    base: BASE,
    packages: PACKAGES ? join(PACKAGES, 'node_modules') : undefined,
    run,
    python: (args, env) => run('python3', ['-m', ...args], { PYTHONPATH: process.env.PIP_GENERATORS, ...env }),
    copyPlayground: to => fs.cpSync(resolve(SITE), join(folder, to), { recursive: true, dereference: true }),
  };
}

/** Answers a request as a plain static host does. */
function answer(request, response, root) {
  const { pathname } = new URL(request.url, 'http://localhost');
  if (pathname === '/favicon.ico') return response.writeHead(204).end();
  if (!pathname.startsWith(BASE)) return response.writeHead(404).end();
  request.url = pathname.replace(/\/$/, '/index.html').slice(BASE.length - 1);
  return serveFile(request, response, { public: root, cleanUrls: false, directoryListing: false });
}

/** Runs a site's `visit`, and fails if a page or frame reports an error or asks another host for a file. */
async function visit(site, url, screenshot) {
  const browser = await chromium.launch({ executablePath: CHROMIUM });
  try {
    const page = await browser.newPage({ baseURL: url, viewport: { width: 1280, height: 800 } });
    const errors = [];
    page.on('pageerror', error => errors.push(error.message));
    page.on('console', message => {
      if (message.type() === 'error') errors.push(`${message.text()} (${message.location().url})`);
    });
    await page.context().route(
      ({ origin }) => origin !== new URL(url).origin,
      route => {
        const wanted = route.request().url();
        if (!site.external?.includes(new URL(wanted).host)) errors.push(`A request to another host: ${wanted}`);
        return route.fulfill({ body: '' });
      },
    );
    try {
      await site.visit(page);
    } finally {
      await page.screenshot({ path: screenshot });
      for (const error of errors) console.error(`console: ${error}`);
    }
    assert.equal(errors.length, 0, 'the console has errors');
  } finally {
    await browser.close();
  }
}

const [name] = process.argv.slice(2);
const site = await import(`./${name}/site.mjs`);
const folder = fs.mkdtempSync(join(tmpdir(), `paxos-${name}-`));
const server = createServer().listen(0, '127.0.0.1');
await once(server, 'listening');
const url = `http://127.0.0.1:${server.address().port}${BASE}`;
try {
  copySource(name, folder);
  const root = join(folder, await site.build(buildTools(folder, url)));
  server.on('request', (request, response) => answer(request, response, root));
  await visit(site, url, `target/generators/${name}.png`);
  console.log(`ok    ${name}`);
  fs.rmSync(folder, { recursive: true });
} catch (error) {
  console.error(`error: ${name}, built in ${folder}: ${error.stack}\n${error.stdout ?? ''}`);
  process.exitCode = 1;
} finally {
  server.close();
}
