//! Everything that the page shows, as one value.
//!
//! A *run* is a scenario plus the user's commands. The *stage* is the picture of the cluster. A *note* is a text
//! attached to a moment of a run. A *lesson* is a built-in scenario with notes. A *narration* is a set of notes that
//! was added to a run, by a user or automatically. An *embed* is this page inside a frame of another site, the *host
//! page*. *Compare* is the screen that shows two runs side by side.

use std::cell::{Cell, Ref, RefCell, RefMut};
use std::rc::Rc;
use std::sync::Arc;

use crate::simulation::Millis;

use crate::base::ProcessId;
use crate::compare::Comparison;
use crate::goals::StartedGoal;
use crate::history::{Run, Session};
use crate::scenario::{About, Scenario};
use crate::view::address::{Controls, Wanted};
use crate::view::pace::pace;

use super::features::{
    Checks, EditHistory, Feedback, Imports, Notes, Panels, SandboxState, StageState, Time,
};
use super::playback::forecast::Forecast;
use super::{
    Build, Dialog, DialogAction, Editing, ManualDelivery, Mode, ReadingPause, Runs, Screen, Tab,
    Teaching,
};

/// See [`Page::calm_revision`].
#[derive(Clone, Copy, PartialEq)]
pub struct CalmRevision {
    /// The page's revision, unless it is playing.
    paused: Option<u32>,
    user_actions: u32,
    branches: usize,
    has_chaos: bool,
    is_at_start: bool,
}

/// Everything that the page shows.
///
/// Clones share the session, because a run may hold very many events. Only the reducer changes the session, and it
/// increments `revision` when it does.
#[derive(Clone)]
pub struct Page {
    /// All runs, one of which is shown.
    pub session: Rc<RefCell<Session>>,
    /// Incremented on every change to the page, including its session.
    pub revision: u32,
    /// Counts the actions that did not come from the clock.
    pub user_actions: u32,
    /// Incremented by every action that may have changed the session.
    pub edits: u32,
    /// The shown screen.
    pub screen: Screen,
    /// The open dialog.
    pub dialog: Option<Dialog>,
    /// The state of quiz mode and presentation mode.
    pub teaching: Teaching,
    /// The active challenge.
    pub challenge: Option<Rc<StartedGoal>>,
    /// The controls to show, if this page is an embed.
    pub embed: Option<Controls>,
    /// The run that an embed has opened, if it has commands of its author. Restart returns to it.
    pub authored: Option<Rc<Run>>,
    /// Why an embed has nothing to show. The text is empty while the embed waits for a scenario.
    pub unavailable: Option<Rc<str>>,
    /// The state of playback.
    pub time: Time,
    /// The selection, tool and viewport of the stage.
    pub stage: StageState,
    /// Which panels are open.
    pub panels: Panels,
    /// What the sandbox remembers besides its runs.
    pub sandbox: SandboxState,
    /// The user's position among the notes of a lesson or narration.
    pub notes: Notes,
    /// The state of Compare.
    pub comparing: Comparing,
    /// The runs that the model checker has opened.
    pub checks: Checks,
    /// The undo history for changes other than a run's commands.
    pub history: EditHistory,
    /// The files and traces that the user has imported.
    pub imports: Imports,
    /// Notices and screen reader announcements.
    pub feedback: Feedback,
    /// The code editor, with the user's program and its checks.
    pub editor: <Self as Build>::Editor,
    /// The tools that only this build has.
    pub tools: <Self as Build>::Tools,
}

/// The state of Compare.
#[derive(Clone, Default)]
pub struct Comparing {
    /// The latest comparison. It stays after Compare is closed, so that the browser's history can return to it.
    pub(super) shown: Option<Rc<SideBySide>>,
    /// On the page of one side: the items that differ from the other side.
    pub(super) differing: Option<Rc<[About]>>,
}

/// A comparison as the page shows it: two runs side by side, at the same virtual time.
pub struct SideBySide {
    /// The two runs, and where they diverge.
    pub comparison: Rc<Comparison>,
    /// A page for each side, with its own session.
    pub pages: [Page; 2],
    /// The time that both show, in virtual milliseconds.
    pub instant: Rc<Cell<f64>>,
    /// The virtual time of the next event on either side.
    pub next: f64,
    /// When playback pauses next for a caption. Only comparisons of two example programs have captions.
    pub(super) pause: Option<f64>,
    /// Virtual milliseconds per real millisecond, until the next event.
    pub pace: f64,
    /// The screen from which Compare was opened.
    pub(super) from: Screen,
}

