//! Builds the single-decree model for a model-checker query (a [`Question`]), from a scenario's cluster if there is
//! one. The API calls this *posing* the question. A [`Mutation`] is a broken rule or a safe variant.

use std::sync::Arc;

use crate::checker::{
    ACCEPTOR_LIMIT, BALLOT_LIMIT, Model, ModelError, ModelNames, Property, Symmetry, Term, Wanted,
};
use crate::protocol::rule::Rule;
use crate::protocol::{Invariant, Mutations};

use super::Question;
use super::about::About;
use super::cluster::{QuorumSets, budgets};
use super::proposals::{Proposals, numbered};
use super::target;
use crate::scenario::{Expected, Scenario};

/// A single-decree model that is ready to be searched, with what is needed to explain the result.
#[derive(Debug)]
pub struct Posed {
    /// The model to search.
    pub model: Model,
    /// The names of the model's numbered acceptors, proposers and values.
    pub names: ModelNames,
    /// The description of what is checked.
    pub about: About,
}

impl Question {
    /// Builds the model, its names and its description, using the scenario's cluster if one is given.
    ///
    /// # Errors
    /// Fails if a number is out of range, or if an option does not fit the scenario or its protocol.
    #[cold]
    pub fn pose(&self, scenario: Option<&Scenario>) -> Result<Posed, ModelError> {
        self.pose_with(Mutations::NONE, scenario)
    }

    /// Like [`Question::pose`], with further rules. Those may be any rows of the table, unlike the question's own.
    #[doc(hidden)]
    #[cold]
    pub fn pose_with(
        &self,
        rules: Mutations,
        scenario: Option<&Scenario>,
    ) -> Result<Posed, ModelError> {
        let (model, names, proposals) = self.build_model(rules, scenario)?;
        let mut about = About::of(self, scenario, &model, &names, &proposals);
        if let Some(scenario) = scenario {
            let (of_scenario, _) = scenario.model_of(&proposals);
            let same_cluster = (of_scenario.phase1, of_scenario.phase2)
                == (model.phase1, model.phase2)
                && of_scenario.promise_sets == model.promise_sets
                && of_scenario.vote_sets == model.vote_sets
                && of_scenario.mutations == model.mutations
                && model.forgets.is_none();
            about.account_for(scenario, same_cluster);
        }
        Ok(Posed {
            model,
            names,
            about,
        })
    }

    /// Like [`Question::pose`], but without the description.
    ///
    /// # Errors
    /// Fails like [`Question::pose`].
    #[cold]
    pub fn model(&self, scenario: Option<&Scenario>) -> Result<(Model, ModelNames), ModelError> {
        self.model_with(Mutations::NONE, scenario)
    }

    /// Like [`Question::pose_with`], but without the description.
    #[doc(hidden)]
    #[cold]
    pub fn model_with(
        &self,
        rules: Mutations,
        scenario: Option<&Scenario>,
    ) -> Result<(Model, ModelNames), ModelError> {
        let (model, names, _) = self.build_model(rules, scenario)?;
        Ok((model, names))
    }

    #[cold]
    #[inline(never)]
    fn build_model(
        &self,
        rules: Mutations,
        scenario: Option<&Scenario>,
    ) -> Result<(Model, ModelNames, Proposals), ModelError> {
        let (mut model, mut names, proposals) = match scenario {
            Some(scenario) => self.of_scenario(scenario)?,
            None => {
                // Three acceptors are the fewest that tolerate a crash, and two values the fewest that can conflict.
                let (acceptors, values) = (self.acceptors.unwrap_or(3), self.values.unwrap_or(2));
                let model = Model::new(
                    acceptors,
                    values,
                    target::ballots(self.ballots, self.reach.as_deref(), BALLOT_LIMIT).unwrap_or(2),
                );
                (model, ModelNames::default(), Proposals::default())
            }
        };
        self.quorums
            .set_sizes([self.phase1, self.phase2], &mut model);
        // The question's broken rules add to the scenario's.
        let own = self.mutations.iter().copied().map(Rule::from);
        model.mutations =
            Mutations::of_rules(model.mutations.rules().chain(own).chain(rules.rules()));
        let rules = model.protocol.check(model.mutations);
        rules.map_err(ModelError::NoSuchRule)?;
        if let Some(rule) = model.protocol.unsupported(model.mutations) {
            let (field, protocol) = (rule.name(), model.protocol);
            return Err(ModelError::Inapplicable { field, protocol });
        }
        let expected = scenario.and_then(Scenario::expected_violation);
        let reach = self.reach.as_ref().map(|_| Property::Reach);
        let property = reach.or(self.property).or(expected.map(Property::One));
        model.property = property.unwrap_or(model.property);
        model.validate()?;
        // The sizes are final now, so the missing names can be generated.
        names.fill(&model);
        self.quorums
            .set_sets([self.phase1, self.phase2], &mut model, &names)?;
        self.set_target(&mut model, &names)?;
        model.symmetry = match (self.symmetry, scenario) {
            // Use only the part of the requested symmetry that is sound for this model.
            (Some(asked), _) => asked.within(&model),
            (None, Some(_)) => Symmetry::usual(&model),
            (None, None) => Symmetry::NONE,
        };
        model.validate()?;
        model.forgets = budgets(&self.forgets, &model, &names)?;
        Ok((model, names, proposals))
    }

