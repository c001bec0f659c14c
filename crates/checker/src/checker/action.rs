//! The steps that a model can take.

use crate::base::Amnesia;

/// One step of the model: an action of Lamport's specification, or a crash that forgets.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Action {
    /// `Prepare(b)` is sent.
    Phase1a {
        /// The ballot.
        ballot: u32,
    },
    /// An acceptor receives `Prepare(b)`, and promises.
    Phase1b {
        /// The acceptor that promises.
        acceptor: u32,
        /// The ballot.
        ballot: u32,
    },
    /// `Accept(b, v)` is sent: a quorum has promised.
    Phase2a {
        /// The ballot.
        ballot: u32,
        /// The value.
        value: u32,
    },
    /// An acceptor receives `Accept(b, v)`, and votes.
    Phase2b {
        /// The acceptor that votes.
        acceptor: u32,
        /// The ballot.
        ballot: u32,
        /// The value.
        value: u32,
    },
    /// A proposer asks every acceptor to vote for its value, in a protocol without ballots.
    Suggest {
        /// Which proposal it is, from 0.
        proposal: u32,
        /// The value.
        value: u32,
    },
    /// An acceptor is asked so for the first time, and votes.
    Vote {
        /// Who.
        acceptor: u32,
        /// By which proposal.
        proposal: u32,
        /// The value.
        value: u32,
    },
    /// An acceptor crashes and restarts without what it should have kept, by [`Mutation::Amnesia`](crate::protocol::Mutation::Amnesia)
    /// and its like.
    Forget {
        /// The acceptor that crashes.
        acceptor: u32,
        /// What it forgets.
        lost: Amnesia,
    },
}
