// @ts-check
// Runs the model checker a slice at a time, so that other tasks get their turn.

import { loader, turn } from './loader.js';
// @ts-expect-error: wasm-bindgen generates this file during the build.
import init, { Checker, duel } from './paxos_check.js';

/** How often a check tells how far it is, in milliseconds. */
const REPORT = 100;

export const { load, guarded, isBroken } = loader('checker', init, new URL('paxos_check_bg.wasm', import.meta.url));

/**
 * @typedef {(news: object) => void} Tell
 * @typedef {{ count: number, ready: Promise<void>, round(order: Uint8Array): Promise<Uint8Array[]>, end(): void }} Team
 */

/**
 * Checks whether a duel of this model ever ends. `tell` gets `{result, counterexample, round}`, or `{error}`.
 * @param {string} model
 * @param {number} acceptors
 * @param {Tell} tell
 */
export async function tryDuel(model, acceptors, tell) {
  try {
    await load();
    const begun = performance.now();
    const found = guarded(() => duel(model, acceptors));
    found.result.seconds = (performance.now() - begun) / 1000;
    tell(found);
  } catch (error) {
    tell({ error: error instanceof Error ? error.message : String(error) });
  }
}

/** After how many milliseconds a check is worth other workers: most are over before. */
const WORTH = 400;

/**
 * Checks, in slices of so many milliseconds. `tell` gets `{about}`, then now and then `{progress}`,
 * in the end `{result, counterexample}`, or `{error}`. The function that comes back stops it. What takes long is
 * left to the team that `gather` starts, if there is one to be had.
 * @param {string | null} scenario
 * @param {object} options
 * @param {number} slice
 * @param {Tell} tell
 * @param {() => Team | undefined} gather
 */
export function search(scenario, options, slice, tell, gather = () => undefined) {
  /** @type {Checker} */
  let checker;
  let stopped = false;
  // Without the initializer, webpack 5.114's minifier drops the assignment below, and no team ever starts.
  /** @type {Team | undefined} */
  let team = undefined;
  let threads = 1;
  const run = async () => {
    await load();
    checker = guarded(() => new Checker(scenario ?? undefined, options));
    if (stopped) checker.stop();
    tell({ about: checker.about() });
    const begun = performance.now();
    const seconds = () => (performance.now() - begun) / 1000;
    // The first slice is told at once: a short check may have no other.
    let told = -Infinity;
    let furthest = { distinct: 0 };
    let states = 1_000;
    /** @param {number} start when the last slice began; the next ones adapt to its duration */
    const pace = start => {
      const now = performance.now();
      states = Math.max(100, Math.min(1_000_000, Math.round((states * slice) / Math.max(now - start, 1))));
      if (now - told <= REPORT) return;
      const progress = checker.progress();
      // A team starts over. Until it catches up, the last figures are repeated: silence would look like a hung worker.
      if (progress.distinct >= furthest.distinct) furthest = progress;
      told = now;
      tell({ progress: { ...furthest, seconds: seconds(), threads } });
    };
    let asked = false;
    let ready = false;
    for (;;) {
      const start = performance.now();
      if (guarded(() => checker.advance(states))) break;
      pace(start);
      await turn();
      if (!asked && start - begun > WORTH) {
        asked = true;
        team = gather();
        // Without one it goes on as it is.
        team?.ready.then(
          () => (ready = true),
          () => {},
        );
      }
      if (!ready || !team) continue;
      ready = false;
      threads = team.count;
      // A round ends when the slowest has done its share: long ones lose less by that.
      slice *= 4;
      if (await together(checker, team, () => states, pace)) break;
      threads = 1;
    }
    const end = () => ({
      result: { ...checker.result(seconds()), threads },
      counterexample: checker.counterexample() ?? null,
    });
    tell(guarded(end));
  };
  run()
    .catch(error => tell({ error: error instanceof Error ? error.message : String(error) }))
    .finally(() => {
      team?.end();
      if (!isBroken()) checker?.free();
      checker = undefined;
    });
  return () => {
    stopped = true;
    if (!isBroken()) checker?.stop();
  };
}

/**
 * Leads a team to the end. Returns false if a member has failed, so that the check has to go on alone.
 * @param {Checker} checker
 * @param {Team} team
 * @param {() => number} states
 * @param {(start: number) => void} pace
 */
async function together(checker, team, states, pace) {
  try {
    checker.divide(team.count);
    /** @type {Uint8Array[]} */
    let answers = [];
    for (;;) {
      const start = performance.now();
      const order = guarded(() => checker.lead(answers, states()));
      if (order === undefined) return true;
      answers = await team.round(order);
      pace(start);
    }
  } catch (error) {
    if (isBroken()) throw error;
    checker.unite();
    return false;
  }
}
