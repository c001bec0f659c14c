//! The steps of the single-decree models: Paxos, and the naive protocol in which each acceptor votes only once.

use crate::base::Amnesia;

/// One step of a [`Model`](super::Model), such as an action of Lamport's specification or a crash that loses storage.
/// Acceptors, ballots and values are numbered from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Action {
    /// A proposer sends `Prepare(b)`.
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
    /// A proposer that has a quorum of promises sends `Accept(b, v)`.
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
        /// The number of the proposal, from 0.
        proposal: u32,
        /// The value.
        value: u32,
    },
    /// An acceptor that has no vote receives a proposal and votes for it, in a protocol without ballots.
    Vote {
        /// The acceptor that votes.
        acceptor: u32,
        /// The number of the proposal that it receives.
        proposal: u32,
        /// The value.
        value: u32,
    },
    /// An acceptor crashes and restarts without part of its durable state. This needs a deliberately broken storage
    /// rule, such as [`Mutation::Amnesia`](crate::protocol::Mutation::Amnesia).
    Forget {
        /// The acceptor that crashes.
        acceptor: u32,
        /// The state that the acceptor loses.
        lost: Amnesia,
    },
}
