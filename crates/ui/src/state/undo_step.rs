//! The steps of undo and redo that are no commands to a cluster: where each leads back to.

use std::sync::Arc;

use crate::base::ProcessId;
use crate::history::{Run, RunId, Session};
use crate::scenario::{Narration, Place, Scenario};

/// A change of the cluster that can be taken back, or done again.
#[derive(Clone)]
pub(super) struct UndoStep {
    /// What the change was, in words.
    pub(super) what: String,
    /// How things were before it.
    pub(super) target: Target,
    /// The run that the change left on the stage.
    pub(super) shown: RunId,
    /// How many commands that run had then. It orders the change among them.
    pub(super) commands: usize,
}

/// Where a step leads.
#[derive(Clone)]
pub(super) enum Target {
    /// Another run was shown.
    Run(RunId),
    /// A run that had not begun made way for another one.
    Replaced(Replaced),
    /// A process of this run had another name.
    Renamed(RunId, Renaming),
    /// The processes of this run stood elsewhere.
    Placed(RunId, Vec<Place>),
    /// This run had other notes.
    Narrated(RunId, Box<Option<Narration>>),
}

/// A run that made way, and for which.
#[derive(Clone)]
pub(super) struct Replaced {
    pub(super) was: RunId,
    pub(super) by: RunId,
    pub(super) scenario: Arc<Scenario>,
}

impl Target {
    /// The run that it begins at.
    pub(super) fn run(&self) -> RunId {
        match *self {
            Target::Run(run)
            | Target::Renamed(run, _)
            | Target::Placed(run, _)
            | Target::Narrated(run, _)
            | Target::Replaced(Replaced { by: run, .. }) => run,
        }
    }

    /// From now on one run stands for another.
    pub(super) fn substitute(&mut self, was: RunId, is: RunId) {
        let change = |run: &mut RunId| {
            if *run == was {
                *run = is;
            }
        };
        match self {
            Target::Run(run)
            | Target::Renamed(run, _)
            | Target::Placed(run, _)
            | Target::Narrated(run, _) => change(run),
            Target::Replaced(Replaced { was, by, .. }) => {
                change(was);
                change(by);
            }
        }
    }
}

/// What a process is called, and what it was called before.
#[derive(Clone)]
pub(super) struct Renaming {
    pub(super) id: ProcessId,
    pub(super) is: Arc<str>,
    pub(super) was: Arc<str>,
}

impl UndoStep {
    /// A change that has just left this run on the stage.
    pub(super) fn new(what: String, target: Target, run: &Run) -> Self {
        let (shown, commands) = (run.id(), run.commands().count());
        Self {
            what,
            target,
            shown,
            commands,
        }
    }

    /// Whether there is a way back: the run may have made way for something else, and what was
    /// renamed may have another name by now.
    pub(super) fn is_possible(&self, session: &Session) -> bool {
        let Some(run) = session.get(self.target.run()) else {
            return false;
        };
        let Target::Renamed(_, Renaming { id, is, .. }) = &self.target else {
            return true;
        };
        let processes = &run.scenario().setup.processes;
        let named = processes.get(usize::from(id.0));
        named.is_some_and(|spec| spec.name == *is)
    }
}

/// The last of these that is possible; those after it go.
pub(super) fn last_possible(all: &mut Vec<UndoStep>, session: &Session) -> Option<UndoStep> {
    while let Some(last) = all.pop() {
        if last.is_possible(session) {
            return Some(last);
        }
    }
    None
}
