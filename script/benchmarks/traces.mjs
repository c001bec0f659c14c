// @ts-check
// Prints the time and peak memory of `paxos conform` on traces of a million lines in several shapes.
//
// node script/benchmarks/traces.mjs PAXOS

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { measure } from './process.mjs';

const LINES = 1_000_000;

/** @type {(nodes: string, line: object) => object[]} */
const by = (nodes, line) => Array.from(nodes, node => ({ node, ...line }));

/**
 * Each shape's protocol, and its lines in round `n`.
 *
 * @type {Record<string, [string, (n: number) => object[]]>}
 */
const SHAPES = {
  'one leader, many slots': [
    'multi-paxos',
    n =>
      n === 1
        ? by('ABC', { step: 'promise', ballot: [1, 'A'], votes: [] })
        : by('ABC', { step: 'accept', ballot: [1, 'A'], slot: n, value: `set x ${n}` }),
  ],
  'a new ballot for each slot': [
    'multi-paxos',
    n => [...by('AB', { step: 'promise', ballot: n }), ...by('AB', { step: 'accept', ballot: n, slot: n, value: n })],
  ],
  'many ballots, one decision': [
    'paxos',
    n => [
      ...by('AB', { step: 'promise', ballot: [n, 'P'], vote: n === 1 ? null : { ballot: [n - 1, 'P'], value: 'x' } }),
      ...by('AB', { step: 'accept', ballot: [n, 'P'], value: 'x' }),
    ],
  ],
  'many keys, with timestamps': [
    'paxos',
    n =>
      [
        ...by('AB', { step: 'promise', ballot: [1, 'P'], vote: null }),
        ...by('AB', { step: 'accept', ballot: [1, 'P'], value: `value ${n}` }),
        ...by('L', { step: 'learn', value: `value ${n}` }),
      ].map(line => ({ t: new Date(n).toISOString(), key: `k${n}`, ...line })),
  ],
  'a new key, ballot and value in every line': ['paxos', n => by('A', { step: 'accept', key: n, ballot: n, value: n })],
  'the same, in random order': [
    'paxos',
    n => [(n * 2_654_435_761) % 2 ** 32].flatMap(m => by('A', { step: 'accept', key: m, ballot: m, value: m })),
  ],
};

const folder = mkdtempSync(join(tmpdir(), 'paxos-traces-'));
try {
  for (const [shape, [protocol, round]] of Object.entries(SHAPES)) {
    const lines = [JSON.stringify({ paxos: 1, acceptors: ['A', 'B', 'C'], protocol })];
    for (let n = 1; lines.length <= LINES; n += 1) lines.push(...round(n).map(line => JSON.stringify(line)));
    const file = join(folder, 'trace.jsonl');
    writeFileSync(file, `${lines.join('\n')}\n`);
    const { seconds, bytes, status } = await measure(process.argv[2], ['conform', file]);
    console.log(`${shape}: ${seconds.toFixed(2)} s, ${Math.round(bytes / 1e6)} MB, exit ${status}`);
  }
} finally {
  rmSync(folder, { recursive: true });
}
