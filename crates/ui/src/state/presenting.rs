//! Showing the page to a hall.

use crate::scenario::{Narration, built_in};

use super::full::{is_full, room};
use super::{Page, Screen};

impl Page {
    /// Whether the page tells a story to a hall, in which nothing is opened or moved by hand.
    pub(super) fn present(&mut self, presents: bool) {
        // The browser says that the whole screen was left, also to whoever has left it by a key.
        if self.teaching.presents == presents {
            return;
        }
        self.teaching.presents = presents;
        self.teaching.is_blank = false;
        self.stage.selected = None;
        self.dialog = None;
        let id = self.scenario().id.clone();
        let is_own = presents && self.narrate_presentation();
        if !presents && self.narration() == Some(Narration::default()) && !self.notes.is_editing {
            self.set_narration(None);
        }
        // Whoever leaves is where the same story is told to one reader.
        if presents && (self.screen == Screen::Front || !is_own && built_in(&id).is_some()) {
            self.screen = Screen::Lesson;
        }
        if !self.teaching.asks() {
            self.teaching.asked = None;
        }
    }

    /// Rewinds the user's own run to be presented. Returns `false` for a lesson.
    pub(super) fn narrate_presentation(&mut self) -> bool {
        let is_own = self.narrate_itself();
        if is_own {
            self.go_to_start();
        }
        is_own
    }

    /// Goes to the moment at which a value is chosen, and lets happen what has not happened until then.
    pub(super) fn show_choice(&mut self) {
        self.teaching.asked = None;
        self.notes.shown = None;
        let found = {
            let mut session = self.session.borrow_mut();
            let room = room(&session);
            let run = session.run_mut();
            let was = run.cursor();
            while Self::is_decided(run) && run.step_back() {}
            let until = run.scenario().until;
            while !Self::is_decided(run)
                && run.next_due().is_some_and(|due| due <= until)
                && !is_full(run, room)
                && run.step()
            {}
            let found = Self::is_decided(run);
            if !found {
                run.seek_to(was);
            }
            found
        };
        self.pause();
        if !found {
            self.notify("Nothing is chosen in this run.".into(), false);
        }
    }
}
