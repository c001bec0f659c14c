//! Remembers where the user left a lesson, so that it can be resumed after an experiment.

use std::sync::Arc;

use crate::scenario::Scenario;

/// A lesson as its author wrote it, and the step that the user last saw of it.
#[derive(Clone)]
pub(super) struct Bookmark {
    pub(super) scenario: Arc<Scenario>,
    pub(super) step: usize,
    /// Whether the user has reached the last step, which suggests an experiment.
    pub(super) has_ended: bool,
}

impl Bookmark {
    /// Returns whether `other` is the bookmarked lesson. Moving processes is not an experiment, so places do not count.
    pub(super) fn is_of(&self, other: &Scenario) -> bool {
        let own = &*self.scenario;
        std::ptr::eq(own, other)
            || (&own.setup, &own.script, &own.notes) == (&other.setup, &other.script, &other.notes)
    }
}