    /// Sets the model's search target for a liveness check or a `reach` query. Liveness fails if the search reaches a
    /// terminal state in which nothing is chosen ([`Wanted::Rest`]).
    #[cold]
    fn set_target(&self, model: &mut Model, names: &ModelNames) -> Result<(), ModelError> {
        if model.property == Property::Decides {
            // A cyclic rule lets an acceptor undo and repeat a step forever, so a run may never reach a terminal
            // state. Liveness cannot be checked then, so reject those rules. Amnesia is allowed if the question limits
            // how often it happens.
            let is_limited = |its: Rule| {
                !self.forgets.is_empty() && !Mutations::of_rules([its]).amnesia().is_none()
            };
            if let Some(mutation) = model
                .mutations
                .rules()
                .find(|its| its.is_cyclic() && !is_limited(*its))
            {
                let mutation = mutation.name();
                return Err(ModelError::NeverRests { mutation });
            }
            model.wanted = Some(Wanted::Rest(target::fair(&self.fair, model, names)?));
        }
        let Some(text) = &self.reach else {
            return Ok(());
        };
        // `false`: the state may not mention a no-op, because single-decree Paxos has none.
        let wanted = target::state(text, model, names, false)?;
        if wanted == Wanted::State(vec![Term::GaveWay]) && model.own_values.is_none() {
            // `GaveWay` looks for a proposer that adopts a value other than its own, so each ballot must be given a
            // value of its own.
            let own_values = (0..model.ballots).map(|ballot| ballot % model.values);
            model.own_values = Some(own_values.collect());
        }
        model.wanted = Some(wanted);
        Ok(())
    }

    /// Builds the model of a scenario's cluster, and rejects the options that do not fit the scenario.
    #[cold]
    fn of_scenario(
        &self,
        scenario: &Scenario,
    ) -> Result<(Model, ModelNames, Proposals), ModelError> {
        // With a different number of acceptors, the check would no longer be about the scenario's cluster.
        if self.acceptors.is_some() {
            let field = "acceptors";
            return Err(ModelError::Given { field });
        }
        let protocol = scenario.setup.protocol;
        if protocol.has_log() {
            return Err(ModelError::OfALog);
        }
        let mut proposals = Proposals::of(
            scenario,
            target::ballots(self.ballots, self.reach.as_deref(), BALLOT_LIMIT),
            self.values.is_some(),
        );
        if !protocol.has_ballots() {
            let QuorumSets {
                phase1,
                phase2,
                shape,
                weights,
            } = &self.quorums;
            let about_ballots = [
                ("ballots", self.ballots.is_some()),
                ("phase1", self.phase1.is_some() || phase1.is_some()),
                ("phase2", phase2.is_some()),
                ("quorums", shape.is_some()),
                ("weight", !weights.is_empty()),
                ("fair", !self.fair.is_empty()),
            ];
            if let Some((field, _)) = about_ballots.into_iter().find(|(_, asked)| *asked) {
                return Err(ModelError::NoBallots { field, protocol });
            }
            if self.values.is_some() {
                let field = "values";
                return Err(ModelError::Given { field });
            }
            // Without ballots nothing is retried, so each proposal appears once.
            let all = proposals.all.clamp(2, BALLOT_LIMIT as usize);
            proposals = Proposals::of(scenario, Some(all as u32), false);
        }
        let (mut model, names) = scenario.model_of(&proposals);
        if !(1..=ACCEPTOR_LIMIT).contains(&model.acceptors) {
            let acceptors = model.acceptors;
            return Err(ModelError::Acceptors { acceptors });
        }
        if let Some(values) = self.values {
            model.values = values;
            model.own_values = None;
        }
        Ok((model, names, proposals))
    }
}

impl Scenario {
    /// Returns the single-decree model of this scenario: its acceptors, quorums, broken rules and storage faults.
    ///
    /// Each ballot gets one of the script's proposals, cycling through them. By default there is one ballot per
    /// proposal, but at least 2 and at most [`most_ballots`](super::most_ballots). If the script has fewer than two
    /// values, proposals are added.
    pub fn model(&self, ballots: Option<u32>) -> (Model, ModelNames) {
        self.model_of(&Proposals::of(self, ballots, false))
    }

    fn model_of(&self, proposals: &Proposals) -> (Model, ModelNames) {
        let ballots = proposals.count;
        let (mut values, own_values) = proposals.values();
        let owners = proposals.ballots.iter();
        let mut proposers: Vec<Arc<str>> = owners.map(|owner| owner.name.clone()).collect();
        if own_values.is_empty() {
            // The scenario has no proposer, so let every ballot propose either value.
            values = vec!["Hello".into(), "World".into()];
            let mut taken = self.names(|_| true);
            let named = ballots.min(crate::checker::BALLOT_LIMIT);
            proposers.extend((0..named).map(|_| numbered("P", &mut taken)));
        }
        let acceptors = self.names(|roles| roles.acceptor);
        let model = Model {
            protocol: self.setup.protocol,
            mutations: self.broken_rules(),
            own_values: (!own_values.is_empty()).then_some(own_values),
            ..self.quorum_model(values.len() as u32, ballots)
        };
        let names = ModelNames {
            acceptors,
            proposers,
            // List only learners without another role, because replaying a counterexample creates a separate process
            // for each name.
            learners: self.names(|roles| roles.learner && !roles.acceptor && !roles.proposer),
            values,
        };
        (model, names)
    }

    /// Returns the invariant that the scenario expects to be violated, if any.
    pub fn expected_violation(&self) -> Option<Invariant> {
        match self.expect.violation {
            Expected::Just(invariant) => Some(invariant),
            Expected::Anything | Expected::Nothing => None,
        }
    }

    /// Returns the setup's broken rules and variants, plus the amnesia rules that the script's crashes break.
    pub fn broken_rules(&self) -> Mutations {
        // A protocol without promises has no rule about losing them, so keep only the rules that the protocol has.
        let lost = self
            .storage_faults()
            .filter(|mutation| self.setup.protocol.has_rule_of(*mutation));
        lost.fold(self.setup.mutations, |all, rule| all.with(rule, true))
    }
}

#[cfg(test)]
mod tests;
