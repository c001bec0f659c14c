// @ts-check
// `paxos-playground` in Node.js.

import './wasm.js';

export * from '../paxos_playground.js';
