//! A small implementation of Paxos and Multi-Paxos that shares no code with the simulator and generates random traces
//! for the tests of trace validation. It can follow safe variants of the acceptor's rules, or have a planted bug.
//! `Nemesis` serves only as a random number generator here.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::support::nemesis::Nemesis;

/// A round and the index of its proposer.
type Ballot = (u32, usize);
/// The ballot and value of an acceptor's vote in each slot.
type Votes = BTreeMap<u32, (Ballot, u32)>;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Bug {
    HidesVote,
    IgnoresPromise,
    OwnValue,
    LowestVote,
    ForgetsAll,
    OverwritesHigherVote,
    ReportsPromiseAsVoteBallot,
    CountsOnePromise,
    LearnsFromOneVote,
}

pub const BUGS: [Bug; 9] = [
    Bug::HidesVote,
    Bug::IgnoresPromise,
    Bug::OwnValue,
    Bug::LowestVote,
    Bug::ForgetsAll,
    Bug::OverwritesHigherVote,
    Bug::ReportsPromiseAsVoteBallot,
    Bug::CountsOnePromise,
    Bug::LearnsFromOneVote,
];

const NAMES: [&str; 5] = ["A", "B", "C", "D", "E"];
const PROPOSERS: [&str; 2] = ["P", "Q"];

#[derive(Default)]
struct Acceptor {
    promised: Option<Ballot>,
    votes: Votes,
}

/// The proposer's state in one ballot.
#[derive(Default)]
struct Round {
    /// The acceptors whose promises have arrived, each with the votes that it reported.
    promises: Vec<(usize, Votes)>,
    /// The value proposed in each slot.
    sent: BTreeMap<u32, u32>,
    /// The acceptors that have voted in each slot.
    voters: BTreeMap<u32, Vec<usize>>,
}

/// The trace of a finished run.
pub struct Run {
    pub header: Value,
    pub lines: Vec<Value>,
    /// Whether two values were learned for one slot.
    pub diverges: bool,
}

/// Runs a random schedule. A `Prepare` or `Accept` stays in the network once it is sent, so it can arrive late, twice
/// or never.
pub fn run(seed: u64, bug: Option<Bug>) -> Run {
    let mut cluster = Cluster::new(seed, bug);
    for _ in 0..160 {
        cluster.step();
    }
    let protocol = if cluster.is_multi() {
        "multi-paxos"
    } else {
        "paxos"
    };
    let size = cluster.acceptors.len();
    Run {
        header: json!({"paxos": 1, "acceptors": NAMES[..size], "protocol": protocol}),
        lines: cluster.lines,
        diverges: cluster.diverges,
    }
}

/// The state of all processes, and the trace that they have written so far.
struct Cluster {
    random: Nemesis,
    bug: Option<Bug>,
    slots: usize,
    /// Whether acceptors answer a `Prepare` equal to their promise, as in the safe variant `answers-equal-prepare`.
    answers_equal: bool,
    /// Whether acceptors answer a `Prepare` below their promise, as in the safe variant `answers-any-prepare`.
    answers_any: bool,
    /// Whether acceptors leave their promise unchanged when they vote, and keep only their highest vote, as in the safe
    /// variant `keeps-highest-vote`.
    keeps_highest: bool,
    /// Whether the trace has `propose` lines.
    logs_proposer: bool,
    /// The average number of steps between two new ballots.
    pace: usize,
    acceptors: Vec<Acceptor>,
    rounds: Vec<(Ballot, Round)>,
    /// The first value learned in each slot.
    learned: BTreeMap<u32, u32>,
    lines: Vec<Value>,
    diverges: bool,
}

impl Cluster {
    fn new(seed: u64, bug: Option<Bug>) -> Self {
        let mut random = Nemesis::new(seed);
        let mut pick = |count: usize| random.between(0, count as u32 - 1) as usize;
        let (size, slots) = ([3, 3, 4, 5][pick(4)], [1, 3][pick(2)]);
        let [answers_equal, answers_any, keeps_highest, logs_proposer] =
            [(); 4].map(|()| pick(2) == 0);
        let pace = [6, 16][pick(2)];
        Self {
            random,
            bug,
            slots,
            answers_equal,
            answers_any,
            keeps_highest,
            logs_proposer,
            pace,
            acceptors: (0..size).map(|_| Acceptor::default()).collect(),
            rounds: Vec::new(),
            learned: BTreeMap::new(),
            lines: Vec::new(),
            diverges: false,
        }
    }

    /// Returns a random number below `count`.
    fn pick(&mut self, count: usize) -> usize {
        self.random.between(0, count as u32 - 1) as usize
    }

    fn has(&self, bug: Bug) -> bool {
        self.bug == Some(bug)
    }

    fn is_multi(&self) -> bool {
        self.slots > 1
    }

    /// Returns the size of a majority, or 1 if the cluster has `bug`.
    fn quorum_unless(&self, bug: Bug) -> usize {
        if self.has(bug) {
            1
        } else {
            self.acceptors.len() / 2 + 1
        }
    }

