//! Switches screens, and returns to entries of the browser's history. `Screen::Build` is the sandbox.

use crate::scenario::{LIVE, built_in};

use super::runs::history::OPEN;
use super::{
    Action, ChallengeAction, HistoryEntry, Lessons, Mode, NarrateAction, OpenAction, Page, Runs,
    Screen, ScreenAction, TraceAction,
};

impl Page {
    /// Returns the screen to show after this action.
    pub(super) fn screen_for(&self, action: &Action) -> Screen {
        match action {
            // Built-in scenarios open as lessons. The running Multi-Paxos cluster (`LIVE`), and anything that the user
            // builds or imports, open in the sandbox.
            Action::Open(OpenAction::BuiltIn(LIVE)) => Screen::Build,
            Action::Open(OpenAction::BuiltIn(_) | OpenAction::Next(_)) => Screen::Lesson,
            Action::Open(OpenAction::Trace(TraceAction::Close)) => self.screen,
            Action::Open(
                OpenAction::Own(..)
                | OpenAction::Sandbox
                | OpenAction::Starter(_)
                | OpenAction::Blank
                | OpenAction::Servers
                | OpenAction::Script(_)
                | OpenAction::Link(_)
                | OpenAction::Files { .. }
                | OpenAction::Trace(_),
            )
            | Action::Narrate(NarrateAction::Edit(true))
            | Action::Challenge(ChallengeAction::Start(Some(_))) => Screen::Build,
            _ => self.screen,
        }
    }

    pub(super) fn reduce_screen(&mut self, action: ScreenAction) {
        match action {
            ScreenAction::Enter(screen) => self.screen = screen,
            ScreenAction::Return(entry) => self.return_to(&entry),
            ScreenAction::SuitLink { prefers_lesson } => {
                self.choose_screen_for_link(prefers_lesson)
            }
        }
        // Stop showing only what one process knows, because the control that turns that off is on the screen that was
        // left.
        self.stage.seen_as = None;
        // The front page hides the run, so pause it.
        if self.screen == Screen::Front {
            self.time.mode = Mode::Paused;
        }
    }

    /// Shows a link's run as a lesson if that is preferred, the run has notes, and it needs none of the sandbox's tools.
    pub fn choose_screen_for_link(&mut self, prefers_lesson: bool) {
        let has_other_task = self.challenge.is_some() || self.source().is_some();
        let is_own_page = self.screen == Screen::Build && self.embed.is_none();
        if prefers_lesson && is_own_page && self.shows_notes() && !has_other_task {
            self.screen = Screen::Lesson;
        }
    }

    /// Restores a history entry, as far as its run still exists.
    fn return_to(&mut self, entry: &HistoryEntry) {
        self.dialog = None;
        self.screen = match entry.screen {
            // A comparison does not survive a reload, so show the sandbox instead.
            Screen::Compare if self.comparing.shown.is_none() => Screen::Build,
            screen => screen,
        };
        self.restore_challenge(entry);
        let shown = self.run().id();
        if shown == entry.run {
            return;
        }
        if !self.switch_run(OPEN, |session| session.show(entry.run))
            && self.scenario().id != entry.scenario
            && let Some(scenario) = built_in(&entry.scenario)
        {
            // The run is gone, but its scenario is built in, so open that again.
            let is_own = self.is_own();
            self.challenge = None;
            self.stage.selected = None;
            self.begin_keeping_if(scenario, None, is_own);
        }
    }
}
