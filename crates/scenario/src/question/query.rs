//! A request to the model checker, in the same form for every protocol.

use crate::checker::{ModelError, Symmetry};
use crate::protocol::ProtocolName;
use crate::protocol::multi::Style;
use crate::scenario::Scenario;

use super::cluster::QuorumSets;
use super::extension::Extension;

/// A request to the model checker. Rules and properties are names, which the protocol resolves. A field that is not set
/// comes from the scenario or has a default; [`Question`](super::Question) describes the fields in detail.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Query {
    /// The protocol. Defaults to the scenario's, or to single-decree Paxos if there is no scenario.
    pub protocol: Option<ProtocolName>,
    /// The number of acceptors.
    pub acceptors: Option<u32>,
    /// The number of values or commands.
    pub values: Option<u32>,
    /// The number of ballots.
    pub ballots: Option<u32>,
    /// The number of slots in a replicated log.
    pub slots: Option<u32>,
    /// How the leaders of a replicated log fill slots.
    pub style: Option<Style>,
    /// The size of a phase 1 quorum.
    pub phase1: Option<u32>,
    /// The size of a phase 2 quorum.
    pub phase2: Option<u32>,
    /// Quorum sets or weights.
    pub quorums: QuorumSets,
    /// The rules to break.
    pub broken: Vec<String>,
    /// The safe variants to use: alternatives to a rule that do not break the protocol.
    pub variants: Vec<String>,
    /// The property to check.
    pub property: Option<String>,
    /// The symmetry reduction, which merges states that differ only in names.
    pub symmetry: Option<Symmetry>,
    /// How often each named acceptor may lose its state.
    pub forgets: Vec<(String, u32)>,
    /// The state or event to search for.
    pub reach: Option<String>,
    /// The processes that are assumed to keep taking steps, for the liveness property `decides`.
    pub fair: Vec<String>,
    /// The Multi-Paxos extension (leases or membership changes) whose model is checked instead of the protocol's own.
    pub extension: Option<Extension>,
    /// The duration of a lease, in ticks of the model's clocks; 2 by default.
    pub lease: Option<u32>,
    /// How many ticks the leaseholder's clock may miss; 1 by default.
    pub clock_error: Option<u32>,
    /// The acceptors before a membership change; A by default.
    pub old: Option<Vec<String>>,
    /// The acceptors after the change; B by default.
    pub new: Option<Vec<String>>,
    /// The delay of a membership change, in slots: one that is chosen in slot s takes effect in slot s + `alpha`; 1 by
    /// default.
    pub alpha: Option<u32>,
}

impl Query {
    /// Returns the protocol to check.
    ///
    /// # Errors
    /// Fails if the query and the scenario name different protocols.
    pub fn protocol_of(&self, scenario: Option<&Scenario>) -> Result<ProtocolName, ModelError> {
        match (
            self.protocol,
            scenario.map(|scenario| scenario.setup.protocol),
        ) {
            (Some(named), Some(own)) if named != own => {
                Err(ModelError::OtherProtocol { named, own })
            }
            (named, own) => Ok(own.or(named).unwrap_or_default()),
        }
    }
}
