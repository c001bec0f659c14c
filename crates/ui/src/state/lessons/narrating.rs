//! Edits a run's narration, which is the notes that a user writes on it, and prepares a run for narrated playback.
//!
//! A note is attached to an event. A run's `stops` are the moments of its notes, and the start and end to which the
//! author has trimmed it. An *embed* is this page inside a frame of another site, the *host page*.

use crate::base::t;
use crate::history::Run;
use crate::scenario::{Authoring, EventNote, Narration, Subject, limits};

use crate::state::runs::undo_step::SavedState;
use crate::state::{Mode, NarrateAction, Page};

impl NarrateAction {
    /// Returns the index of the note that the action changes.
    fn edited_note(&self) -> Option<usize> {
        match *self {
            Self::SetText(index, _)
            | Self::SetHeading(index, _)
            | Self::Point(index, _)
            | Self::PointAtTable(index)
            | Self::Move(index) => Some(index),
            _ => None,
        }
    }

    /// Returns whether the action comes from typing in a text field.
    fn is_typing(&self) -> bool {
        matches!(
            self,
            Self::SetText(..) | Self::SetHeading(..) | Self::SetTitle(_)
        )
    }
}

/// Changes what a note points at, and returns the label for Undo.
fn point(note: &mut EventNote, subject: Option<Subject>, is_about_table: bool) -> String {
    (note.about, note.is_about_table) = (Vec::from_iter(subject), is_about_table);
    t!("undo" @ "point a note").into()
}

impl Page {
    /// Returns whether the run has a narration, from an author's notes or from its key events, as opposed to a lesson's
    /// notes.
    pub fn is_narrated(&self) -> bool {
        self.run().narration().is_some()
    }

    /// Returns the narration of the shown run.
    pub fn narration(&self) -> Option<Narration> {
        self.run().narration().cloned()
    }

    pub(in crate::state) fn set_narration(&mut self, narration: Option<Narration>) {
        self.set_authoring(Authoring {
            narration,
            ..Authoring::default()
        });
    }

    pub(in crate::state) fn set_authoring(&mut self, authoring: Authoring) {
        self.run_mut().set_authoring(authoring);
        (self.notes.shown, self.notes.next_stop) = (None, None);
    }

    pub(in crate::state) fn reduce_narrate(&mut self, action: NarrateAction) {
        if let NarrateAction::Edit(is_open) = action {
            self.notes.is_editing = is_open;
            if !is_open {
                return;
            }
        }
        self.time.mode = Mode::Paused;
        if let NarrateAction::PointAtTable(_) = action {
            self.show_ballots(true);
        }
        let (mut narration, here) = (self.run().editable_narration(), self.run().note_here());
        if self.rejects(&action, narration.notes.len(), &here) {
            return;
        }
        let (is_typing, edited) = (action.is_typing(), action.edited_note());
        if let Some(what) = self.edit_narration(&mut narration, action, here) {
            if let Some(index) = edited {
                self.run().claim_note(&mut narration.notes[index]);
            }
            self.commit_narration(what, narration, is_typing);
        }
    }

    /// Returns whether an edit must be ignored, and shows a notice if the user should know why. The narration has
    /// `count` notes, and `here` is a new note on the latest event.
    fn rejects(&mut self, action: &NarrateAction, count: usize, here: &EventNote) -> bool {
        let now = self.run().cursor().steps;
        let is_past_end = self.run().stops().end.is_some_and(|end| end.steps <= now);
        let is_before_start = self.run().stops().start.is_some_and(|it| now <= it.steps);
        match action {
            NarrateAction::Add if count >= limits::NOTES => {
                self.warn(t!("A run can have {limit} notes.", limit = limits::NOTES));
            }
            NarrateAction::SetText(_, text) if self.refuses(text, limits::TEXT) => {}
            NarrateAction::SetHeading(_, text) | NarrateAction::SetTitle(text)
                if self.refuses(text, limits::TITLE) => {}
            NarrateAction::Delete(index) if *index >= count => {}
            _ if action.edited_note() >= Some(count) => {}
            NarrateAction::TrimStart(true) if is_past_end => {
                self.notify(t!("The start must come before the end.").into());
            }
            NarrateAction::TrimEnd(true) if is_before_start || here.event.is_none() => {
                self.notify(t!("The end must come after the start.").into());
            }
            _ => return false,
        }
        true
    }

