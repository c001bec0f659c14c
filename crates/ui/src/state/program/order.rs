//! Records the order in which the user has changed the code and the run, so that one Undo can serve both.

use std::hash::{DefaultHasher, Hasher};

use serde::{Deserialize, Serialize};

/// The maximum number of changes that are saved with a document.
const MAX_SAVED: usize = 200;

/// Returns a hash of a text. Another build may compute a different one.
pub fn fingerprint(text: &str) -> u32 {
    let mut hasher = DefaultHasher::new();
    hasher.write(text.as_bytes());
    hasher.finish() as u32
}

/// An Undo or Redo in the code editor's own history.
#[derive(Clone, Copy, Debug, PartialEq)]
#[allow(missing_docs)]
pub enum Rewind {
    Undo,
    Redo,
}

/// Something that the user has changed.
#[derive(Clone, Copy, Debug, PartialEq, Deserialize, Serialize)]
pub(super) enum Change {
    /// A proposal or a fault.
    Command,
    /// A change of the processes, of the run's captions, or of which run is shown.
    Setup,
    /// A series of edits, with the fingerprint of the code before it, or 0 if that is unknown.
    Code(u32),
}

impl Change {
    pub fn is_code(&self) -> bool {
        matches!(self, Self::Code(_))
    }
}

/// What was changed and what was undone, the latest last.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
pub(super) struct Order {
    pub done: Vec<Change>,
    pub undone: Vec<Change>,
}

impl Order {
    /// Records a change of the run. That clears the run's undone changes. Undone code edits can still be redone, or
    /// else their code would be lost.
    pub fn push(&mut self, change: Change) {
        self.done.push(change);
        self.undone.retain(Change::is_code);
    }

    /// Records a code edit. `step` says whether it comes from Undo or Redo.
    pub fn on_edit(&mut self, before: &str, after: &str, step: Option<Rewind>) {
        let [before, after] = [before, after].map(|it| Change::Code(fingerprint(it)));
        if step == Some(Rewind::Undo) {
            // The series of edits is fully undone once the code is back to what it was before the series.
            self.done.pop_if(|it| *it == after);
            return self.undone.push(before);
        }
        // Consecutive edits form one series.
        if !self.done.last().is_some_and(Change::is_code) {
            self.done.push(before);
        }
        match step {
            Some(_) => drop(self.undone.pop()),
            None => self.undone.clear(),
        }
    }

    /// Synchronizes with the code editor on whether there are edits to undo or redo. The two can disagree, because the
    /// editor's history is limited and is lost when the tab closes.
    pub fn match_editor(&mut self, can_undo: bool, can_redo: bool) {
        for (changes, has_edits) in [(&mut self.done, can_undo), (&mut self.undone, can_redo)] {
            changes.retain(|it| has_edits || !it.is_code());
            if has_edits && !changes.iter().any(Change::is_code) {
                changes.insert(0, Change::Code(0));
            }
        }
    }

    /// Returns the changes that can still be undone or redone after a reload.
    pub fn lasting(&self) -> Self {
        let [done, undone] = [&self.done, &self.undone].map(|all| {
            let latest = all[all.len().saturating_sub(MAX_SAVED)..].iter().copied();
            latest.filter(|it| *it != Change::Setup).collect()
        });
        Self { done, undone }
    }
}
