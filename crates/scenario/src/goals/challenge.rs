//! Defines a challenge, builds its starting scenario, and checks whether an attempt solves it.
//!
//! A challenge is a task for the user. The public API calls it a [`Goal`], and its status a [`Standing`].

use crate::base::{Amnesia, ProcessId, t};
use crate::scenario::{FIRST, LIVE, Place, Scenario, built_in};
use crate::simulation::{Cluster, Command, Event, Millis, Network, Roles, Setup};

/// A challenge: a state that the user has to bring about in a given cluster.
#[derive(Clone, Copy, Debug)]
pub struct Goal {
    /// A unique identifier, such as `one-crash`.
    pub id: &'static str,
    /// The title that the user sees.
    pub title: &'static str,
    /// The instructions: what the user has to achieve.
    pub task: &'static str,
    /// A hint toward the solution.
    pub hint: &'static str,
    /// An explanation of why a solution works.
    #[doc(hidden)]
    pub explanation: &'static str,
    /// The cluster in which the challenge starts.
    pub(super) cluster: StartingCluster,
    /// Whether the user may break protocol rules.
    pub(super) allows_broken_rules: bool,
    /// Whether no schedule solves the challenge, so that the user completes it by running the model checker.
    pub impossible: bool,
    /// Whether the challenge uses manual delivery, in which the user picks each message that arrives.
    pub by_hand: bool,
    /// Checks an attempt. Returns `Ok` if it solves the challenge and `Err` if not, each with a sentence for the user.
    pub(super) check: fn(&Attempt) -> Result<String, String>,
}

/// The cluster in which a challenge starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StartingCluster {
    /// The cluster of the first lesson: one proposer, three acceptors and a learner.
    OneProposer,
    /// The cluster of the first lesson with a second proposer.
    TwoProposers,
    /// The cluster of the built-in scenario [`LIVE`]: Multi-Paxos servers, and clients that keep sending commands.
    Live,
    /// Three servers of that Multi-Paxos cluster, without clients. The first server receives two commands at once.
    Pipeline,
}

/// The user's attempt at a challenge, up to the current moment.
pub struct Attempt<'a> {
    /// The cluster's setup.
    pub setup: &'a Setup,
    /// The current state of the cluster.
    pub cluster: &'a Cluster,
    /// The events so far.
    pub events: &'a [&'a Event],
    /// The commands that the user has given so far.
    pub commands: &'a [&'a Command],
}

/// The status of an attempt at a challenge, with a sentence for the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Standing {
    /// The challenge is not solved yet.
    Open(String),
    /// The challenge is solved.
    Reached(String),
    /// The attempt does not count, because it changed the cluster or broke a rule that it must obey.
    Void(&'static str),
}

/// The proposals of a challenge in manual delivery: each proposer's index in the cluster, and the value that it
/// proposes.
const PROPOSALS: [(usize, &str); 2] = [(0, "X"), (5, "Y")];

/// Challenges are compared by id, which is unique.
impl PartialEq for Goal {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

impl Goal {
    /// Builds the scenario in which the challenge starts.
    fn scenario(&self) -> Scenario {
        let base = built_in(match self.cluster {
            StartingCluster::OneProposer | StartingCluster::TwoProposers => FIRST,
            StartingCluster::Live | StartingCluster::Pipeline => LIVE,
        });
        let mut scenario = base.expect("it is in the library");
        // With the original id, the page would mistake this for the first lesson and show that lesson's conclusion.
        scenario.id = format!("goal-{}", self.id);
        // These stay in English, because links store them.
        scenario.title = [crate::scenario::CHALLENGE, self.title].concat();
        scenario.summary = self.task.into();
        // Remove the lesson's captions (`notes`) and expected outcome, which describe a run in which the user does not
        // interfere.
        scenario.notes.clear();
        scenario.expect = Default::default();
        // A challenge is about one fixed cluster, so turn off membership changes and leases.
        scenario.setup.extensions = Default::default();
        if self.cluster == StartingCluster::Pipeline {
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
        if self.cluster == StartingCluster::TwoProposers {
            // The only proposer is vertically centered, so move it to make room for the second.
            scenario.places[0].y = 150.0;
            scenario.add(Roles::PROPOSER, Place { x: 90.0, y: 450.0 });
        }
        if self.by_hand {
            use_manual_delivery(&mut scenario);
        }
        scenario
    }
}

/// A challenge in progress, with the setup in which it started.
#[derive(Clone, Debug, PartialEq)]
pub struct StartedGoal {
    /// The challenge.
    pub goal: &'static Goal,
    initial_setup: Setup,
    /// The model checker's verdict that no schedule solves the challenge, once it has run.
    proved: Option<String>,
}

impl StartedGoal {
    /// Starts a challenge, and returns the scenario in which to attempt it.
    pub fn begin(goal: &'static Goal) -> (Self, Scenario) {
        let scenario = goal.scenario();
        let initial_setup = scenario.setup.clone();
        let started = Self {
            goal,
            initial_setup,
            proved: None,
        };
        (started, scenario)
    }

