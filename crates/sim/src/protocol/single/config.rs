//! What the processes of a run have in common.

use crate::base::{Ballot, ProcessId, ProcessSet, Quorum, Quorums, Roles};
use crate::protocol::Parameters;
use crate::protocol::audiences::Audiences;

use super::{Mutation, Mutations, PrepareTo};

/// What does not change while a run lasts.
#[derive(Debug, PartialEq, Eq)]
pub struct Config {
    pub(super) quorums: Quorums,
    pub(super) mutations: Mutations,
    pub(super) prepare_to: PrepareTo,
    pub(super) nack: bool,
    pub(super) audiences: Audiences,
    /// For each id that ballots bear: who starts such ballots.
    pub(super) proposers: Vec<Vec<ProcessId>>,
    /// For each id that ballots bear: those and all learners, lowest id first.
    pub(super) proposers_and_learners: Vec<Vec<ProcessId>>,
}

impl Config {
    pub(super) fn new(parameters: Parameters) -> Self {
        let audiences = Audiences::new(parameters.roles);
        let mutations = parameters.mutations;
        let shared = mutations.has(Mutation::SharedBallots);
        // With shared ballots all proposers number them alike, as if all were the first one.
        let first = audiences.proposers.first().copied();
        let bears = |id| first.filter(|_| shared).unwrap_or(id);
        // Only ids that ballots bear need a list; others have an empty one.
        let lists = |is_in: &dyn Fn(ProcessId, ProcessId, Roles) -> bool| {
            let ids = || (0..).map(ProcessId).zip(audiences.roles.iter().copied());
            let list = |of: ProcessId| ids().filter(move |&(id, roles)| is_in(of, id, roles));
            let borne = |id, roles: Roles| roles.proposer && bears(id) == id;
            ids()
                .map(|(id, roles)| match borne(id, roles) {
                    true => list(id).map(|(id, _)| id).collect(),
                    false => Vec::new(),
                })
                .collect()
        };
        let starts = |of, id, roles: Roles| roles.proposer && bears(id) == of;
        Self {
            proposers: lists(&starts),
            proposers_and_learners: lists(&|of, id, roles| roles.learner || starts(of, id, roles)),
            quorums: parameters.quorums,
            mutations,
            prepare_to: parameters.prepare_to,
            nack: parameters.nack,
            audiences,
        }
    }

    /// The id that this proposer's ballots bear: its own, or with [`Mutation::SharedBallots`] that of the
    /// first proposer, for all of them.
    pub(super) fn ballots_of(&self, id: ProcessId) -> ProcessId {
        match self.audiences.proposers.first() {
            Some(&first) if self.mutations.has(Mutation::SharedBallots) => first,
            _ => id,
        }
    }

    /// The acceptors that the `Prepare` of a ballot goes to, in the order of the list but for where it
    /// begins: round 1 with the first acceptor, and each round one further on.
    pub(super) fn prepare_recipient(&self, ballot: Ballot, index: usize) -> Option<ProcessId> {
        let acceptors = &self.audiences.acceptors;
        let all = acceptors.len();
        let (first, count) = match self.prepare_to {
            PrepareTo::All => (0, all),
            // Another majority each round: if somebody in the first one is down, the next ballot
            // goes round it.
            PrepareTo::Majority => match *self.quorums.promises() {
                Quorum::Size(size) => (
                    ballot.round.0.wrapping_sub(1) as usize % all.max(1),
                    usize::from(size).min(all),
                ),
                // Whose promises are enough depends on who they are.
                Quorum::Weight { .. } | Quorum::Sets(_) => (0, all),
            },
        };
        (index < count).then(|| acceptors[(first + index) % all])
    }

    /// The same as a set.
    pub(super) fn prepared(&self, ballot: Ballot) -> ProcessSet {
        let recipients = (0..).map_while(|index| self.prepare_recipient(ballot, index));
        recipients.collect()
    }
}
