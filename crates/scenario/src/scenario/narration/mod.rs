//! [`Narration`]: an author's title and *notes* (captions) for a run, and the part of the run to show. Each note is
//! attached to an event instead of a time, so it follows that event when the run changes.

mod anchor;
mod json;
mod origin;

use std::sync::Arc;

use super::Subject;

pub use anchor::Anchor;
pub use origin::Origin;

/// An author's notes on a run. They replace the scenario's own notes. If the list of notes is empty, playback stops at
/// the run's most important events instead, such as proposals, chosen values and faults.
///
/// A scenario file stores this in its `narration` field, which [`Narration::parse`] reads.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Narration {
    /// A title that replaces the scenario's, unless it is empty.
    pub title: String,
    /// The notes. Notes on the same event are shown in this order.
    pub notes: Vec<EventNote>,
    /// The first event that is shown, if the author has trimmed the start of the run.
    pub start: Option<Anchor>,
    /// The last event that is shown, if the author has trimmed the end of the run.
    pub end: Option<Anchor>,
    /// Whether playback shows only the notes. Otherwise it also shows automatic captions for the events between them.
    pub notes_only: bool,
}

/// A note that is shown when its event happens.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct EventNote {
    /// The event, or `None` for the start of the run.
    pub event: Option<Anchor>,
    /// A heading, which may be empty.
    pub title: String,
    /// The body of the note, as plain text.
    pub text: String,
    /// The processes and messages that the note highlights.
    pub about: Vec<Subject>,
    /// Whether the note brings the ballot table forward, where that takes turns with the picture of the cluster.
    pub is_about_table: bool,
    /// Where the note comes from.
    #[doc(hidden)]
    pub origin: Origin,
    /// A hash of the events that had led to the note's event when it was written, if that is known.
    #[doc(hidden)]
    pub history: Option<u32>,
}

impl EventNote {
    /// Returns whether the note records where it comes from. Notes in older or handwritten files do not.
    #[doc(hidden)]
    pub fn has_origin(&self) -> bool {
        self.origin != Origin::Author || self.history.is_some()
    }

    /// Creates a note without a heading or highlights.
    pub fn new(event: Option<Anchor>, text: String) -> Self {
        Self {
            event,
            text,
            ..Self::default()
        }
    }
}

impl Narration {
    /// Updates all references to a process that has been renamed.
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
