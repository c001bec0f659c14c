//! Passes each step to the protocol's observer, and records chosen values and violated invariants as events.
//!
//! The *observer* sees every step of every process, and so knows what is chosen. Checking a step usually costs the same
//! however long the run is, and little compared with the step itself: `examples/throughput.rs` measures both.
//! [`Cluster::unwatched`] turns the checks off.

use crate::base::ProcessId;
use crate::protocol::{Invariant, InvariantSet, Protocol, Seen};

use super::process::AllNodes;
use super::violations::Failure;
use super::{Cluster, Event, Fact};

impl<P: Protocol> Cluster<P> {
    /// Turns off the invariant checks, to measure the simulator's raw speed. No violation is reported afterward.
    pub fn unwatched(mut self) -> Self {
        self.violations = None;
        P::unwatch(&mut self.observer);
        self
    }

    /// Returns the number of entries that the observer retains: proposals that may still get votes, or log slots.
    pub fn watched(&self) -> usize {
        P::remembered(&self.observer)
    }

    /// Returns when an invariant was first violated, or `None` if it still holds.
    pub fn failure(&self, invariant: Invariant) -> Option<Failure> {
        let violations = self.violations.as_ref()?;
        violations.failures[invariant as usize]
    }

    /// Iterates over the protocol's invariants, each with its first violation, if any.
    pub fn invariants(&self) -> impl Iterator<Item = (Invariant, Option<Failure>)> {
        let all = P::invariants(self.config()).iter();
        all.map(|invariant| (invariant, self.failure(invariant)))
    }

    /// Shows a step to the observer, and returns what the step chose and violated.
    pub(super) fn observe(&mut self, process: ProcessId, step: &P::Step) -> Seen {
        let nodes = AllNodes(&self.processes);
        P::saw_step(
            &mut self.observer,
            &self.setup.protocol,
            &nodes,
            process,
            step,
        )
    }

    /// Tells the observer that a crash erased stored state, and records any violations.
    pub(super) fn observe_loss(&mut self, process: ProcessId, events: &mut Vec<Event<P>>) {
        let node = &self.processes[usize::from(process.0)].node;
        let seen = P::saw_loss(&mut self.observer, &self.setup.protocol, process, node);
        self.record_findings(seen, events);
    }

    /// Records the observer's findings as events.
    pub(super) fn record_findings(&mut self, seen: Seen, events: &mut Vec<Event<P>>) {
        // Add the observer's operations to the estimate of how long the run takes to replay.
        seen.looks.into_iter().for_each(|looks| self.charge(looks));
        if let Some(choice) = seen.chosen {
            let chosen = Fact::Chosen {
                slot: choice.slot,
                vote: choice.vote,
                voted_by: choice.voted_by,
                before: choice.before,
            };
            self.record(events, chosen);
        }
        // Record violations after the choice. The latest event counts as the cause of a violation, and the choice may
        // be that cause.
        self.record_violations(seen.broken, events);
        for configuration in seen.configurations {
            self.announce(configuration, events);
        }
    }

    /// Records the invariants that the latest event violated for the first time.
    fn record_violations(&mut self, broken: InvariantSet, events: &mut Vec<Event<P>>) {
        if broken.is_empty() {
            return;
        }
        let failure = Failure {
            at: self.now,
            event: self.recorded.saturating_sub(1),
        };
        let Some(violations) = &mut self.violations else {
            return;
        };
        // Report only the first violation of each invariant, because that is the one that explains the failure.
        let new = broken.without(violations.broken);
        violations.broken = violations.broken.union(new);
        for invariant in new.iter() {
            violations.failures[invariant as usize] = Some(failure);
        }
        for invariant in new.iter() {
            self.record(events, Fact::Violated { invariant });
        }
    }
}
