//! What processes say to each other about a log.

use std::sync::Arc;

use crate::base::{Ballot, ProcessId, Value, Vote};
use crate::protocol::{HasKind, Kind};

/// A vote as a promise reports it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SlotVote {
    /// In which slot, from 1.
    pub slot: u32,
    /// The vote.
    pub vote: Vote,
}

/// A message of Multi-Paxos. Slots are counted from 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Message {
    /// Phase 1, leader to acceptors, for all slots.
    Prepare {
        /// The ballot.
        ballot: Ballot,
        /// The first slot that the leader does not know to be chosen: it needs no report about those below.
        from: u32,
    },
    /// Phase 1, acceptor to leader, for all slots.
    Promise {
        /// The ballot.
        ballot: Ballot,
        /// The last vote in each slot that was asked about, where there is one.
        votes: Arc<[SlotVote]>,
    },
    /// Phase 2, leader to acceptors.
    Accept {
        /// The ballot.
        ballot: Ballot,
        /// The slot.
        slot: u32,
        /// What is to be there.
        value: Value,
        /// Up to which slot the leader knows the log to be chosen.
        chosen: u32,
    },
    /// Phase 2, acceptor to replicas.
    Accepted {
        /// The ballot.
        ballot: Ballot,
        /// The slot.
        slot: u32,
        /// What it voted for.
        value: Value,
    },
    /// Either phase, acceptor to leader.
    Nack {
        /// The ballot that is refused.
        ballot: Ballot,
        /// The higher one that was promised.
        promised: Ballot,
    },
    /// A replica that lacks slots asks another one for them.
    Ask {
        /// Whom.
        of: ProcessId,
        /// The first slot that it lacks.
        from: u32,
    },
    /// The answer, slot by slot.
    Tell {
        /// Who asked.
        to: ProcessId,
        /// The slot.
        slot: u32,
        /// What is chosen there.
        vote: Vote,
    },
    /// A client to a server, or a server that passes it on to who leads.
    Request {
        /// Whom.
        to: ProcessId,
        /// Who wants it.
        client: ProcessId,
        /// The command.
        command: Value,
        /// Whether the client has asked before.
        again: bool,
    },
    /// The answer: it is done.
    Reply {
        /// The client.
        to: ProcessId,
        /// The command.
        command: Value,
        /// How many commands the server had carried out by then.
        after: u32,
    },
    /// A leader to the other servers: it is there.
    Heartbeat {
        /// The ballot in which it leads.
        ballot: Ballot,
        /// Up to which slot it knows the log to be chosen.
        chosen: u32,
    },
    /// A heartbeat that also asks the acceptors for a lease.
    Renewal {
        /// The leader's ballot.
        ballot: Ballot,
        /// Up to which slot it knows the log to be chosen.
        chosen: u32,
        /// When it asked, by its own clock.
        asked: u64,
    },
    /// An acceptor grants the lease.
    Grant {
        /// The leader's ballot.
        ballot: Ballot,
        /// The time in the [`Message::Renewal`] that this answers.
        asked: u64,
    },
}

impl Message {
    /// The ballot that it is about; one that only brings a replica up to date is about none, nor
    /// does a client know any.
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

    /// The slot that it is about, if it is about one.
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

    /// The command that it bears, if it bears one.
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
