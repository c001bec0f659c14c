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
