//! Multi-Paxos extensions that have a model of their own, and the options that go with each.

use crate::base::named_enum;
use crate::checker::{LeaseProperty, LeaseRule, ModelError, ReconfigurationRule, Symmetry};
use crate::protocol::ProtocolName;
use crate::protocol::multi::Property;
use crate::scenario::Scenario;

use super::query::Query;

struct Row {
    name: &'static str,
    /// The options of [`Query::options`] that its model takes.
    options: &'static [&'static str],
}

named_enum! {
    /// An extension of Multi-Paxos. The model checker has these, and the simulator does not.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    #[non_exhaustive]
    pub enum Extension: Row {
        /// Local reads at a leader that holds a lease.
        Lease = Row {
            name: "lease",
            options: &["acceptors", "lease", "clock-error"],
        },
        /// Changing the acceptors through the log.
        Reconfiguration = Row {
            name: "reconfiguration",
            options: &["values", "ballots", "slots", "old", "new", "alpha"],
        },
    }
}

impl Extension {
    /// The names and meanings of its broken rules.
    pub fn rules(self) -> Vec<(&'static str, &'static str)> {
        match self {
            Self::Lease => LeaseRule::ALL
                .map(|rule| (rule.name(), rule.meaning()))
                .into(),
            Self::Reconfiguration => ReconfigurationRule::ALL
                .map(|rule| (rule.name(), rule.meaning()))
                .into(),
        }
    }

    /// The names and meanings of its properties, the default first.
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

    /// Refuses whatever in a query its model would otherwise ignore.
    #[cold]
    pub(super) fn accepts(
        self,
        query: &Query,
        scenario: Option<&Scenario>,
    ) -> Result<(), ModelError> {
        if scenario.is_some() {
            return Err(refusal(
                "model",
                format!("{} cannot be combined with a scenario", self.name()),
            ));
        }
        if let Some(protocol) = query.protocol.filter(|protocol| !protocol.has_log()) {
            return Err(ModelError::Inapplicable {
                field: "model",
                protocol,
            });
        }
        let mut given = query.options();
        if let Some(field) = given.find(|field| !self.row().options.contains(field)) {
            return Err(refusal(
                field,
                format!("the model {} does not take this option", self.name()),
            ));
        }
        for (field, names, known) in [
            ("break", query.broken.as_slice(), self.rules()),
            ("property", query.property.as_slice(), self.properties()),
        ] {
            let known: Vec<_> = known.into_iter().map(|(name, _)| name).collect();
            if let Some(name) = names.iter().find(|name| !known.contains(&name.as_str())) {
                return Err(ModelError::Unknown {
                    field,
                    name: name.clone(),
                    known,
                    elsewhere: None,
                });
            }
        }
        Ok(())
    }

    /// The error for a counterexample that should become a scenario.
    pub(super) fn unplayable(self) -> String {
        format!(
            "the simulator cannot play counterexamples of the model {}",
            self.name()
        )
    }
}

/// The protocol that the extensions belong to.
pub(super) const EXTENDED: ProtocolName = ProtocolName::MultiPaxos;

/// An error about an option.
pub(super) fn refusal(field: &'static str, why: String) -> ModelError {
    ModelError::Quorums { field, why }
}

impl Query {
    /// The options that are given and that only extensions take, with the extension of each.
    fn extension_options(&self) -> impl Iterator<Item = (&'static str, Extension)> {
        let options = [
            ("lease", Extension::Lease, self.lease.is_some()),
            ("clock-error", Extension::Lease, self.clock_error.is_some()),
            ("old", Extension::Reconfiguration, self.old.is_some()),
            ("new", Extension::Reconfiguration, self.new.is_some()),
            ("alpha", Extension::Reconfiguration, self.alpha.is_some()),
        ];
        let options = options.into_iter();
        options.filter_map(|(field, extension, is_given)| is_given.then_some((field, extension)))
    }

    /// The options that are given, other than the protocol, the broken rules and the property.
    fn options(&self) -> impl Iterator<Item = &'static str> {
        let options = [
            ("acceptors", self.acceptors.is_some()),
            ("values", self.values.is_some()),
            ("ballots", self.ballots.is_some()),
            ("slots", self.slots.is_some()),
            ("style", self.style.is_some()),
            (
                "phase1",
                self.phase1.is_some() || self.quorums.phase1.is_some(),
            ),
            (
                "phase2",
                self.phase2.is_some() || self.quorums.phase2.is_some(),
            ),
            ("quorums", self.quorums.shape.is_some()),
            ("weight", !self.quorums.weights.is_empty()),
            ("variant", !self.variants.is_empty()),
            (
                "symmetry",
                self.symmetry.is_some_and(|its| its != Symmetry::NONE),
            ),
            ("forgets", !self.forgets.is_empty()),
            ("reach", self.reach.is_some()),
            ("fair", !self.fair.is_empty()),
        ];
        let given = options
            .into_iter()
            .filter_map(|(field, is_given)| is_given.then_some(field));
        given.chain(self.extension_options().map(|(field, _)| field))
    }

    /// Refuses an extension, its options and its rules where a protocol's own model is built.
    #[cold]
    pub(super) fn without_extension(&self) -> Result<(), ModelError> {
        if let Some(extension) = self.extension {
            return Err(refusal(
                "model",
                format!("{} can be checked, but not exported", extension.name()),
            ));
        }
        if let Some((field, extension)) = self.extension_options().next() {
            return Err(refusal(
                field,
                format!("this option needs the model {}", extension.name()),
            ));
        }
        for name in &self.broken {
            let of_lease = LeaseRule::named(name).map(|_| Extension::Lease);
            if let Some(extension) =
                of_lease.or(ReconfigurationRule::named(name).map(|_| Extension::Reconfiguration))
            {
                return Err(refusal(
                    "break",
                    format!("{name} needs the model {}", extension.name()),
                ));
            }
        }
        Ok(())
    }
}
