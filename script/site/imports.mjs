// @ts-check
// Shortens the hashes in the names of the WebAssembly imports, which gzip cannot compress. This saves about 0.5% of a download.

import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { folder } from './folder.mjs';

const IMPORT = /\b__wbg_\w+_[0-9a-f]{16}\b/g;
const HASH_LENGTH = 16;

/**
 * Keeps as much of a name's hash as sets it apart from the others. Zeros preserve its length, so nothing in the module
 * moves.
 * @type {(name: string, names: string[]) => string}
 */
function shortened(name, names) {
  let end = name.length - HASH_LENGTH;
  while (end < name.length && names.some(other => other !== name && other.startsWith(name.slice(0, end)))) end += 1;
  return name.slice(0, end).padEnd(name.length, '0');
}

/**
 * Replaces a whole name by a number. Bindings of another build would then link to the wrong functions, so this suits
 * only a module that has a hash in its file name.
 * @type {(name: string, names: string[]) => string}
 */
const numbered = (name, names) => `__wbg_${names.indexOf(name).toString(36)}_`.padEnd(name.length, '0');

/** Renames the imports in each module and in its bindings. */
export function shortenImports() {
  for (const file of readdirSync(folder).filter(name => name.endsWith('_bg.wasm'))) {
    const modulePath = join(folder, file);
    const bindingsPath = modulePath.replace(/_bg\.wasm$/, '.js');
    const module = readFileSync(modulePath);
    const bindings = readFileSync(bindingsPath, 'utf8');
    const names = [...new Set(bindings.match(IMPORT))];
    const rename = /-[0-9a-f]+_bg\.wasm$/.test(file) ? numbered : shortened;
    for (const name of names) {
      // wasm-opt removes unused imports.
      const at = module.indexOf(name);
      if (at >= 0) module.write(rename(name, names), at);
    }
    writeFileSync(modulePath, module);
    writeFileSync(
      bindingsPath,
      bindings.replaceAll(IMPORT, name => rename(name, names)),
    );
  }
}
