//! The exercise in the last note of a built-in scenario: where the reader does it, and whether it is done.

use crate::protocol::AnyMutation;
use crate::scenario::guide::{Guide, Need, Show};
use crate::scenario::{Beat, IDS, Scenario};

use crate::state::edition::has_tools;
use crate::state::{Lessons, Page};

/// What an exercise needs beyond the lesson's own screen.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Suggestion {
    /// The sandbox's tools.
    Sandbox,
    /// The switch of this rule.
    Rule(AnyMutation),
    /// Another built-in scenario.
    Scenario(&'static str),
}

impl Suggestion {
    /// Returns the suggestion of a built-in scenario, unless the reader can follow it in place.
    pub fn of(lesson: &Scenario) -> Option<Self> {
        let rule = match &Guide::of(&lesson.id)?.needs {
            Some(Need::Sandbox) => return Some(Self::Sandbox),
            Some(Need::Scenario(id)) => {
                return IDS.iter().find(|it| *it == id).map(|id| Self::Scenario(id));
            }
            Some(Need::Rule(name)) => {
                let mut possible = lesson.setup.possible_rules().into_iter();
                possible.find(|it| it.name() == name)
            }
            // A scenario that breaks a rule lets the reader restore it.
            None => lesson.setup.rules().into_iter().find(|it| !it.is_variant()),
        };
        rule.map(Self::Rule)
    }
}

impl Page {
    /// Returns the guide to the lesson that is shown, or that the experiment began with.
    pub fn guide(&self) -> Option<&'static Guide> {
        Guide::of(&self.lesson().filter(|_| Self::HAS_COURSE)?.id)
    }

    /// Returns what the shown note points at.
    pub fn shown_by_note(&self) -> Option<&'static Show> {
        let run = &*self.run();
        let is_current =
            Self::HAS_COURSE && self.follows_notes() && !run.is_changed() && !self.is_trying();
        run.shown_by(run.beats()[self.shown_note(run).filter(|_| is_current)?].note)
    }

    /// Returns whether the reader stands at the start of the exercise.
    pub fn is_trying(&self) -> bool {
        self.notes.trying.is_some() && self.notes.trying == self.shown_note(&self.run())
    }

    /// Returns what the exercise has shown, once the reader has done it.
    pub fn exercise_result(&self) -> Option<String> {
        let (lesson, check) = (self.lesson()?, self.guide()?.check.as_ref()?);
        let is_done = self.notes.is_exercise_done;
        is_done.then(|| lesson.filled_in(&check.result))
    }

    /// Checks whether the reader has done the exercise, which scans the run's events.
    pub(in crate::state) fn check_exercise(&mut self) {
        let has_ended = self.notes.bookmark.as_ref().is_some_and(|it| it.has_ended);
        let is_met = || {
            let check = self.guide()?.check.as_ref()?;
            Some(check.is_met_by(self.run().built_in()?))
        };
        self.notes.is_exercise_done =
            has_tools() && has_ended && self.is_experiment() && is_met() == Some(true);
    }

    /// Shows the original lesson at the moment at which its exercise starts.
    pub(in crate::state) fn start_exercise(&mut self) {
        let Some(check) = self.guide().and_then(|it| it.check.as_ref()) else {
            return;
        };
        self.resume_lesson();
        let is_before = |note: &Beat| note.time <= check.from;
        let note = self.run().beats().iter().rposition(is_before);
        self.go_to_note(note.unwrap_or_default());
        self.notes.trying = note;
    }
}
