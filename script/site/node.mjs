// @ts-check
// Builds the parts of the npm package that only Node.js runs, and `figure.js`, which the core supplies.

import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { brotliCompressSync, constants } from 'node:zlib';

import { folder } from './folder.mjs';
import { catalogOf, tableOf } from './locales.mjs';
import { MODULES, tool } from './tools.mjs';

/** @type {(name: string, value: string) => void} */
const writeModule = (name, value) => writeFileSync(join(folder, 'node', `${name}.cjs`), `module.exports = ${value};\n`);

/** @type {(source: string, output: string, options: object) => void} */
function build(source, output, options) {
  tool('esbuild').buildSync({
    entryPoints: [join(folder, source)],
    outfile: join(folder, output),
    platform: 'node',
    target: 'node26',
    logLevel: 'warning',
    allowOverwrite: true,
    ...options,
  });
}

/** @param {string[]} tags the languages that have a catalog */
export function buildNodePackage(tags) {
  // www/node/wasm.js says why the WebAssembly also comes as JavaScript. Brotli keeps that second copy small.
  const params = { [constants.BROTLI_PARAM_QUALITY]: process.env.TRUNK_PROFILE === 'debug' ? 0 : 11 };
  for (const name of ['paxos_core_bg', 'paxos_check_bg', 'paxos_trace_bg', 'paxos_program_bg', 'quickjs']) {
    const base64 = brotliCompressSync(readFileSync(join(folder, `${name}.wasm`)), { params }).toString('base64');
    writeModule(name, `require('node:zlib').brotliDecompressSync(Buffer.from("${base64}", 'base64'))`);
  }
  for (const tag of tags) writeModule(`catalog-${tag}`, JSON.stringify(catalogOf(tag)));
  writeModule(
    'languages',
    tableOf(tags, tag => `require('./catalog-${tag}.cjs')`),
  );

  // Only the asynchronous loader reads `import.meta.url`.
  const commonJs = { format: 'cjs', define: { 'import.meta.url': 'undefined' } };
  // Otherwise comments would name the folders of this machine.
  const bundled = { bundle: true, minifyWhitespace: true };
  build('paxos_core.js', 'node/paxos_core.cjs', commonJs);
  build('node/catalogs.js', 'node/catalogs.cjs', { ...commonJs, ...bundled, external: ['./languages.cjs'] });
  build('node/cli.js', 'node/cli.js', {
    ...bundled,
    format: 'esm',
    external: ['./catalogs.js', './core.cjs', './files.cjs', './site.cjs', './program.js'],
    nodePaths: [MODULES],
  });
  chmodSync(join(folder, 'node/cli.js'), 0o755);
  writeFileSync(join(folder, 'figure.js'), tool(resolve(folder, 'node/core.cjs'))().Figure.controller());
}
