//! Extracts the promises, proposals, votes and losses of state that concern one slot, in the same form for both Paxos
//! and Multi-Paxos.

use crate::base::{Amnesia, Ballot, ProcessId, ProcessSet, Vote};
use crate::protocol::multi::{self, LeaderStep, SlotVote};
use crate::protocol::single::{self, ProposerStep};
use crate::protocol::{AnyMessage, AnyStep};
use crate::simulation::Fact;

/// Something that a process did, and that can affect which value is chosen.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Act<'a> {
    /// An acceptor promised `ballot`, and reported a vote. `before` is the promise that it replaced.
    Promised {
        ballot: Ballot,
        before: Option<Ballot>,
        report: Option<Vote>,
    },
    /// A proposer received a promise.
    Received {
        from: ProcessId,
        ballot: Ballot,
        report: Option<Vote>,
    },
    /// A proposer ended phase 1. `older` has the acceptors whose promises were for another ballot.
    Counted {
        ballot: Ballot,
        quorum: &'a ProcessSet,
        older: &'a [(ProcessId, Ballot)],
    },
    /// A proposer sent an `Accept`.
    Proposed(Vote),
    /// An acceptor voted while its promise was `before`.
    Voted { vote: Vote, before: Option<Ballot> },
    /// A process crashed, and lost this part of its stored state.
    Crashed(Amnesia),
}

/// Returns what an event's actor did in `slot`, which is `None` in single-decree Paxos.
pub(crate) fn acts(fact: &Fact, slot: Option<u32>) -> Vec<Act<'_>> {
    match fact {
        Fact::Step {
            step: AnyStep::Single(step),
            ..
        } => single_acts(step),
        Fact::Step {
            step: AnyStep::Multi(step),
            ..
        } => Vec::from_iter(log_act(step, slot)),
        Fact::Delivered(envelope) => {
            let (ballot, report) = match &envelope.message {
                AnyMessage::Single(single::Message::Promise { ballot, vote }) => (*ballot, *vote),
                AnyMessage::Multi(multi::Message::Promise { ballot, votes }) => {
                    (*ballot, vote_in(votes, slot))
                }
                _ => return Vec::new(),
            };
            let from = envelope.from;
            vec![Act::Received {
                from,
                ballot,
                report,
            }]
        }
        Fact::Crashed { lost, .. } => vec![Act::Crashed(*lost)],
        _ => Vec::new(),
    }
}

fn vote_in(votes: &[SlotVote], slot: Option<u32>) -> Option<Vote> {
    let found = votes.iter().find(|vote| Some(vote.slot) == slot)?;
    Some(found.vote)
}

fn single_acts(step: &single::Step) -> Vec<Act<'_>> {
    use single::AcceptorStep::{Promised, PromisedAgain, Voted};
    let promised = |ballot, before, report: single::Report| Act::Promised {
        ballot,
        before,
        report: report.vote,
    };
    match *step {
        single::Step::Acceptor(Promised {
            ballot,
            before,
            report,
        }) => vec![promised(ballot, before, report)],
        single::Step::Acceptor(PromisedAgain { ballot, report, .. }) => {
            vec![promised(ballot, None, report)]
        }
        single::Step::Acceptor(Voted { vote, before, .. }) => vec![Act::Voted { vote, before }],
        single::Step::Proposer(ProposerStep::PromiseQuorum {
            ballot,
            promised_by: ref quorum,
            ref older,
            value,
            ..
        }) => {
            let counted = Act::Counted {
                ballot,
                quorum,
                older,
            };
            vec![counted, Act::Proposed(Vote { ballot, value })]
        }
        _ => Vec::new(),
    }
}

fn log_act(step: &multi::Step, slot: Option<u32>) -> Option<Act<'_>> {
    use multi::AcceptorStep::{Promised, PromisedAgain, Voted};
    if step.slot().is_some() && step.slot() != slot {
        return None;
    }
    let promised = |ballot, before, votes: &[SlotVote]| Act::Promised {
        ballot,
        before,
        report: vote_in(votes, slot),
    };
    Some(match *step {
        multi::Step::Acceptor(Promised {
            ballot,
            before,
            ref votes,
        }) => promised(ballot, before, votes),
        multi::Step::Acceptor(PromisedAgain {
            ballot, ref votes, ..
        }) => promised(ballot, None, votes),
        multi::Step::Acceptor(Voted { vote, before, .. }) => Act::Voted { vote, before },
        multi::Step::Leader(LeaderStep::Elected {
            ballot,
            promised_by: ref quorum,
            ..
        }) => Act::Counted {
            ballot,
            quorum,
            older: &[],
        },
        multi::Step::Leader(LeaderStep::Asked { ballot, value, .. }) => {
            Act::Proposed(Vote { ballot, value })
        }
        _ => return None,
    })
}
