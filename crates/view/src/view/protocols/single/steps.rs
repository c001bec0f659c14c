//! The pseudocode of single-decree Paxos and of first-vote-wins (`naive`), a simpler protocol without ballots. This
//! file also says which lines each step of a process executes, and how prominent the step is in the event list.

use crate::base::mark;
use crate::protocol::naive;
use crate::protocol::single::{AcceptorStep, LearnerStep, ProposerStep, Step, ValueSource};
use crate::view::profile::CodeLine;
use crate::view::style::Weight;

/// The pseudocode of a proposer.
pub const PROPOSER: [CodeLine; 9] = [
    ("P1", 0, mark!("To propose v:")),
    ("P2", 1, mark!("n ← own ballot, higher than any seen")),
    ("P3", 1, mark!("send Prepare(n) to the acceptors")),
    ("P4", 0, mark!("On Promise(n, vote): count its sender once")),
    (
        "P5",
        0,
        mark!("Once a quorum has promised n, if any reported a vote: v ← the highest vote’s value"),
    ),
    ("P6", 1, mark!("send Accept(n, v) to the acceptors")),
    ("P7", 0, mark!("On Accepted(n, v): count its sender once")),
    ("P8", 0, mark!("Once a quorum has voted in n: v is chosen")),
    ("P9", 0, mark!("On timeout: retry with a higher n")),
];

/// The pseudocode of an acceptor.
pub const ACCEPTOR: [CodeLine; 8] = [
    (
        "A1",
        0,
        mark!("Store promised and vote on disk: they survive a crash"),
    ),
    ("A2", 0, mark!("On Prepare(n), if n > promised:")),
    ("A3", 1, mark!("promised ← n; answer Promise(n, vote)")),
    ("A4", 1, mark!("otherwise, answer Nack(n, promised)")),
    ("A5", 0, mark!("On Accept(n, v), if n ≥ promised:")),
    ("A6", 1, mark!("promised ← n")),
    (
        "A7",
        1,
        mark!("vote ← (n, v); tell learners and proposer Accepted(n, v)"),
    ),
    ("A8", 1, mark!("otherwise, answer Nack(n, promised)")),
];

/// The pseudocode of a learner.
pub const LEARNER: [CodeLine; 2] = [
    (
        "L1",
        0,
        mark!("On Accepted(n, v): count its sender once, for n"),
    ),
    ("L2", 0, mark!("Once a quorum has voted in n: v is learned")),
];

/// The pseudocode of a proposer in first-vote-wins.
pub const FIRST_VOTE_PROPOSER: [CodeLine; 1] = [(
    "P1",
    0,
    mark!("To propose v: send Suggest(v) to the acceptors"),
)];

/// The pseudocode of an acceptor in first-vote-wins.
pub const FIRST_VOTE_ACCEPTOR: [CodeLine; 3] = [
    (
        "A1",
        0,
        mark!("Store the vote on disk: it survives a crash"),
    ),
    (
        "A2",
        0,
        mark!("On Suggest(v), if it has not voted: vote ← v"),
    ),
    ("A3", 1, mark!("either way, tell the learners Voted(vote)")),
];

/// The pseudocode of a learner in first-vote-wins.
pub const FIRST_VOTE_LEARNER: [CodeLine; 2] = [
    ("L1", 0, mark!("On Voted(v): count its sender once, for v")),
    (
        "L2",
        0,
        mark!("Once a quorum has voted for v: v is learned"),
    ),
];

/// Returns the ids of the lines that a step ran.
pub fn ran(step: &Step) -> &'static [&'static str] {
    match step {
        Step::Proposer(step) => proposer(step),
        Step::Acceptor(step) => acceptor(step),
        Step::Learner(
            LearnerStep::Learned { .. }
            | LearnerStep::Confirmed { .. }
            | LearnerStep::Contradicted { .. },
        ) => &["L1", "L2"],
        Step::Learner(_) => &["L1"],
    }
}

fn proposer(step: &ProposerStep) -> &'static [&'static str] {
    match step {
        ProposerStep::Started { .. } => &["P1", "P2", "P3"],
        ProposerStep::PromiseCounted { .. } | ProposerStep::PromiseIgnored { .. } => &["P4"],
        ProposerStep::PromiseQuorum { source, .. } => match source {
            ValueSource::Adopted { .. } => &["P4", "P5", "P6"],
            // Leave out P5, which adopts a vote: either no vote was reported, or the rule to adopt one is broken.
            _ => &["P4", "P6"],
        },
        ProposerStep::VoteCounted { .. } | ProposerStep::VoteIgnored { .. } => &["P7"],
        ProposerStep::VoteQuorum { .. } => &["P7", "P8"],
        _ => &[],
    }
}

/// Returns the ids of the lines that a step of first-vote-wins ran.
pub fn first_vote_ran(step: &naive::Step) -> &'static [&'static str] {
    match step {
        naive::Step::Suggested { .. } => &["P1"],
        naive::Step::Voted { .. } => &["A2", "A3"],
        naive::Step::VotedBefore { .. } => &["A3"],
        naive::Step::Counted { .. } | naive::Step::Unneeded { .. } => &["L1"],
        naive::Step::Learned { .. } | naive::Step::Contradicted { .. } => &["L1", "L2"],
    }
}

fn acceptor(step: &AcceptorStep) -> &'static [&'static str] {
    match step {
        AcceptorStep::Promised { .. } | AcceptorStep::PromisedAgain { .. } => &["A2", "A3"],
        AcceptorStep::AlreadyPromised { .. } => &["A2"],
        AcceptorStep::PrepareRefused { .. } => &["A2", "A4"],
        AcceptorStep::Voted { .. } => &["A5", "A6", "A7"],
        AcceptorStep::VotedAgain { .. } => &["A5", "A7"],
        AcceptorStep::AcceptRefused { .. } => &["A5", "A8"],
        AcceptorStep::NotPromised { .. } | AcceptorStep::HasVoted { .. } => &["A5"],
    }
}

/// Returns the prominence of a step. It is routine if its message was already known, or came too late.
pub fn weight(step: &Step) -> Weight {
    match step {
        Step::Acceptor(AcceptorStep::AlreadyPromised { .. } | AcceptorStep::VotedAgain { .. })
        | Step::Proposer(ProposerStep::PromiseIgnored { .. } | ProposerStep::VoteIgnored { .. })
        | Step::Learner(
            LearnerStep::Unneeded { .. }
            | LearnerStep::Confirmed { .. }
            | LearnerStep::NotAnAcceptor { .. },
        ) => Weight::Routine,
        _ => Weight::Notable,
    }
}
