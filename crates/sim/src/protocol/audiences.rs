//! Who has which role, worked out once for a configuration.

use crate::base::{ProcessId, Roles};

/// The processes with a role, lowest id first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Audiences {
    pub(super) acceptors: Vec<ProcessId>,
    pub(super) proposers: Vec<ProcessId>,
    pub(super) learners: Vec<ProcessId>,
    /// The roles of each process, by their ids.
    pub(super) roles: Vec<Roles>,
}

impl Audiences {
    pub(super) fn new(roles: Vec<Roles>) -> Self {
        // Lists and not a search each time: whom a message goes to is asked whenever one is sent.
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
