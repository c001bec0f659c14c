//! A goal, and whether it is reached.

use crate::base::{Amnesia, ProcessId};
use crate::scenario::{FIRST, LIVE, Place, Scenario, built_in};
use crate::simulation::{Cluster, Command, Event, Millis, Network, Roles, Setup};

/// A goal.
#[derive(Clone, Copy, Debug)]
pub struct Goal {
    /// A short name.
    pub id: &'static str,
    /// What it is called.
    pub title: &'static str,
    /// What is to be brought about.
    pub task: &'static str,
    /// What helps.
    pub hint: &'static str,
    /// Why a solution works.
    #[doc(hidden)]
    pub explanation: &'static str,
    /// Who takes part.
    pub(super) cast: Cast,
    /// Whether rules may be broken.
    pub(super) lawless: bool,
    /// Whether no schedule does it, so that the checker is to be asked.
    pub impossible: bool,
    /// Whether the reader has the network in hand.
    pub by_hand: bool,
    /// How an attempt stands.
    pub(super) reached: fn(&Attempt) -> Result<String, String>,
}

/// The cluster in which a goal starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Cast {
    /// That of the first lesson.
    Alone,
    /// The same with a second proposer.
    Duel,
    /// The live Multi-Paxos cluster.
    Live,
    /// Three of its servers, of which the first receives two commands at once.
    Pipeline,
}

/// What was tried: the cluster as it stands, all that happened, and what the reader asked for.
pub struct Attempt<'a> {
    /// The cluster's setup.
    pub setup: &'a Setup,
    /// The cluster.
    pub cluster: &'a Cluster,
    /// What happened.
    pub events: &'a [&'a Event],
    /// What the reader asked for.
    pub commands: &'a [&'a Command],
}

/// How an attempt stands, with a sentence about it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Standing {
    /// Not there yet.
    Open(String),
    /// Done.
    Reached(String),
    /// It does not count.
    Void(&'static str),
}

/// What both proposers want, by their places in the cluster.
const WISHES: [(usize, &str); 2] = [(0, "X"), (5, "Y")];

/// Each has a name of its own.
impl PartialEq for Goal {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

impl Goal {
    /// Where it starts.
    fn scenario(&self) -> Scenario {
        let base = built_in(match self.cast {
            Cast::Alone | Cast::Duel => FIRST,
            Cast::Live | Cast::Pipeline => LIVE,
        });
        let mut scenario = base.expect("it is in the library");
        // Under its own id the page would take this for the first lesson, and say at its end what
        // was seen.
        scenario.id = format!("goal-{}", self.id);
        scenario.title = format!("Challenge: {}", self.title);
        scenario.summary = self.task.into();
        // They tell of a run in which nobody interferes.
        scenario.notes.clear();
        scenario.expect = Default::default();
        // A challenge is about one fixed cluster.
        scenario.setup.extensions = Default::default();
        if self.cast == Cast::Pipeline {
            let mut setup = scenario.setup.clone();
            setup.processes.truncate(3);
            setup.workload = None;
            let process = ProcessId(0);
            let propose = |value: &str| {
                (
                    Millis(0),
                    Command::Propose {
                        process,
                        value: value.into(),
                    },
                )
            };
            let Scenario {
                setup,
                places,
                script,
                until,
                ..
            } = Scenario::new(setup, ["set x 1", "set y 2"].map(propose).into());
            scenario = Scenario {
                setup,
                places,
                script,
                until,
                ..scenario
            };
        }
        if self.cast == Cast::Duel {
            // The only proposer stands in the middle: it makes room for the second one.
            scenario.places[0].y = 150.0;
            scenario.add(Roles::PROPOSER, Place { x: 90.0, y: 450.0 });
        }
        if self.by_hand {
            take_in_hand(&mut scenario);
        }
        scenario
    }
}

/// A goal that somebody is after, and the cluster in which it was begun.
#[derive(Clone, Debug, PartialEq)]
pub struct StartedGoal {
    /// The goal.
    pub goal: &'static Goal,
    begun: Setup,
    /// Why nobody can reach it, once that is known.
    proved: Option<String>,
}

impl StartedGoal {
    /// Goes after a goal, from where it starts.
    pub fn begin(goal: &'static Goal) -> (Self, Scenario) {
        let scenario = goal.scenario();
        let begun = scenario.setup.clone();
        let started = Self {
            goal,
            begun,
            proved: None,
        };
        (started, scenario)
    }

