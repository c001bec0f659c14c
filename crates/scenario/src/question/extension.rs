//! The Multi-Paxos extensions (leases and membership changes), for which the model checker has separate models, and the
//! options that go with each.

use crate::base::named_enum;
use crate::checker::{LeaseProperty, ModelError};
use crate::protocol::multi::{Mutation, Property};
use crate::protocol::{AnyMutation, ExtensionRule, ProtocolName};
use crate::scenario::Scenario;
use crate::simulation::Command;

struct Row {
    name: &'static str,
    subject: &'static str,
    /// The options that the extension's model accepts.
    options: &'static [&'static str],
}

named_enum! {
    /// An extension of Multi-Paxos. Each has a model of its own.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    #[non_exhaustive]
    pub enum Extension: Row {
        /// Local reads at a leader that holds a lease.
        Lease = Row {
            name: "lease",
            subject: "leases",
            options: &["acceptors", "lease", "clock-error"],
        },
        /// Changing the acceptors through the replicated log.
        Reconfiguration = Row {
            name: "reconfiguration",
            subject: "membership changes",
            options: &["values", "ballots", "slots", "old", "new", "alpha"],
        },
    }
}

impl Extension {
    /// Returns the topic of the extension's model, such as "leases".
    pub fn subject(self) -> &'static str {
        self.row().subject
    }

    pub(super) fn takes(self, option: &str) -> bool {
        self.row().options.contains(&option)
    }

    pub(super) fn of_rule(rule: ExtensionRule) -> Self {
        if rule.is_of_lease() {
            Self::Lease
        } else {
            Self::Reconfiguration
        }
    }

    /// Returns the extension that a scenario is about: the extension of its first broken rule, or else the extension
    /// that it uses. Returns `None` if the scenario needs the main Multi-Paxos model.
    pub fn of_scenario(scenario: &Scenario) -> Option<Self> {
        // Consider only rules that can cause a violation. On its own, filling a gap with a command is safe.
        let mut rules = scenario
            .setup
            .rules()
            .into_iter()
            .filter(|rule| !rule.is_variant() && *rule != Mutation::GapGetsCommand.into());
        let changes = scenario
            .commands()
            .any(|(_, command)| matches!(command, Command::Reconfigure { .. }));
        match rules.next() {
            Some(AnyMutation::Extension(rule)) => Some(Self::of_rule(rule)),
            Some(_) => None,
            // Use the main Multi-Paxos model for storage faults and for quorums that do not intersect, because no other
            // model has them.
            None if scenario.storage_faults().next().is_some() => None,
            None if scenario
                .setup
                .quorums()
                .is_ok_and(|its| its.apart().is_some()) =>
            {
                None
            }
            None if changes && scenario.setup.extensions.window.is_some() => {
                Some(Self::Reconfiguration)
            }
            None => scenario.setup.extensions.lease.map(|_| Self::Lease),
        }
    }

    /// Returns the name and meaning of each of the extension's broken rules.
    pub fn rules(self) -> Vec<(&'static str, &'static str)> {
        let own = ExtensionRule::ALL
            .into_iter()
            .filter(|rule| Self::of_rule(*rule) == self);
        own.map(|rule| (rule.name(), rule.meaning())).collect()
    }

    /// Returns the name and meaning of each of the extension's properties, the default first.
    pub fn properties(self) -> Vec<(&'static str, &'static str)> {
        match self {
            Self::Lease => LeaseProperty::ALL
                .map(|its| (its.name(), its.meaning()))
                .into(),
            Self::Reconfiguration => {
                vec![(Property::Agreement.name(), Property::Agreement.meaning())]
            }
        }
    }
}

/// The protocol that the extensions belong to.
pub(super) const EXTENDED: ProtocolName = ProtocolName::MultiPaxos;

/// Builds an error about the option `field`. Despite its name, `ModelError::Quorums` fits any option.
pub(super) fn option_error(field: &'static str, why: String) -> ModelError {
    ModelError::Quorums { field, why }
}
