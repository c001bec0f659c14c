//! From a scenario to the model of its cluster.

use std::sync::Arc;

use crate::base::{ProcessId, ProcessSet, Quorum, Quorums};
use crate::checker::{
    ACCEPTOR_LIMIT, BALLOT_LIMIT, Model, ModelError, ModelNames, Property, Sets, Symmetry, Term,
    WEIGHED_LIMIT, Wanted,
};
use crate::protocol::{Invariant, Mutation, Mutations, ProtocolName};
use crate::simulation::{Command, read_quorums, read_shape};

use super::about::About;
use super::proposals::{Proposals, numbered};
use super::wanted;
use super::{Question, QuorumSets};
use crate::scenario::{Expected, Scenario};

/// A question that can be put to the checker.
#[derive(Debug)]
pub struct Posed {
    /// The model that answers it.
    pub model: Model,
    /// Who plays it.
    pub names: ModelNames,
    /// What is asked, for whoever reads the answer.
    pub about: About,
}

impl Question {
    /// The model that answers it, who plays it, and what there is to say about it.
    ///
    /// # Errors
    /// If a number is out of range, or the scenario's own.
    #[cold]
    pub fn pose(&self, scenario: Option<&Scenario>) -> Result<Posed, ModelError> {
        let (model, names, proposals) = self.answered_by(scenario)?;
        let mut about = About::of(self, scenario, &model, &names, &proposals);
        if let Some(scenario) = scenario {
            let (own, _) = scenario.model_of(&proposals);
            let same_cluster = (own.phase1, own.phase2) == (model.phase1, model.phase2)
                && own.promise_sets == model.promise_sets
                && own.vote_sets == model.vote_sets
                && own.mutations == model.mutations
                && model.forgets.is_none();
            about.compare_with(scenario, same_cluster);
        }
        Ok(Posed {
            model,
            names,
            about,
        })
    }

    /// The same without what there is to say.
    ///
    /// # Errors
    /// As [`Question::pose`].
    #[cold]
    pub fn model(&self, scenario: Option<&Scenario>) -> Result<(Model, ModelNames), ModelError> {
        let (model, names, _) = self.answered_by(scenario)?;
        Ok((model, names))
    }

    #[cold]
    #[inline(never)]
    fn answered_by(
        &self,
        scenario: Option<&Scenario>,
    ) -> Result<(Model, ModelNames, Proposals), ModelError> {
        let (mut model, mut names, proposals) = match scenario {
            Some(scenario) => self.of_scenario(scenario)?,
            None => {
                // Three are the fewest acceptors of which one may fail, and two values the fewest
                // that can contradict each other.
                let (acceptors, values) = (self.acceptors.unwrap_or(3), self.values.unwrap_or(2));
                let model = Model::new(acceptors, values, self.ballots().unwrap_or(2));
                (model, ModelNames::default(), Proposals::default())
            }
        };
        // A size that is asked for takes the place of whatever the scenario has. With weights it is how
        // much a quorum weighs, and no number of acceptors.
        if self.quorums.weights.is_empty() {
            if let Some(size) = self.phase1 {
                (model.phase1, model.promise_sets) = (size, Sets::default());
            }
            if let Some(size) = self.phase2 {
                (model.phase2, model.vote_sets) = (size, Sets::default());
            }
        }
        // What is asked for comes on top of what the scenario breaks itself.
        let broken = model.mutations.iter().chain(self.mutations.iter().copied());
        model.mutations = Mutations::of(broken);
        let rules = model.protocol.check(model.mutations);
        rules.map_err(ModelError::NoSuchRule)?;
        let expected = scenario.and_then(Scenario::expected_violation);
        let reach = self.reach.as_ref().map(|_| Property::Reach);
        let property = reach.or(self.property).or(expected.map(Property::One));
        model.property = property.unwrap_or(model.property);
        model.validate()?;
        // Only now it is known how many there are of each.
        names.fill(&model);
        self.quorums(&mut model, &names)?;
        self.want(&mut model, &names)?;
        model.symmetry = match (self.symmetry, scenario) {
            // As far as it counts together only what is alike.
            (Some(asked), _) => asked.within(&model),
            (None, Some(_)) => Symmetry::usual(&model),
            (None, None) => Symmetry::NONE,
        };
        model.validate()?;
        model.forgets = self.budgets(&model, &names)?;
        Ok((model, names, proposals))
    }

    /// How many ballots there are to be, if somebody said so or named one by its number.
    fn ballots(&self) -> Option<u32> {
        let named = || wanted::highest_ballot(self.reach.as_ref()?);
        // A ballot that is named by mistake is found out when it is looked for.
        let named = || named().filter(|named| (3..=BALLOT_LIMIT).contains(named));
        self.ballots.or_else(named)
    }

