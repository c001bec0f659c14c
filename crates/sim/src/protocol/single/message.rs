//! The five messages of single-decree Paxos, and who receives each.

use super::Kind;
use crate::base::{Ballot, ProcessId, Value, Vote};

/// A message of single-decree Paxos.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// Phase 1a: asks an acceptor to promise to reject all lower ballots (*Paxos Made Simple*, §2.2).
    Prepare {
        /// The new ballot.
        ballot: Ballot,
    },
    /// Phase 1b: gives the promise, and reports the acceptor's latest vote. The report makes the proposer adopt a value
    /// that may already be chosen.
    Promise {
        /// The promised ballot.
        ballot: Ballot,
        /// The acceptor's latest vote, or `None` if it has never voted. In standard Paxos, it is in a lower ballot.
        vote: Option<Vote>,
    },
    /// Phase 2a: asks an acceptor to vote for a value in this ballot.
    Accept {
        /// The ballot, which a phase-1 quorum has promised.
        ballot: Ballot,
        /// The only value that is proposed in this ballot.
        value: Value,
    },
    /// Phase 2b: announces an acceptor's vote.
    Accepted {
        /// The ballot of the vote.
        ballot: Ballot,
        /// The value of the vote.
        value: Value,
    },
    /// Refuses a ballot, because the acceptor has promised a higher one. Safety does not need this message, but it
    /// saves the proposer from waiting for a timeout.
    Nack {
        /// The refused ballot.
        ballot: Ballot,
        /// The higher ballot that the acceptor has promised.
        promised: Ballot,
    },
}

/// The recipients of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Audience {
    /// Every acceptor.
    Acceptors,
    /// The proposer of the ballot.
    Proposer(ProcessId),
    /// The proposer of the ballot and every learner.
    ProposerAndLearners(ProcessId),
}

impl Message {
    /// Returns the message's ballot. For a `Nack`, this is the refused one.
    pub fn ballot(&self) -> Ballot {
        match *self {
            Message::Prepare { ballot }
            | Message::Promise { ballot, .. }
            | Message::Accept { ballot, .. }
            | Message::Accepted { ballot, .. }
            | Message::Nack { ballot, .. } => ballot,
        }
    }

    /// Returns the message's kind.
    pub fn kind(&self) -> Kind {
        match self {
            Message::Prepare { .. } => Kind::Prepare,
            Message::Promise { .. } => Kind::Promise,
            Message::Accept { .. } => Kind::Accept,
            Message::Accepted { .. } => Kind::Accepted,
            Message::Nack { .. } => Kind::Nack,
        }
    }

    /// Returns the value that the message carries, if any. For a `Promise`, this is the reported vote's value.
    pub fn value(&self) -> Option<Value> {
        match *self {
            Message::Promise { vote, .. } => vote.map(|vote| vote.value),
            Message::Accept { value, .. } | Message::Accepted { value, .. } => Some(value),
            Message::Prepare { .. } | Message::Nack { .. } => None,
        }
    }

    /// Returns the message's recipients. The ballot names its proposer, so an answer needs no return address.
    pub fn audience(&self) -> Audience {
        let proposer = self.ballot().proposer;
        match self {
            Message::Prepare { .. } | Message::Accept { .. } => Audience::Acceptors,
            Message::Promise { .. } | Message::Nack { .. } => Audience::Proposer(proposer),
            Message::Accepted { .. } => Audience::ProposerAndLearners(proposer),
        }
    }
}
