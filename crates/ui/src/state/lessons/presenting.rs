//! Presentation mode, which shows an audience only the cluster and the notes (captions) that explain its run.
//!
//! A lesson has its own notes. Any other run is given a *narration*, which describes its key events automatically.

use crate::base::t;
use crate::scenario::{Narration, built_in};

use crate::state::runs::capacity::{is_full, room};
use crate::state::{Page, Runs, Screen};

impl Page {
    /// Enters or leaves presentation mode.
    pub(in crate::state) fn present(&mut self, presents: bool) {
        // Ignore a repeated request: after a key has ended the presentation, the browser also reports that full screen
        // was left.
        if self.teaching.presents == presents {
            return;
        }
        self.teaching.presents = presents;
        self.teaching.is_blank = false;
        self.stage.selected = None;
        self.dialog = None;
        let id = self.scenario().id.clone();
        let is_own = presents && self.narrate_presentation();
        // Remove the automatic narration that the presentation added.
        if !presents && self.narration() == Some(Narration::default()) && !self.notes.is_editing {
            self.set_narration(None);
        }
        // Switch to the lesson screen, so that leaving the presentation shows the same lesson.
        if presents && (self.screen == Screen::Front || !is_own && built_in(&id).is_some()) {
            self.screen = Screen::Lesson;
        }
        if !self.is_quiz_on() {
            self.teaching.asked = None;
        }
    }

    /// Narrates and rewinds the user's own run for a presentation. Returns `false` if the run gets no narration, as for
    /// a lesson.
    pub(in crate::state) fn narrate_presentation(&mut self) -> bool {
        let is_own = self.narrate_itself();
        if is_own {
            self.go_to_start();
        }
        is_own
    }

    /// Seeks to the moment at which a value is chosen, simulating further if necessary.
    pub(in crate::state) fn show_choice(&mut self) {
        self.teaching.asked = None;
        self.notes.shown = None;
        let room = room(&self.session.borrow());
        let mut run = self.run_mut();
        let was = run.cursor();
        // Step back until no value is chosen, and then forward to the step that chooses one.
        while Self::is_decided(&run) && run.step_back() {}
        let until = run.scenario().until;
        while !Self::is_decided(&run)
            && run.next_due().is_some_and(|due| due <= until)
            && !is_full(&run, room)
            && run.step()
        {}
        let found = Self::is_decided(&run);
        if !found {
            run.seek_to(was);
        }
        drop(run);
        self.pause();
        if !found {
            self.notify(t!("Nothing is chosen in this run.").into());
        }
    }
}