    /// Quorums that are more than a number.
    #[cold]
    fn quorums(&self, model: &mut Model, names: &ModelNames) -> Result<(), ModelError> {
        let QuorumSets {
            phase1,
            phase2,
            shape,
            weights,
        } = &self.quorums;
        let place = |name: &str| names.acceptors.iter().position(|its| **its == *name);
        let find = |name: &str| place(name).map(|place| ProcessId(place as u16));
        let wrong = |field, why| ModelError::Quorums { field, why };
        let sets = |sets: Vec<ProcessSet>| {
            let bits = |set: &ProcessSet| set.iter().fold(0, |all, id| all | 1 << id.0);
            Sets(sets.iter().map(bits).collect())
        };
        let several = self.phase1.is_some() || self.phase2.is_some() || !weights.is_empty();
        if shape.is_some() && (several || phase1.is_some() || phase2.is_some()) {
            let why = "a shape defines both phases: omit phase1, phase2 and weight";
            return Err(wrong("quorums", why.into()));
        }
        if !weights.is_empty() && (phase1.is_some() || phase2.is_some()) {
            let why = "weights cannot be combined with explicit quorum sets";
            return Err(wrong("weight", why.into()));
        }
        if !weights.is_empty() {
            let mut all = vec![1; names.acceptors.len()];
            if all.len() > WEIGHED_LIMIT as usize {
                let why = format!("at most {WEIGHED_LIMIT} acceptors can be weighted");
                return Err(wrong("weight", why));
            }
            for (name, weight) in weights {
                let place = place(name);
                let place =
                    place.ok_or_else(|| wrong("weight", format!("{name:?} is not an acceptor")))?;
                all[place] = *weight;
            }
            let total: u32 = all.iter().sum();
            for (field, asked, sets) in [
                ("phase1", self.phase1, &mut model.promise_sets),
                ("phase2", self.phase2, &mut model.vote_sets),
            ] {
                let need = asked.unwrap_or(total / 2 + 1);
                if need == 0 || need > total {
                    let value = need.into();
                    let most = total;
                    return Err(ModelError::OutOfRange { field, value, most });
                }
                *sets = Sets::weighing(need, &all);
            }
        }
        if let Some(shape) = shape {
            let both = read_shape(shape, &find).map_err(|why| wrong("quorums", why))?;
            [model.promise_sets, model.vote_sets] = both.map(sets);
        }
        if let Some(text) = phase1 {
            let read = read_quorums(text, &find).map_err(|why| wrong("phase1", why))?;
            model.promise_sets = sets(read);
        }
        if let Some(text) = phase2 {
            let read = read_quorums(text, &find).map_err(|why| wrong("phase2", why))?;
            model.vote_sets = sets(read);
        }
        Ok(())
    }

    /// What is looked for, if that is no broken invariant.
    #[cold]
    fn want(&self, model: &mut Model, names: &ModelNames) -> Result<(), ModelError> {
        if model.property == Property::Decides {
            let rounds = [
                Mutation::AcceptIgnoresPromise,
                Mutation::AcceptKeepsPromise,
                Mutation::Amnesia,
                Mutation::AmnesiaPromise,
                Mutation::AmnesiaVote,
            ];
            // What can be taken back can be done again, and such a run never comes to rest.
            if let Some(mutation) = rounds.into_iter().find(|its| model.mutations.has(*its)) {
                let mutation = mutation.name();
                return Err(ModelError::NeverRests { mutation });
            }
            model.wanted = Some(wanted::fair(&self.fair, model, names)?);
        }
        let Some(text) = &self.reach else {
            return Ok(());
        };
        let wanted = wanted::state(text, model, names)?;
        if wanted == Wanted::State(vec![Term::GaveWay]) && model.own_values.is_none() {
            // Nobody gives way who wants everything.
            let wishes = (0..model.ballots).map(|ballot| ballot % model.values);
            model.own_values = Some(wishes.collect());
        }
        model.wanted = Some(wanted);
        Ok(())
    }

    #[cold]
    fn of_scenario(
        &self,
        scenario: &Scenario,
    ) -> Result<(Model, ModelNames, Proposals), ModelError> {
        // The question is about its cluster, and with other acceptors it would be another one.
        if self.acceptors.is_some() {
            let field = "acceptors";
            return Err(ModelError::Given { field });
        }
        let protocol = scenario.setup.protocol;
        if protocol == ProtocolName::MultiPaxos {
            return Err(ModelError::OfALog);
        }
        let mut proposals = Proposals::of(scenario, self.ballots(), self.values.is_some());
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
            // Nothing is ever proposed again in a higher ballot, so each proposal is there once.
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

    /// How often each acceptor may forget, if that is limited.
    #[cold]
    fn budgets(&self, model: &Model, names: &ModelNames) -> Result<Option<Vec<u32>>, ModelError> {
        if self.forgets.is_empty() {
            return Ok(None);
        }
        if model.mutations.amnesia().is_none() {
            return Err(ModelError::NobodyForgets);
        }
        // Whoever is not named forgets nothing.
        let mut budgets = vec![0; model.acceptors as usize];
        for (name, times) in &self.forgets {
            // A name comes before a number, for an acceptor may be called 2.
            let named = names
                .acceptors
                .iter()
                .position(|acceptor| **acceptor == **name);
            let place = named.or_else(|| name.parse().ok());
            let budget = place.and_then(|place| budgets.get_mut(place));
            *budget.ok_or_else(|| ModelError::NoSuchAcceptor { name: name.clone() })? = *times;
        }
        Ok(Some(budgets))
    }
}

impl Scenario {
    /// The model of this very cluster: its acceptors, quorums and broken rules, what its crashes
    /// lose, and for each ballot one of its proposers with the value that the script has it
    /// propose. The ballots go round the proposals; unless told there is one for each, from 2 to
    /// [`most_ballots`](super::most_ballots). If there are not two values, proposals are added.
    pub fn model(&self, ballots: Option<u32>) -> (Model, ModelNames) {
        self.model_of(&Proposals::of(self, ballots, false))
    }

