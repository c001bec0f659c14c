//! Implements [`PosedModel`] for single-decree Paxos: the sentences, caveats and advice in the [`Report`] of a model
//! check.
//!
//! [`Posed`] is the model that answers a query, together with the names of its acceptors, ballots and values.

use crate::checker::{
    Action, Model, Outcome, Progress, Property, Stop, Symmetry, Vacuity, Verdict,
};
use crate::protocol::Mutation;
use crate::scenario::Scenario;

use super::about::About;
use super::pose::Posed;
use super::report::{PosedModel, Report, Step, raise_limit_advice};

impl<'a> Report<'a> {
    /// [`Report::new`] for single-decree Paxos.
    pub fn of(posed: &'a Posed, outcome: &Outcome, seconds: f64) -> Self {
        Self::new(posed, outcome, seconds)
    }
}

impl PosedModel for Posed {
    type Model = Model;

    fn model(&self) -> &Model {
        &self.model
    }

    fn about(&self) -> &About {
        &self.about
    }

    fn about_mut(&mut self) -> &mut About {
        &mut self.about
    }

    fn step(&self, action: &Action) -> Step {
        let (acceptor, ballot, value) = action.numbers();
        Step {
            action: action.name(),
            acceptor,
            ballot,
            value,
            says: self.names.describe(action),
            ..Step::default()
        }
    }

    fn steps(&self, trace: &[Action]) -> Vec<Step> {
        let mut steps: Vec<Step> = trace.iter().map(|action| self.step(action)).collect();
        super::causes::explain(&self.model, &self.names, trace, &mut steps);
        steps
    }

    fn vacuous(&self) -> Option<String> {
        let why = self.model.vacuity()?;
        Some(match self.model.violable_instead() {
            Some((_, invariant)) => format!("{why}, but it can violate {}", invariant.name()),
            None => why.to_string(),
        })
    }

    fn better_check(&self) -> Option<String> {
        let (rule, invariant) = self.model.violable_instead()?;
        let model = Model {
            property: Property::One(invariant),
            ..self.model.clone()
        };
        let ballots = model
            .rule_that_needs_ballots()
            .map_or(model.ballots, |(_, ballots)| ballots);
        Some(format!(
            "paxos check --break {} --property {} --ballots {ballots}",
            rule.name(),
            invariant.name()
        ))
    }

    fn threat(&self) -> Option<&'static str> {
        self.model.unsafe_rule().map(|rule| rule.name())
    }

    fn more_ballots(&self) -> Option<(&'static str, u32)> {
        // Suggest more ballots only if they can help. They cannot in a model with one value, unless they bring in a
        // scenario's second proposal.
        let helps = self.model.own_values.is_some()
            || matches!(self.model.vacuity(), None | Some(Vacuity::Ballots(..)));
        let (rule, ballots) = self.model.rule_that_needs_ballots().filter(|_| helps)?;
        Some((rule.name(), ballots))
    }

    fn can_get_stuck(&self) -> bool {
        let votes_once =
            !self.model.protocol.has_ballots() || self.model.mutations.has(Mutation::FirstVoteOnly);
        votes_once && self.model.wanted.is_none()
    }

    fn advice(&self, stop: Stop, found: &Progress) -> Vec<String> {
        advice(self, stop, found)
    }

    fn replay(
        &self,
        verdict: &Verdict,
        scenario: Option<&Scenario>,
    ) -> Option<Result<Scenario, String>> {
        Some(
            self.played(verdict, scenario)?
                .map_err(|why| why.to_string()),
        )
    }
}

/// Suggests how to make an incomplete check finish, the most helpful advice first.
#[cold]
fn advice(Posed { model, about, .. }: &Posed, stop: Stop, found: &Progress) -> Vec<String> {
    let mut advice = Vec::new();
    let usual = Symmetry::usual(model);
    let more = Symmetry {
        acceptors: usual.acceptors || model.symmetry.acceptors,
        values: usual.values || model.symmetry.values,
    };
    if more != model.symmetry {
        let name = more.name();
        advice.push(format!(
            "symmetry {name} merges states that differ only in names"
        ));
    }
    let has_ballots = model.protocol.has_ballots();
    if model.ballots > 2 && has_ballots {
        let fewer = model.ballots - 1;
        advice.push(format!(
            "{fewer} ballots give far fewer states than {}",
            model.ballots
        ));
    }
    if model.property == Property::All && has_ballots {
        advice.push("checking only agreement needs less memory per state".into());
    }
    advice.extend(raise_limit_advice(stop));
    // Suggest TLC, the TLA+ model checker, only if there is a scenario to export.
    if about.scenario.is_some() && has_ballots {
        // TLC keeps a fingerprint of 8 bytes for each state, so 2^17 states take 1 MiB.
        let size = found.expected.map_or(String::new(), |all| {
            format!(
                " ({} MiB for about {} million states)",
                all >> 17,
                all / 1_000_000
            )
        });
        advice.push(format!(
            "export the scenario to TLC (`paxos export FILE --as tla`), which stores states on disk or \
             across machines{size}"
        ));
    }
    advice
}
