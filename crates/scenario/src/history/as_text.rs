//! Writes a run as a [text script](crate::scenario::text).

use crate::base::t;
use crate::scenario::text::{Compiled, Transcript};
use crate::scenario::{Authoring, EventNote, Narration, limits};
use crate::simulation::{Command, Fact};

use super::Run;

impl Run {
    /// Returns the recorded run as a text script, with its notes. If it began as one, the typed lines are kept.
    ///
    /// # Errors
    /// Returns what the run has and text cannot express, such as "clients".
    #[doc(hidden)]
    pub fn as_text(&self) -> Result<String, String> {
        if self.recorded().len() as u64 > limits::STORY_EVENTS {
            return Err(t!("text cannot express" @ "a run of this length").into());
        }
        let source = self.authoring().source;
        let title = self.authored_title().unwrap_or(&self.scenario().title);
        let mut transcript = Transcript {
            title,
            is_titled_by_author: title != self.scenario().title,
            setup: &self.scenario().setup,
            events: Vec::new(),
            proposals: Vec::new(),
            notes: self.has_notes().then(|| self.placed_notes()),
            source: source.as_deref(),
        };
        self.walk(self.end(), |command, _, events| {
            if let (Some(Command::Propose { process, value }), Some(Fact::Step { .. })) =
                (command, events.first().map(|event| &event.fact))
            {
                transcript
                    .proposals
                    .push((transcript.events.len(), *process, value.clone()));
            }
            transcript.events.extend_from_slice(events);
        });
        transcript.write()
    }

    /// Returns whether the run began as a text script, and the user has changed it by other means since.
    #[doc(hidden)]
    pub fn has_left_its_script(&self) -> bool {
        self.has_source()
            && (self.is_touched() || self.scenario().notes.is_empty())
            && self.source().is_none()
    }

    /// Returns the notes and captions of a text script that the run has moved on from, for the run as it is now.
    #[doc(hidden)]
    pub fn notes_of_text(&self) -> Option<Narration> {
        if !self.has_left_its_script() {
            return None;
        }
        let whole = self.to_its_end();
        let text = whole.as_text().ok()?;
        let mut as_written = Run::new(Compiled::of(&text).scenario.into()).ok()?;
        as_written.set_authoring(Authoring::of_script(&text));
        let mut narration = as_written.timed_notes();
        narration.notes.retain_mut(|note| {
            // The text reorders independent steps, so its history says nothing about this run.
            note.history = None;
            !note.origin.is_generated()
                || note
                    .event
                    .as_ref()
                    .is_none_or(|event| whole.events_through(event).is_some())
        });
        narration.title.clone_from(&as_written.scenario().title);
        let Some(mut own) = self.narration().cloned() else {
            return Some(narration);
        };
        // The notes that the user has edited stay as they are. Only what has happened since gets captions.
        let moment = |note: &EventNote| whole.events_through(note.event.as_ref()?);
        let last = own.notes.iter().filter_map(moment).max();
        let later = narration
            .notes
            .into_iter()
            .filter(|note| note.origin.is_generated() && moment(note) > last);
        own.notes
            .extend(later.take(limits::NOTES.saturating_sub(own.notes.len())));
        Some(own)
    }

    /// Returns the run as far as its text goes: to the last action in manual delivery, and otherwise to its end.
    #[doc(hidden)]
    pub fn to_its_end(&self) -> Self {
        match self.cluster().is_in_hand() {
            true => self.clone(),
            false => self.completed(),
        }
    }

    /// Returns the text of each written note with the number of events before it, in order. Notes without a place come
    /// last.
    fn placed_notes(&self) -> Vec<(Option<usize>, String)> {
        let notes = self
            .narration()
            .into_iter()
            .flat_map(|narration| &narration.notes);
        let notes = notes
            .zip(&self.stops().moments)
            .filter(|(note, _)| !note.origin.is_generated());
        let mut placed = Vec::from_iter(notes.map(|(note, moment)| {
            let moment = moment.filter(|moment| moment.steps <= self.end().steps);
            let colon = if note.title.trim().is_empty() {
                ""
            } else {
                ": "
            };
            let text = format!("{}{colon}{}", note.title, note.text);
            (moment.map(|moment| self.events_at(moment)), text)
        }));
        placed.retain(|(_, text)| !text.trim().is_empty());
        placed.sort_by_cached_key(|(events, _)| events.map_or(u64::MAX, |events| events as u64));
        placed
    }
}
