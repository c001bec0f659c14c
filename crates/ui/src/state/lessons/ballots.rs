//! Decides when the page shows the ballot table, which lists each acceptor's promises and votes by ballot.

use crate::state::features::Turn;
use crate::state::{Editing, Page, Screen};
use crate::view::address::Controls;

impl Page {
    /// Returns whether the shown run can have a ballot table. Users' programs have none, a replicated log has its own
    /// panel instead, and a comparison of two runs has no room for one.
    pub fn offers_ballots(&self) -> bool {
        Self::has_ballot_table(&self.scenario()) && self.screen != Screen::Compare
    }

    /// Returns whether the table is on. That is part of the run, so links and exports keep it.
    pub fn shows_ballots(&self) -> bool {
        self.offers_ballots() && self.run().shows_table()
    }

    pub(in crate::state) fn show_ballots(&mut self, is_on: bool) {
        if self.offers_ballots() {
            self.run_mut().show_table(is_on);
        }
    }

    /// Returns whether the table covers the stage, where the two take turns: because the reader has turned to it, or
    /// because the caption is about it and the reader has not turned away.
    pub fn are_ballots_in_front(&self) -> bool {
        let note = self.note_on_table();
        let is_turned = match self.panels.turn {
            Some(turn) if turn.visit == self.checks.visits => {
                turn.to_ballots || note.is_some() && note != turn.note
            }
            _ => note.is_some(),
        };
        self.shows_ballots() && is_turned
    }

    pub(in crate::state) fn turn_to_ballots(&mut self, to_ballots: bool) {
        self.panels.turn = Some(Turn {
            visit: self.checks.visits,
            note: self.note_on_table(),
            to_ballots,
        });
    }

    /// Returns the shown note, if it is about the table.
    fn note_on_table(&self) -> Option<usize> {
        let run = &*self.run();
        let shown = run.beats().get(self.shown_note(run)?)?;
        // In the sandbox, a note stays in view after the user has moved on from its moment.
        let is_read = if self.follows_notes() {
            self.embed != Some(Controls::None)
        } else {
            !self.notes.is_editing && shown.steps == run.cursor().steps
        };
        (is_read && !run.is_changed() && run.is_about_table(shown.note)).then_some(shown.note)
    }
}