/// The part of a `Page` that describes playback. Components that need nothing else take this, so that they do not
/// render again when only the selection, the panels or the zoom change.
#[derive(Clone)]
pub struct Playback {
    /// All runs, one of which is shown.
    pub session: Rc<RefCell<Session>>,
    /// The displayed time, in virtual milliseconds.
    pub instant: Rc<Cell<f64>>,
    /// The playback mode.
    pub mode: Mode,
    /// Whether the future must be hidden, because a quiz question is about it.
    pub hides_future: bool,
    /// The start and end of the cycle, if the shown run is a livelock.
    pub cycle: Option<(Millis, Millis)>,
    /// A number that changes whenever the run does.
    pub edits: u32,
}

impl PartialEq for Playback {
    fn eq(&self, other: &Self) -> bool {
        (self.edits, self.mode) == (other.edits, other.mode)
            && Rc::ptr_eq(&self.session, &other.session)
    }
}

// Every change increments the revision, so nothing else has to be compared.
impl PartialEq for Page {
    fn eq(&self, other: &Self) -> bool {
        self.revision == other.revision && Rc::ptr_eq(&self.session, &other.session)
    }
}

impl Page {
    /// Creates a paused page with the settings that the URL requests (`wanted`).
    pub(super) fn new(wanted: &Wanted, reduced_motion: fn() -> bool) -> Self {
        let session = Session::from_run(Self::first_run(wanted));
        let mut page = Self {
            session: Rc::new(RefCell::new(session)),
            revision: 0,
            user_actions: 0,
            edits: 0,
            screen: Screen::Build,
            dialog: None,
            time: Time::new(wanted.speed, reduced_motion),
            comparing: Comparing::default(),
            teaching: Teaching {
                quiz_choice: wanted.asks,
                presents: wanted.presents && wanted.embed.is_none(),
                ..Teaching::default()
            },
            challenge: None,
            stage: StageState::default(),
            panels: Panels::default(),
            sandbox: SandboxState::default(),
            notes: Notes::default(),
            checks: Checks::default(),
            history: EditHistory::default(),
            imports: Imports::default(),
            feedback: Feedback::default(),
            editor: Default::default(),
            tools: Default::default(),
            embed: wanted.embed,
            authored: None,
            unavailable: None,
        };
        if wanted.embed.is_some() {
            // Show the error for an unknown scenario, or an empty text if the host page is going to send the scenario.
            let missing = wanted.missing.clone().map(Rc::from);
            page.unavailable = missing.or(wanted.awaited.then(Rc::default));
        }
        page
    }

    /// Updates what the clock reads between actions: the pace, and the time of the next note.
    pub(super) fn update_clock(&self) {
        let run = &*self.run();
        let next = match self.time.mode {
            // Rewinding has set its own pace.
            Mode::Rewinding => self.note_ahead(run).map(|timed_note| timed_note.time),
            _ => {
                // With nothing in flight, speed up so that the next random fault comes within a second.
                let fault = self
                    .next_fault(run)
                    .filter(|_| run.cluster().count_under_way() == 0);
                let wait = fault.map_or(0, |at| at.since(run.cluster().now()).0);
                // A one-click experiment, such as crashing the leader, sets a minimum pace, so that it reaches its
                // result in a few seconds.
                let least = self.experiment_pace(run).unwrap_or(0.0);
                let usual = pace(run).max(least).max(wait as f64 / 1_000.0);
                let is_playing = self.time.mode == Mode::Playing;
                let pause = is_playing.then(|| self.reading_pause(run)).flatten();
                self.time.reading_pause.set(pause);
                let most = pause.map_or(f64::INFINITY, ReadingPause::pace);
                self.time.pace.set(usual.min(most));
                run.next_beat()
            }
        };
        self.time
            .next_note_at
            .set(next.map_or(f64::INFINITY, |at| at.0 as f64));
    }

