// @ts-check
// `paxos-playground/program` in Node.js. wasm.js says why the WebAssembly comes as JavaScript.

import { embedded } from '../loader.js';

/** @param {{ default: string }} module */
const decode = module => Buffer.from(module.default, 'base64');

// @ts-expect-error: script/site/node.mjs generates this file during the build.
embedded.program = () => import('./paxos_program_bg.js').then(decode);
// @ts-expect-error: script/site/node.mjs generates this file during the build.
embedded.engine = () => import('./quickjs.js').then(decode);

export * from '../program.js';
