//! The part of a run's setup that protocols need.
//!
//! A *mutation* is a switch that deliberately breaks one rule of the protocol, or replaces it with a safe variant.

use crate::base::{Quorums, Roles};

use super::{Mutations, ProtocolName, multi};

/// The part of a run's setup from which a protocol builds its configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Parameters {
    /// The protocol to run.
    pub protocol: ProtocolName,
    /// The roles of each process, indexed by id.
    pub roles: Vec<Roles>,
    /// The acceptors and their quorums.
    pub quorums: Quorums,
    /// The broken rules and variants of single-decree Paxos.
    pub mutations: Mutations,
    /// The broken rules and variants of Multi-Paxos.
    pub log_mutations: multi::Mutations,
    /// Whether an acceptor sends a `Nack` when it refuses a ballot.
    pub nack: bool,
    /// The acceptors that receive a `Prepare`.
    pub prepare_to: PrepareTo,
    /// The retry timeout, measured in heartbeat intervals. `None` if leaders send no heartbeats.
    pub patience: Option<u32>,
    /// The settings for membership changes and leases.
    pub extensions: super::Extensions,
}

/// The acceptors that receive a `Prepare`. An `Accept` always goes to every acceptor.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PrepareTo {
    /// Every acceptor.
    #[default]
    All,
    /// Only as many acceptors as phase 1 needs, which saves messages but tolerates no loss. Round 1 starts at the first
    /// acceptor and each later round one further on, wrapping around, so that one crashed acceptor cannot block every
    /// retry.
    Majority,
}