    /// Records that the model checker found no solution in the cluster `checked`, with a sentence for the user.
    ///
    /// This completes an [impossible](Goal::impossible) challenge if `checked` is its cluster, and otherwise does
    /// nothing.
    pub fn prove(&mut self, checked: &Setup, says: String) {
        // A verdict about another cluster, or with a broken rule, proves nothing about this challenge.
        if self.goal.impossible
            && self.has_same_cluster(checked)
            && checked.mutations.rules().next().is_none()
        {
            self.proved = Some(says);
        }
    }

    /// Returns whether a run that was not started as this challenge still counts as an attempt: the challenge and the
    /// run both use manual delivery, in the same cluster.
    pub fn is_attempted(&self, cluster: &Cluster, setup: &Setup) -> bool {
        self.goal.by_hand && cluster.is_in_hand() && self.has_same_cluster(setup)
    }

    /// Returns whether `setup` has the same roles and quorums as the setup in which the challenge started.
    fn has_same_cluster(&self, setup: &Setup) -> bool {
        let same = |one: &Setup, other: &Setup| {
            let roles = |setup: &Setup| -> Vec<Roles> {
                // Skip the `late` processes, which are in the setup but absent from the cluster until they join.
                let present = setup.ids().filter(|&id| !setup.late.contains(id));
                present.map(|id| setup.spec(id).roles).collect()
            };
            let quorums = |setup: &Setup| {
                let quorums = setup.quorums().ok()?;
                Some((quorums.promises().clone(), quorums.votes().clone()))
            };
            roles(one) == roles(other) && quorums(one) == quorums(other)
        };
        same(setup, &self.initial_setup)
    }

    /// Checks whether an attempt solves the challenge.
    pub fn standing(&self, attempt: &Attempt) -> Standing {
        if let Some(says) = &self.proved {
            return Standing::Reached(says.clone());
        }
        // A crash with amnesia also breaks a rule: acceptors must remember their promises and votes.
        let forgets = |command: &&&Command| matches!(command, Command::Crash { amnesia, .. } if *amnesia != Amnesia::NONE);
        let mut late = attempt.setup.late.iter();
        let joined = late.any(|id| attempt.cluster.process(id).is_some());
        // An extra acceptor or a smaller quorum would make it a different challenge, and perhaps an easier one.
        if joined || !self.has_same_cluster(attempt.setup) {
            return Standing::Void(t!("The cluster has changed. Restart the challenge."));
        }
        let broken = !attempt.setup.rules().is_empty();
        if !self.goal.allows_broken_rules
            && (broken || attempt.commands.iter().filter(forgets).count() > 0)
        {
            return Standing::Void(t!("This challenge allows no broken rules and no amnesia."));
        }
        match (self.goal.check)(attempt) {
            Ok(how) => Standing::Reached(how),
            Err(why) => Standing::Open(why),
        }
    }
}

impl Attempt<'_> {
    /// Returns the text of the first chosen value.
    pub(super) fn chosen(&self) -> Option<&str> {
        let vote = self.cluster.chosen()?;
        Some(self.cluster.text(vote.value))
    }
}

/// Switches a challenge's scenario to manual delivery, and gives each proposer a value to propose.
fn use_manual_delivery(scenario: &mut Scenario) {
    // `in_hand` means manual delivery.
    scenario.setup.network = Network::in_hand();
    let ids: Vec<_> = scenario.setup.ids().collect();
    let proposal = |(place, value): (usize, &str)| {
        let propose = Command::Propose {
            process: ids[place],
            value: value.into(),
        };
        (Millis(0), propose)
    };
    scenario.script = PROPOSALS.map(proposal).to_vec();
}

impl Attempt<'_> {
    /// Returns the value of the named acceptor's latest vote.
    pub(super) fn vote_of(&self, name: &str) -> Option<&str> {
        let process = self.cluster.process(self.setup.id_of(name)?)?;
        let vote = process.node.acceptor()?.vote()?;
        Some(self.cluster.text(vote.value))
    }
}