    fn model_of(&self, proposals: &Proposals) -> (Model, ModelNames) {
        let ballots = proposals.count;
        let (mut values, own_values) = proposals.values();
        let slots = proposals.ballots.iter();
        let mut proposers: Vec<Arc<str>> = slots.map(|slot| slot.name.clone()).collect();
        if own_values.is_empty() {
            // Whoever may come can propose either value in any ballot.
            values = vec!["Hello".into(), "World".into()];
            let mut taken = self.names(|_| true);
            let named = ballots.min(crate::checker::BALLOT_LIMIT);
            proposers.extend((0..named).map(|_| numbered("P", &mut taken)));
        }
        let acceptors = self.names(|roles| roles.acceptor);
        let majorities = Model::new(acceptors.len() as u32, values.len() as u32, ballots);
        let quorums = self.setup.quorums();
        let model = Model {
            protocol: self.setup.protocol,
            phase1: quorums
                .as_ref()
                .map_or(majorities.phase1, |its| its.phase1().into()),
            phase2: quorums
                .as_ref()
                .map_or(majorities.phase2, |its| its.phase2().into()),
            promise_sets: self.sets(|quorums| quorums.promises()),
            vote_sets: self.sets(|quorums| quorums.votes()),
            mutations: self.broken_rules(),
            own_values: (!own_values.is_empty()).then_some(own_values),
            ..majorities
        };
        let names = ModelNames {
            acceptors,
            proposers,
            // Only who has no other role: the replay makes a process of each name.
            learners: self.names(|roles| roles.learner && !roles.acceptor && !roles.proposer),
            values,
        };
        (model, names)
    }

    /// The sets of its acceptors, numbered in their order, that are a quorum of a phase; none if a number
    /// decides.
    fn sets(&self, phase: fn(&Quorums) -> &Quorum) -> Sets {
        let Ok(quorums) = self.setup.quorums() else {
            return Sets::default();
        };
        let place = |id: ProcessId| {
            let before = quorums.acceptors().iter().take_while(|other| *other != id);
            before.count()
        };
        match phase(&quorums) {
            Quorum::Size(_) => Sets::default(),
            Quorum::Sets(sets) => {
                let bits = |set: &ProcessSet| set.iter().fold(0, |all, id| all | 1 << place(id));
                Sets(sets.iter().map(bits).collect())
            }
            Quorum::Weight { need, .. } => {
                let alone = |id| phase(&quorums).count(&[id].into_iter().collect()).0;
                let weights: Vec<u32> = quorums
                    .acceptors()
                    .iter()
                    .map(|id| alone(id).into())
                    .collect();
                match weights.len() > WEIGHED_LIMIT as usize {
                    // More cannot be checked at all, which is said for another reason.
                    true => Sets::default(),
                    false => Sets::weighing((*need).into(), &weights),
                }
            }
        }
    }

    /// The invariant that it expects to fail.
    pub fn expected_violation(&self) -> Option<Invariant> {
        match self.expect.violation {
            Expected::Just(invariant) => Some(invariant),
            Expected::Anything | Expected::Nothing => None,
        }
    }

    pub(super) fn names(&self, wanted: fn(&crate::simulation::Roles) -> bool) -> Vec<Arc<str>> {
        let specs = self.setup.processes.iter();
        let specs = specs.filter(|spec| wanted(&spec.roles));
        specs.map(|spec| spec.name.clone()).collect()
    }

    /// The rules that are off, and those of storage that a crash of the script breaks.
    pub fn broken_rules(&self) -> Mutations {
        let lost = self.commands().filter_map(|(_, command)| match command {
            Command::Crash { amnesia, .. } => match (amnesia.promise, amnesia.vote) {
                (true, true) => Some(Mutation::Amnesia),
                (true, false) => Some(Mutation::AmnesiaPromise),
                (false, true) => Some(Mutation::AmnesiaVote),
                (false, false) => None,
            },
            _ => None,
        });
        // To lose a promise means nothing where there are none.
        let lost = lost.filter(|mutation| self.setup.protocol.has_rule_of(*mutation));
        Mutations::of(self.setup.mutations.iter().chain(lost))
    }
}

#[cfg(test)]
mod tests;
