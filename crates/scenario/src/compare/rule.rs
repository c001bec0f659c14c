//! Helpers for comparing a run with and without one protocol rule.
//!
//! A rule is named by its *mutation*: the switch that breaks the rule, or replaces it with a safe variant.

use crate::base::t;
use crate::history::Run;
use crate::protocol::AnyMutation;
use crate::simulation::SetupError;

/// Returns the same run with `rule` toggled: broken if the run obeys it, and restored if the run breaks it.
pub fn toggled(run: &Run, rule: AnyMutation) -> Result<Run, SetupError> {
    let mut setup = run.scenario().setup.clone();
    setup.set_rule(rule, !setup.has_rule(rule));
    run.with_setup(setup)
}

/// Returns two short titles: one for the run that obeys the rule, and one for the run in which the mutation `rule` is
/// switched on.
pub fn titles(rule: AnyMutation) -> (&'static str, &'static str) {
    match rule.rule() {
        Some(rule) => rule.titles().into(),
        None => (t!("standard Multi-Paxos"), rule.label()),
    }
}
