// @ts-check
// Writes the module's WebAssembly programs as JavaScript, for www/node/wasm.js.
//
// node script/site/node.mjs [FOLDER]

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { folder } from './folder.mjs';

for (const name of ['paxos_core_bg', 'paxos_check_bg', 'paxos_program_bg', 'quickjs']) {
  // Without NPM_BUILD, script/site/bundle.mjs has not supplied the engine.
  if (name === 'quickjs' && !existsSync(join(folder, 'quickjs.wasm'))) continue;
  const base64 = readFileSync(join(folder, `${name}.wasm`), 'base64');
  writeFileSync(join(folder, 'node', `${name}.js`), `export default "${base64}";\n`);
}
