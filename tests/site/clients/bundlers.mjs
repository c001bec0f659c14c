// The npm package in programs that webpack and Next.js build.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';

import { conform } from 'paxos-playground';
import webpack from 'webpack';

import { chosen, states } from './program.js';
import { chromium, host, until } from './support.mjs';

async function worksInBrowser(t, folder) {
  const browser = await chromium(t);
  await browser.get(await host(t, folder));
  await until(browser, 'Boolean(window.report)');
  const error = await conform('not a trace').then(
    ({ verdict }) => verdict,
    ({ message }) => message,
  );
  const expected = { chosen: chosen(), states: await states(), threads: 2, error };
  assert.deepEqual(await browser.executeScript('return report()'), expected);
  const logged = (await browser.manage().logs().get('browser')).map(({ message }) => message);
  assert.deepEqual(
    logged.filter(line => !line.includes('favicon.ico')),
    [],
  );
}

test('webpack bundles it, and check() runs in workers', async t => {
  const path = resolve('webpack-out');
  const stats = await promisify(webpack)({
    mode: 'production',
    entry: './webpack-entry.js',
    output: { path },
    performance: false,
  });
  assert.ok(!stats.hasErrors() && !stats.hasWarnings(), stats.toString('errors-warnings'));
  writeFileSync(`${path}/index.html`, '<!doctype html><title>webpack</title><script src=main.js></script>');
  await worksInBrowser(t, path);
});

for (const bundler of ['turbopack', 'webpack']) {
  test(`next build --${bundler} prerenders with it, and check() runs in workers`, async t => {
    for (const old of ['next/.next', 'next/out']) rmSync(old, { recursive: true, force: true });
    const env = { ...process.env, NEXT_TELEMETRY_DISABLED: '1' };
    execFileSync(`${process.env.NPM_FULL}/node_modules/.bin/next`, ['build', `--${bundler}`], {
      cwd: 'next',
      env,
      encoding: 'utf8',
    });
    const html = readFileSync('next/out/index.html', 'utf8');
    assert.match(html, /<p>server: Hello, 3921<\/p>/);
    assert.match(html, /<p>client: Hello<\/p>/);
    await worksInBrowser(t, 'next/out');
  });
}
