// Other workers for a check that takes long. They share no memory, so that no page has to be isolated for them:
// each owns a share of the states, and what it finds for another one is sent there.

import { CheckPart } from "./paxos_check.js";
import { guarded } from "./search.js";

/** As many as there are cores, and not so many that the rest of the machine notices. */
const USUAL = 4;

/** How many threads a check may have that says nothing of it. */
export const usual = () => Math.min(globalThis.navigator?.hardwareConcurrency ?? 1, USUAL);

/**
 * Starts the others of so many workers from team-member.js. `ready` tells when they are;
 * `round` has them do what is ordered, and this one too; `end` ends them.
 */
export function team(count, scenario, options) {
  // Bundlers recognize a worker only in this form.
  const start = () => new Worker(new URL("team-member.js", import.meta.url), { type: "module" });
  const workers = Array.from({ length: count - 1 }, start);
  const answers = workers.map((worker) => answer(worker));
  const first = answers.map((next) => next());
  workers.forEach((worker, index) => worker.postMessage({ part: index + 1, count, scenario, options }));
  let own;
  let found = Array.from({ length: count }, () => []);
  return {
    count,
    ready: Promise.all(first).then(() => {
      own = guarded(() => new CheckPart(scenario ?? undefined, options, 0, count));
    }),
    async round(order) {
      const others = answers.map((next) => next());
      workers.forEach((worker, index) => {
        const received = found[index + 1];
        worker.postMessage({ order, received }, received.map(({ buffer }) => buffer));
      });
      // They are at work while this one is.
      const all = [guarded(() => own.round(order, found[0])), ...(await Promise.all(others))];
      found = found.map((_, to) => all.map((answer) => answer[to + 1]));
      return all.map(([told]) => told);
    },
    end() {
      for (const worker of workers) worker.terminate();
    },
  };
}

/** A function that waits for the next answer of a worker. */
function answer(worker) {
  return () =>
    new Promise((resolve, reject) => {
      worker.onmessage = ({ data }) => (data.error === undefined ? resolve(data.answer) : reject(new Error(data.error)));
      worker.onerror = (event) => {
        // Otherwise the error would also fail this worker, which can continue alone.
        event.preventDefault();
        reject(new Error(event.message || "a worker failed"));
      };
    });
}
