//! The messages of Multi-Paxos.
//!
//! A *ballot* is a proposal number, and a *vote* is a proposal that an acceptor has accepted. A *lease* lets the leader
//! answer reads from its own state. It needs a quorum of *grants*, in which acceptors pledge to serve no other leader
//! for a fixed time.

use std::sync::Arc;

use crate::base::{Ballot, ProcessId, Value, Vote};
use crate::protocol::{HasKind, Kind};

/// A vote in one slot, as a promise reports it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SlotVote {
    /// The slot, counted from 1.
    pub slot: u32,
    /// The vote.
    pub vote: Vote,
}

/// A message of Multi-Paxos. Slots are counted from 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Message {
    /// Phase 1a, from a would-be leader to the acceptors: asks for a promise that covers all slots.
    Prepare {
        /// The ballot.
        ballot: Ballot,
        /// The first slot that the sender does not know to be chosen. It needs no votes from earlier slots.
        from: u32,
    },
    /// Phase 1b, from an acceptor to the ballot's owner: promises to reject lower ballots in all slots.
    Promise {
        /// The ballot.
        ballot: Ballot,
        /// The acceptor's latest vote in each requested slot in which it has voted.
        votes: Arc<[SlotVote]>,
    },
    /// Phase 2a, from the leader to the acceptors: proposes a command for one slot.
    Accept {
        /// The ballot.
        ballot: Ballot,
        /// The slot.
        slot: u32,
        /// The proposed command.
        value: Value,
        /// The last slot up to which the leader knows the log to be chosen. A replica that is behind can then catch up.
        chosen: u32,
    },
    /// Phase 2b, from an acceptor to the replicas: announces a vote.
    Accepted {
        /// The ballot.
        ballot: Ballot,
        /// The slot.
        slot: u32,
        /// The command that the acceptor voted for.
        value: Value,
    },
    /// From an acceptor to the ballot's owner, in either phase: refuses a ballot.
    Nack {
        /// The refused ballot.
        ballot: Ballot,
        /// The higher ballot that the acceptor has promised.
        promised: Ballot,
    },
    /// From one replica to another: asks for chosen slots that the sender is missing.
    Ask {
        /// The receiver.
        of: ProcessId,
        /// The first missing slot.
        from: u32,
    },
    /// The answer to [`Message::Ask`]. There is one for each chosen slot.
    Tell {
        /// The receiver.
        to: ProcessId,
        /// The slot.
        slot: u32,
        /// The chosen command, with its ballot.
        vote: Vote,
    },
    /// From a client to a server, or from a server to the leader: submits a command.
    Request {
        /// The receiver.
        to: ProcessId,
        /// The process that gets the reply.
        client: ProcessId,
        /// The command.
        command: Value,
        /// Whether the client is retrying after a timeout.
        again: bool,
    },
    /// From a server to a client: reports that a command is done.
    Reply {
        /// The client.
        to: ProcessId,
        /// The command.
        command: Value,
        /// The number of commands that the server had executed. The simulator uses this to look up the command's
        /// result.
        after: u32,
    },
    /// From the leader to the other servers: shows that it is still alive.
    Heartbeat {
        /// The leader's ballot.
        ballot: Ballot,
        /// The last slot up to which the leader knows the log to be chosen.
        chosen: u32,
    },
    /// A heartbeat that also asks the acceptors for a lease.
    Renewal {
        /// The leader's ballot.
        ballot: Ballot,
        /// The last slot up to which the leader knows the log to be chosen.
        chosen: u32,
        /// The time of sending, by the leader's clock.
        asked: u64,
    },
    /// From an acceptor to the leader: grants the lease.
    Grant {
        /// The leader's ballot.
        ballot: Ballot,
        /// The time in the [`Message::Renewal`] that this answers.
        asked: u64,
    },
}

impl Message {
    /// Returns the message's ballot. Catch-up messages and client messages have none.
    pub fn ballot(&self) -> Option<Ballot> {
        match *self {
            Message::Prepare { ballot, .. }
            | Message::Promise { ballot, .. }
            | Message::Accept { ballot, .. }
            | Message::Accepted { ballot, .. }
            | Message::Nack { ballot, .. }
            | Message::Heartbeat { ballot, .. }
            | Message::Renewal { ballot, .. }
            | Message::Grant { ballot, .. } => Some(ballot),
            Message::Ask { .. }
            | Message::Tell { .. }
            | Message::Request { .. }
            | Message::Reply { .. } => None,
        }
    }

    /// Returns the message's slot, if it concerns a single slot.
    pub fn slot(&self) -> Option<u32> {
        match *self {
            Message::Accept { slot, .. }
            | Message::Accepted { slot, .. }
            | Message::Tell { slot, .. } => Some(slot),
            Message::Prepare { .. }
            | Message::Promise { .. }
            | Message::Nack { .. }
            | Message::Ask { .. }
            | Message::Request { .. }
            | Message::Reply { .. }
            | Message::Heartbeat { .. }
            | Message::Renewal { .. }
            | Message::Grant { .. } => None,
        }
    }

    /// Returns the command that the message carries, if it carries exactly one.
    pub fn value(&self) -> Option<Value> {
        match *self {
            Message::Accept { value, .. } | Message::Accepted { value, .. } => Some(value),
            Message::Tell { vote, .. } => Some(vote.value),
            Message::Request { command, .. } | Message::Reply { command, .. } => Some(command),
            _ => None,
        }
    }
}

impl HasKind for Message {
    fn kind(&self) -> Kind {
        match self {
            Message::Prepare { .. } => Kind::Prepare,
            Message::Promise { .. } => Kind::Promise,
            Message::Accept { .. } => Kind::Accept,
            Message::Accepted { .. } => Kind::Accepted,
            Message::Nack { .. } => Kind::Nack,
            Message::Ask { .. } => Kind::Ask,
            Message::Tell { .. } => Kind::Tell,
            Message::Request { .. } => Kind::Request,
            Message::Reply { .. } => Kind::Reply,
            Message::Heartbeat { .. } | Message::Renewal { .. } => Kind::Heartbeat,
            Message::Grant { .. } => Kind::Grant,
        }
    }
}
