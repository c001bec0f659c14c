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
  if (n < promised) return;
  promised = n;
  send(sender, "Promise", n, accepted);
}

function receiveAccept(n, value) {
  if (n < promised) return;
  promised = n;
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
  "order": 4,
  "title": "The highest vote",
  "summary": "A third proposer, or a retry, can hear of votes from two different ballots. This proposer adopts the one that arrives last. Watch which value is already chosen when it does, and fix `receivePromise`.",
  "hints": [
    "A vote is `{ n, value }`. A later ballot has already taken the earlier ones into account.",
    "Replace `reported` only with a vote whose `n` is higher."
  ],
  "checks": [
    {"proposals": 2},
    {"proposals": 3},
    {"proposals": 2, "property": "progress"},
    {"test": true, "crashes": 0, "independentLearners": true}
  ],
  "passed": "Adopting the vote with the highest ballot is the last rule of Paxos. The next two exercises have bugs that real implementations have had."
} */
