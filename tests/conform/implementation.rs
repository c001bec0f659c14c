//! A small implementation of Paxos and Multi-Paxos that shares no code with the simulator and generates random traces.
//! It can follow the safe variants, or have a planted bug.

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

#[derive(Default)]
struct Acceptor {
    promised: Option<Ballot>,
    votes: Votes,
}

/// The proposer's state in one ballot.
#[derive(Default)]
struct Round {
    promises: Vec<(usize, Votes)>,
    sent: BTreeMap<u32, u32>,
    voters: BTreeMap<u32, Vec<usize>>,
}

/// The trace of a finished run.
pub struct Run {
    pub header: Value,
    pub lines: Vec<Value>,
    /// Whether two values were learned for one slot.
    pub diverges: bool,
}

/// Runs a random schedule. Every message stays in the network, so any can arrive late, twice or never.
pub fn run(seed: u64, bug: Option<Bug>) -> Run {
    let random = &mut Nemesis::new(seed);
    let mut pick = |count: usize| random.between(0, count as u32 - 1) as usize;
    let (size, slots) = ([3, 3, 4, 5][pick(4)], [1, 3][pick(2)]);
    let [answers_equal, answers_any, keeps_highest, logs_proposer] = [(); 4].map(|()| pick(2) == 0);
    let pace = [6, 16][pick(2)];
    let has = |it| bug == Some(it);
    let (quorum, is_multi) = (size / 2 + 1, slots > 1);
    let mut acceptors: Vec<Acceptor> = (0..size).map(|_| Acceptor::default()).collect();
    let mut rounds: Vec<(Ballot, Round)> = Vec::new();
    let (mut lines, mut learned, mut diverges) = (Vec::new(), BTreeMap::new(), false);
    let shown = |(round, who): Ballot| json!([round, (["P", "Q"][who])]);
    for _ in 0..160 {
        if rounds.is_empty() || pick(pace) == 0 {
            let who = pick(2);
            let round = rounds.len() as u32 / 2 + 1;
            let who = if rounds.iter().any(|(ballot, _)| *ballot == (round, who)) {
                1 - who
            } else {
                who
            };
            rounds.push(((round, who), Round::default()));
        }
        let which = rounds.len() - 1 - pick(rounds.len().min(3));
        let (ballot, round) = &mut rounds[which];
        let (ballot, at, slot) = (*ballot, pick(size), pick(slots) as u32 + 1);
        let (acceptor, proposer) = (&mut acceptors[at], ["P", "Q"][ballot.1]);
        let mut log = |mut line: Value, has_slot: bool| {
            if is_multi && has_slot {
                line["slot"] = slot.into();
            }
            lines.push(line);
        };
        match (pick(5), round.sent.get(&slot).copied()) {
            (0, _) if has(Bug::ForgetsAll) && pick(3) == 0 => *acceptor = Acceptor::default(),
            (0 | 1, _) => {
                let order = Some(ballot).cmp(&acceptor.promised);
                if order.is_gt() || order.is_eq() && answers_equal || order.is_lt() && answers_any {
                    let mut votes = if has(Bug::HidesVote) {
                        Votes::new()
                    } else {
                        acceptor.votes.clone()
                    };
                    for vote in votes
                        .values_mut()
                        .filter(|_| has(Bug::ReportsPromiseAsVoteBallot))
                    {
                        vote.0 = acceptor.promised.unwrap_or(vote.0);
                    }
                    acceptor.promised = acceptor.promised.max(Some(ballot));
                    let mut line =
                        json!({"node": NAMES[at], "step": "promise", "ballot": shown(ballot)});
                    let mut reports = votes.iter().map(|(slot, (ballot, value))| json!({"slot": slot, "ballot": shown(*ballot), "value": format!("v{value}.")}));
                    match is_multi {
                        true => line["votes"] = reports.collect(),
                        false => {
                            line["vote"] = reports.next().map_or(
                                Value::Null,
                                |vote| json!({"ballot": vote["ballot"], "value": vote["value"]}),
                            )
                        }
                    }
                    log(line, false);
                    if round.promises.iter().all(|(by, _)| *by != at) && pick(5) > 0 {
                        round.promises.push((at, votes));
                    }
                }
            }
            (_, None)
                if round.promises.len()
                    >= if has(Bug::CountsOnePromise) {
                        1
                    } else {
                        quorum
                    } =>
            {
                let reported = round
                    .promises
                    .iter()
                    .filter_map(|(_, votes)| votes.get(&slot));
                let adopted = if has(Bug::LowestVote) {
                    reported.min()
                } else {
                    reported.max()
                };
                let value = adopted
                    .filter(|_| !has(Bug::OwnValue))
                    .map_or(which as u32, |vote| vote.1);
                round.sent.insert(slot, value);
                if logs_proposer {
                    log(
                        json!({"node": proposer, "step": "propose", "ballot": shown(ballot), "value": format!("v{value}.")}),
                        true,
                    );
                }
            }
            (_, Some(value)) if Some(ballot) >= acceptor.promised || has(Bug::IgnoresPromise) => {
                let keeps_promise = keeps_highest || has(Bug::OverwritesHigherVote);
                acceptor.promised = acceptor.promised.max((!keeps_promise).then_some(ballot));
                let stored = acceptor.votes.entry(slot).or_insert((ballot, value));
                *stored = if has(Bug::OverwritesHigherVote) {
                    (ballot, value)
                } else {
                    (ballot, value).max(*stored)
                };
                log(
                    json!({"node": NAMES[at], "step": "accept", "ballot": shown(ballot), "value": format!("v{value}.")}),
                    true,
                );
                let voters = round.voters.entry(slot).or_default();
                if !voters.contains(&at) {
                    voters.push(at);
                    if voters.len()
                        == if has(Bug::LearnsFromOneVote) {
                            1
                        } else {
                            quorum
                        }
                    {
                        log(
                            json!({"node": proposer, "step": "learn", "value": format!("v{value}.")}),
                            true,
                        );
                        diverges |= *learned.entry(slot).or_insert(value) != value;
                    }
                }
            }
            _ => {}
        }
    }
    let protocol = if is_multi { "multi-paxos" } else { "paxos" };
    Run {
        header: json!({"paxos": 1, "acceptors": NAMES[..size], "protocol": protocol}),
        lines,
        diverges,
    }
}
