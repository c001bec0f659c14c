//! The pseudocode of Multi-Paxos, the lines that each step of a process executes, and each step's prominence in the
//! event list.

use crate::base::mark;
use crate::protocol::multi::{
    AcceptorStep, ClientStep, LeaderStep, LeaseStep, MemberStep, ReplicaStep, Source, Step,
};
use crate::view::profile::CodeLine;
use crate::view::style::Weight;

/// The pseudocode of a leader.
pub(super) const LEADER: [CodeLine; 12] = [
    (
        "P1",
        0,
        mark!("On a command, if leader: put it in the next slot"),
    ),
    (
        "P2",
        1,
        mark!("otherwise, n ← own ballot, higher than any seen"),
    ),
    (
        "P3",
        1,
        mark!("send Prepare(n) to the acceptors, once for all slots"),
    ),
    (
        "P4",
        0,
        mark!("On Promise(n, votes): count its sender once"),
    ),
    (
        "P5",
        0,
        mark!(
            "Once a quorum has promised n: in each slot with votes, propose the highest vote’s value"
        ),
    ),
    ("P6", 1, mark!("in each gap between them, propose a no-op")),
    (
        "P7",
        1,
        mark!("after them, send Accept(n, slot, v) for new commands, without waiting"),
    ),
    (
        "P8",
        0,
        mark!("When a command is executed: answer its client"),
    ),
    ("P9", 0, mark!("On timeout: retry with a higher n")),
    (
        "P10",
        0,
        mark!("On a client’s command, if not leader: forward it; if the client retries, take over"),
    ),
    (
        "P11",
        0,
        mark!("With heartbeats, while leader: tell all servers how much of the log is chosen"),
    ),
    (
        "P12",
        0,
        mark!("With heartbeats, if no leader is heard in time: start a higher n"),
    ),
];

/// The pseudocode of a client.
pub(super) const CLIENT: [CodeLine; 3] = [
    (
        "C1",
        0,
        mark!("One command at a time: ask the server that answered last"),
    ),
    (
        "C2",
        0,
        mark!("On its reply: the command is done; send the next one"),
    ),
    (
        "C3",
        0,
        mark!("On timeout: send the same command to the next server"),
    ),
];

/// The pseudocode of an acceptor.
pub(super) const ACCEPTOR: [CodeLine; 7] = [
    (
        "A1",
        0,
        mark!("Store promised and each slot’s vote on disk: they survive a crash"),
    ),
    ("A2", 0, mark!("On Prepare(n), if n > promised:")),
    (
        "A3",
        1,
        mark!("promised ← n, for all slots; answer Promise(n, the votes of all slots)"),
    ),
    ("A4", 1, mark!("otherwise, answer Nack(n, promised)")),
    ("A5", 0, mark!("On Accept(n, slot, v), if n ≥ promised:")),
    (
        "A6",
        1,
        mark!("promised ← n; vote[slot] ← (n, v); tell all replicas Accepted(n, slot, v)"),
    ),
    ("A7", 1, mark!("otherwise, answer Nack(n, promised)")),
];

/// The pseudocode of a replica.
pub(super) const REPLICA: [CodeLine; 4] = [
    (
        "L1",
        0,
        mark!("On Accepted(n, slot, v): count its sender once, for n and this slot"),
    ),
    (
        "L2",
        0,
        mark!("Once a quorum has voted in n: v is chosen for the slot"),
    ),
    (
        "L3",
        0,
        mark!("Execute chosen slots in order; skip commands already executed"),
    ),
    ("L4", 0, mark!("Ask other servers for missing slots")),
];

/// The lines that membership changes add.
pub(super) const MEMBERSHIP: [CodeLine; 4] = [
    (
        "M1",
        0,
        mark!("A change chosen in slot s governs the slots from s + α on"),
    ),
    (
        "M2",
        0,
        mark!("Propose in slot s, and count its votes, only once all slots up to s − α are chosen"),
    ),
    (
        "M3",
        0,
        mark!("Run both phases in the slot’s configuration: a new one needs a new ballot"),
    ),
    (
        "M4",
        0,
        mark!("Once a change is chosen, fill its window with no-ops; a removed server then stops"),
    ),
];

