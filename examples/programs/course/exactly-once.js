// Every process runs this file. A message "Accept" calls receiveAccept.

// Proposer
disk.round ??= 0;
let ballot = 0;
let mySlot = 0;
let myValue = null;
let answers = new Set();
let reported = null;
let timer = null;

function propose(slot, value) {
  // Each attempt has a ballot: a number that no other attempt has.
  disk.round += 1;
  ballot = disk.round * proposers.length + proposers.indexOf(me);
  mySlot = slot;
  myValue = value;
  answers = new Set();
  reported = null;
  send(acceptors, "Prepare", ballot, slot);
  // A random delay keeps two proposers from interrupting each other forever.
  clearTimeout(timer);
  timer = setTimeout(() => propose(slot, value), 400 + Math.random() * 400);
}

function receiveAnswer(n, lastVote) {
  if (n !== ballot || answers.size > acceptors.length / 2) return;
  if (lastVote && (!reported || lastVote.n > reported.n)) reported = lastVote;
  answers.add(sender);
  if (answers.size > acceptors.length / 2) {
    // A reported value may be chosen already, so it replaces our own.
    send(acceptors, "Accept", ballot, mySlot, reported ? reported.value : myValue);
  }
}

// Acceptor
disk.promised ??= {}; // For each slot, the highest ballot that it has seen.
disk.votes ??= {};

function receivePrepare(n, slot) {
  if (n < (disk.promised[slot] ?? 0)) return;
  disk.promised[slot] = n;
  send(sender, "Answer", n, disk.votes[slot]);
}

function receiveAccept(n, slot, value) {
  if (n < (disk.promised[slot] ?? 0)) return;
  disk.promised[slot] = n;
  disk.votes[slot] = { n, value };
  send(learners, "Vote", n, slot, value);
}

// Learner
let votes = new Map(); // By slot and ballot: votes from different ballots never add up.

function receiveVote(n, slot, value) {
  const key = `${slot} ${n}`;
  if (!votes.has(key)) votes.set(key, new Set());
  votes.get(key).add(sender);
  if (votes.get(key).size > acceptors.length / 2) {
    if (slot === mySlot) clearTimeout(timer);
    fillSlot(slot, value);
  }
}

// Server
const commandLog = {};
const keyValueStore = {};
const results = new Map(); // By the id of each executed command.
let nextSlot = 1; // The first slot that this server has not executed.

function request(command) {
  propose(nextSlot, command);
}

// Records a slot's command, and executes the log in order, up to its first gap.
function fillSlot(slot, command) {
  commit(slot, command); // The checker compares the servers' logs.
  commandLog[slot] = command;
  while (nextSlot in commandLog) {
    const next = commandLog[nextSlot++];
    if (!results.has(next.id)) results.set(next.id, apply(keyValueStore, next));
    reply(next, results.get(next.id));
  }
}

/* playground {
  "order": 10,
  "title": "Exactly once",
  "servers": 3,
  "summary": "A client that gets no reply sends its command again, perhaps to another server. In this run, one command is chosen for two slots and executed twice, so a later reply is one that a single server could not give: it is not linearizable. A retry has the same `id` as the original. Execute each command only once, and answer a retry with the first result.",
  "hints": [
    "A check in `request` is not enough: that server may not know yet that the command has been chosen.",
    "Let the command take a second slot. Every server executes the same log, so every server can skip the same repeats.",
    "Where you call `apply`, keep a `Map` from each command’s `id` to its result. If the `id` is there, reply with that result instead."
  ],
  "checks": [
    {"test": true, "proposals": 2, "crashes": 0, "steps": 30000, "label": "Two commands"},
    {"test": true, "property": "progress", "crashes": 4, "steps": 100000, "label": "Ten commands"}
  ],
  "passed": "No command runs twice. The checks lose no replies, so make sure yourself that a retry is answered. But every command costs two round trips. Does each one need its own phase 1?",
  "next": "stable-leader"
} */
