//! What a protocol has to know of a run before it begins.

use crate::base::{Quorums, Roles};

use super::{Mutations, ProtocolName, multi};

/// What a protocol has to know of a run before it begins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Parameters {
    /// Which protocol.
    pub protocol: ProtocolName,
    /// The roles of each process, by their ids.
    pub roles: Vec<Roles>,
    /// The acceptors and what makes a quorum of them.
    pub quorums: Quorums,
    /// Which rules are broken.
    pub mutations: Mutations,
    /// Which rules of a log are.
    pub log_mutations: multi::Mutations,
    /// Whether acceptors say so when they refuse.
    pub nack: bool,
    /// To whom a `Prepare` goes.
    pub prepare_to: PrepareTo,
    /// If leaders send heartbeats, how many of them are as long as anybody waits.
    pub patience: Option<u32>,
    /// Membership changes and leases.
    pub extensions: super::Extensions,
}

/// To whom a `Prepare` goes. An `Accept` always goes to every acceptor.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PrepareTo {
    /// To every acceptor.
    #[default]
    All,
    /// Only to as many acceptors as phase 1 needs: fewer messages, and no spare. Round 1 takes the
    /// first ones of the list, and each round begins one further on and goes round, so that a
    /// retry is not stopped by the same acceptor that is down.
    Majority,
}
