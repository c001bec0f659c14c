//! What a process says, and what it does.

use crate::base::{ProcessId, ProcessSet, Value};

/// What one process says to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Message {
    /// "Vote for this value."
    Suggest {
        /// The value.
        value: Value,
    },
    /// "I have voted for this value."
    Voted {
        /// The value.
        value: Value,
    },
}

/// What a process did, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// It asks every acceptor for its vote.
    Suggested {
        /// For what.
        value: Value,
    },
    /// It votes: this is the first value that it got.
    Voted {
        /// For what.
        value: Value,
    },
    /// It has voted, and says so again.
    VotedBefore {
        /// For what it had voted.
        value: Value,
        /// For what it is asked to vote now.
        suggested: Value,
    },
    /// One more vote, not yet enough.
    Counted {
        /// For what.
        value: Value,
        /// Who voted.
        from: ProcessId,
        /// How many votes there are now.
        have: u16,
        /// How many it takes.
        need: u16,
    },
    /// The last vote that was missing: now it knows what is chosen.
    Learned {
        /// What it learns.
        value: Value,
        /// Who voted.
        voted_by: ProcessSet,
    },
    /// The last vote that was missing for another value than it has learned: the quorums do not meet, or
    /// an acceptor has forgotten its vote.
    Contradicted {
        /// The other value.
        value: Value,
        /// Who voted.
        voted_by: ProcessSet,
        /// What it has learned.
        learned: Value,
    },
    /// A vote that it has counted, or does not need any more.
    Unneeded {
        /// For what.
        value: Value,
        /// Who voted.
        from: ProcessId,
    },
}
