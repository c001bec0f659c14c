//! One line of events from the start of a run: what is known about it, and how it is played again.

use std::collections::BTreeSet;

use crate::protocol::{Any, Protocol};
use crate::simulation::{Cluster, Event, Millis};

use super::branch::{Recorded, commands_before};
use super::keyframes::{KeyframePolicy, Keyframes};
use super::log::Log;
use super::memory;
use super::position::Position;

/// How far a step went.
#[derive(Clone, Copy, Debug)]
struct Mark {
    at: Millis,
    /// How many events there were in all when it was done.
    events: u64,
}

/// The events of a line, the steps that brought them, and keyframes.
#[derive(Clone, Debug)]
pub(super) struct Line<P: Protocol = Any> {
    pub(super) events: Log<Event<P>>,
    pub(super) keyframes: Keyframes<P>,
    marks: Log<Mark>,
    /// How many commands the scenario's script has.
    script: usize,
}

impl<P: Protocol> Line<P> {
    pub(super) fn new(start: &Cluster<P>, script: usize, policy: KeyframePolicy) -> Self {
        let bytes = memory::of_cluster(start);
        Self {
            events: Log::default(),
            keyframes: Keyframes::new(start.clone(), bytes, policy),
            marks: Log::default(),
            script,
        }
    }

    /// Returns how many steps are recorded.
    pub(super) fn steps(&self) -> u64 {
        self.marks.len() as u64
    }

    fn mark(&self, steps: u64) -> Option<&Mark> {
        self.marks.get(usize::try_from(steps).ok()?)
    }

    /// Returns when the step after so many others was done.
    pub(super) fn time_of_next(&self, steps: u64) -> Option<Millis> {
        self.mark(steps).map(|mark| mark.at)
    }

    /// Returns how many events there were after so many steps.
    pub(super) fn events_at(&self, steps: u64) -> usize {
        // The mark of a step says how things were after it; before the first there were none.
        let last = steps.checked_sub(1).and_then(|last| self.mark(last));
        last.map_or(0, |mark| mark.events as usize)
    }

    /// Returns the place directly after so many steps.
    pub(super) fn stop(&self, steps: u64) -> Position {
        let last = steps.checked_sub(1).and_then(|last| self.mark(last));
        let time = last.map_or(Millis(0), |mark| mark.at);
        Position { steps, time }
    }

    /// Returns the place at this time, on the part of the line up to `end`: everything recorded of
    /// that instant has happened.
    pub(super) fn at_time(&self, time: Millis, end: Position) -> Position {
        let time = time.min(end.time);
        let steps = self
            .marks
            .partition_point(end.steps as usize, |mark| mark.at <= time);
        Position {
            steps: steps as u64,
            time,
        }
    }

    /// Returns the place directly after the step that brought this event.
    pub(super) fn at_event(&self, index: usize, end: Position) -> Position {
        let steps = self
            .marks
            .partition_point(end.steps as usize, |mark| mark.events <= index as u64);
        // One step can bring several events, and is never shown half done.
        self.stop((steps as u64 + 1).min(end.steps))
    }

    /// Records one more step, with the state that it led to; takes the events.
    pub(super) fn push(&mut self, events: &mut Vec<Event<P>>, cluster: &Cluster<P>) {
        events.drain(..).for_each(|event| self.events.push(event));
        self.marks.push(Mark {
            at: cluster.now(),
            events: self.events.len() as u64,
        });
        if self.keyframes.is_due(self.events.len()) {
            let bytes = memory::of_cluster(cluster);
            let (steps, events) = (self.steps(), self.events.len());
            self.keyframes.add(cluster, steps, events, bytes);
        }
    }

    /// Forgets all that came after so many steps.
    pub(super) fn truncate(&mut self, steps: u64) {
        self.events.truncate(self.events_at(steps));
        self.marks.truncate(steps as usize);
        self.keyframes.truncate(steps);
    }

    /// Returns the bytes of the line and of the state at the cursor.
    pub(super) fn bytes(&self, cluster: &Cluster<P>) -> usize {
        let processes = cluster.processes().count();
        // The pieces of a log may be shared with others; here each is counted, for the line keeps it
        // alive.
        let seen = &mut BTreeSet::new();
        let beside = |event: &Event<P>| memory::beside_event(event, processes);
        let events = self.events.bytes(seen, beside) + self.marks.bytes(seen, |_| 0);
        let states = self.keyframes.bytes() + memory::of_cluster(cluster);
        events + states + self.script * memory::SCHEDULED
    }
}

/// Brings a cluster from where it is, after so many steps, to a later place of the line that has
/// these commands. `each` sees the state after every step, and the events that it brought.
///
/// Nothing is decided anew: a command is given after as many steps as it was the first time and
/// when the clock shows the same, and everything between follows from the state.
pub(super) fn replay<P: Protocol>(
    cluster: &mut Cluster<P>,
    steps: u64,
    to: Position,
    commands: &Log<Recorded>,
    mut each: impl FnMut(&Cluster<P>, &mut Vec<Event<P>>),
) {
    let mut events = Vec::new();
    let mut given = commands_before(commands, steps);
    for steps in steps..to.steps {
        // A step is either a command or what happened by itself; which one is known by its number.
        let due = commands.get(given).filter(|next| next.at.steps == steps);
        if let Some(Recorded { at, command, .. }) = due {
            wait(cluster, at.time);
            cluster.apply(command.clone(), &mut events);
            given += 1;
        } else {
            let happened = cluster.step(&mut events);
            debug_assert!(happened, "recorded step {steps} did not happen");
        }
        each(cluster, &mut events);
        events.clear();
    }
    wait(cluster, to.time);
}

/// Lets the clock go on to a time before which nothing is due.
pub(super) fn wait<P: Protocol>(cluster: &mut Cluster<P>, time: Millis) {
    // Also what is due at this very instant may be meant to come only after the next command.
    if cluster.now() < time {
        debug_assert!(cluster.next_due().is_none_or(|due| due > time));
        cluster.run_until(time, &mut Vec::new());
    }
}
