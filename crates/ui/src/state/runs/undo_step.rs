//! The entries of the page's undo and redo stacks. They cover edits that are not commands in a run.
//!
//! A *run* is a scenario plus the user's commands. Each run undoes its own commands, and Undo takes back commands and
//! edits in the reverse of the order in which they were made.

use std::sync::Arc;

use crate::base::ProcessId;
use crate::history::{Run, RunId, Session};
use crate::scenario::{Narration, Place, Scenario};

/// An edit that can be undone or redone.
#[derive(Clone)]
pub(in crate::state) struct UndoStep {
    /// The description of the edit, for the label of Undo or Redo.
    pub(in crate::state) what: String,
    /// The state to restore.
    pub(in crate::state) target: SavedState,
    /// The run that was shown after the edit.
    pub(in crate::state) shown: RunId,
    /// The number of commands that the run `shown` had at the time of the edit. Commands beyond these came after the
    /// edit, so they are undone first.
    pub(in crate::state) commands: usize,
}

/// The state that an undo step restores.
#[derive(Clone)]
pub(in crate::state) enum SavedState {
    /// Another run was shown.
    Run(RunId),
    /// A run in which nothing had happened was replaced by another one.
    Replaced(Replaced),
    /// A process of this run had another name.
    Renamed(RunId, Renaming),
    /// The processes of this run had other positions on screen.
    Placed(RunId, Vec<Place>),
    /// This run had other notes (captions).
    Narrated(RunId, Box<Option<Narration>>),
}

/// A run that was replaced: its id (`was`), the id of its replacement (`by`), and its scenario.
#[derive(Clone)]
pub(in crate::state) struct Replaced {
    pub(in crate::state) was: RunId,
    pub(in crate::state) by: RunId,
    pub(in crate::state) scenario: Arc<Scenario>,
}

impl SavedState {
    /// Returns the run that must be shown to apply the step.
    pub(in crate::state) fn run(&self) -> RunId {
        match *self {
            SavedState::Run(run)
            | SavedState::Renamed(run, _)
            | SavedState::Placed(run, _)
            | SavedState::Narrated(run, _)
            | SavedState::Replaced(Replaced { by: run, .. }) => run,
        }
    }

    /// Replaces each reference to the run `was` with `is`.
    pub(in crate::state) fn substitute(&mut self, was: RunId, is: RunId) {
        let change = |run: &mut RunId| {
            if *run == was {
                *run = is;
            }
        };
        match self {
            SavedState::Run(run)
            | SavedState::Renamed(run, _)
            | SavedState::Placed(run, _)
            | SavedState::Narrated(run, _) => change(run),
            SavedState::Replaced(Replaced { was, by, .. }) => {
                change(was);
                change(by);
            }
        }
    }
}

/// The current and the previous name of a process.
#[derive(Clone)]
pub(in crate::state) struct Renaming {
    pub(in crate::state) id: ProcessId,
    pub(in crate::state) is: Arc<str>,
    pub(in crate::state) was: Arc<str>,
}

impl UndoStep {
    /// Creates the step for an edit after which `run` is shown.
    pub(in crate::state) fn new(what: String, target: SavedState, run: &Run) -> Self {
        let (shown, commands) = (run.id(), run.commands().count());
        Self {
            what,
            target,
            shown,
            commands,
        }
    }

    /// Returns whether the step can still be applied. Its run may have been replaced, or the process renamed again.
    pub(in crate::state) fn is_possible(&self, session: &Session) -> bool {
        let Some(run) = session.get(self.target.run()) else {
            return false;
        };
        let SavedState::Renamed(_, Renaming { id, is, .. }) = &self.target else {
            return true;
        };
        let processes = &run.scenario().setup.processes;
        let named = processes.get(usize::from(id.0));
        named.is_some_and(|spec| spec.name == *is)
    }
}

/// Pops the latest step that can still be applied, discarding any later ones.
pub(in crate::state) fn pop_last_possible(
    all: &mut Vec<UndoStep>,
    session: &Session,
) -> Option<UndoStep> {
    while let Some(last) = all.pop() {
        if last.is_possible(session) {
            return Some(last);
        }
    }
    None
}
