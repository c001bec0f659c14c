// @ts-check
// `paxos-playground` in Node.js.

import './catalogs.js';
import './wasm.js';

export * from '../paxos_playground.js';
