//! [`Snapshot`]: the whole state of a cluster at one instant, in serializable form.

use serde::Serialize;

use crate::base::{Durable, ProcessId, ProcessSet, Vote};
use crate::protocol::{Attempt, Tally};
use crate::simulation::{Cluster, Envelope, Event, Fact, Millis, Process, Setup};

use super::log::LogState;
use super::shapes::{Flight, Shapes, VoteShape};
use crate::scenario::{Place, Scenario};

/// The maximum number of a learner's vote counts in a snapshot, so that snapshots do not grow with the number of
/// ballots.
pub const LATEST: usize = 100;

/// The visible state of a cluster at one instant.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Snapshot {
    /// Virtual time in milliseconds.
    pub time: u64,
    /// The processes that are present, in the order of the scenario.
    pub processes: Vec<ProcessState>,
    /// The messages in flight, in order of arrival, followed by those that are held.
    pub in_flight: Vec<Flight>,
    /// The first value that was chosen, if any.
    pub chosen: Option<Choice>,
    /// The replicated log, if the protocol has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub log: Option<LogState>,
    /// The invariants that were violated.
    pub violations: Vec<Violation>,
    /// The network's current settings.
    pub network: Settings,
    /// The time of the simulator's next step, or `None` if no step is pending.
    pub next_due: Option<u64>,
}

/// The state of one process.
#[derive(Clone, Debug, Serialize)]
pub struct ProcessState {
    /// The process's name.
    pub name: String,
    /// The names of its roles, such as `proposer`, `acceptor` and `learner`.
    pub roles: Vec<&'static str>,
    /// Whether the process is running, as opposed to crashed.
    pub up: bool,
    /// The horizontal position, from 0 (left) to 1,000.
    pub x: f64,
    /// The vertical position, from 0 (top) to 600.
    pub y: f64,
    /// Its state as an acceptor, if it has that role.
    pub acceptor: Option<AcceptorState>,
    /// Its state as a proposer, if it has that role.
    pub proposer: Option<ProposerState>,
    /// Its state as a learner, if it has that role.
    pub learner: Option<LearnerState>,
}

/// The state of an acceptor.
#[derive(Clone, Debug, Serialize)]
pub struct AcceptorState {
    /// The ballot that it has promised.
    pub promised: Option<String>,
    /// The acceptor's latest vote.
    pub vote: Option<VoteShape>,
}

/// The state of a proposer.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ProposerState {
    /// `idle`, `preparing`, `accepting` or `done`.
    pub phase: &'static str,
    /// Its current ballot.
    pub ballot: Option<String>,
    /// The proposer's own value, which it proposes unless it has to adopt another.
    pub wish: Option<String>,
    /// The value of its ballot, once that is fixed.
    pub value: Option<String>,
    /// The acceptors that have promised, during phase 1.
    pub promises: Vec<String>,
    /// The acceptors whose votes the proposer has received, from phase 2 on.
    pub votes: Vec<String>,
    /// The time at which the proposer retries, unless its ballot succeeds first.
    pub retries_at: Option<u64>,
}

/// The state of a learner.
#[derive(Clone, Debug, Serialize)]
pub struct LearnerState {
    /// The votes that the learner has received, counted per ballot and value. Only the [`LATEST`] counts with the
    /// highest ballots are included.
    pub counts: Vec<Count>,
    /// The number of counts that were omitted from `counts`.
    pub earlier: usize,
    /// The value and ballot that the learner knows to be chosen.
    pub learned: Option<VoteShape>,
}

/// The votes that a learner knows of for one value in one ballot.
#[derive(Clone, Debug, Serialize)]
pub struct Count {
    /// The ballot.
    pub ballot: String,
    /// The value's text.
    pub value: String,
    /// The acceptors that voted.
    pub votes: Vec<String>,
    /// The ballot of each vote in `votes`, if they are not all in `ballot`. Only a learner with a broken rule mixes
    /// ballots.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ballots: Option<Vec<String>>,
}

/// A chosen value, with its ballot and the time at which it was chosen.
#[derive(Clone, Debug, Serialize)]
pub struct Choice {
    /// The value's text.
    pub value: String,
    /// The ballot; empty if the protocol has none.
    pub ballot: String,
    /// The time at which the value was chosen, in milliseconds.
    pub at: u64,
}

/// An invariant that was violated.
#[derive(Clone, Debug, Serialize)]
pub struct Violation {
    /// The invariant's name.
    pub invariant: &'static str,
    /// The time of its first violation, in milliseconds.
    pub at: u64,
}

/// The network's settings.
#[derive(Clone, Debug, Serialize)]
pub struct Settings {
    /// The shortest and the longest delay in milliseconds.
    pub delay: (u32, u32),
    /// The probability that a message is lost, from 0 to 1.
    pub loss: f64,
    /// The probability that a message is duplicated, from 0 to 1.
    pub duplicate: f64,
    /// Whether every message is held.
    pub hold: bool,
    /// Whether the network is in manual delivery, in which the user picks each message that arrives.
    pub hand: bool,
}

impl Violation {
    /// Returns every invariant that the cluster has violated so far.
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
    /// Takes a snapshot of `cluster`, which must have been created from `scenario`. `events` are the cluster's events
    /// so far, of which only the first `Chosen` is used.
    pub fn of<'a>(
        scenario: &Scenario,
        cluster: &Cluster,
        events: impl IntoIterator<Item = &'a Event>,
    ) -> Self {
        Self::at(cluster.now(), scenario, cluster, events)
    }

    /// Like [`Snapshot::of`], at a time `now` between the cluster's own time and its next step.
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
            // With correct rules, later ballots can only choose the same value again, so report only the first time.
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

/// Converts parts per million to a number from 0 to 1.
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
        // The retry timer is stored in the simulator's `Process`, not in the proposer, because protocols have no clock.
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
        // In a long run, only the highest ballots are still of interest.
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

/// Converts a learner's tallies to the form that snapshots use.
pub fn counts(setup: &Setup, cluster: &Cluster, tallies: &[Tally]) -> Vec<Count> {
    let shapes = Shapes::new(setup, cluster);
    tallies.iter().map(|tally| shapes.count(tally)).collect()
}