    /// Tries a random action on a random acceptor and slot, in one of the three latest ballots.
    fn step(&mut self) {
        if self.rounds.is_empty() || self.pick(self.pace) == 0 {
            self.start_ballot();
        }
        let which = self.rounds.len() - 1 - self.pick(self.rounds.len().min(3));
        let at = self.pick(self.acceptors.len());
        let slot = self.pick(self.slots) as u32 + 1;
        let (ballot, round) = &self.rounds[which];
        let sent = round.sent.get(&slot).copied();
        let has_quorum = round.promises.len() >= self.quorum_unless(Bug::CountsOnePromise);
        let may_vote =
            Some(*ballot) >= self.acceptors[at].promised || self.has(Bug::IgnoresPromise);
        match (self.pick(5), sent) {
            (0, _) if self.has(Bug::ForgetsAll) && self.pick(3) == 0 => {
                self.acceptors[at] = Acceptor::default()
            }
            (0 | 1, _) => self.promise(which, at),
            (_, None) if has_quorum => self.propose(which, slot),
            (_, Some(value)) if may_vote => self.vote(which, at, slot, value),
            _ => {}
        }
    }

    /// Starts a new ballot. Each round number is used by both proposers, in random order.
    fn start_ballot(&mut self) {
        let who = self.pick(2);
        let round = self.rounds.len() as u32 / 2 + 1;
        let is_used = self
            .rounds
            .iter()
            .any(|(ballot, _)| *ballot == (round, who));
        let who = if is_used { 1 - who } else { who };
        self.rounds.push(((round, who), Round::default()));
    }

    /// Delivers the `Prepare` of `rounds[which]` to the acceptor `at`. One promise in five is lost.
    fn promise(&mut self, which: usize, at: usize) {
        let ballot = self.rounds[which].0;
        let promised = self.acceptors[at].promised;
        let order = Some(ballot).cmp(&promised);
        let answers = order.is_gt()
            || order.is_eq() && self.answers_equal
            || order.is_lt() && self.answers_any;
        if !answers {
            return;
        }
        let mut votes = if self.has(Bug::HidesVote) {
            Votes::new()
        } else {
            self.acceptors[at].votes.clone()
        };
        if self.has(Bug::ReportsPromiseAsVoteBallot) {
            for vote in votes.values_mut() {
                vote.0 = promised.unwrap_or(vote.0);
            }
        }
        self.acceptors[at].promised = promised.max(Some(ballot));
        self.log_promise(at, ballot, &votes);
        let is_new = self.rounds[which]
            .1
            .promises
            .iter()
            .all(|(by, _)| *by != at);
        if is_new && self.pick(5) > 0 {
            self.rounds[which].1.promises.push((at, votes));
        }
    }

    /// Picks the value for `slot` in `rounds[which]`. If no vote is adopted, the value is the number `which`, so that
    /// it differs from ballot to ballot.
    fn propose(&mut self, which: usize, slot: u32) {
        let (ballot, round) = &self.rounds[which];
        let ballot = *ballot;
        let reported = round
            .promises
            .iter()
            .filter_map(|(_, votes)| votes.get(&slot));
        let adopted = if self.has(Bug::LowestVote) {
            reported.min()
        } else {
            reported.max()
        };
        let value = adopted
            .filter(|_| !self.has(Bug::OwnValue))
            .map_or(which as u32, |vote| vote.1);
        self.rounds[which].1.sent.insert(slot, value);
        if self.logs_proposer {
            let line = json!({
                "node": PROPOSERS[ballot.1], "step": "propose", "ballot": ballot_json(ballot), "value": value_text(value)
            });
            self.log_in_slot(line, slot);
        }
    }

    /// Casts the vote of the acceptor `at`. The proposer learns the value if this vote completes a quorum.
    fn vote(&mut self, which: usize, at: usize, slot: u32, value: u32) {
        let ballot = self.rounds[which].0;
        let overwrites = self.has(Bug::OverwritesHigherVote);
        let keeps_promise = self.keeps_highest || overwrites;
        let acceptor = &mut self.acceptors[at];
        acceptor.promised = acceptor.promised.max((!keeps_promise).then_some(ballot));
        let stored = acceptor.votes.entry(slot).or_insert((ballot, value));
        *stored = if overwrites {
            (ballot, value)
        } else {
            (ballot, value).max(*stored)
        };
        let line = json!({
            "node": NAMES[at], "step": "accept", "ballot": ballot_json(ballot), "value": value_text(value)
        });
        self.log_in_slot(line, slot);

        let quorum = self.quorum_unless(Bug::LearnsFromOneVote);
        let voters = self.rounds[which].1.voters.entry(slot).or_default();
        if voters.contains(&at) {
            return;
        }
        voters.push(at);
        if voters.len() == quorum {
            let line =
                json!({"node": PROPOSERS[ballot.1], "step": "learn", "value": value_text(value)});
            self.log_in_slot(line, slot);
            self.diverges |= *self.learned.entry(slot).or_insert(value) != value;
        }
    }

    fn log_promise(&mut self, at: usize, ballot: Ballot, votes: &Votes) {
        let mut line = json!({"node": NAMES[at], "step": "promise", "ballot": ballot_json(ballot)});
        let mut reports = votes.iter().map(|(slot, (ballot, value))| {
            json!({"slot": slot, "ballot": ballot_json(*ballot), "value": value_text(*value)})
        });
        if self.is_multi() {
            line["votes"] = reports.collect();
        } else {
            let without_slot =
                |vote: Value| json!({"ballot": vote["ballot"], "value": vote["value"]});
            line["vote"] = reports.next().map_or(Value::Null, without_slot);
        }
        self.lines.push(line);
    }

    /// Appends a line to the trace. Only Multi-Paxos names the slot.
    fn log_in_slot(&mut self, mut line: Value, slot: u32) {
        if self.is_multi() {
            line["slot"] = slot.into();
        }
        self.lines.push(line);
    }
}

fn ballot_json((round, proposer): Ballot) -> Value {
    json!([round, (PROPOSERS[proposer])])
}

fn value_text(value: u32) -> String {
    format!("v{value}.")
}
