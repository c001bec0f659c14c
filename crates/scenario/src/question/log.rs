//! What is asked of the checker about a log.

use crate::base::Quorum;
use crate::checker::{LOG_LIMIT, LogModel, Model, ModelError, ModelNames, Symmetry};
use crate::protocol::Invariant;
use crate::protocol::multi::{Mutation, Mutations, Property, Style};
use crate::scenario::Scenario;

use super::About;

/// A question about a log. What is not said is as usual.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LogQuestion {
    /// How many acceptors; 3.
    pub acceptors: Option<u32>,
    /// How many commands; 2, or 3 where the order of two counts.
    pub values: Option<u32>,
    /// How many slots; 2.
    pub slots: Option<u32>,
    /// How many ballots; 2.
    pub ballots: Option<u32>,
    /// How many promises a leader needs; a majority.
    pub phase1: Option<u32>,
    /// How many votes a command needs; a majority.
    pub phase2: Option<u32>,
    /// How much a leader keeps to.
    pub style: Style,
    /// Which rules are broken.
    pub mutations: Mutations,
    /// The property to check. Defaults to the one that the scenario expects to fail, then to one that a broken rule
    /// threatens, then to agreement.
    pub property: Option<Property>,
    /// Which states count as one. Unless given, every state counts; of a scenario, all that differ only in names do
    /// as one.
    pub symmetry: Option<Symmetry>,
}

/// A question about a log that can be put to the checker.
#[derive(Debug)]
pub struct PosedLog {
    /// The model that answers it.
    pub model: LogModel,
    /// Who plays its numbers: a ballot's proposer is its leader, and the values are the commands.
    pub names: ModelNames,
    /// What is asked, for whoever reads the answer.
    pub about: About,
}

impl LogQuestion {
    /// The same about the cluster of a scenario, whose rules are broken too: what it expects to fail, unless something
    /// else is asked.
    fn with(&self, scenario: &Scenario) -> Result<Self, ModelError> {
        let setup = &scenario.setup;
        let unsupported = |field, why| Err(ModelError::Quorums { field, why });
        let acceptors = setup
            .processes
            .iter()
            .filter(|spec| spec.roles.acceptor)
            .count() as u32;
        if !(1..=LOG_LIMIT).contains(&acceptors) {
            let why = format!(
                "{acceptors} acceptors, but the Multi-Paxos model supports 1 to {LOG_LIMIT}"
            );
            return unsupported("processes", why);
        }
        if self.acceptors.is_some_and(|asked| asked != acceptors) {
            return Err(ModelError::Given { field: "acceptors" });
        }
        let Some((phase1, phase2)) = quorum_sizes(scenario) else {
            let why = "the Multi-Paxos model supports only quorum sizes, not sets or weights";
            return unsupported("quorum", why.into());
        };
        let rules = self.mutations.iter().chain(setup.log_mutations.iter());
        let mutations = Mutations::of(rules);
        let expected = scenario.expected_violation().map(Invariant::name);
        let expected = expected.and_then(Property::named);
        // As many ballots as a broken rule takes.
        let takes = mutations.iter().filter_map(Mutation::breaks);
        let ballots = takes.map(|(_, ballots, _)| ballots).max().unwrap_or(2);
        Ok(Self {
            acceptors: Some(acceptors),
            phase1: self.phase1.or(Some(phase1)),
            phase2: self.phase2.or(Some(phase2)),
            ballots: self.ballots.or(Some(ballots.max(2))),
            mutations,
            property: self.property.or(expected),
            symmetry: self.symmetry.or(Symmetry::named("both")),
            ..self.clone()
        })
    }

    /// The model that answers it, about the cluster of a scenario if there is one.
    ///
    /// # Errors
    /// The first number that is out of range; or what cannot be told, such as quorums that are more than numbers.
    #[cold]
    pub fn pose(&self, scenario: Option<&Scenario>) -> Result<PosedLog, ModelError> {
        let model = self.model(scenario)?;
        // The names of one decree with as many of everything. There are two replicas at least.
        let decree = Model::new(model.acceptors, model.commands, model.ballots.max(2));
        let mut names = ModelNames {
            values: (1..=model.commands)
                .map(|n| format!("set x {n}").into())
                .collect(),
            ..ModelNames::default()
        };
        names.fill(&decree);
        let mut about = About::of_log(self, scenario, &model, &names);
        if let Some(scenario) = scenario {
            let same_cluster = quorum_sizes(scenario) == Some((model.phase1, model.phase2));
            about.compare_with(scenario, same_cluster);
        }
        Ok(PosedLog {
            model,
            names,
            about,
        })
    }

    /// The model alone. Unlike [`LogQuestion::pose`], this does not run the scenario.
    ///
    /// # Errors
    /// As [`LogQuestion::pose`].
    #[cold]
    pub fn model(&self, scenario: Option<&Scenario>) -> Result<LogModel, ModelError> {
        let question = match scenario {
            Some(scenario) => self.with(scenario)?,
            None => self.clone(),
        };
        let mut model = LogModel::new(
            question.acceptors.unwrap_or(3),
            2,
            question.slots.unwrap_or(2),
            question.ballots.unwrap_or(2),
        );
        model.phase1 = question.phase1.unwrap_or(model.phase1);
        model.phase2 = question.phase2.unwrap_or(model.phase2);
        model.style = question.style;
        model.mutations = question.mutations;
        model.property = question.property.unwrap_or(model.default_property());
        // Two commands are of one client there, and it takes another one to leave a gap.
        let usual = 2 + u32::from(model.is_sequential());
        model.commands = question.values.unwrap_or(usual);
        model.symmetry = question.symmetry.unwrap_or_default();
        model.validate()?;
        Ok(model)
    }
}

/// The quorum sizes of both phases, unless the scenario uses sets or weights.
fn quorum_sizes(scenario: &Scenario) -> Option<(u32, u32)> {
    let quorums = scenario.setup.quorums().ok()?;
    match (quorums.promises(), quorums.votes()) {
        (&Quorum::Size(phase1), &Quorum::Size(phase2)) => Some((phase1.into(), phase2.into())),
        _ => None,
    }
}