    /// Every schedule of this cluster was tried, and none does it. That settles a goal which is
    /// impossible, if it is about that cluster.
    pub fn prove(&mut self, checked: &Setup, says: String) {
        // A verdict counts only for this very cluster with all its rules: else it proves something
        // else.
        if self.goal.impossible
            && self.is_about(checked)
            && checked.mutations.iter().next().is_none()
        {
            self.proved = Some(says);
        }
    }

    /// Whether a run that comes from elsewhere is an attempt at it: with the network in hand, in the same cluster.
    pub fn is_attempted(&self, cluster: &Cluster, setup: &Setup) -> bool {
        self.goal.by_hand && cluster.is_in_hand() && self.is_about(setup)
    }

    fn is_about(&self, setup: &Setup) -> bool {
        let same = |one: &Setup, other: &Setup| {
            let roles = |setup: &Setup| -> Vec<Roles> {
                // A place that is held for somebody who may join changes nothing until then.
                let there = setup.ids().filter(|&id| !setup.late.contains(id));
                there.map(|id| setup.spec(id).roles).collect()
            };
            let quorums = |setup: &Setup| {
                let quorums = setup.quorums().ok()?;
                Some((quorums.promises().clone(), quorums.votes().clone()))
            };
            roles(one) == roles(other) && quorums(one) == quorums(other)
        };
        same(setup, &self.begun)
    }

    /// How an attempt stands.
    pub fn standing(&self, attempt: &Attempt) -> Standing {
        if let Some(says) = &self.proved {
            return Standing::Reached(says.clone());
        }
        // That an acceptor keeps what it promised and voted is a rule too, which a crash can break.
        let forgets = |command: &&&Command| matches!(command, Command::Crash { amnesia, .. } if *amnesia != Amnesia::NONE);
        let mut late = attempt.setup.late.iter();
        let joined = late.any(|id| attempt.cluster.process(id).is_some());
        // With another acceptor more or a smaller quorum it would be another task, and perhaps an
        // easier one.
        if joined || !self.is_about(attempt.setup) {
            return Standing::Void("The cluster has changed. Restart the challenge.");
        }
        let broken = !attempt.setup.rules().is_empty();
        if !self.goal.lawless && (broken || attempt.commands.iter().filter(forgets).count() > 0) {
            return Standing::Void("This challenge allows no broken rules and no amnesia.");
        }
        match (self.goal.reached)(attempt) {
            Ok(how) => Standing::Reached(how),
            Err(why) => Standing::Open(why),
        }
    }
}

impl Attempt<'_> {
    pub(super) fn chosen(&self) -> Option<&str> {
        let vote = self.cluster.chosen()?;
        Some(self.cluster.text(vote.value))
    }
}

/// Puts the network of a goal into the reader's hand, and has each proposer want a value.
fn take_in_hand(scenario: &mut Scenario) {
    scenario.setup.network = Network::in_hand();
    let ids: Vec<_> = scenario.setup.ids().collect();
    let wish = |(place, value): (usize, &str)| {
        let propose = Command::Propose {
            process: ids[place],
            value: value.into(),
        };
        (Millis(0), propose)
    };
    scenario.script = WISHES.map(wish).to_vec();
}

impl Attempt<'_> {
    /// What the acceptor of this name voted for last.
    pub(super) fn vote_of(&self, name: &str) -> Option<&str> {
        let process = self.cluster.process(self.setup.id_of(name)?)?;
        let vote = process.node.acceptor()?.vote()?;
        Some(self.cluster.text(vote.value))
    }
}
