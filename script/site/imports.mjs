// @ts-check
// Shortens the hashes in the names of the WebAssembly imports, which gzip cannot compress. This saves about 0.5% of a download.

import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { folder } from './folder.mjs';
import { encodeName, sectionOf, withSize } from './wasm.mjs';

const IMPORT = /\b__wbg_\w+_[0-9a-f]{16}\b/g;
const HASH_LENGTH = 16;
const IMPORT_SECTION = 2;

/**
 * Keeps as much of a name's hash as sets it apart from the others.
 * @type {(name: string, names: string[]) => string}
 */
function shortened(name, names) {
  let end = name.length - HASH_LENGTH;
  while (end < name.length && names.some(other => other !== name && other.startsWith(name.slice(0, end)))) end += 1;
  return name.slice(0, end);
}

/**
 * Replaces a whole name by a number. Bindings of another build would then link to the wrong functions, so this suits
 * only a module that has a hash in its file name.
 * @type {(name: string, names: string[]) => string}
 */
const numbered = (name, names) => `__wbg_${names.indexOf(name).toString(36)}`;

/** @type {(name: string) => string} */
const encoded = name => String.fromCharCode(...encodeName(name));

/** Renames the imports in each module and in its bindings. */
export function shortenImports() {
  for (const file of readdirSync(folder).filter(name => name.endsWith('_bg.wasm'))) {
    const modulePath = join(folder, file);
    const bindingsPath = modulePath.replace(/_bg\.wasm$/, '.js');
    const { before, content, after } = sectionOf(readFileSync(modulePath), IMPORT_SECTION);
    const bindings = readFileSync(bindingsPath, 'utf8');
    const names = [...new Set(bindings.match(IMPORT))];
    const rename = /-[0-9a-f]+_bg\.wasm$/.test(file) ? numbered : shortened;
    let imports = content.toString('latin1');
    for (const name of names) imports = imports.replace(encoded(name), () => encoded(rename(name, names)));
    const section = Buffer.from(withSize(Buffer.from(imports, 'latin1')));
    writeFileSync(modulePath, Buffer.concat([before, section, after]));
    writeFileSync(
      bindingsPath,
      bindings.replaceAll(IMPORT, name => rename(name, names)),
    );
  }
}
