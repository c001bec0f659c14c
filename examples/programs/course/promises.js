// Proposer
let round = 0;
let ballot = 0;
let myValue = null;
let promises = new Set();
let reported = null;

function propose(value) {
  // Each attempt has a ballot: a number that no other attempt has.
  round += 1;
  ballot = round * proposers.length + proposers.indexOf(me);
  myValue = value;
  promises = new Set();
  reported = null;
  send(acceptors, "Prepare", ballot);
}

function receivePromise(n, vote) {
  if (n !== ballot || promises.size > acceptors.length / 2) return;
  if (vote) reported = vote;
  promises.add(sender);
  if (promises.size > acceptors.length / 2) {
    // A reported value may be chosen already, so it replaces our own.
    send(acceptors, "Accept", ballot, reported ? reported.value : myValue);
  }
}

// Acceptor
let promised = 0; // The highest ballot that it has seen.
let accepted = null; // Its latest vote.

function receivePrepare(n) {
  send(sender, "Promise", n, accepted);
}

function receiveAccept(n, value) {
  accepted = { n, value };
  send(learners, "Accepted", n, value);
}

// Learner
let votes = new Map(); // By ballot: votes from different ballots never add up.

function receiveAccepted(n, value) {
  if (!votes.has(n)) votes.set(n, new Set());
  votes.get(n).add(sender);
  if (votes.get(n).size > acceptors.length / 2) learn(value);
}

/* playground {
  "order": 3,
  "title": "Promises",
  "summary": "To get past a split vote, acceptors must be able to vote again. Each attempt now has a number, its ballot, and first asks a majority what they have voted for. Those answers go out of date unless they are promises: make the acceptor ignore every ballot below the highest that it has seen.",
  "hints": [
    "In the counterexample, an acceptor reports no vote to the higher ballot, and then votes in the lower one.",
    "In both handlers, return if `n < promised`, and otherwise raise `promised` to `n`."
  ],
  "checks": [
    {"proposals": 2},
    {"proposals": 2, "property": "progress"},
    {"test": true, "proposals": 2, "crashes": 0, "independentLearners": true}
  ],
  "passed": "With two proposals, no value is overwritten, and a retry gets past a split vote.",
  "outlook": {"question": "what about a third proposal?", "check": {"proposals": 3}}
} */
