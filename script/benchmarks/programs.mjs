// @ts-check
// Checks Paxos and tests Raft as programs, with the command and in Chromium, and prints how long that takes.
//
// node script/benchmarks/programs.mjs COMMAND

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

import { address, ask, close, inWindow, run } from './browser.mjs';
import { measure } from './process.mjs';

const FILE = 'examples/programs/paxos.js';
const RAFT = readFileSync('tests/programs/samples/raft.js', 'utf8');
const STEPS = 100_000;

/** Raft in the form that stored state needs: a proposal fires the timer, or gives a leader a command. */
const STORED_RAFT = `const servers = proposers, commit = () => {}, reply = () => {};
  const apply = (store, { key, value }) => store[key] = value;
  let onTimer;
  const setTimeout = callback => { onTimer = callback; }, clearTimeout = () => {};
  const propose = value => role === "leader" ? submit({ id: disk.log.length, op: "set", key: value, value: 1 }) : onTimer();
  const unused = () => learn(0);
  ${RAFT.replace('Math.random()', '0').replace('function request', 'function submit')}`;

/** The JSON result of the command for a program, or nothing if this version of it has no such subcommand. */
function result(/** @type {string} */ source, /** @type {string[]} */ ...args) {
  const { stdout } = spawnSync(process.argv[2], [...args, '-', '--json'], { input: source, encoding: 'utf8' });
  return stdout ? JSON.parse(stdout) : undefined;
}

/** Prints the median rate of three runs. */
async function printRate(
  /** @type {string} */ what,
  /** @type {() => Promise<{ steps: number, seconds: number }>} */ once,
) {
  const { steps, seconds } = await median(once);
  console.log(`${what}: ${Math.round(steps / seconds / 100) * 100} steps/s`);
}

/**
 * @template {{ seconds: number }} T
 * @param {() => Promise<T>} once
 */
async function median(once) {
  const runs = [await once(), await once(), await once()];
  return runs.sort((a, b) => a.seconds - b.seconds)[1];
}

try {
  for (const proposals of [2, 3]) {
    const { seconds, bytes, status } = await median(() =>
      measure(process.argv[2], ['check', FILE, '--proposals', String(proposals)]),
    );
    if (status !== 0) throw new Error(`the check exits with ${status}`);
    console.log(`${proposals} proposals, natively: ${seconds.toFixed(2)} s, ${Math.round(bytes / 1e6)} MB`);
  }
  const hasTest = result(RAFT, 'test', '--steps', '1') !== undefined;
  await printRate('Raft with stored state, natively', async () => {
    const { calls, seconds } = result(
      STORED_RAFT,
      'check',
      '--proposers',
      '3',
      '--proposals',
      '6',
      '--property',
      'agreement',
      '--max-states',
      '40000',
      ...(hasTest ? ['--steps', '1'] : []),
    );
    return { steps: calls, seconds };
  });
  if (hasTest) {
    await printRate('Raft with live state, natively, one thread', async () => {
      const { activity, seconds } = result(RAFT, 'test', '--threads', '1', '--steps', String(STEPS));
      return { steps: activity.steps, seconds };
    });
  }
  await inWindow(async (/** @type {string} */ window) => {
    await ask('POST', `${window}/url`, { url: `${address}paxos-explained.css` });
    for (const proposals of [2, 3]) {
      const { seconds, verdict } = await median(() =>
        run(
          window,
          `const done = arguments[0], begun = performance.now();
        import('${address}program.js')
          .then(({ checkProgram }) => checkProgram(${JSON.stringify(readFileSync(FILE, 'utf8'))}, { proposals: ${proposals} }))
          .then(({ verdict }) => done({ verdict, seconds: (performance.now() - begun) / 1000 }), error => done({ verdict: String(error) }));`,
        ),
      );
      if (verdict !== 'holds') throw new Error(verdict);
      console.log(`${proposals} proposals, in a tab: ${seconds.toFixed(2)} s`);
    }
    if (!hasTest) return;
    await printRate('Raft with live state, in a tab', () =>
      run(
        window,
        `const done = arguments[0];
      import('${address}program.js')
        .then(({ testProgram }) => testProgram(${JSON.stringify(RAFT)}, { steps: ${STEPS} }))
        .then(({ activity, seconds }) => done({ steps: activity.steps, seconds }));`,
      ),
    );
  });
} finally {
  close();
}