    /// Returns the playback mode for the clock. Playback pauses while a dialog is open, so that the user shares, saves
    /// or embeds the moment that was on screen.
    pub fn clock_mode(&self) -> Mode {
        match self.dialog {
            Some(_) => Mode::Paused,
            None => self.time.mode,
        }
    }

    /// Returns the page with a dialog opened or closed. This does not count as an edit of the session.
    pub fn with_dialog(self: Rc<Self>, action: DialogAction) -> Rc<Self> {
        let mut page = Page::clone(&self);
        page.revision += 1;
        page.reduce_dialog(action);
        page.time.latest_mode.set(page.clock_mode());
        page.into()
    }

    pub(super) fn reduce_dialog(&mut self, action: DialogAction) {
        match action {
            DialogAction::Open(dialog) => self.dialog = Some(dialog),
            DialogAction::Close(dialog) if self.dialog == Some(dialog) => self.dialog = None,
            DialogAction::Close(_) => {}
        }
    }

    /// Returns the playback part of the page. It compares equal across actions that change only the view.
    pub fn playback(&self) -> Playback {
        Playback {
            session: self.session.clone(),
            instant: self.time.instant.clone(),
            mode: self.time.mode,
            hides_future: self.teaching.hides_future(),
            cycle: self.shown_cycle(),
            edits: self.edits,
        }
    }

    /// Returns the start and end of the cycle, if the shown run is a livelock.
    pub fn shown_cycle(&self) -> Option<(Millis, Millis)> {
        let (run, cycle) = self.checks.cycle?;
        (self.run().id() == run).then_some(cycle)
    }

    /// Returns the open tab of this screen's panel.
    pub fn tab(&self) -> Option<Tab> {
        if self.is_lesson_screen() {
            self.panels.lesson_tab
        } else {
            self.panels.tab
        }
    }

    pub(super) fn set_tab(&mut self, tab: Option<Tab>) {
        (self.panels.check_requests, self.panels.seeks_failure) = (0, false);
        if self.is_lesson_screen() {
            self.panels.lesson_tab = tab;
        } else {
            self.panels.tab = tab;
        }
    }

    /// Returns whether the full page shows a lesson, with fewer controls than the sandbox.
    pub fn is_lesson_screen(&self) -> bool {
        self.screen != Screen::Build && self.embed.is_none()
    }

    /// Returns a value that changes with every action of the user's, but not with the events of playback after the first.
    pub fn calm_revision(&self) -> CalmRevision {
        let is_playing = self.time.mode.is_playing() && self.dialog.is_none();
        let run = &*self.run();
        CalmRevision {
            paused: (!is_playing).then_some(self.revision),
            user_actions: self.user_actions,
            branches: run.branches().len(),
            has_chaos: self.has_chaos(run),
            is_at_start: run.cursor().steps == 0,
        }
    }

    /// Returns the forecast of the whole shown branch, for the time slider.
    pub fn forecast(&self) -> Rc<Forecast> {
        let cache = &self.time.forecast;
        let forecast = || cache.of(&self.run(), Self::FORECASTS_MANUAL_DELIVERY);
        self.without_waiting(forecast).0
    }

    /// Returns the process whose knowledge the stage shows of this run, or `None` if it shows everything.
    pub fn seen_as(&self, run: &Run) -> Option<ProcessId> {
        let (chosen_in, id) = self.stage.seen_as.filter(|_| super::edition::has_tools())?;
        // In another run, the same id may mean another process.
        let is_there = chosen_in == run.id() && run.cluster().process(id).is_some();
        is_there.then_some(id)
    }

    /// Returns the id of the active challenge, or an empty string.
    pub fn challenge_id(&self) -> &'static str {
        self.challenge.as_ref().map_or("", |it| it.goal.id)
    }

    /// Borrows the shown run.
    pub fn run(&self) -> Ref<'_, Run> {
        Ref::map(self.session.borrow(), Session::run)
    }

    /// Borrows the shown run to change it.
    pub(super) fn run_mut(&mut self) -> RefMut<'_, Run> {
        RefMut::map(self.session.borrow_mut(), Session::run_mut)
    }

    /// Returns the shown run's scenario, with its processes at their current places.
    pub fn scenario(&self) -> Arc<Scenario> {
        self.run().scenario().clone()
    }
}
