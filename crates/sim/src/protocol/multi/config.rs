//! The settings that all processes of a Multi-Paxos run share.

use crate::base::{ProcessId, Quorums};
use crate::protocol::audiences::Audiences;
use crate::protocol::{ExtensionRule, Extensions};

use super::Mutations;

/// The settings of a Multi-Paxos run. They do not change during the run.
#[derive(Debug, PartialEq, Eq)]
pub struct Config {
    pub(super) quorums: Quorums,
    pub(crate) mutations: Mutations,
    /// Whether an acceptor sends a `Nack` when it refuses a ballot.
    pub(super) nack: bool,
    /// The processes in each role.
    pub(super) audiences: Audiences,
    /// The processes that execute the log: all proposers and learners, lowest id first.
    pub(super) replicas: Vec<ProcessId>,
    /// The retry timeout, measured in heartbeat intervals. `None` if leaders send no heartbeats.
    pub(super) patience: Option<u32>,
    pub(super) extensions: Extensions,
}

impl Config {
    /// Returns whether this run deliberately breaks a rule of membership changes or leases.
    pub(super) fn breaks(&self, rule: ExtensionRule) -> bool {
        self.extensions.broken.has(rule)
    }
}
