//! One process of single-decree Paxos, which can have several roles.

use super::{Acceptor, AcceptorStep, Learner, LearnerStep, Proposer, ProposerStep};

/// The state of one process, with one field per role. All roles crash together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    /// The proposer role, if the process has it.
    pub proposer: Option<Proposer>,
    /// The acceptor role, if the process has it.
    pub acceptor: Option<Acceptor>,
    /// The learner role, if the process has it.
    pub learner: Option<Learner>,
}

/// What one role of a process did, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// A step of the proposer.
    Proposer(ProposerStep),
    /// A step of the acceptor.
    Acceptor(AcceptorStep),
    /// A step of the learner.
    Learner(LearnerStep),
}
