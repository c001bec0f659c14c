// @ts-check
// `paxos-playground/check` in Node.js.

import './wasm.js';

export * from '../check.js';
