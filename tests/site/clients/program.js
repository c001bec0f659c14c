// A program that imports the package in the usual way. The tests bundle it.

import { check, Cluster, conform } from 'paxos-playground';

/** Returns the value that a small cluster chooses. It needs the core at once, without `await`. */
export function chosen() {
  const processes = [
    { id: 'P', roles: ['proposer'] },
    { id: 'A', roles: ['acceptor'] },
    { id: 'L', roles: ['learner'] },
  ];
  const cluster = new Cluster({ version: 1, seed: 7, processes });
  cluster.propose('P', 'Hello');
  cluster.run();
  return cluster.state().chosen.value;
}

/** Returns the number of states of the default model. */
export async function states() {
  return (await check(null)).distinct;
}

/** Uses each part of the package in a browser. Only a worker can start a second thread. */
export async function report() {
  const stop = new AbortController();
  const long = { ballots: 4, property: 'all', threads: 2, signal: stop.signal };
  const { threads } = await check(null, long, progress => progress.threads === 2 && stop.abort());
  const error = await conform('not a trace').then(
    ({ verdict }) => verdict,
    ({ message }) => message,
  );
  return { chosen: chosen(), states: await states(), threads, error };
}