/// The lines that leases add.
pub(super) const LEASE: [CodeLine; 5] = [
    (
        "R1",
        0,
        mark!("On a heartbeat for n ≥ promised: store a grant on disk, and answer Grant(n)"),
    ),
    (
        "R2",
        0,
        mark!("While a grant runs: neither promise nor vote for another server"),
    ),
    (
        "R3",
        0,
        mark!(
            "Once a quorum has granted: the lease runs from the heartbeat, minus the clock error"
        ),
    ),
    (
        "R4",
        0,
        mark!("On a read, with a lease and all reported slots executed: answer from own state"),
    ),
    (
        "R5",
        1,
        mark!("otherwise, put it in the log; only the leader replies to clients"),
    ),
];

/// Returns the ids of the lines that a step ran.
pub fn ran(step: &Step) -> &'static [&'static str] {
    match step {
        Step::Leader(step) => match step {
            LeaderStep::Began {
                command: Some(_), ..
            } => &["P1", "P2", "P3"],
            LeaderStep::Began { command: None, .. } => &["P2", "P3"],
            LeaderStep::Queued { .. } => &["P1"],
            LeaderStep::PromiseCounted { .. } | LeaderStep::Ignored { .. } => &["P4"],
            LeaderStep::Elected { .. } => &["P4", "P5"],
            LeaderStep::Asked { source, .. } => match source {
                Source::Reported(_) => &["P5"],
                Source::Gap => &["P6"],
                Source::Padding => &["M4"],
                Source::Own | Source::InsteadOf(_) => &["P7"],
            },
            LeaderStep::Deferred { .. } => &["M2"],
            LeaderStep::Answered { .. } => &["P8"],
            LeaderStep::PassedOn { .. } => &["P10"],
            LeaderStep::Beat { .. } => &["P11"],
            LeaderStep::Refused { .. } | LeaderStep::Heard { .. } | LeaderStep::Unheeded { .. } => {
                &[]
            }
        },
        Step::Acceptor(step) => match step {
            AcceptorStep::Promised { .. } | AcceptorStep::PromisedAgain { .. } => &["A2", "A3"],
            AcceptorStep::AlreadyPromised { .. } => &["A2"],
            AcceptorStep::PrepareRefused { .. } => &["A2", "A4"],
            AcceptorStep::Voted { .. } | AcceptorStep::VotedAgain { .. } => &["A5", "A6"],
            AcceptorStep::AcceptRefused { .. } => &["A5", "A7"],
            AcceptorStep::NotPromised { .. } | AcceptorStep::HasVoted { .. } => &["A5"],
        },
        Step::Replica(step) => match step {
            ReplicaStep::Counted { .. } | ReplicaStep::Unneeded { .. } => &["L1"],
            ReplicaStep::Learned { .. } => &["L1", "L2"],
            ReplicaStep::Executed { .. }
            | ReplicaStep::Skipped { .. }
            | ReplicaStep::Passed { .. } => &["L3"],
            ReplicaStep::Asked { .. } | ReplicaStep::Told { .. } | ReplicaStep::Heard { .. } => {
                &["L4"]
            }
        },
        Step::Member(step) => match step {
            MemberStep::Uncounted { .. } => &["M2"],
            MemberStep::Outlived { .. } => &["M1", "M3"],
            MemberStep::Left => &["M4"],
            _ => &[],
        },
        Step::Lease(step) => match step {
            LeaseStep::Asked { .. } => &["P11"],
            LeaseStep::Granted { .. } | LeaseStep::Withheld { .. } => &["R1"],
            LeaseStep::Bound { .. } => &["R2"],
            LeaseStep::Counted { .. } => &["R3"],
            LeaseStep::Read { .. } => &["R4"],
            _ => &[],
        },
        Step::Client(step) => match step {
            ClientStep::Asked { again: true, .. } => &["C3"],
            ClientStep::Asked { .. } | ClientStep::Queued { .. } => &["C1"],
            ClientStep::Told { .. } | ClientStep::Ignored { .. } => &["C2"],
        },
    }
}

/// Returns the prominence of a step. A heartbeat is listed when it is received, not when it is sent, and is routine
/// after the first one.
pub fn weight(step: &Step) -> Weight {
    match step {
        Step::Lease(step) if step.is_routine() => Weight::Hidden,
        Step::Leader(LeaderStep::Beat { .. }) => Weight::Hidden,
        Step::Leader(LeaderStep::Heard { is_new: false, .. }) => Weight::Routine,
        _ => Weight::Notable,
    }
}