    /// Applies an action to `narration`, and returns its label for Undo, or `None` if it is not an edit.
    fn edit_narration(
        &mut self,
        narration: &mut Narration,
        action: NarrateAction,
        here: EventNote,
    ) -> Option<String> {
        let notes = &mut narration.notes;
        // Before the user's first edit, the note that a lesson or a counterexample already has at this moment, if any.
        let inherited = notes.iter().position(|note| note.event == here.event);
        // A note that the user has typed in a script is not inherited, because typing would replace it.
        let has_source = self.run().has_source();
        let is_inherited = |&index: &usize| match has_source {
            true => notes[index].origin.is_generated(),
            false => !self.is_narrated(),
        };
        let inherited = inherited.filter(is_inherited);
        let what = match action {
            NarrateAction::Edit(_) => t!("undo" @ "start narrating").into(),
            // Select the note that is already here, instead of adding a second one.
            NarrateAction::Add if inherited.is_some() => {
                (self.notes.is_editing, self.notes.selected) = (true, inherited);
                t!("undo" @ "start narrating").into()
            }
            NarrateAction::Add => {
                (self.notes.is_editing, self.notes.selected) = (true, Some(notes.len()));
                notes.push(here);
                t!("undo" @ "add a note").into()
            }
            NarrateAction::Select(index) => {
                self.notes.selected = Some(index);
                let moment = self.run().stops().moments.get(index).copied().flatten();
                self.seek_with(|run| moment.into_iter().for_each(|it| run.play_to(it)));
                return None;
            }
            NarrateAction::SetText(index, text) => {
                notes[index].text = text;
                t!("undo" @ "edit note {number}", number = index + 1)
            }
            NarrateAction::SetHeading(index, text) => {
                notes[index].title = text;
                t!("undo" @ "edit the heading of note {number}", number = index + 1)
            }
            NarrateAction::Point(index, subject) => point(&mut notes[index], subject, false),
            NarrateAction::PointAtTable(index) => point(&mut notes[index], None, true),
            NarrateAction::Move(index) => {
                notes[index].event = here.event;
                t!("undo" @ "move a note").into()
            }
            NarrateAction::Delete(index) => {
                notes.remove(index);
                self.notes.selected = None;
                t!("undo" @ "delete a note").into()
            }
            NarrateAction::SetTitle(title) => {
                narration.title = title;
                t!("undo" @ "edit the title").into()
            }
            NarrateAction::SetCommentary(is_on) => {
                narration.notes_only = !is_on;
                t!("undo" @ "switch the commentary").into()
            }
            NarrateAction::TrimStart(trims) => {
                narration.start = here.event.filter(|_| trims);
                t!("undo" @ "change the start").into()
            }
            NarrateAction::TrimEnd(trims) => {
                narration.end = here.event.filter(|_| trims);
                t!("undo" @ "change the end").into()
            }
        };
        Some(what)
    }

    /// Returns whether a text exceeds the limit of the file format. If so, also shows a notice.
    fn refuses(&mut self, text: &str, limit: usize) -> bool {
        let length = text.chars().count();
        if length > limit {
            let why = t!("That text has {length} characters, but the limit is {limit}.");
            self.warn(why);
        }
        length > limit
    }

    /// Makes an edit the next thing to undo. Continued typing in one field is a single edit.
    fn commit_narration(&mut self, what: String, narration: Narration, is_typing: bool) {
        let before = self.narration();
        if before.as_ref() == Some(&narration) {
            return;
        }
        let continues = is_typing && self.undoable().as_ref() == Some(&what);
        self.set_narration(Some(narration));
        if continues {
            return self.history.redo_stack.clear();
        }
        let run = self.run().id();
        self.record_edit(what, SavedState::Narrated(run, before.into()));
    }

    /// Gives a run without notes an automatic narration of its key events, if it has any. Returns whether the run now
    /// has a narration.
    pub(in crate::state) fn narrate_itself(&mut self) -> bool {
        let mut run = self.run_mut();
        if run.narrate_itself() && run.beats().is_empty() {
            run.set_narration(None);
        }
        run.narration().is_some()
    }

    /// Seeks to the start of the narration, which the author may have trimmed.
    pub(in crate::state) fn go_to_start(&mut self) {
        self.notes.shown = None;
        self.seek_with(|run| run.play_to(run.stops().start.unwrap_or_default()));
    }

    /// Returns whether the reader of an embed has done anything beyond what its author did.
    pub fn is_changed_by_reader(&self, run: &Run) -> bool {
        let extent = |run: &Run| (run.branches().len(), run.commands().count());
        run.is_touched() && self.authored.as_deref().map(extent) != Some(extent(run))
    }
}
