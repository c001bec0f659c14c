// @ts-check
// A worker that team.js starts. It searches one share of the states, a round at a time.

// @ts-expect-error: wasm-bindgen generates this file during the build.
import { CheckPart } from './paxos_check.js';
import { guarded, load } from './search.js';

/** @type {CheckPart} */
let part;

onmessage = async ({ data: { order, received, part: index, count, scenario, options } }) => {
  try {
    if (index !== undefined) {
      await load();
      part = guarded(() => new CheckPart(scenario ?? undefined, options, index, count));
      postMessage({ answer: null });
      return;
    }
    /** @type {Uint8Array<ArrayBuffer>[]} */
    const answer = guarded(() => part.round(order, received));
    postMessage({ answer }, { transfer: answer.map(({ buffer }) => buffer) });
  } catch (error) {
    postMessage({ error: error instanceof Error ? error.message : String(error) });
  }
};
