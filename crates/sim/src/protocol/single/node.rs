//! One process of single-decree Paxos: its roles, which crash together.

use super::{Acceptor, AcceptorStep, Learner, LearnerStep, Proposer, ProposerStep};

/// The roles of one process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    /// Its proposer role.
    pub proposer: Option<Proposer>,
    /// Its acceptor role.
    pub acceptor: Option<Acceptor>,
    /// Its learner role.
    pub learner: Option<Learner>,
}

/// What a role did, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// The proposer.
    Proposer(ProposerStep),
    /// The acceptor.
    Acceptor(AcceptorStep),
    /// The learner.
    Learner(LearnerStep),
}
