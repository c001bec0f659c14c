// Programs in the installed package. The native tests run the same cases.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'node:test';

import { checkProgram, exportProgram, runProgram, testProgram } from 'paxos-playground/program';

const read = path => readFileSync(join(process.env.PAXOS_REPOSITORY, path), 'utf8');
const PAXOS = read('examples/programs/paxos.js');

/** Each case starts a worker, so only a long run tries them all. */
const isTried = ({ slow }, index) => Number(process.env.PAXOS_FULL) > 0 || (!slow && index % 10 === 0);

for (const file of ['verdicts', 'state', 'ordinary', 'errors']) {
  test(`the cases in ${file}.json have the native results`, async () => {
    for (const {
      name,
      search,
      source,
      file: sample,
      edits = [],
      bounds = { proposals: 2 },
      report,
      error,
    } of JSON.parse(read(`tests/programs/${file}.json`)).filter(isTried)) {
      const text =
        source?.join('\n') ??
        (sample && read(`tests/programs/samples/${sample}`)) ??
        edits.reduce((edited, [old, replacement]) => edited.replaceAll(old, replacement), PAXOS);
      const result = await (search ? testProgram : checkProgram)(text, { steps: 1_000, ...bounds }).catch(
        thrown => thrown,
      );
      if (error)
        assert.ok(
          result.line === error[0] && result.message.includes(error[1]),
          `${name}: ${result.message ?? result.verdict}`,
        );
      else
        for (const [field, value] of Object.entries(report))
          assert.deepEqual(result[field], value, `${name}: ${field} ${result.message ?? ''}`);
    }
  });
}

for (const [name, source] of [
  ['paxos', PAXOS],
  ['raft', read('tests/programs/samples/raft.js')],
]) {
  test(`a run of ${name} has the native events`, async () => {
    const { events } = await runProgram(source, { seed: 3 });
    assert.deepEqual(
      events,
      read(`tests/programs/${name}-seed-3.jsonl`)
        .trim()
        .split('\n')
        .slice(0, -1)
        .map(line => JSON.parse(line)),
    );
  });
}

test('a test announces Figure 8, and its counterexample replays', async () => {
  const { file, replace, with: bug } = JSON.parse(read('tests/programs/bugs.json'))[0];
  const found = new Set();
  const { counterexample } = await testProgram(
    read(`tests/programs/samples/${file}`).replace(replace, bug),
    {},
    progress => found.add(progress.found),
  );
  assert.ok(found.has('agreement'));
  const { end } = await runProgram(counterexample);
  assert.deepEqual([end.met, end.violations[0].invariant], [true, 'agreement']);
  const stopper = new AbortController();
  const stopped = await testProgram(PAXOS, { signal: stopper.signal }, () => stopper.abort());
  assert.deepEqual([stopped.verdict, stopped.limit], ['inconclusive', 'stopped']);
});

test('a counterexample can be run and drawn', async () => {
  const { counterexample } = await checkProgram(PAXOS.replace('highest ? highest.value : ', ''));
  const { end } = await runProgram(counterexample);
  assert.deepEqual([end.met, end.violations[0].invariant], [true, 'agreement']);
  assert.match((await exportProgram(counterexample, 'svg')).text, /Prepare 3/);
});

test('a check reports its progress and can be stopped', async () => {
  const stopper = new AbortController();
  const result = await checkProgram(
    PAXOS,
    { signal: stopper.signal },
    ({ distinct }) => distinct > 10_000 && stopper.abort(),
  );
  assert.deepEqual([result.verdict, result.limit], ['incomplete', 'stopped']);
  await assert.rejects(runProgram(PAXOS, { signal: stopper.signal }), { name: 'AbortError' });
});

test('wrong options are named', async () => {
  await assert.rejects(checkProgram(PAXOS, { ballots: 3 }), /unknown field `ballots`/);
  await assert.rejects(checkProgram(PAXOS, { crashes: 9 }), /crashes is 9/);
  await assert.rejects(runProgram(PAXOS, { seed: -1 }), /seed is -1/);
  await assert.rejects(checkProgram(PAXOS, { crashes: NaN }), /crashes is NaN/);
  await assert.rejects(runProgram(7), TypeError);
});
