//! The recording of a run's current branch, and the function that replays a branch.
//!
//! The recording holds the events, the time and event count at the end of each step, and keyframes. A *step* is one
//! command of the user or one thing that the simulator does by itself, and produces events. A *keyframe* is a copy of
//! the whole cluster, from which later states are replayed.

use litemap::LiteMap;

use crate::protocol::{Any, Protocol};
use crate::simulation::{Cluster, Event, Millis};

use super::branch::{Recorded, commands_before};
use super::keyframes::{KeyframePolicy, Keyframes};
use super::memory;
use super::position::Position;
use super::shared_list::SharedList;

/// The end of a step: its time and the event count.
#[derive(Clone, Copy, Debug)]
struct StepEnd {
    at: Millis,
    /// The total number of events after the step.
    events: u64,
}

/// Everything recorded about the current branch: its events, the end of each step, and keyframes.
#[derive(Clone, Debug)]
pub(super) struct Recording<P: Protocol = Any> {
    pub(super) events: SharedList<Event<P>>,
    pub(super) keyframes: Keyframes<P>,
    step_ends: SharedList<StepEnd>,
    /// The number of commands in the scenario's script, for the memory estimate.
    script: usize,
}

impl<P: Protocol> Recording<P> {
    pub(super) fn new(start: &Cluster<P>, script: usize, policy: KeyframePolicy) -> Self {
        let bytes = memory::of_cluster(start);
        Self {
            events: SharedList::default(),
            keyframes: Keyframes::new(start.clone(), bytes, policy),
            step_ends: SharedList::default(),
            script,
        }
    }

    /// Returns the number of recorded steps.
    pub(super) fn steps(&self) -> u64 {
        self.step_ends.len() as u64
    }

    fn step_end(&self, steps: u64) -> Option<&StepEnd> {
        self.step_ends.get(usize::try_from(steps).ok()?)
    }

    /// Returns the time of the step that follows the first `steps` steps.
    pub(super) fn time_of_next(&self, steps: u64) -> Option<Millis> {
        self.step_end(steps).map(|step_end| step_end.at)
    }

    /// Returns the number of events in the first `steps` steps.
    pub(super) fn events_at(&self, steps: u64) -> usize {
        // There are no events before the first step.
        let last = steps.checked_sub(1).and_then(|last| self.step_end(last));
        last.map_or(0, |step_end| step_end.events as usize)
    }

    /// Returns the position directly after the first `steps` steps.
    pub(super) fn after_steps(&self, steps: u64) -> Position {
        let last = steps.checked_sub(1).and_then(|last| self.step_end(last));
        let time = last.map_or(Millis(0), |step_end| step_end.at);
        Position { steps, time }
    }

    /// Returns the position at `time`, after all recorded steps of that millisecond, but no later than `end`.
    pub(super) fn at_time(&self, time: Millis, end: Position) -> Position {
        let time = time.min(end.time);
        let steps = self
            .step_ends
            .partition_point(end.steps as usize, |step_end| step_end.at <= time);
        Position {
            steps: steps as u64,
            time,
        }
    }

    /// Returns the position directly after the step that produced the event at `index`, but no later than `end`.
    pub(super) fn at_event(&self, index: usize, end: Position) -> Position {
        let steps = self
            .step_ends
            .partition_point(end.steps as usize, |step_end| {
                step_end.events <= index as u64
            });
        // Include the whole step, even if it has more events after this one: a step is never shown half done.
        self.after_steps((steps as u64 + 1).min(end.steps))
    }

    /// Records a step, given its events and the resulting cluster. Leaves `events` empty.
    pub(super) fn push(&mut self, events: &mut Vec<Event<P>>, cluster: &Cluster<P>) {
        events.drain(..).for_each(|event| self.events.push(event));
        self.step_ends.push(StepEnd {
            at: cluster.now(),
            events: self.events.len() as u64,
        });
        if self.keyframes.is_due(self.events.len()) {
            let bytes = memory::of_cluster(cluster);
            let (steps, events) = (self.steps(), self.events.len());
            self.keyframes.add(cluster, steps, events, bytes);
        }
    }

    /// Drops everything after the first `steps` steps.
    pub(super) fn truncate(&mut self, steps: u64) {
        self.events.truncate(self.events_at(steps));
        self.step_ends.truncate(steps as usize);
        self.keyframes.truncate(steps);
    }

    /// Returns the estimated size of the recording plus that of `cluster`.
    pub(super) fn bytes(&self, cluster: &Cluster<P>) -> usize {
        let processes = cluster.processes().count();
        // The lists store their items in chunks that clones of the run may share. Count those in full, because this
        // recording keeps them alive.
        let seen = &mut LiteMap::new();
        let heap_size = |event: &Event<P>| memory::of_event(event, processes);
        let events = self.events.bytes(seen, heap_size) + self.step_ends.bytes(seen, |_| 0);
        let states = self.keyframes.bytes() + memory::of_cluster(cluster);
        events + states + self.script * memory::SCRIPT_ENTRY
    }
}

/// Advances a cluster that has taken `steps` steps to the later position `to`, on the branch that has these commands.
/// Calls `each` after every step with the cluster and the step's events.
///
/// Each command is applied at its recorded step and time. The steps between commands are deterministic.
pub(super) fn replay<P: Protocol>(
    cluster: &mut Cluster<P>,
    steps: u64,
    to: Position,
    commands: &SharedList<Recorded>,
    mut each: impl FnMut(&Cluster<P>, &mut Vec<Event<P>>),
) {
    let mut events = Vec::new();
    let mut given = commands_before(commands, steps);
    for steps in steps..to.steps {
        // A step is a user command if one was recorded at this step number. Otherwise the simulator takes it.
        let due = commands.get(given).filter(|next| next.at.steps == steps);
        if let Some(Recorded { at, command, .. }) = due {
            advance_clock(cluster, at.time);
            cluster.apply(command.clone(), &mut events);
            given += 1;
        } else {
            let happened = cluster.step(&mut events);
            debug_assert!(happened, "recorded step {steps} did not happen");
        }
        each(cluster, &mut events);
        events.clear();
    }
    advance_clock(cluster, to.time);
}

/// Advances the cluster's clock to `time` without taking a step. Unless the clock already shows `time`, the caller must
/// ensure that no step is due by then.
pub(super) fn advance_clock<P: Protocol>(cluster: &mut Cluster<P>, time: Millis) {
    // If the clock already shows `time`, run nothing: steps due in this millisecond may belong after the next command.
    if cluster.now() < time {
        debug_assert!(cluster.next_due().is_none_or(|due| due > time));
        cluster.run_until(time, &mut Vec::new());
    }
}
