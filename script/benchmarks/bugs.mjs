// @ts-check
// Tests each bug of tests/programs/bugs.json with several seeds, and prints how soon it is found.
//
// node script/benchmarks/bugs.mjs COMMAND

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/** A bug that is known to be missed uses the whole budget each time, so it gets fewer seeds. */
const [SEEDS, SEEDS_IF_MISSED] = [20, 3];

const median = (/** @type {number[]} */ numbers) => numbers.sort((a, b) => a - b)[numbers.length >> 1] ?? 0;

for (const bug of JSON.parse(readFileSync('tests/programs/bugs.json', 'utf8'))) {
  const input = readFileSync(`tests/programs/samples/${bug.file}`, 'utf8').replace(bug.replace, bug.with);
  const reports = Array.from({ length: bug.missed ? SEEDS_IF_MISSED : SEEDS }, (_, index) =>
    JSON.parse(
      spawnSync(process.argv[2], ['test', '-', '--json', '--seed', String(index + 1)], { input, encoding: 'utf8' })
        .stdout,
    ),
  );
  const found = reports.filter(it => it.verdict === 'violated' && it.property === bug.violates),
    lengths = found.map(it => it.steps);
  const steps = median(reports.map(it => it.activity.steps));
  console.log(
    `${bug.name}: found ${found.length} of ${reports.length}, steps ${steps}, length ${median(lengths)}, longest ${Math.max(0, ...lengths)}`,
  );
}
