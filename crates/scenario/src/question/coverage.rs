//! What a scenario contains that its model may leave out.
//!
//! A model is bounded and checks one property, so a search can pass although the scenario is unsafe. A warning
//! recorded here makes such a result vacuous.

use crate::protocol::Invariant;
use crate::scenario::{Limit, Scenario};

use super::about::{About, AboutModel, listed};
use super::extension::Extension;

/// Marks the last sentence of [`About::says`] as a warning.
const WARNING: &str = "warning: ";

impl Scenario {
    /// The invariants that its own run violates, within the default limit of `paxos run`.
    #[cold]
    fn violations(&self) -> Vec<String> {
        let Ok((cluster, _)) = self.play_within(Limit::default(), |_, _| {}) else {
            return Vec::new();
        };
        let failed = Invariant::ALL
            .into_iter()
            .filter(|one| cluster.failure(*one).is_some());
        failed.map(|one| one.name().into()).collect()
    }
}

impl About {
    /// Why a search that finds no violation would not show that the scenario is safe.
    pub(super) fn warning(&self) -> Option<String> {
        Some(self.says.last()?.strip_prefix(WARNING)?.into())
    }

    /// Adds what the model leaves out of the scenario. `same_cluster` is false if the question overrides the
    /// scenario's quorums or faults, in which case the run cannot contradict the model.
    #[cold]
    pub(super) fn compare_with(&mut self, scenario: &Scenario, same_cluster: bool) {
        let violated = scenario.violations();
        let property = self.property;
        if !violated.is_empty() && property != "reach" {
            let relevant = self.property_because != "asked"
                || property == "all"
                || violated.iter().any(|name| name == property);
            let (level, scope) = match (same_cluster, relevant) {
                (true, true) => (WARNING, "within its bounds"),
                (true, false) => ("note: ", "as requested"),
                (false, _) => ("note: ", "for the modified cluster"),
            };
            let violated = listed("and", violated);
            let limit = match level == WARNING && violated == property {
                true => "a model may be too small to show that".into(),
                false => format!("the model only checks property {property}, {scope}"),
            };
            self.says.push(format!(
                "{level}the scenario's own run violates {violated}; {limit}"
            ));
        }
    }
}

impl About {
    /// Adds what the model leaves out of a scenario's membership changes, leases and broken rules.
    #[cold]
    pub(super) fn note_extensions(&mut self, scenario: &Scenario) {
        let (used, last) = (
            scenario.setup.extensions,
            self.says.pop_if(|says| says.starts_with(WARNING)),
        );
        for (extension, is_on) in [
            (Extension::Reconfiguration, used.window.is_some()),
            (Extension::Lease, used.lease.is_some()),
        ] {
            if is_on && self.model.as_ref().map(AboutModel::extension) != Some(extension) {
                self.says.push(format!(
                    "not checked: the scenario's {}, which the model {} covers",
                    extension.subject(),
                    extension.name()
                ));
            }
        }
        let mut rules = scenario.setup.rules().into_iter();
        let left_out = rules.find(|rule| !rule.is_variant() && !self.broken.contains(&rule.name()));
        self.says.extend(last.or(left_out.map(|rule| {
            format!(
                "{WARNING}the scenario breaks {}, which this model does not have",
                rule.name()
            )
        })));
    }
}

/// Explains a search that passed although a rule is broken. Larger bounds or another property may still fail.
#[cold]
pub(super) fn no_effect(cause: &str, property: &str) -> String {
    format!(
        "{cause} is unsafe in general, but does not affect property {property} with these bounds and quorums"
    )
}
