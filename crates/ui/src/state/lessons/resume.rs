//! Leaving a lesson to experiment, and resuming it.
//!
//! A *lesson* is a built-in scenario with notes. A *step* of a lesson is one of its notes, which `Run::beats` lists. An
//! *experiment* is any change that the user makes to the lesson's run, cluster or rules. The *bookmark* holds the
//! original lesson and the step to return to.

use crate::history::RunId;

use crate::scenario::{Scenario, built_in};

use crate::state::lessons::bookmark::Bookmark;
use crate::state::{Action, CoursePosition, HistoryAction, OpenAction, Page, Tool};

/// What it means for the bookmarked lesson when an action switches to another run.
#[derive(Clone, Copy)]
pub(in crate::state) enum Departure {
    /// The new run is an experiment with the lesson, so the bookmark stays.
    Experiment,
    /// The user has gone to something else, so the bookmark is dropped.
    Navigation,
    /// A return, as by Undo, after which the bookmark stays only if the new run has the lesson's scenario id.
    Undo,
}

impl Action {
    pub(in crate::state) fn departure(&self, checked: Option<RunId>) -> Departure {
        match self {
            // Returning from a counterexample continues a lesson's experiment, but the counterexample is left behind.
            Self::History(HistoryAction::ShowRun(run)) if checked == Some(*run) => Departure::Undo,
            Self::Open(
                OpenAction::Counterexample(_) | OpenAction::Failure(_) | OpenAction::Loop(..),
            ) => Departure::Experiment,
            Self::History(HistoryAction::Undo | HistoryAction::Redo) => Departure::Undo,
            Self::Open(_)
            | Self::Challenge(_)
            | Self::History(HistoryAction::ShowRun(_))
            | Self::Screen(_) => Departure::Navigation,
            _ => Departure::Experiment,
        }
    }
}

impl Page {
    /// Sets the bookmark to the shown step of the shown lesson. Leaves it alone during an experiment.
    pub(in crate::state) fn update_bookmark(&mut self) {
        // A narration (notes that were added to the run) takes the place of the lesson's notes, so there is no lesson
        // to bookmark.
        if self.is_narrated() || self.run().has_source() {
            self.notes.bookmark = None;
            return;
        }
        if self.is_experiment() {
            return;
        }
        let session = self.session.borrow();
        let run = session.run();
        let step = run.beat_before_change().or(self.latest_note(run));
        let before = self.notes.bookmark.as_ref();
        let has_ended = before.is_some_and(|its| its.has_ended)
            || step.map(|step| step + 1) == Some(run.beats().len());
        self.notes.bookmark = (!run.beats().is_empty()).then(|| Bookmark {
            scenario: run.scenario().clone(),
            step: step.unwrap_or_default(),
            has_ended,
        });
    }

    /// Handles a switch to another run. If the new run has nothing to do with the bookmarked lesson, bookmarks the new
    /// run's own lesson, if any. A navigation also increments `visits`.
    pub(in crate::state) fn on_departure(&mut self, departure: Departure) {
        let shown = self.scenario();
        let has_left = match departure {
            Departure::Experiment => false,
            Departure::Navigation => true,
            Departure::Undo => self.lesson().is_none_or(|lesson| lesson.id != shown.id),
        };
        if has_left {
            self.checks.visits += u32::from(matches!(departure, Departure::Navigation));
            self.reset_bookmark();
        }
    }

    /// Replaces the bookmark with one for the shown run's lesson, if it has one.
    pub(in crate::state) fn reset_bookmark(&mut self) {
        let shown = self.scenario();
        // Editing a lesson's cluster drops its notes, which may now be untrue, but keeps its id. So the original lesson
        // can be found even for an edited run from a share link or a saved session.
        let lesson =
            built_in(&shown.id).filter(|its| shown.notes.is_empty() && !its.notes.is_empty());
        self.notes.bookmark = lesson.map(|lesson| Bookmark {
            scenario: lesson.into(),
            step: 0,
            has_ended: false,
        });
        self.update_bookmark();
    }

    /// Offers the bookmarked lesson's exercise, because the user has reached its last note on an earlier page.
    pub fn resume_exercise(&mut self) {
        if let Some(bookmark) = &mut self.notes.bookmark {
            bookmark.has_ended = true;
        }
        self.check_exercise();
    }

    /// Returns the experiment that a lesson suggests in its last note, once the user has reached that note.
    pub fn suggestion(&self) -> Option<String> {
        let bookmark = self.notes.bookmark.as_ref().filter(|its| its.has_ended)?;
        let lesson = &bookmark.scenario;
        CoursePosition::after(&lesson.id)?;
        Some(lesson.filled_in(&lesson.notes.last()?.text))
    }

    /// Returns whether the user has changed a lesson's run, cluster or rules.
    pub fn is_experiment(&self) -> bool {
        let run = &*self.run();
        self.notes.bookmark.as_ref().is_some_and(|its| {
            run.commands().next().is_some() || !its.is_unchanged_in(run.scenario())
        })
    }

    /// Returns the lesson that is shown, or that the experiment began with.
    pub fn lesson(&self) -> Option<&Scenario> {
        Some(&self.notes.bookmark.as_ref()?.scenario)
    }

    /// Shows the original lesson at the step that the user left, or at its last step if they have already seen that.
    /// Undo returns to the experiment.
    pub(in crate::state) fn resume_lesson(&mut self) {
        let Some(left) = self.notes.bookmark.clone() else {
            return;
        };
        let is_changed = self.is_experiment();
        (self.stage.selected, self.stage.tool) = (None, Tool::Drag);
        self.notes.auto_advances = false;
        self.begin_keeping_if(Scenario::clone(&left.scenario), None, is_changed);

        let last = self.run().beats().len().saturating_sub(1);
        self.go_to_note(if left.has_ended { last } else { left.step });
    }
}
