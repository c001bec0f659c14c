// @ts-check
// Completes the site after Trunk has built the WebAssembly. Trunk calls this after each build.

import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';

import { renderArticles } from './articles.mjs';
import { folder } from './folder.mjs';
import { shortenImports } from './imports.mjs';
import { compileCatalogs } from './locales.mjs';
import { lowerStyles } from './lower.mjs';
import { buildNodePackage } from './node.mjs';
import { writePages } from './pages.mjs';
import { renderQuestions } from './questions/page.mjs';
import { buildScripts } from './scripts.mjs';
import { MODULES } from './tools.mjs';

const ASSETS = {
  'inter.woff2': '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2',
  'quickjs.wasm': '@jitl/quickjs-ng-wasmfile-release-sync/dist/emscripten-module.wasm',
};

for (const [name, source] of Object.entries(ASSETS)) copyFileSync(join(MODULES, source), join(folder, name));
if (process.env.TRUNK_PROFILE === 'release') {
  // The engine is already optimized, but it too compresses better with similar functions together.
  const engine = join(folder, 'quickjs.wasm');
  const tools = [join(import.meta.dirname, 'function-order.mjs'), join(MODULES, '.bin/wasm-opt')];
  const options = ['--quiet', '--enable-bulk-memory', '--enable-nontrapping-float-to-int'];
  execFileSync(process.execPath, [...tools, `--output=${engine}`, engine, ...options], { stdio: 'inherit' });
}
shortenImports();
const tags = compileCatalogs();
const { entry, app } = await buildScripts(tags, lowerStyles());

// These run the programs that have just been built.
const worker = new URL('openings-worker.mjs', import.meta.url);
const openings = new Worker(worker, { argv: [folder], workerData: { app, tags } });
buildNodePackage(tags);
renderArticles();
await Promise.all([once(openings, 'exit'), renderQuestions(tags), import('./previews.mjs')]);

writePages(entry, tags);

// Each of these hashes what is final by then. They can also be run on a finished site.
await import('./policy.mjs');
await import('./offline.mjs');
await import('./manual/link.mjs');
