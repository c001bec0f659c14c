//! *Plays* a scenario: simulates it to its end, or until it reaches a limit on work or memory.
//!
//! *Work* is the cost of simulating: the number of events, plus a surcharge for expensive operations.

use std::fmt;

use crate::simulation::{Cluster, Event, Millis, SetupError};

use super::{Scenario, limits};

/// Limits on playing a run. A run may be endless, so they stop it before it exhausts memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limit {
    /// The maximum work ([`Cluster::work`]). It is reached after at most this many events.
    pub events: u64,
    /// The maximum number of messages, votes and commands that the cluster stores ([`Cluster::kept`]).
    pub kept: usize,
}

/// The defaults are [`limits::EVENTS`] and [`limits::KEPT_STATE`].
impl Default for Limit {
    fn default() -> Self {
        Self::of_events(limits::EVENTS)
    }
}

/// The progress of a run at the point where it reached a limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reached {
    /// The limits that applied.
    pub limit: Limit,
    /// The number of events so far.
    pub events: u64,
    /// The work so far, which is at least `events`.
    pub work: u64,
    /// The number of items that the cluster stores, if the run was stopped because of them. `None` means that it was
    /// stopped because of its work.
    pub kept: Option<usize>,
    /// The time at which the run was stopped.
    pub at: Millis,
    /// The time at which the next step is due.
    pub next: Millis,
}

impl fmt::Display for Reached {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { limit, work, .. } = *self;
        let (at, next) = (self.at.0, self.next.0);
        write!(f, "at {at} ms the run has {} events", self.events)?;
        let most = match self.kept {
            Some(kept) => {
                write!(f, " and holds {kept} messages and votes")?;
                limit.kept as u64
            }
            None if self.events < limit.events => {
                write!(f, ", which cost as much as {work} simple ones")?;
                limit.events
            }
            None => limit.events,
        };
        write!(
            f,
            "; the limit is {most}, and the next event is due at {next} ms"
        )
    }
}

impl std::error::Error for Reached {}

impl Limit {
    /// Returns the default limits with a different maximum work.
    pub fn of_events(events: u64) -> Self {
        let kept = limits::KEPT_STATE;
        Self { events, kept }
    }
}

/// Checks a running cluster against a [`Limit`].
#[derive(Clone, Debug)]
pub struct Meter {
    limit: Limit,
    /// The cluster's work and event count when the meter was created.
    begun: (u64, u64),
    calls: u64,
}

impl Meter {
    /// Creates a meter that counts work from the cluster's current state on.
    pub fn new(limit: Limit, cluster: &Cluster) -> Self {
        let begun = (cluster.work(), cluster.recorded());
        let calls = 0;
        Self {
            limit,
            begun,
            calls,
        }
    }

    /// Returns the run's progress if it has reached a limit and another step is due by `until`. Call this before each
    /// step, which is often enough because a single step is short.
    pub fn reached(&mut self, cluster: &Cluster, until: Millis) -> Option<Reached> {
        let next = cluster.next_due().filter(|&due| due <= until)?;
        // Counting the stored items visits every process, so do it only every 256 calls.
        let counted = self.calls.is_multiple_of(256).then(|| cluster.kept());
        let kept = counted.filter(|kept| *kept >= self.limit.kept);
        self.calls += 1;
        let work = cluster.work() - self.begun.0;
        (kept.is_some() || work >= self.limit.events).then(|| Reached {
            limit: self.limit,
            events: cluster.recorded() - self.begun.1,
            work,
            kept,
            at: cluster.now(),
            next,
        })
    }
}

/// The reason why a scenario could not be played to its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PlayError {
    /// The setup is invalid, which cannot happen for a scenario from [`Scenario::parse`].
    Setup(SetupError),
    /// The run reached a limit before its end.
    Limit(Reached),
}

impl fmt::Display for PlayError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            PlayError::Setup(error) => error.fmt(f),
            PlayError::Limit(reached) => reached.fmt(f),
        }
    }
}

impl std::error::Error for PlayError {}

impl From<SetupError> for PlayError {
    fn from(error: SetupError) -> Self {
        PlayError::Setup(error)
    }
}

impl Scenario {
    /// Plays the scenario until no step is pending or its end time is reached. Calls `watch` after each step with the
    /// cluster and the step's events.
    ///
    /// This has no work limit, so it may take very long. [`Scenario::play_within`] has one.
    ///
    /// # Errors
    /// Fails like [`Scenario::cluster`].
    pub fn play(&self, watch: impl FnMut(&Cluster, &[Event])) -> Result<Cluster, SetupError> {
        let endless = Limit {
            events: u64::MAX,
            kept: usize::MAX,
        };
        let (cluster, _) = self.play_within(endless, watch)?;
        Ok(cluster)
    }

    /// Like [`Scenario::play`], but stops at a limit, and then also returns how far the run got.
    ///
    /// # Errors
    /// Fails like [`Scenario::cluster`].
    pub fn play_within(
        &self,
        limit: Limit,
        mut watch: impl FnMut(&Cluster, &[Event]),
    ) -> Result<(Cluster, Option<Reached>), SetupError> {
        let mut cluster = self.cluster()?;
        let mut meter = Meter::new(limit, &cluster);
        let mut events = Vec::new();
        while cluster.next_due().is_some_and(|due| due <= self.until) {
            // Check before the step, so that a run that ends exactly at the limit counts as complete.
            if let Some(reached) = meter.reached(&cluster, self.until) {
                return Ok((cluster, Some(reached)));
            }
            cluster.step(&mut events);
            watch(&cluster, &events);
            events.clear();
        }
        Ok((cluster, None))
    }
}
