//! What outlives a crash.

use super::{Ballot, Vote};

/// What an acceptor has on its disk, whatever protocol it follows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    promised: Option<Ballot>,
    vote: Option<Vote>,
}

impl Durable {
    /// A promise and a vote, as far as there are any.
    pub fn new(promised: Option<Ballot>, vote: Option<Vote>) -> Self {
        Self { promised, vote }
    }

    /// The highest ballot that it has promised. Without ballots there are no promises.
    pub fn promised(&self) -> Option<Ballot> {
        self.promised
    }

    /// The last vote that it cast.
    pub fn vote(&self) -> Option<Vote> {
        self.vote
    }
}
