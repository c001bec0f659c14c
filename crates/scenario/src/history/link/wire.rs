//! What stands in a link, in this order. Version 1 is a run of Paxos; version 2 begins with a byte that says
//! which protocol it is of, and goes on like version 1.
//!
//! | part | what |
//! |---|---|
//! | story | id; then, each only if it is not as in the library's scenario of that id: title, summary, notes, expectations, end |
//! | cast | for each process a byte: 1 proposer, 2 acceptor, 4 learner, 8 if its name follows from that of the one before, 16 if it joins later, 32 client; the names of the others; those that do not stand where they would anyway: how many are skipped before, and the place in tenths |
//! | settings | seed, quorums, delays, loss, duplicates, a byte (1 all messages are held, 2 no Nack, 4 Prepare only to as many as needed, 8 the network is in hand, 16 quorums are uneven, 32 leaders send heartbeats, 64 clients have a workload, 128 an extension is on), broken rules as bits in the order of `ProtocolName::mutations`, timeout, backoff; then, only if quorums are uneven: who weighs how much, the sets that promise, those that vote; only if leaders send heartbeats: the time between them; only with a workload: its pause; only with an extension: the window, the lease with its clock error, and the broken rules as bits in the order of `ExtensionRule::ALL` |
//! | values | all values that are proposed, each once: commands name them by their place here |
//! | script | for each entry how long after the one before, and the command |
//! | branches | see below |
//! | view | the place of the branch that is shown; the moment; where the line is cut, if it is: both counted from the end of that branch |
//! | asked | only if there is any, or more follows: for each entry how long and how many events after the one before, and the command |
//! | about | only if notes that are in the link speak of anything, or more follows: for each of them a list; a process is 0 and its name, a message 1, its kind, the names of its sender and receiver, and which one it is |
//! | log | only if the scenario expects either: the command of each slot, and whether clients are answered |
//!
//! A branch is: how many ids are left out before it; its name; how many places before it its parent
//! is, or 0; how many places before it there is a branch with the same first commands, and how many
//! those are; its other commands, each with the steps and the time after the one before, the id of
//! the branch that it left and 1 more, or 0; its end, from the last command; where it left its
//! parent and where the reader left it, from the end.
//!
//! Old links must stay readable. So the numbers below and in `command`, which stand for what the rest of
//! the crate has names for, are never given to anything else: a list gets more at its end. Any other change
//! is another version, to be read beside this one.

use crate::protocol::ProtocolName;
use crate::protocol::single::{Invariant, Kind};
use crate::scenario::Occasion;
use crate::simulation::Backoff;

/// The first byte of version 2.
pub const PROTOCOLS: [ProtocolName; 3] = [
    ProtocolName::Paxos,
    ProtocolName::FirstVote,
    ProtocolName::MultiPaxos,
];

/// Whether runs of this protocol fit version 1, which has no byte for the protocol.
pub fn is_version_one(protocol: ProtocolName) -> bool {
    protocol == PROTOCOLS[0]
}

pub const KINDS: [Kind; 13] = [
    Kind::Prepare,
    Kind::Promise,
    Kind::Accept,
    Kind::Accepted,
    Kind::Nack,
    Kind::Suggest,
    Kind::Voted,
    Kind::Ask,
    Kind::Tell,
    Kind::Request,
    Kind::Reply,
    Kind::Heartbeat,
    Kind::Grant,
];

pub const BACKOFFS: [Backoff; 3] = [Backoff::None, Backoff::Fixed, Backoff::Random];

pub const OCCASIONS: [Occasion; 4] = [
    Occasion::Chosen,
    Occasion::Adopted,
    Occasion::Learned,
    Occasion::Violation,
];

pub const INVARIANTS: [Invariant; 13] = [
    Invariant::Agreement,
    Invariant::Validity,
    Invariant::OneValuePerBallot,
    Invariant::PromiseNeverFalls,
    Invariant::PromiseAtLeastVote,
    Invariant::ReportedVotesWereCast,
    Invariant::AcceptIsSafe,
    Invariant::LearnedImpliesChosen,
    Invariant::PrefixConsistency,
    Invariant::ExactlyOnce,
    Invariant::AckedIsChosen,
    Invariant::RealTimeOrder,
    Invariant::FreshReads,
];

/// The name that follows from this one.
pub fn next_name(name: &str) -> Option<String> {
    let letters = name.trim_end_matches(|c: char| c.is_ascii_digit());
    let digits = &name[letters.len()..];
    if !digits.is_empty() {
        let number: u32 = digits.parse().ok()?;
        return Some(format!("{letters}{}", number.checked_add(1)?));
    }
    let last = letters.chars().next_back()?;
    let next =
        (last.is_ascii_alphabetic() && !matches!(last, 'Z' | 'z')).then_some(last as u8 + 1)?;
    Some(format!(
        "{}{}",
        letters.strip_suffix(last)?,
        char::from(next)
    ))
}

/// Scenarios of the library whose script was once so long: what is told of them now does not fit the
/// runs of links from then.
pub const OTHER_SCRIPTS: [(&str, usize); 1] = [("late-proposer", 2)];

/// Values of the library that have another name now: the scenario, the name, and what it was.
pub const RENAMED_VALUES: [(&str, &str, &str); 3] = [
    ("highest-ballot-wins", "Monday", "red"),
    ("highest-ballot-wins", "Tuesday", "green"),
    ("highest-ballot-wins", "Friday", "blue"),
];
