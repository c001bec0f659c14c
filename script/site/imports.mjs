// @ts-check
// Shortens the hashes in the names of the WebAssembly imports, which gzip cannot compress. This saves about 0.4% of a download.

import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { folder } from './folder.mjs';

const IMPORT = /\b__wbg_\w+_[0-9a-f]{16}\b/g;

/** Keeps four digits of the hash. Zeros preserve the name's length, so nothing in the module moves. */
const shortened = (/** @type {string} */ name) => name.slice(0, -12).padEnd(name.length, '0');

/** Renames the imports in each module and in its bindings. */
export function shortenImports() {
  for (const file of readdirSync(folder).filter(name => name.endsWith('_bg.wasm'))) {
    const modulePath = join(folder, file);
    const bindingsPath = modulePath.replace(/_bg\.wasm$/, '.js');
    const module = readFileSync(modulePath);
    const bindings = readFileSync(bindingsPath, 'utf8');
    const names = [...new Set(bindings.match(IMPORT))];
    // A module whose names would collide keeps them.
    if (new Set(names.map(shortened)).size < names.length) continue;
    for (const name of names) {
      // wasm-opt removes unused imports.
      const at = module.indexOf(name);
      if (at >= 0) module.write(shortened(name), at);
    }
    writeFileSync(modulePath, module);
    writeFileSync(bindingsPath, bindings.replaceAll(IMPORT, shortened));
  }
}
