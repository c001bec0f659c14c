// Proposer
let round = 0;
let ballot = 0;
let myValue = null;
let promises = new Set();
let highest = null;

function propose(value) {
  round += 1;
  ballot = round * proposers.length + proposers.indexOf(me);
  myValue = value;
  promises = new Set();
  highest = null;
  send(acceptors, "Prepare", ballot);
}

function receivePromise(n, vote) {
  if (n !== ballot || promises.size > acceptors.length / 2) return;
  if (vote && (!highest || vote.n > highest.n)) highest = vote;
  promises.add(sender);
  if (promises.size > acceptors.length / 2) {
    send(acceptors, "Accept", ballot, highest ? highest.value : myValue);
  }
}

// Acceptor
let promised = 0;
let accepted = null;

function receivePrepare(n) {
  if (n > promised) {
    promised = n;
    send(sender, "Promise", n, accepted);
  }
}

function receiveAccept(n, value) {
  if (n >= promised) {
    promised = n;
    accepted = { n, value };
    send(learners, "Accepted", n, value);
  }
}

// Learner
let votes = new Map();

function receiveAccepted(n, value) {
  if (!votes.has(n)) votes.set(n, new Set());
  votes.get(n).add(sender);
  if (votes.get(n).size > acceptors.length / 2) learn(value);
}

/* playground {
  "order": 7,
  "title": "The disk",
  "summary": "A restart runs the file again, and resets every variable. Only the object `disk` survives. Move there what must not be forgotten, and initialize it like this: `disk.promised ??= 0`.",
  "hints": [
    "An acceptor must remember both its promise and its vote.",
    "A proposer that forgets its `round` uses a ballot twice, perhaps for two different values."
  ],
  "checks": [
    {"proposals": 2, "crashes": 1},
    {"proposals": 3, "crashes": 1},
    {"proposals": 2, "property": "progress"},
    {"test": true, "crashes": 1, "independentLearners": true}
  ],
  "next": "flexible-paxos",
  "passed": "You have built Paxos. It survives lost, duplicated and reordered messages, and crashes."
} */
