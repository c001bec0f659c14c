// A check keeps reporting while its team repeats the search so far. check.js takes silence for a hung worker.

import assert from 'node:assert/strict';
import test from 'node:test';
import { setTimeout } from 'node:timers/promises';

import { CheckPart } from './node_modules/paxos-playground/paxos_check.js';
import { search } from './node_modules/paxos-playground/search.js';

test('every round of a team that is catching up is reported, and the count never falls', async () => {
  const options = { ballots: 5 },
    reports = [];
  let rounds = 0,
    stop;
  const gather = () => {
    const parts = [0, 1].map(index => new CheckPart(undefined, options, index, 2));
    let found = [[], []];
    const round = async order => {
      // A round lasts longer than the interval between reports.
      await setTimeout(120);
      if (++rounds === 3) stop();
      const answers = parts.map((part, index) => part.round(order, found[index]));
      found = found.map((_, to) => answers.map(answer => answer[to + 1]));
      return answers.map(([told]) => told);
    };
    return { count: 2, ready: Promise.resolve(), round, end() {} };
  };
  const { error } = await new Promise(resolve => {
    const tell = news => (news.progress ? reports.push(news.progress) : news.about || resolve(news));
    stop = search(null, options, 25, tell, gather);
  });
  assert.equal(error, undefined);
  assert.ok(rounds >= 3);
  assert.equal(reports.filter(({ threads }) => threads === 2).length, rounds);
  const counts = reports.map(({ distinct }) => distinct);
  assert.deepEqual(
    counts,
    [...counts].sort((a, b) => a - b),
  );
});
