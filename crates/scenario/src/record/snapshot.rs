//! A cluster at one instant.

use serde::Serialize;

use crate::base::{Durable, ProcessId, ProcessSet, Vote};
use crate::protocol::{Attempt, Tally};
use crate::simulation::{Cluster, Envelope, Event, Fact, Millis, Process, Setup};

use super::log::LogState;
use super::shapes::{Flight, Shapes, VoteShape};
use crate::scenario::{Place, Scenario};

/// So many counts of a learner are in a snapshot, however many ballots there were: what a snapshot
/// costs does not grow with the run.
pub const LATEST: usize = 100;

/// All that can be seen of a cluster now.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Snapshot {
    /// Virtual time in milliseconds.
    pub time: u64,
    /// The processes that are there, in the order of the scenario.
    pub processes: Vec<ProcessState>,
    /// The messages on their way, in the order in which they will arrive, then those that are
    /// held.
    pub in_flight: Vec<Flight>,
    /// What was chosen first; nothing yet if `None`.
    pub chosen: Option<Choice>,
    /// The replicated log, if the protocol has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub log: Option<LogState>,
    /// The invariants that were violated.
    pub violations: Vec<Violation>,
    /// The network as it is now.
    pub network: Settings,
    /// When the next thing happens by itself; never if `None`.
    pub next_due: Option<u64>,
}

/// A process.
#[derive(Clone, Debug, Serialize)]
pub struct ProcessState {
    /// What it is called.
    pub name: String,
    /// `proposer`, `acceptor`, `learner`.
    pub roles: Vec<&'static str>,
    /// Whether it runs.
    pub up: bool,
    /// Its place, from 0, left, to 1,000.
    pub x: f64,
    /// From 0, top, to 600.
    pub y: f64,
    /// Its acceptor role.
    pub acceptor: Option<AcceptorState>,
    /// Its proposer role.
    pub proposer: Option<ProposerState>,
    /// Its learner role.
    pub learner: Option<LearnerState>,
}

/// An acceptor.
#[derive(Clone, Debug, Serialize)]
pub struct AcceptorState {
    /// The ballot that it has promised.
    pub promised: Option<String>,
    /// The vote that it cast last.
    pub vote: Option<VoteShape>,
}

/// A proposer.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ProposerState {
    /// `idle`, `preparing`, `accepting` or `done`.
    pub phase: &'static str,
    /// Its current ballot.
    pub ballot: Option<String>,
    /// What it would like to see chosen.
    pub wish: Option<String>,
    /// The value of its ballot, once that is fixed.
    pub value: Option<String>,
    /// Who has promised, while it prepares.
    pub promises: Vec<String>,
    /// Whose votes it knows of, after that.
    pub votes: Vec<String>,
    /// When it tries again unless this ballot is finished by then.
    pub retries_at: Option<u64>,
}

/// A learner.
#[derive(Clone, Debug, Serialize)]
pub struct LearnerState {
    /// The votes that it has heard of: the last [`LATEST`] counts, those of the highest ballots.
    pub counts: Vec<Count>,
    /// How many counts come before those.
    pub earlier: usize,
    /// What it knows to be chosen.
    pub learned: Option<VoteShape>,
}

/// The votes that a learner knows of for one value in one ballot.
#[derive(Clone, Debug, Serialize)]
pub struct Count {
    /// The ballot.
    pub ballot: String,
    /// The value.
    pub value: String,
    /// Who voted.
    pub votes: Vec<String>,
    /// Of a learner with a broken rule: the ballot of each of `votes`, in the same order, where
    /// they are not all of `ballot`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ballots: Option<Vec<String>>,
}

/// What was chosen.
#[derive(Clone, Debug, Serialize)]
pub struct Choice {
    /// The value.
    pub value: String,
    /// The ballot; empty if the protocol has none.
    pub ballot: String,
    /// When.
    pub at: u64,
}

/// An invariant that was violated.
#[derive(Clone, Debug, Serialize)]
pub struct Violation {
    /// Its name.
    pub invariant: &'static str,
    /// When first.
    pub at: u64,
}

/// The network's settings.
#[derive(Clone, Debug, Serialize)]
pub struct Settings {
    /// The shortest and the longest delay in milliseconds.
    pub delay: (u32, u32),
    /// The chance of a message to be lost, from 0 to 1.
    pub loss: f64,
    /// The chance of a message to be doubled, from 0 to 1.
    pub duplicate: f64,
    /// Whether every message is held.
    pub hold: bool,
    /// Whether somebody has the network in hand.
    pub hand: bool,
}

impl Violation {
    /// All that there were.
    pub fn all(cluster: &Cluster) -> Vec<Self> {
        let violated = cluster.invariants().filter_map(|(invariant, failure)| {
            Some(Self {
                invariant: invariant.name(),
                at: failure?.at.0,
            })
        });
        violated.collect()
    }
}

