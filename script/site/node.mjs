// @ts-check
// Builds the parts of the npm package that only Node.js runs, and `figure.js`, which the core supplies.
//
// node script/site/node.mjs [FOLDER]

import { chmodSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { brotliCompressSync, constants } from 'node:zlib';

import './catalogs.mjs';
import { folder } from './folder.mjs';

const { NPM_BUILD, TRUNK_PROFILE } = process.env;
const params = { [constants.BROTLI_PARAM_QUALITY]: TRUNK_PROFILE === 'debug' ? 0 : 11 };

// www/node/wasm.js says why the WebAssembly also comes as JavaScript. Brotli keeps that second copy small.
for (const name of ['paxos_core_bg', 'paxos_check_bg', 'paxos_trace_bg', 'paxos_program_bg', 'quickjs']) {
  // Without NPM_BUILD, script/site/bundle.mjs has not supplied the engine.
  if (name === 'quickjs' && !existsSync(join(folder, 'quickjs.wasm'))) continue;
  const base64 = brotliCompressSync(readFileSync(join(folder, `${name}.wasm`)), { params }).toString('base64');
  const code = `module.exports = require('node:zlib').brotliDecompressSync(Buffer.from("${base64}", 'base64'));\n`;
  writeFileSync(join(folder, 'node', `${name}.cjs`), code);
}

if (NPM_BUILD) {
  const require = createRequire(join(NPM_BUILD, 'package.json'));
  const options = { platform: 'node', target: 'node18', logLevel: 'warning', allowOverwrite: true };
  require('esbuild').buildSync({
    ...options,
    entryPoints: [join(folder, 'paxos_core.js')],
    outfile: join(folder, 'node/paxos_core.cjs'),
    format: 'cjs',
    // Only the asynchronous loader reads it.
    define: { 'import.meta.url': 'undefined' },
  });
  require('esbuild').buildSync({
    ...options,
    entryPoints: [join(folder, 'node/catalogs.js')],
    outfile: join(folder, 'node/catalogs.cjs'),
    format: 'cjs',
    bundle: true,
    minifyWhitespace: true,
    external: ['./languages.cjs'],
    // Only the asynchronous loader reads it.
    define: { 'import.meta.url': 'undefined' },
  });
  const command = join(folder, 'node/cli.js');
  require('esbuild').buildSync({
    ...options,
    entryPoints: [command],
    outfile: command,
    format: 'esm',
    bundle: true,
    // Otherwise comments would name the folders of this machine.
    minifyWhitespace: true,
    external: ['./catalogs.js', './core.cjs', './files.cjs', './site.cjs', './program.js'],
    nodePaths: [join(NPM_BUILD, 'node_modules')],
  });
  chmodSync(command, 0o755);
  writeFileSync(join(folder, 'figure.js'), require(resolve(folder, 'node/core.cjs'))().Figure.controller());
} else {
  console.log('Skipping the plugins and figure previews: esbuild was not found in NPM_BUILD, which script/build sets.');
}
