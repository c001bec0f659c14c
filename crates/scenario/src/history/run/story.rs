//! The story of a run: which beat of its scenario belongs to the moment that is shown, and playing
//! from one beat to another.

use std::sync::Arc;

use crate::protocol::Protocol;
use crate::scenario::{Beat, Story};
use crate::simulation::Millis;

use super::{Position, Run};

/// Where the moment of a beat is on a line that nobody has changed.
fn moment(beat: &Beat) -> Position {
    Position {
        steps: beat.steps,
        time: beat.time,
    }
}

impl<P: Protocol + 'static> Run<P> {
    /// The beats of the run's narration or else of its scenario, and the notes that are left out.
    ///
    /// The first time, this plays the scenario as far as its last note.
    pub fn story(&self) -> &Arc<Story> {
        &self.stops().story
    }

    /// The beats, in their order.
    pub fn beats(&self) -> &[Beat] {
        &self.story().beats
    }

    /// How many events there are before the moment of a beat, and at it; `None` if it has never come on this line.
    pub fn events_before(&self, beat: &Beat) -> Option<usize> {
        (beat.steps <= self.end().steps).then(|| self.line.events_at(beat.steps))
    }

    /// The beat whose note belongs to the moment that is shown: of those whose moment has come, the
    /// last. None before the first, and none once somebody has changed the run.
    pub fn beat(&self) -> Option<usize> {
        let come = |beat: &Beat| moment(beat) <= self.cursor;
        let come = self.beats().partition_point(come);
        come.checked_sub(1).filter(|_| !self.is_changed())
    }

    /// Once somebody has changed the run: the last beat before that.
    pub fn beat_before_change(&self) -> Option<usize> {
        // The first change counts: up to there the run was as its author knew it.
        let (changed, _) = self.commands().next().filter(|_| self.is_changed())?;
        let come = |beat: &Beat| moment(beat) <= changed;
        self.beats().partition_point(come).checked_sub(1)
    }

    /// Whether the moment of this beat has come.
    pub fn has_come(&self, beat: usize) -> bool {
        self.beat().is_some_and(|last| beat <= last)
    }

    /// Whether somebody did something in the run up to the moment that is shown: what the
    /// scenario's notes say need not be so any more. A narration follows the run, so it is never out of date.
    pub fn is_changed(&self) -> bool {
        let asked = self.scenario.asked.first();
        let asked = asked.filter(|_| self.narration.is_none());
        self.is_changed_at(self.cursor)
            || asked.is_some_and(|asked| {
                let events = self.events().len() as u64;
                asked.at <= self.cursor.time && asked.after < events
            })
    }

    /// Whether the shown line reaches this beat before the user's first command.
    #[doc(hidden)]
    pub fn leads_to_beat(&self, beat: usize) -> bool {
        let first = self.first_change();
        let is_before = |beat| first.is_none_or(|at| moment(beat) <= at);
        self.beats().get(beat).is_some_and(is_before)
    }

    /// Whether the reader did something on the shown line before this place.
    fn is_changed_at(&self, place: Position) -> bool {
        self.first_change().is_some_and(|at| at.steps < place.steps)
    }

    /// Where the shown line leaves the run that its notes are about.
    fn first_change(&self) -> Option<Position> {
        let (at, _) = self.commands().next()?;
        self.narration.is_none().then_some(at)
    }

    /// The time of the next beat, if it comes before whatever happens next.
    pub fn next_beat(&self) -> Option<Millis> {
        let beats = self.beats();
        let next = beats.partition_point(|beat| moment(beat) <= self.cursor);
        let next = beats.get(next).filter(|_| !self.is_changed())?;
        let due = self.next_due();
        due.is_none_or(|due| next.time < due).then_some(next.time)
    }

    /// Lets time pass up to this one, but not beyond the moment of a beat, and nothing new happen
    /// once the run costs so much ([`Run::work`]). Whether the beat's moment has come.
    pub fn play_to_beat(&mut self, beat: usize, time: Millis, most: u64) -> bool {
        let Some(to) = self.beats().get(beat).map(moment) else {
            return false;
        };
        while self.cursor.steps < to.steps && self.next_due().is_some_and(|due| due <= time) {
            if !self.step_within(most) {
                return false;
            }
        }
        // What else is due at the instant of the beat comes after it.
        let time = time.min(to.time);
        if self.cursor.time < time {
            self.run_until(time);
        }
        self.has_come(beat)
    }

    /// Shows the moment of a beat. What has not happened yet is let happen, but nothing new once the
    /// run costs so much ([`Run::work`]). `false` if its moment does not come on this line: then the
    /// moment that is shown stays.
    pub fn go_to_beat(&mut self, beat: usize, most: u64) -> bool {
        let Some(to) = self.beats().get(beat).map(moment) else {
            return false;
        };
        let was = self.cursor;
        if self.is_changed_at(to) {
            return false;
        }
        self.seek_to(to);
        let found = self.play_to_beat(beat, to.time, most);
        if !found {
            self.seek_to(was);
        }
        found
    }

    /// Lets the next thing happen, if it has happened before or the run costs less than this.
    fn step_within(&mut self, most: u64) -> bool {
        // What is recorded costs nothing more to keep, however full the session is.
        let new = self.cursor.steps == self.end().steps;
        !(new && self.work() >= most) && self.step()
    }
}
