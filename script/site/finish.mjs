// @ts-check
// Completes the site after Trunk has built the WebAssembly. Trunk calls this after each build.

import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, globSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';

import { renderArticles } from './articles.mjs';
import { folder } from './folder.mjs';
import { shortenImports } from './imports.mjs';
import { compileCatalogs } from './locales.mjs';
import { lowerStyles } from './lower.mjs';
import { buildNodePackage } from './node.mjs';
import { writePages } from './pages.mjs';
import { clearPanicColumns } from './panic-columns.mjs';
import { renderQuestions } from './questions/page.mjs';
import { buildScripts } from './scripts.mjs';
import { MODULES } from './tools.mjs';

const ASSETS = {
  'inter.woff2': '@fontsource-variable/inter/files/inter-latin-wght-normal.woff2',
  'quickjs.wasm': '@jitl/quickjs-ng-wasmfile-release-sync/dist/emscripten-module.wasm',
};

const CLEANUP =
  '--optimize-level=2 --shrink-level=2 --low-memory-unused --code-folding --merge-blocks --remove-unused-brs ' +
  '--optimize-instructions --rse --vacuum --coalesce-locals-learning --reorder-locals --dealign';

/**
 * Runs wasm-opt on one of the site's modules, and orders its functions.
 * @type {(name: string, options: string) => void}
 */
function optimize(name, options) {
  const module = join(folder, name);
  const tools = [join(import.meta.dirname, 'function-order.mjs'), join(MODULES, '.bin/wasm-opt')];
  execFileSync(process.execPath, [...tools, `--output=${module}`, module, ...options.split(' ')], { stdio: 'inherit' });
}

for (const [name, source] of Object.entries(ASSETS)) copyFileSync(join(MODULES, source), join(folder, name));
if (process.env.TRUNK_PROFILE === 'release') {
  // The engine is already optimized, but it too compresses better with similar functions together.
  optimize('quickjs.wasm', '--quiet --enable-bulk-memory --enable-nontrapping-float-to-int');
  // Writing a module and reading it again exposes more to simplify, which saves about 0.2%.
  for (const name of globSync('playground{-*,_embed}_bg.wasm', { cwd: folder })) {
    optimize(name, CLEANUP);
    clearPanicColumns(join(folder, name));
  }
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
