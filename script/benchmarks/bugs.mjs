// @ts-check
// Tests planted bugs, correct programs and mutants with several seeds, and prints how soon a violation is found.
//
// node script/benchmarks/bugs.mjs COMMAND

import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';

import { mutants, TIMER_STYLES } from './planted.mjs';

/** @typedef {{ verdict: string, property: string, steps: number, foundAfter?: number, activity: { steps: number } }} Report */
/** @typedef {{ name: string, source: string, seed: number, violates?: string }} Case a mutant has no `violates` */

const SEEDS = 3;
/** A test without a safety violation uses its whole budget, so those that expect none get less than the default. */
const [STEPS, FEWER_STEPS, STEPS_PER_MUTANT] = [500_000, 100_000, 30_000];

const read = (/** @type {string} */ path) => readFileSync(path, 'utf8');
const median = (/** @type {number[]} */ numbers) => numbers.sort((a, b) => a - b)[numbers.length >> 1] ?? 0;

/** @type {(source: string, seed: number, steps: number) => Promise<Report>} */
const test = (source, seed, steps) =>
  new Promise(resolve => {
    const args = ['test', '-', '--json', '--threads', '1', '--seed', `${seed}`, '--steps', `${steps}`];
    execFile(process.argv[2], args, (_, output) => resolve(JSON.parse(output || '{"verdict": "error"}'))).stdin?.end(
      source,
    );
  });

/**
 * Tests each case, and prints one row for all. A miss is named on standard error, and a false alarm is an error.
 * @param {string} group
 * @param {Case[]} cases
 */
async function measure(group, cases) {
  const queue = cases.values();
  /** @type {Report[]} */
  const found = [];
  const work = async () => {
    for (const { name, source, seed, violates } of queue) {
      const isUnsafe = violates !== undefined && violates !== 'nothing' && violates !== 'progress';
      const report = await test(source, seed, isUnsafe ? STEPS : violates ? FEWER_STEPS : STEPS_PER_MUTANT);
      if (violates && !['violated', 'passed'].includes(report.verdict))
        throw new Error(`${name}, seed ${seed}: ${report.verdict}`);
      const isFound = report.verdict === 'violated' && !(isUnsafe && report.property === 'progress');
      if (isFound) found.push(report);
      if (isFound && violates === 'nothing') throw new Error(`${name} is correct, but violates ${report.property}`);
      if (!isFound && violates && violates !== 'nothing') console.error(`${name}, seed ${seed}: missed`);
    }
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
  const steps = median(found.map(report => report.foundAfter ?? report.activity.steps)),
    lengths = found.map(report => report.steps);
  console.log(
    `${group}: found ${found.length} of ${cases.length}, steps ${steps}, length ${median(lengths)}, longest ${Math.max(0, ...lengths)}`,
  );
}

/** @type {(entry: Omit<Case, 'seed'>) => Case[]} */
const seeded = entry => Array.from({ length: SEEDS }, (_, index) => ({ ...entry, seed: index + 1 }));
/** @type {(file: string, edits: string[][]) => string} */
const edited = (file, edits) =>
  edits.reduce((source, [old, wrong]) => source.replace(old, () => wrong), read(`tests/programs/${file}`));

/** @type {{ name: string, file: string, replace: string, with: string, violates: string }[]} */
const bugs = JSON.parse(read('tests/programs/bugs.json'));
const planted = bugs.map(bug => ({ ...bug, source: edited(`samples/${bug.file}`, [[bug.replace, bug.with]]) }));
await measure('one-line bugs', planted.flatMap(seeded));
// Paxos with `await` has several timers at once.
const timed = planted.filter(({ file }) => file !== 'await-paxos.js');
for (const [style, prelude] of Object.entries(TIMER_STYLES))
  await measure(
    `the same, ${style}`,
    timed.map(bug => ({
      ...bug,
      source: `${prelude}
${bug.source}`,
      seed: 1,
    })),
  );

/** @type {{ name: string, file: string, edits?: string[][], violates?: string }[]} */
const entries = JSON.parse(read('tests/programs/styles.json'));
const styles = entries.filter(it => it.violates).map(it => ({ ...it, source: edited(it.file, it.edits ?? []) }));
await measure('bugs in other styles', styles.filter(it => it.violates !== 'nothing').flatMap(seeded));
await measure(
  'correct programs',
  styles.filter(it => it.violates === 'nothing').map(it => ({ ...it, seed: 1 })),
);
for (const name of ['paxos.js', 'raft.js', 'multi-paxos.js']) {
  const sources = mutants(read(`examples/programs/${name}`));
  await measure(
    `mutants of \`${name}\``,
    sources.map((source, index) => ({ name, source, seed: index + 1 })),
  );
}
