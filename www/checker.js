// The worker that checks: it does nothing but drive the core, a slice at a time, so that it hears
// when it is to stop.
//
// To it:    { scenario, options }       once: a scenario as JSON or null, and the CheckOptions of
//                                       paxos_playground.d.ts without the signal
//           { duel, acceptors }         instead: whether a duel of this model ever ends
//           { stop: true }              ends the check with what was covered
//           { log, options }            instead: whether this log, a text or a file, is one of Paxos
// From it:  { about }                   once: what is checked
//           { progress }                how far it is, some ten times a second
//           { result, counterexample }  the end, with a scenario as JSON or null
//           { answer }                  the end for a log, after { progress: { lines } }, with a scenario as JSON
//           { error }                   the same, if something is wrong: a sentence
//
// crates/ui/src/app/built_in/check.rs and check.js speak with it.

import { search, tryDuel } from "./search.js";
import { team, usual } from "./team.js";

/** How long a slice is, in milliseconds. */
const SLICE = 25;

let stop;

/** Other workers for this check; nothing if it may have no others, or this browser lets no worker start one. */
function gather(scenario, options) {
  const count = options?.threads ?? usual();
  try {
    return count > 1 ? team(count, scenario, options) : undefined;
  } catch {
    return undefined;
  }
}

onmessage = ({ data }) => {
  if (data.stop) stop?.();
  else if (data.duel) tryDuel(data.duel, data.acceptors, (news) => postMessage(news));
  else if (data.log !== undefined) judge(data);
  else stop = start(data);
};

async function judge({ log, options }) {
  try {
    const reader = await import("./conform.js");
    const answer = await reader.judge(log, options, (progress) => postMessage({ progress }));
    postMessage({ answer });
  } catch (error) {
    postMessage({ error: error instanceof Error ? error.message : String(error) });
  }
}

function start({ scenario, options }) {
  return search(scenario, options, SLICE, (news) => postMessage(news), () => gather(scenario, options));
}
