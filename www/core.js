// The core: loading it, and a check in it that goes a slice at a time, so that others get their turn.

import init, { Checker, duel } from "./paxos_core.js";

/** How often a check tells how far it is, in milliseconds. */
const REPORT = 100;

let loading;

/** Why the core is not used any more: what a trap leaves behind is neither asked again nor freed. */
let broken;

/** Loads the core, once. */
export function load() {
  if (broken) return Promise.reject(broken);
  loading ??= begin().catch((error) => {
    loading = undefined;
    throw error;
  });
  return loading;
}

/** What is returned by something that asks the core. If it traps, the core is asked no more. */
export function guarded(asks) {
  if (broken) throw broken;
  try {
    return asks();
  } catch (error) {
    if (!(error instanceof WebAssembly.RuntimeError)) throw error;
    broken = new Error("the WebAssembly core crashed earlier: reload the page");
    throw new Error(`the WebAssembly core crashed: ${error.message}`);
  }
}

async function begin() {
  const wasm = new URL("paxos_core_bg.wasm", import.meta.url);
  if (wasm.protocol === "file:" && globalThis.process?.versions?.node) {
    // Node fetches no files. The name is a variable so that no bundler looks for the module.
    const name = "node:fs/promises";
    const { readFile } = await import(/* webpackIgnore: true */ /* @vite-ignore */ name);
    await init({ module_or_path: await readFile(wasm) });
  } else {
    await init({ module_or_path: wasm });
  }
}

/** Whether a duel of this model ever ends. `tell` gets `{result, counterexample, round}`, or `{error}`. */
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
 */
export function search(scenario, options, slice, tell, gather = () => undefined) {
  let checker;
  let stopped = false;
  let team;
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
    let most = 0;
    let states = 1_000;
    /** Adapts the slices to the last one, which began then. */
    const pace = (start) => {
      const now = performance.now();
      states = Math.max(100, Math.min(1_000_000, Math.round((states * slice) / Math.max(now - start, 1))));
      if (now - told <= REPORT) return;
      const progress = checker.progress();
      // A team begins anew, and nobody should see it go back.
      if (progress.distinct < most) return;
      most = progress.distinct;
      told = now;
      tell({ progress: { ...progress, seconds: seconds(), threads } });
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
        team?.ready.then(() => (ready = true), () => {});
      }
      if (!ready) continue;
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
    .catch((error) => tell({ error: error instanceof Error ? error.message : String(error) }))
    .finally(() => {
      team?.end();
      if (!broken) checker?.free();
      checker = undefined;
    });
  return () => {
    stopped = true;
    if (!broken) checker?.stop();
  };
}

/** Leads a team to the end; false if one of it has failed, so that the check has to go on alone. */
async function together(checker, team, states, pace) {
  try {
    checker.divide(team.count);
    let answers = [];
    for (;;) {
      const start = performance.now();
      const order = guarded(() => checker.lead(answers, states()));
      if (order === undefined) return true;
      answers = await team.round(order);
      pace(start);
    }
  } catch (error) {
    if (broken) throw error;
    checker.unite();
    return false;
  }
}

/**
 * Lets others in. A timeout of 0 would soon be made 4 ms long, so a channel does it; but where there
 * is setImmediate, as in Node, a channel would keep the program from ending.
 */
export const turn =
  typeof setImmediate === "function"
    ? () => new Promise((resolve) => setImmediate(resolve))
    : (() => {
        const { port1, port2 } = new MessageChannel();
        // Several checks may go on at once.
        const waiting = [];
        port1.onmessage = () => waiting.shift()();
        return () =>
          new Promise((resolve) => {
            waiting.push(resolve);
            port2.postMessage(null);
          });
      })();
