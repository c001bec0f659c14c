//! Remembers where the user left a lesson, so that they can return to it after experimenting with its cluster.
//!
//! A lesson is a built-in scenario with notes, which the user reads one step (one note) at a time.

use std::sync::Arc;

use crate::scenario::Scenario;

/// A lesson as its author wrote it, and the step that the user last saw of it.
#[derive(Clone)]
pub(in crate::state) struct Bookmark {
    pub(in crate::state) scenario: Arc<Scenario>,
    /// The index of the note that the user saw last.
    pub(in crate::state) step: usize,
    /// Whether the user has reached the last note, which suggests an experiment.
    pub(in crate::state) has_ended: bool,
}

impl Bookmark {
    /// Returns whether `other` is the bookmarked lesson, unchanged. The processes' positions on screen are ignored.
    pub(in crate::state) fn is_unchanged_in(&self, other: &Scenario) -> bool {
        let bookmarked = &*self.scenario;
        std::ptr::eq(bookmarked, other)
            || (&bookmarked.setup, &bookmarked.script, &bookmarked.notes)
                == (&other.setup, &other.script, &other.notes)
    }
}
