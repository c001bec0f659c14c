// Every process runs this file. A message "Ask" calls receiveAsk.

// Proposer
function propose(value) {
  send(acceptors[0], "Ask", value);
}

// Acceptor
let vote = null;

function receiveAsk(value) {
  vote = value;
  send(learners, "Vote", vote);
}

// Learner
function receiveVote(value) {
  learn(value);
}

/* playground {
  "order": 1,
  "title": "One acceptor",
  "summary": "P proposes `\"x\"` and Q proposes `\"y\"`. The learner must learn one of them, and never both. Here acceptor A decides alone. Play the run that breaks this code, and then fix `receiveAsk`.",
  "hints": [
    "A changes its vote whenever it is asked.",
    "Set `vote` only while it is `null`, but answer every time."
  ],
  "checks": [
    {"proposals": 2},
    {"proposals": 3},
    {"test": true, "crashes": 0, "independentLearners": true}
  ],
  "passed": "One acceptor is enough for safety.",
  "outlook": {"question": "what if A crashes?", "check": {"proposals": 1, "proposers": 1, "property": "progress"}}
} */
