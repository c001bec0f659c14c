// Bundles each library into the file that uses it: the page loads nothing from elsewhere. It stands
// after script/site/minify.mjs, which would take out whose work it is.
//
// esbuild and the libraries are in NPM_BUILD; script/bootstrap installs them, and script/env says
// where. Without them, as with `trunk build` alone, the page says that it cannot make videos.
//
// node script/site/bundle.mjs [FOLDER]

import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

import { TARGET } from './browsers.mjs';
import { folder } from './folder.mjs';

const LIBRARIES = [
  ['film.js', 'Mediabunny', 'https://github.com/Vanilagy/mediabunny'],
  ['gif.js', 'gifenc', 'https://github.com/mattdesl/gifenc'],
  ['program-engine.js', 'quickjs-emscripten-core', 'https://github.com/justjake/quickjs-emscripten'],
];

const { NPM_BUILD } = process.env;
if (!NPM_BUILD) {
  console.log('Skipping video export and programs: their tools were not found in NPM_BUILD, which script/build sets.');
} else for (const [name, library, source] of LIBRARIES) {
  const modules = join(NPM_BUILD, 'node_modules');
  const { version, license } = JSON.parse(readFileSync(join(modules, library.toLowerCase(), 'package.json'), 'utf8'));
  const file = join(folder, name);
  createRequire(join(NPM_BUILD, 'package.json'))('esbuild').buildSync({
    entryPoints: [file],
    outfile: file,
    allowOverwrite: true,
    bundle: true,
    external: ['./i18n.js', './run-files.js'],
    minify: true,
    format: 'esm',
    target: TARGET,
    nodePaths: [modules],
    legalComments: 'none',
    // Its licence wants everybody to know where its source is.
    banner: { js: `/*! With ${library} ${version}, ${license}: ${source} */` },
    logLevel: 'warning',
  });
}

if (NPM_BUILD) {
  const [engine, bindings] = ['quickjs.wasm', 'program-engine.js'].map(name => join(folder, name));
  copyFileSync(join(NPM_BUILD, 'node_modules/@jitl/quickjs-ng-wasmfile-release-sync/dist/emscripten-module.wasm'), engine);
  // The bindings never load this file, but a user's bundler looks for it.
  writeFileSync(bindings, readFileSync(bindings, 'utf8').replaceAll('emscripten-module.wasm', 'quickjs.wasm'));
}
