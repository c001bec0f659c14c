//! Lists of the processes in each role, from which protocols take the recipients of a message.

use crate::base::{ProcessId, Roles};

/// The processes in each role, lowest id first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Audiences {
    pub(super) acceptors: Vec<ProcessId>,
    pub(super) proposers: Vec<ProcessId>,
    pub(super) learners: Vec<ProcessId>,
    /// The roles of each process, indexed by id.
    pub(super) roles: Vec<Roles>,
}

impl Audiences {
    pub(super) fn new(roles: Vec<Roles>) -> Self {
        // The lists are computed once, because they are needed for every message that is sent.
        let has = |wanted: fn(&Roles) -> bool| {
            let all = (0..).map(ProcessId).zip(&roles);
            let all = all.filter(move |(_, roles)| wanted(roles));
            all.map(|(id, _)| id).collect::<Vec<ProcessId>>()
        };
        Self {
            acceptors: has(|roles| roles.acceptor),
            proposers: has(|roles| roles.proposer),
            learners: has(|roles| roles.learner),
            roles,
        }
    }
}
