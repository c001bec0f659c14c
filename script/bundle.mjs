// Bundles Mediabunny into film.js and gifenc into gif.js: the page loads nothing from elsewhere. It stands
// after script/minify.mjs, which would take out whose work it is.
//
// esbuild and both libraries are in NPM_BUILD; script/bootstrap installs them, and script/env says
// where. Without them, as with `trunk build` alone, the page says that it cannot make videos.
//
// node script/bundle.mjs [FOLDER]

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

import { TARGET } from './browsers.mjs';
import { folder } from './folder.mjs';

const LIBRARIES = [
  ['film.js', 'Mediabunny', 'https://github.com/Vanilagy/mediabunny'],
  ['gif.js', 'gifenc', 'https://github.com/mattdesl/gifenc'],
];

const { NPM_BUILD } = process.env;
if (!NPM_BUILD) {
  console.log('Skipping video export: its tools were not found in NPM_BUILD, which script/build sets.');
} else for (const [name, library, source] of LIBRARIES) {
  const modules = join(NPM_BUILD, 'node_modules');
  const { version, license } = JSON.parse(readFileSync(join(modules, library.toLowerCase(), 'package.json'), 'utf8'));
  const file = join(folder, name);
  createRequire(join(NPM_BUILD, 'package.json'))('esbuild').buildSync({
    entryPoints: [file],
    outfile: file,
    allowOverwrite: true,
    bundle: true,
    external: ['./run-files.js'],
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
