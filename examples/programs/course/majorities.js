// Every process runs this file. A message "Ask" calls receiveAsk.

// Proposer
function propose(value) {
  send(acceptors, "Ask", value);
}

// Acceptor
let vote = null;

function receiveAsk(value) {
  if (vote === null) vote = value;
  send(learners, "Vote", vote);
}

// Learner
let votes = new Map();

function receiveVote(value) {
  if (!votes.has(value)) votes.set(value, new Set());
  votes.get(value).add(sender);
  if (votes.get(value).size > acceptors.length / 2) learn(value);
}

/* playground {
  "order": 2,
  "title": "Majorities",
  "summary": "When the one acceptor that decides is down, nothing is ever learned. Ask all `acceptors`, and learn a value once more than half of them have voted for it. `sender` names the sender of a message. If messages are lost, `propose` runs again: it must ask again, and an acceptor that has voted must repeat its vote.",
  "hints": [
    "`send` also takes an array of names, such as `acceptors`.",
    "The network can deliver a message twice, so count senders and not messages.",
    "Keep a `Map` from each value to a `Set` of its voters, and compare its `size` with `acceptors.length / 2`.",
    "A vote can be lost too. Answer every request with your vote, and do not `return` early because you have voted or asked before."
  ],
  "checks": [
    {"proposals": 1, "proposers": 1, "property": "progress"},
    {"proposals": 2},
    {"proposals": 3},
    {"test": true, "crashes": 0, "independentLearners": true}
  ],
  "passed": "Two majorities always overlap, so one acceptor may crash. But what if two proposers split the vote?",
  "next": "ballots"
} */
