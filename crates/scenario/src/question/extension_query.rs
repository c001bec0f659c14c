//! Decides which extension's model, if any, answers a model-checker query, and checks that the model supports the
//! query's options.
//!
//! The *extensions* of Multi-Paxos are leases and membership changes.

use crate::checker::{ModelError, Symmetry};
use crate::protocol::{ExtensionRule, ExtensionRules};
use crate::scenario::Scenario;

use super::extension::{Extension, option_error};
use super::query::Query;

impl Extension {
    /// Returns the rules of this extension that the query or the scenario breaks.
    pub(super) fn broken(self, query: &Query, scenario: Option<&Scenario>) -> ExtensionRules {
        let is_broken = |rule: ExtensionRule| {
            query.broken.iter().any(|name| name == rule.name())
                || scenario.is_some_and(|its| its.setup.has_rule(rule.into()))
        };
        let all = ExtensionRule::ALL.into_iter();
        all.fold(ExtensionRules::default(), |rules, rule| {
            rules.with(rule, Self::of_rule(rule) == self && is_broken(rule))
        })
    }

    /// Rejects any option of the query that this extension's model would otherwise ignore.
    #[cold]
    pub(super) fn accepts(
        self,
        query: &Query,
        scenario: Option<&Scenario>,
    ) -> Result<(), ModelError> {
        if scenario.is_some() && query.acceptors.is_some() {
            return Err(ModelError::Given { field: "acceptors" });
        }
        let protocol = query
            .protocol
            .or(scenario.map(|scenario| scenario.setup.protocol));
        if let Some(protocol) = protocol.filter(|protocol| !protocol.has_log()) {
            return Err(ModelError::Inapplicable {
                field: "model",
                protocol,
            });
        }
        let mut given = query.options();
        if let Some(field) = given.find(|field| !self.takes(field)) {
            return Err(option_error(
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
}

impl Query {
    /// Returns the extension whose model answers the query. An extension that the query names always wins. Otherwise it
    /// is implied by the query's broken rule or by the scenario, but only if its model supports all of the query's
    /// options.
    pub fn extension_for(&self, scenario: Option<&Scenario>) -> Option<Extension> {
        let of_rule = self
            .broken
            .iter()
            .find_map(|name| ExtensionRule::named(name))
            .map(Extension::of_rule);
        let implied = of_rule
            .or_else(|| Extension::of_scenario(scenario?).filter(|_| self.protocol.is_none()));
        self.extension
            .or(implied.filter(|extension| extension.accepts(self, scenario).is_ok()))
    }

    /// Returns those of the query's options that only an extension supports, each with that extension.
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

    /// Returns the names of the query's options, other than the protocol, the broken rules and the property.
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

    /// Rejects the options and rules of extensions, for a query that a protocol's main model answers.
    #[cold]
    pub(super) fn without_extension(&self) -> Result<(), ModelError> {
        if let Some((field, extension)) = self.extension_options().next() {
            return Err(option_error(
                field,
                format!("this option needs the model {}", extension.name()),
            ));
        }
        for name in &self.broken {
            if let Some(extension) = ExtensionRule::named(name).map(Extension::of_rule) {
                return Err(option_error(
                    "break",
                    format!(
                        "{name} needs the model {}, which does not take the other options",
                        extension.name()
                    ),
                ));
            }
        }
        Ok(())
    }
}
