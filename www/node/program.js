// @ts-check
// `paxos-playground/program` in Node.js. wasm.js says why the WebAssembly comes as JavaScript.

import { embedded } from '../loader.js';
import './catalogs.js';

// @ts-expect-error: script/site/node.mjs generates this file during the build.
embedded.program = () => import('./paxos_program_bg.cjs').then(module => module.default);
// @ts-expect-error: script/site/node.mjs generates this file during the build.
embedded.engine = () => import('./quickjs.cjs').then(module => module.default);

export * from '../program.js';
