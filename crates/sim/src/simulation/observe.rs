//! The live monitor: which invariants hold, and when one first failed.
//!
//! A step costs the same however long the run is, and next to nothing beside the step itself:
//! `examples/throughput.rs` measures both. [`Cluster::unwatched`] goes without.

use crate::base::ProcessId;
use crate::protocol::{Invariant, InvariantSet, Protocol, Seen};

use super::process::All;
use super::watch::Failure;
use super::{Cluster, Event, Fact};

impl<P: Protocol> Cluster<P> {
    /// The same cluster without its monitor, for measuring raw speed: no invariant fails, because
    /// nobody looks.
    pub fn unwatched(mut self) -> Self {
        self.watch = None;
        P::unwatch(&mut self.observer);
        self
    }

    /// How much the monitor keeps in mind: Accepts that may yet be voted for, or the slots of a log.
    pub fn watched(&self) -> usize {
        P::remembered(&self.observer)
    }

    /// When this invariant first failed; `None` as long as it holds.
    pub fn failure(&self, invariant: Invariant) -> Option<Failure> {
        let watch = self.watch.as_ref()?;
        watch.failures[invariant as usize]
    }

    /// Every invariant of the protocol, and when it first failed, if it did.
    pub fn invariants(&self) -> impl Iterator<Item = (Invariant, Option<Failure>)> {
        let all = P::invariants(self.config()).iter();
        all.map(|invariant| (invariant, self.failure(invariant)))
    }

    /// A process made this step: what is chosen by it, and what it breaks.
    pub(super) fn observe(&mut self, process: ProcessId, step: &P::Step) -> Seen {
        let nodes = All(&self.processes);
        P::saw_step(
            &mut self.observer,
            &self.setup.protocol,
            &nodes,
            process,
            step,
        )
    }

    /// A crash lost what was stored.
    pub(super) fn observe_loss(&mut self, process: ProcessId, events: &mut Vec<Event<P>>) {
        let node = &self.processes[usize::from(process.0)].node;
        let seen = P::saw_loss(&mut self.observer, &self.setup.protocol, process, node);
        self.note(seen, events);
    }

    /// Records what was seen.
    pub(super) fn note(&mut self, seen: Seen, events: &mut Vec<Event<P>>) {
        // What is watched costs time too, and a run is charged for all that it costs.
        seen.looks.into_iter().for_each(|looks| self.spend(looks));
        if let Some(choice) = seen.chosen {
            let chosen = Fact::Chosen {
                slot: choice.slot,
                vote: choice.vote,
                voted_by: choice.voted_by,
                before: choice.before,
            };
            self.record(events, chosen);
        }
        // After the choice, which may be what breaks an invariant: the last event is taken for the
        // cause.
        self.report(seen.broken, events);
        for configuration in seen.configurations {
            self.announce(configuration, events);
        }
    }

    /// Says which invariants do not hold any more since the last event.
    fn report(&mut self, broken: InvariantSet, events: &mut Vec<Event<P>>) {
        if broken.is_empty() {
            return;
        }
        let failure = Failure {
            at: self.now,
            event: self.recorded.saturating_sub(1),
        };
        let Some(watch) = &mut self.watch else { return };
        // Said once: a broken invariant stays broken, and the first time is the one that explains it.
        let new = broken.without(watch.broken);
        watch.broken = watch.broken.union(new);
        for invariant in new.iter() {
            watch.failures[invariant as usize] = Some(failure);
        }
        for invariant in new.iter() {
            self.record(events, Fact::Violated { invariant });
        }
    }
}