impl Snapshot {
    /// This instant of a cluster that was made of this scenario, and had these events. Of them, the
    /// first that chose a value is enough.
    pub fn of<'a>(
        scenario: &Scenario,
        cluster: &Cluster,
        events: impl IntoIterator<Item = &'a Event>,
    ) -> Self {
        Self::at(cluster.now(), scenario, cluster, events)
    }

    /// The same a while after the cluster's own time, and before the next thing happens in it.
    pub fn at<'a>(
        now: Millis,
        scenario: &Scenario,
        cluster: &Cluster,
        events: impl IntoIterator<Item = &'a Event>,
    ) -> Self {
        let shapes = Shapes::new(&scenario.setup, cluster);
        let place = |id: ProcessId| scenario.places[usize::from(id.0)];
        let flight = |envelope: &Envelope| Flight {
            progress: Some(share(envelope.progress(now))),
            ..shapes.flight(envelope)
        };
        let network = cluster.network();
        Self {
            time: now.0,
            processes: cluster
                .processes()
                .map(|(id, process)| shapes.process(id, process, place(id), scenario))
                .collect(),
            log: LogState::of(&scenario.setup, cluster),
            in_flight: cluster.under_way().map(flight).collect(),
            // The first choice binds all later ones, so what is chosen is always told by its first
            // ballot.
            chosen: events.into_iter().find_map(|event| match event.fact {
                Fact::Chosen { vote, .. } => Some(Choice {
                    value: shapes.value(vote.value),
                    ballot: shapes.ballot(vote.ballot),
                    at: event.at.0,
                }),
                _ => None,
            }),
            violations: Violation::all(cluster),
            network: Settings {
                delay: network.delay(),
                loss: share(network.loss.per_million()),
                duplicate: share(network.duplicate.per_million()),
                hold: network.hold,
                hand: network.hand,
            },
            next_due: cluster.next_due().map(|due| due.0),
        }
    }
}

/// Parts per million as a number from 0 to 1.
fn share(parts: u32) -> f64 {
    f64::from(parts) / 1e6
}

impl Shapes<'_> {
    fn process(
        &self,
        id: ProcessId,
        process: &Process,
        place: Place,
        scenario: &Scenario,
    ) -> ProcessState {
        // Asked of the process: protocols do not know time.
        let retries_at = process.retries_at().map(|at| at.0);
        ProcessState {
            name: self.name(id),
            roles: scenario.setup.spec(id).roles.names().collect(),
            up: process.up,
            x: place.x,
            y: place.y,
            acceptor: process.node.acceptor().map(|its| self.acceptor(its)),
            proposer: (process.node.attempt()).map(|its| self.proposer(&its, retries_at)),
            learner: (process.node.learner()).map(|its| self.learner(its.tallies(), its.learned())),
        }
    }

    fn acceptor(&self, stored: Durable) -> AcceptorState {
        AcceptorState {
            promised: stored.promised().map(|ballot| self.ballot(ballot)),
            vote: stored.vote().map(|vote| self.vote(vote)),
        }
    }

    fn proposer(&self, attempt: &Attempt, retries_at: Option<u64>) -> ProposerState {
        let value = |value: Option<_>| value.map(|value| self.value(value));
        let list = |set: Option<&ProcessSet>| set.map(|set| self.list(set)).unwrap_or_default();
        ProposerState {
            phase: attempt.phase,
            ballot: attempt.ballot.map(|ballot| self.ballot(ballot)),
            wish: value(attempt.own_value),
            value: value(attempt.value),
            promises: list(attempt.promised_by),
            votes: list(attempt.voted_by),
            retries_at,
        }
    }

    fn learner(&self, tallies: &[Tally], learned: Option<Vote>) -> LearnerState {
        // Of a long run the highest ballots, which are what is going on.
        let earlier = tallies.len().saturating_sub(LATEST);
        let latest = tallies[earlier..].iter();
        LearnerState {
            counts: latest.map(|tally| self.count(tally)).collect(),
            earlier,
            learned: learned.map(|vote| self.vote(vote)),
        }
    }

    fn count(&self, tally: &Tally) -> Count {
        Count {
            ballot: self.ballot(tally.vote.ballot),
            value: self.value(tally.vote.value),
            votes: self.list(&tally.voted_by),
            ballots: self.ballots(tally.vote.ballot, &tally.voted_by, &tally.elsewhere),
        }
    }
}

/// What a learner has counted, as a snapshot has it.
pub fn counts(setup: &Setup, cluster: &Cluster, tallies: &[Tally]) -> Vec<Count> {
    let shapes = Shapes::new(setup, cluster);
    tallies.iter().map(|tally| shapes.count(tally)).collect()
}
