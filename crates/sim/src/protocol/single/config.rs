//! The settings that all processes of a single-decree run share, and the recipients of each message.
//!
//! The *owner* of a ballot is the process id in it. That is the proposer that started the ballot, except under
//! [`Mutation::SharedBallots`], where all proposers use the first proposer's id.
//!
//! A *mutation* is a switch that deliberately breaks one rule of the protocol, or replaces it with a safe variant.

use crate::base::{Ballot, ProcessId, ProcessSet, Quorum, Quorums, Roles};
use crate::protocol::Parameters;
use crate::protocol::audiences::Audiences;

use super::{Mutation, Mutations, PrepareTo};

/// The settings of a single-decree run. They do not change during the run.
#[derive(Debug, PartialEq, Eq)]
pub struct Config {
    pub(super) quorums: Quorums,
    pub(crate) mutations: Mutations,
    pub(super) prepare_to: PrepareTo,
    pub(super) nack: bool,
    pub(super) starts_above_promise: bool,
    pub(super) audiences: Audiences,
    /// For each ballot owner, the proposers that use its ballots. They receive `Promise` and `Nack`.
    pub(super) proposers: Vec<Vec<ProcessId>>,
    /// For each ballot owner, those proposers and all learners, lowest id first. They receive `Accepted`.
    pub(super) proposers_and_learners: Vec<Vec<ProcessId>>,
}

impl Config {
    pub(super) fn new(parameters: Parameters) -> Self {
        let audiences = Audiences::new(parameters.roles);
        let mutations = parameters.mutations;
        let shared = mutations.has(Mutation::SharedBallots);
        // With shared ballots, every proposer uses the first proposer's id.
        let first = audiences.proposers.first().copied();
        let owner_of = |id| first.filter(|_| shared).unwrap_or(id);
        // Builds one list per process. The list of a ballot owner has each process for which `is_in(owner, process,
        // roles)` holds. A process that owns no ballots gets an empty list.
        let lists = |is_in: &dyn Fn(ProcessId, ProcessId, Roles) -> bool| {
            let ids = || (0..).map(ProcessId).zip(audiences.roles.iter().copied());
            let list = |owner: ProcessId| ids().filter(move |&(id, roles)| is_in(owner, id, roles));
            let owns_ballots = |id, roles: Roles| roles.proposer && owner_of(id) == id;
            ids()
                .map(|(id, roles)| match owns_ballots(id, roles) {
                    true => list(id).map(|(id, _)| id).collect(),
                    false => Vec::new(),
                })
                .collect()
        };
        // Whether the process `id` starts ballots that this owner owns.
        let starts = |owner, id, roles: Roles| roles.proposer && owner_of(id) == owner;
        Self {
            proposers: lists(&starts),
            proposers_and_learners: lists(&|owner, id, roles| {
                roles.learner || starts(owner, id, roles)
            }),
            quorums: parameters.quorums,
            mutations,
            prepare_to: parameters.prepare_to,
            nack: parameters.nack,
            starts_above_promise: parameters.extensions.starts_above_promise,
            audiences,
        }
    }

    /// Returns the owner of this proposer's ballots: itself, or the first proposer under [`Mutation::SharedBallots`].
    pub(super) fn ballot_owner(&self, id: ProcessId) -> ProcessId {
        match self.audiences.proposers.first() {
            Some(&first) if self.mutations.has(Mutation::SharedBallots) => first,
            _ => id,
        }
    }

    /// Returns the recipient at `index` of a ballot's `Prepare`, or `None` after the last one.
    pub(super) fn prepare_recipient(&self, ballot: Ballot, index: usize) -> Option<ProcessId> {
        let acceptors = &self.audiences.acceptors;
        let all = acceptors.len();
        let (first, count) = match self.prepare_to {
            PrepareTo::All => (0, all),
            // Start one acceptor further on in each round, so that a retry can avoid an acceptor that is down.
            PrepareTo::Majority => match *self.quorums.promises() {
                Quorum::Size(size) => (
                    ballot.round.0.wrapping_sub(1) as usize % all.max(1),
                    usize::from(size).min(all),
                ),
                // These quorums have no fixed size, so ask every acceptor.
                Quorum::Weight { .. } | Quorum::Sets(_) => (0, all),
            },
        };
        (index < count).then(|| acceptors[(first + index) % all])
    }

    /// Returns all recipients of a ballot's `Prepare`.
    pub(super) fn prepare_recipients(&self, ballot: Ballot) -> ProcessSet {
        let recipients = (0..).map_while(|index| self.prepare_recipient(ballot, index));
        recipients.collect()
    }
}
