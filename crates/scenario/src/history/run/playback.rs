//! Navigation between a run's *stops*: the positions at which playback pauses to show a *note* (a caption). The API
//! calls a stop a [`Beat`], and the list of stops a [`Story`]. The *cursor* is the position that the user sees.
//!
//! A scenario's notes describe the run that its author saw, so they no longer apply after the user's first command. The
//! notes of a *narration* are attached to events instead of times, and stay valid.

use std::sync::Arc;

use crate::protocol::Protocol;
use crate::scenario::{Beat, Story};
use crate::simulation::Millis;

use super::{Position, Run};

/// A run that makes no progress is shown for this many milliseconds, or for four retry timeouts if that is longer.
const STALL: u64 = 2_000;

/// Returns the position of a stop, assuming that the user has not changed the run.
fn moment(beat: &Beat) -> Position {
    Position {
        steps: beat.steps,
        time: beat.time,
    }
}

impl<P: Protocol + 'static> Run<P> {
    /// Returns the stops of the run's narration or else of its scenario, and the notes that have no stop.
    ///
    /// The first call simulates the scenario up to its last note.
    pub fn story(&self) -> &Arc<Story> {
        &self.stops().story
    }

    /// Returns how far a recording is worth showing, if its last key moment is at `key_moment`. A run that has
    /// terminated at the cursor is shown whole. Any other is cut shortly after that moment or its last command.
    #[doc(hidden)]
    pub fn horizon(&self, key_moment: Millis) -> Millis {
        let end = self.end().time.max(key_moment);
        if self.cluster.next_due().is_none() {
            return end;
        }
        let commands = self.commands().map(|(at, _)| at.time);
        let script = self.scenario.script.iter().map(|(at, _)| *at);
        let last = commands.chain(script).fold(key_moment, Millis::max);
        let timeout = self.scenario.setup.retry.timeout;
        end.min(last.after(Millis(STALL.max(timeout.0.saturating_mul(4)))))
    }

    /// Returns the stops, in order.
    pub fn beats(&self) -> &[Beat] {
        &self.story().beats
    }

    /// Returns the number of events up to a stop, or `None` if the current branch is not recorded that far.
    pub fn events_before(&self, beat: &Beat) -> Option<usize> {
        (beat.steps <= self.end().steps).then(|| self.recording.events_at(beat.steps))
    }

    /// Returns the index of the last stop at or before the cursor. Returns `None` before the first stop, and once the
    /// user has changed the run.
    pub fn beat(&self) -> Option<usize> {
        let reached = |beat: &Beat| moment(beat) <= self.cursor;
        let reached = self.beats().partition_point(reached);
        reached.checked_sub(1).filter(|_| !self.is_changed())
    }

    /// If the user has changed the run, returns the index of the last stop before the first change.
    pub fn beat_before_change(&self) -> Option<usize> {
        // Up to the first change, the run is the one that the notes describe.
        let (changed, _) = self.commands().next().filter(|_| self.is_changed())?;
        let reached = |beat: &Beat| moment(beat) <= changed;
        self.beats().partition_point(reached).checked_sub(1)
    }

    /// Returns whether the cursor has reached the stop with this index, in an unchanged run.
    pub fn has_come(&self, beat: usize) -> bool {
        self.beat().is_some_and(|last| beat <= last)
    }

    /// Returns whether a user command before the cursor may have made the scenario's notes untrue. A narration follows
    /// the run's events, so it never becomes outdated.
    pub fn is_changed(&self) -> bool {
        // A scenario that was saved from a run stores that run's user commands in `asked`. They count as changes too.
        let asked = self.scenario.asked.first();
        let asked = asked.filter(|_| self.narration.is_none());
        self.is_changed_at(self.cursor)
            || asked.is_some_and(|asked| {
                let events = self.events().len() as u64;
                asked.at <= self.cursor.time && asked.after < events
            })
    }

    /// Returns whether the current branch reaches the stop with this index before the user's first command.
    #[doc(hidden)]
    pub fn leads_to_stop(&self, beat: usize) -> bool {
        let first = self.first_change();
        let is_before = |beat| first.is_none_or(|at| moment(beat) <= at);
        self.beats().get(beat).is_some_and(is_before)
    }

    /// Returns whether the user changed the current branch before this position.
    fn is_changed_at(&self, position: Position) -> bool {
        self.first_change()
            .is_some_and(|at| at.steps < position.steps)
    }

    /// Returns the position of the user's first command, after which the scenario's notes no longer apply. Returns
    /// `None` if there is no command, or if the run has a narration.
    fn first_change(&self) -> Option<Position> {
        let (at, _) = self.commands().next()?;
        self.narration.is_none().then_some(at)
    }

    /// Returns the time of the next stop, if it comes before the next step.
    pub fn next_beat(&self) -> Option<Millis> {
        let beats = self.beats();
        let next = beats.partition_point(|beat| moment(beat) <= self.cursor);
        let next = beats.get(next).filter(|_| !self.is_changed())?;
        let due = self.next_due();
        due.is_none_or(|due| next.time < due).then_some(next.time)
    }

    /// Advances toward the stop with index `beat`, but not past `time`. Takes no new step once the run's replay cost
    /// ([`Run::work`]) reaches `max_work`. Returns whether the stop was reached.
    pub fn play_to_beat(&mut self, beat: usize, time: Millis, max_work: u64) -> bool {
        let Some(to) = self.beats().get(beat).map(moment) else {
            return false;
        };
        while self.cursor.steps < to.steps && self.next_due().is_some_and(|due| due <= time) {
            if !self.step_within(max_work) {
                return false;
            }
        }
        // Run only if the clock is behind, because any other steps in the stop's millisecond come after the stop.
        let time = time.min(to.time);
        if self.cursor.time < time {
            self.run_until(time);
        }
        self.has_come(beat)
    }

    /// Moves the cursor to the stop with index `beat`, taking new steps as needed until [`Run::work`] reaches
    /// `max_work`. Returns `false` and leaves the cursor where it was if the stop cannot be reached on this branch.
    pub fn go_to_beat(&mut self, beat: usize, max_work: u64) -> bool {
        let Some(to) = self.beats().get(beat).map(moment) else {
            return false;
        };
        let was = self.cursor;
        if self.is_changed_at(to) {
            return false;
        }
        self.seek_to(to);
        let found = self.play_to_beat(beat, to.time, max_work);
        if !found {
            self.seek_to(was);
        }
        found
    }

    /// Takes the next step if it is already recorded or the run's work is below `max_work`.
    fn step_within(&mut self, max_work: u64) -> bool {
        // Repeating a recorded step adds nothing to the replay cost, so it is always allowed.
        let new = self.cursor.steps == self.end().steps;
        !(new && self.work() >= max_work) && self.step()
    }
}
