//! A protocol-independent view of the acceptor state that survives a crash.

use super::{Ballot, Vote};

/// The promise and the vote that an acceptor has on disk, in any protocol.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    promised: Option<Ballot>,
    vote: Option<Vote>,
}

impl Durable {
    /// Creates the stored state from an optional promise and an optional vote.
    pub fn new(promised: Option<Ballot>, vote: Option<Vote>) -> Self {
        Self { promised, vote }
    }

    /// Returns the highest ballot that the acceptor has promised. A protocol without ballots has no promises.
    pub fn promised(&self) -> Option<Ballot> {
        self.promised
    }

    /// Returns the acceptor's latest vote.
    pub fn vote(&self) -> Option<Vote> {
        self.vote
    }
}
