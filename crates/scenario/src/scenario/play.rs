//! Playing a scenario to its end, or until a limit is reached.

use std::fmt;

use crate::simulation::{Cluster, Event, Millis, SetupError};

use super::{Scenario, limits};

/// How much of a run there may be. A run may have no end: its limit comes before its memory does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limit {
    /// How many events, and what takes as long ([`Cluster::work`]).
    pub events: u64,
    /// How much the cluster may keep ([`Cluster::kept`]).
    pub kept: usize,
}

/// As [`limits`] says.
impl Default for Limit {
    fn default() -> Self {
        Self::of_events(limits::EVENTS)
    }
}

/// Where a run had got to when it reached a limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reached {
    /// Which limit.
    pub limit: Limit,
    /// How many events there were.
    pub events: u64,
    /// What they cost, in events.
    pub work: u64,
    /// What the cluster keeps, if that is too much. Otherwise the events are, or what they cost.
    pub kept: Option<usize>,
    /// The time.
    pub at: Millis,
    /// When more would happen.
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
    /// The usual one, but with so many events.
    pub fn of_events(events: u64) -> Self {
        let kept = limits::KEPT_STATE;
        Self { events, kept }
    }
}

/// Watches a limit while a cluster runs.
#[derive(Clone, Debug)]
pub struct Meter {
    limit: Limit,
    /// What the cluster had cost, and how many events it had, when this began.
    begun: (u64, u64),
    asked: u64,
}

impl Meter {
    /// Watches this limit from now on.
    pub fn new(limit: Limit, cluster: &Cluster) -> Self {
        let begun = (cluster.work(), cluster.recorded());
        let asked = 0;
        Self {
            limit,
            begun,
            asked,
        }
    }

    /// What is reached, if anything, and more would happen up to this time. To be asked before each
    /// step: none takes long by itself.
    pub fn reached(&mut self, cluster: &Cluster, until: Millis) -> Option<Reached> {
        let next = cluster.next_due().filter(|&due| due <= until)?;
        // To count what is kept takes a look at every process.
        let look = self.asked.is_multiple_of(256).then(|| cluster.kept());
        let kept = look.filter(|kept| *kept >= self.limit.kept);
        self.asked += 1;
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

/// Why there is no run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PlayError {
    /// The setup is unsound, which that of a scenario that was read is not.
    Setup(SetupError),
    /// It does not end within a limit.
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
    /// Plays it to its end, without a picture: until nothing is left to happen, or until its time
    /// is over. `watch` sees what each step brings, as soon as it is done.
    ///
    /// It may take for ever, for it has no limit: [`Scenario::play_within`] has one.
    ///
    /// # Errors
    /// As [`Scenario::cluster`].
    pub fn play(&self, watch: impl FnMut(&Cluster, &[Event])) -> Result<Cluster, SetupError> {
        let endless = Limit {
            events: u64::MAX,
            kept: usize::MAX,
        };
        let (cluster, _) = self.play_within(endless, watch)?;
        Ok(cluster)
    }

    /// The same up to a limit, and what was reached if it was.
    ///
    /// # Errors
    /// As [`Scenario::cluster`].
    pub fn play_within(
        &self,
        limit: Limit,
        mut watch: impl FnMut(&Cluster, &[Event]),
    ) -> Result<(Cluster, Option<Reached>), SetupError> {
        let mut cluster = self.cluster()?;
        let mut meter = Meter::new(limit, &cluster);
        let mut events = Vec::new();
        while cluster.next_due().is_some_and(|due| due <= self.until) {
            // Before the step and not after it: a run that ends at the limit has not gone beyond it.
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
