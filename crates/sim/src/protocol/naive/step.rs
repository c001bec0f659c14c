//! The messages and steps of the first-vote protocol.
//!
//! In that protocol, which has no ballots, each acceptor votes once, for the first value that it receives.

use crate::base::{ProcessId, ProcessSet, Value};

/// A message of the first-vote protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Message {
    /// From a proposer to the acceptors: asks for a vote.
    Suggest {
        /// The proposed value.
        value: Value,
    },
    /// From an acceptor to the learners: announces its vote.
    Voted {
        /// The value that the acceptor voted for.
        value: Value,
    },
}

/// What a process did, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// The proposer asked every acceptor for its vote.
    Suggested {
        /// The proposed value.
        value: Value,
    },
    /// The acceptor voted for the first value that it received.
    Voted {
        /// The value that it voted for.
        value: Value,
    },
    /// The acceptor had already voted, and repeats that vote.
    VotedBefore {
        /// The value that it voted for earlier.
        value: Value,
        /// The value that it was asked to vote for now.
        suggested: Value,
    },
    /// The learner counted a vote, but does not have a quorum yet.
    Counted {
        /// The value of the vote.
        value: Value,
        /// The acceptor that voted.
        from: ProcessId,
        /// The number of votes for this value so far.
        have: u16,
        /// The number of votes needed.
        need: u16,
    },
    /// The learner counted the vote that completes a quorum, and learned the value.
    Learned {
        /// The learned value.
        value: Value,
        /// The acceptors that voted.
        voted_by: ProcessSet,
    },
    /// The learner counted a quorum for a different value than it has learned. Either the quorums do not intersect, or
    /// an acceptor has lost its vote.
    Contradicted {
        /// The second value.
        value: Value,
        /// The acceptors that voted for it.
        voted_by: ProcessSet,
        /// The value that the learner learned first.
        learned: Value,
    },
    /// The learner ignored a vote that it has already counted or no longer needs.
    Unneeded {
        /// The value of the vote.
        value: Value,
        /// The acceptor that voted.
        from: ProcessId,
    },
}
