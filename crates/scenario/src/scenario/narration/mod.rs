//! What an author says about a run: notes that stay with their events, a title, and the part that is shown.

mod anchor;
mod json;

use std::sync::Arc;

use super::Subject;

pub use anchor::Anchor;

/// An author's notes on a run. They replace the scenario's timed notes. Without any, the run's key events narrate it.
///
/// A scenario file has it in its `narration` field, which [`Narration::parse`] reads.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Narration {
    /// Replaces the scenario's title, unless it is empty.
    pub title: String,
    /// The notes. Those of one event are read in this order.
    pub notes: Vec<EventNote>,
    /// The first event that is shown, if the start is trimmed.
    pub start: Option<Anchor>,
    /// The last event that is shown, if the end is trimmed.
    pub end: Option<Anchor>,
    /// Whether an export shows only the notes. Otherwise the run narrates itself between them.
    pub notes_only: bool,
}

/// A note that is read when its event happens.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct EventNote {
    /// The event, or `None` for the start of the run.
    pub event: Option<Anchor>,
    /// A heading, which may be empty.
    pub title: String,
    /// Plain text.
    pub text: String,
    /// The processes and messages that it points at.
    pub about: Vec<Subject>,
}

impl EventNote {
    /// A note without a heading that points at nothing.
    pub fn new(event: Option<Anchor>, text: String) -> Self {
        Self {
            event,
            text,
            ..Self::default()
        }
    }
}

impl Narration {
    /// Follows a process that is renamed.
    pub(crate) fn rename(&mut self, old: &str, new: &str) {
        let rename = |name: &mut Arc<str>| {
            if **name == *old {
                *name = new.into();
            }
        };
        let subjects = self.notes.iter_mut().flat_map(|note| &mut note.about);
        for subject in subjects {
            match subject {
                Subject::Process(name) => rename(name),
                Subject::Message { from, to, .. } => [from, to].into_iter().for_each(rename),
            }
        }
        let events = self.notes.iter_mut().map(|note| &mut note.event);
        for anchor in events.chain([&mut self.start, &mut self.end]).flatten() {
            anchor.rename(old, new);
        }
    }
}
