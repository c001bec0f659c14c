//! What the processes of a run have in common.

use crate::base::{ProcessId, Quorums};
use crate::protocol::audiences::Audiences;
use crate::protocol::{ExtensionRule, Extensions};

use super::Mutations;

/// What does not change while a run lasts.
#[derive(Debug, PartialEq, Eq)]
pub struct Config {
    pub(super) quorums: Quorums,
    pub(super) mutations: Mutations,
    pub(super) nack: bool,
    pub(super) audiences: Audiences,
    /// Who executes the log.
    pub(super) replicas: Vec<ProcessId>,
    /// If leaders send heartbeats, how many of them are as long as anybody waits.
    pub(super) patience: Option<u32>,
    pub(super) extensions: Extensions,
}

impl Config {
    pub(super) fn breaks(&self, rule: ExtensionRule) -> bool {
        self.extensions.broken.has(rule)
    }
}
