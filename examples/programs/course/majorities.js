// Every process runs this file. A message "Ask" calls receiveAsk.

// Proposer
function propose(value) {
  send(acceptors[0], "Ask", value);
}

// Acceptor
let vote = null;

function receiveAsk(value) {
  if (vote === null) vote = value;
  send(learners, "Vote", vote);
}

// Learner
function receiveVote(value) {
  learn(value);
}

/* playground {
  "order": 2,
  "title": "Majorities",
  "summary": "If A is down, nothing is ever learned. Ask all `acceptors`, and learn a value once more than half of them have voted for it. `sender` names the sender of a message.",
  "hints": [
    "`send` also takes an array of names, such as `acceptors`.",
    "The network can deliver a message twice, so count senders and not messages.",
    "Keep a `Map` from each value to a `Set` of its voters, and compare its `size` with `acceptors.length / 2`."
  ],
  "checks": [
    {"proposals": 2},
    {"proposals": 3},
    {"proposals": 1, "proposers": 1, "property": "progress"},
    {"test": true, "crashes": 0, "independentLearners": true}
  ],
  "passed": "Two majorities always overlap, and one acceptor may crash.",
  "outlook": {"question": "what if two proposers split the vote?", "check": {"proposals": 2, "property": "progress"}}
} */
