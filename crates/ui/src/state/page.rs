//! Everything that the page shows, as one value.

use std::cell::{Cell, RefCell};
use std::ops::Range;
use std::rc::Rc;
use std::sync::Arc;

use crate::simulation::Millis;

use crate::base::ProcessId;
use crate::compare::Comparison;
use crate::goals::StartedGoal;
use crate::history::{Run, RunId, Session};
use crate::protocol::AnyMutation;
use crate::scenario::{About, Scenario};
use crate::view::acts::HeldBack;
use crate::view::address::{Controls, Wanted};
use crate::view::frame::View;
use crate::view::pace::pace;

use super::bookmark::Bookmark;
use super::outlook::{Outlook, OutlookCache};
use super::undo_step::UndoStep;
use super::{
    Brought, Dialog, DialogAction, Mode, Notice, OwnLog, Screen, Tab, Teaching, Thing, Tool,
};

/// Values that are typed but not proposed yet, by process name.
pub(super) type Drafts = Vec<(Arc<str>, String)>;

/// Everything that the page shows.
///
/// The session is shared, not copied: a run may hold very many events. `revision` stands for its
/// content, and the reducer is the only one to change either.
#[derive(Clone)]
pub struct Page {
    /// The runs.
    pub session: Rc<RefCell<Session>>,
    /// Grows with every change of anything here, also of what the session holds.
    pub revision: u32,
    /// Grows with every action that may have changed the session.
    pub edits: u32,
    /// The time that the picture shows, in virtual milliseconds: at or after the session's own.
    /// The clock moves it on between events, the reducer follows and sets it where time jumps.
    pub instant: Rc<Cell<f64>>,
    /// Which screen is shown.
    pub screen: Screen,
    /// What time does.
    pub mode: Mode,
    /// The same as of the last action, for the clock: a frame may come before the page is rendered.
    pub latest_mode: Rc<Cell<Mode>>,
    /// How fast it passes; 1 is the usual pace.
    pub speed: f64,
    /// Asks whether the user prefers reduced motion, which can change while the page is open.
    pub(super) reduced_motion: fn() -> bool,
    /// Whose card is open.
    pub selected: Option<Thing>,
    /// Whose knowledge the stage shows, and in which run; all there is, if it is none.
    pub(super) seen_as: Option<(RunId, ProcessId)>,
    /// Which messages wait while all others arrive, with the network in hand.
    pub(super) held_back: Option<HeldBack>,
    /// What the pointer does on the stage.
    pub tool: Tool,
    /// The processes picked for one side of a partition, while that tool is in use.
    pub picked: Vec<ProcessId>,
    /// What the details show.
    pub tab: Tab,
    /// Whether the details are open in the sandbox.
    pub details: bool,
    /// Whether the space-time diagram is open in the sandbox.
    pub diagram: bool,
    /// The same in a lesson, which starts without it whatever the sandbox shows.
    pub(super) lesson_diagram: bool,
    /// What is typed in the run that is shown.
    pub(super) drafts: Drafts,
    /// What was typed in each run when the user left it.
    pub(super) left_drafts: Vec<(RunId, Drafts)>,
    /// Counts how often the user has gone on to another lesson, link, file or cluster.
    pub visits: u32,
    /// Whether playback is paused only until the open card or the partition tool is closed.
    pub(super) resumes: bool,
    /// Which dialog covers the page, if one does.
    pub dialog: Option<Dialog>,
    /// Which part of the plane the stage shows.
    pub view: View,
    /// Which note of the story the reader went to; if none, the one of the moment is shown.
    pub note: Option<usize>,
    /// The lesson that is shown, or that the user's experiment began with.
    pub(super) bookmark: Option<Bookmark>,
    /// What to watch after an experiment on a live cluster, with its run and how many commands that had then.
    pub(super) watch: Option<(RunId, usize, Rc<str>)>,
    pub(super) outlook: Rc<OutlookCache>,
    /// Two runs beside each other, as they were last shown.
    pub(super) compared: Option<Rc<Beside>>,
    /// On a page beside another one: what is not the same there.
    pub(super) differing: Option<Rc<[About]>>,
    /// The rule with and without which an embedded page shows what it is given.
    pub(super) asked_rule: Option<AnyMutation>,
    /// What is asked of the reader, and whether the page is shown to a hall.
    pub teaching: Teaching,
    /// The goal that the reader is after.
    pub goal: Option<Rc<StartedGoal>>,
    /// The note whose moment the page plays to, or back to.
    pub next_stop: Option<usize>,
    /// Whether time passes again once that note is read.
    pub performs: bool,
    /// How many events there were when the page left for that note.
    pub(super) left_at: Option<usize>,
    /// How long the note that is shown takes to read, in milliseconds; 0 for the last one.
    pub(super) reading: u32,
    /// A run that comes to where it was before, and from when to when its last round is.
    pub round: Option<(RunId, (Millis, Millis))>,
    /// The counterexample that was opened last, and the run that was checked.
    pub(super) checked: Option<(RunId, RunId)>,
    /// The run in which chaos is on.
    pub(super) chaos: Option<RunId>,
    /// The run that was last left with the protocol switch, and whether it has a replicated log.
    pub(super) left_by_switch: Option<(RunId, bool)>,
    /// Whether the run may go on beyond the end of its scenario.
    pub(super) past_end: bool,
    /// What changes of the cluster can be taken back, the latest last, and what was taken back.
    pub(super) undo_stack: Vec<UndoStep>,
    pub(super) redo_stack: Vec<UndoStep>,
    /// The run and the steps of each group of proposals that started together. Undo treats a group as one action.
    pub(super) started_together: Vec<(RunId, Range<u64>)>,
    /// What is to be read.
    pub unread: Rc<Cell<Option<Brought>>>,
    /// A log that the reader has brought.
    pub own_log: Option<OwnLog>,
    /// Why the last trace could not be read.
    pub trace_error: Option<Rc<str>>,
    /// When the moment of the next note comes, unless something happens before.
    pub next_note_at: Rc<Cell<f64>>,
    /// Virtual milliseconds that pass in a real one until something happens; below 0 where time goes
    /// back.
    pub pace: Rc<Cell<f64>>,
    /// What the reader should know, oldest first.
    pub notices: Vec<Notice>,
    pub(super) next_notice: u32,
    /// What was just done, for those who do not see it.
    pub live_region: Rc<str>,
    /// If the page is part of another one, how much of it is shown.
    pub embed: Option<Controls>,
    /// Why an embedded page has nothing to show; empty while it waits for a scenario.
    pub unavailable: Option<Rc<str>>,
}

/// Two runs beside each other, as the page shows them.
pub struct Beside {
    /// What is compared.
    pub comparison: Rc<Comparison>,
    /// Each side as a page with a session of its own, at the same instant.
    pub pages: [Page; 2],
    /// The time that both show, in virtual milliseconds.
    pub instant: Rc<Cell<f64>>,
    /// When the next thing happens on either side.
    pub next: f64,
    /// Virtual milliseconds that pass in a real one until then.
    pub pace: f64,
    /// Where the reader was before.
    pub(super) from: Screen,
}

/// The session as it plays: all that those parts of the page draw which show nothing but what happens.
#[derive(Clone)]
pub struct Playback {
    /// The runs.
    pub session: Rc<RefCell<Session>>,
    /// The time that the picture shows, in virtual milliseconds.
    pub instant: Rc<Cell<f64>>,
    /// What time does.
    pub mode: Mode,
    /// Whether what comes next is not to be seen yet.
    pub hides_future: bool,
    /// From when to when the run that is shown goes round, if it does.
    pub round: Option<(Millis, Millis)>,
    edits: u32,
}

impl PartialEq for Playback {
    fn eq(&self, other: &Self) -> bool {
        (self.edits, self.mode) == (other.edits, other.mode)
            && Rc::ptr_eq(&self.session, &other.session)
    }
}

// Whatever changes a page counts its revision up, so nothing else has to be compared.
impl PartialEq for Page {
    fn eq(&self, other: &Self) -> bool {
        self.revision == other.revision && Rc::ptr_eq(&self.session, &other.session)
    }
}

impl Page {
    /// The page with the scenario of its address, at rest.
    pub(super) fn new(wanted: &Wanted, reduced_motion: fn() -> bool) -> Self {
        let scenario = Arc::new(wanted.scenario.clone());
        let session = Session::new(scenario).expect("a scenario is checked when it is read");
        let mut page = Self {
            session: Rc::new(RefCell::new(session)),
            revision: 0,
            edits: 0,
            instant: Rc::new(Cell::new(0.0)),
            screen: Screen::Build,
            mode: Mode::Paused,
            latest_mode: Rc::new(Cell::new(Mode::Paused)),
            speed: wanted.speed,
            reduced_motion,
            selected: None,
            seen_as: None,
            held_back: None,
            tool: Tool::default(),
            picked: Vec::new(),
            tab: Tab::default(),
            details: false,
            diagram: false,
            lesson_diagram: false,
            drafts: Vec::new(),
            left_drafts: Vec::new(),
            visits: 0,
            resumes: false,
            dialog: None,
            view: View::default(),
            note: None,
            bookmark: None,
            watch: None,
            outlook: Rc::default(),
            compared: None,
            differing: None,
            asked_rule: wanted.compare_any.filter(|_| wanted.embed.is_some()),
            teaching: Teaching {
                asks: wanted.asks,
                presents: wanted.presents && wanted.embed.is_none(),
                ..Teaching::default()
            },
            goal: None,
            next_stop: None,
            performs: false,
            left_at: None,
            reading: 0,
            round: None,
            checked: None,
            chaos: None,
            left_by_switch: None,
            past_end: false,
            undo_stack: Vec::new(),
            started_together: Vec::new(),
            redo_stack: Vec::new(),
            unread: Rc::default(),
            own_log: None,
            trace_error: None,
            next_note_at: Rc::new(Cell::new(f64::INFINITY)),
            pace: Rc::default(),
            notices: Vec::new(),
            next_notice: 0,
            live_region: Rc::default(),
            embed: wanted.embed,
            unavailable: None,
        };
        if wanted.embed.is_some() {
            let missing = wanted.missing.clone().map(Rc::from);
            page.unavailable = missing.or(wanted.awaited.then(Rc::default));
        }
        page
    }

    /// The clock is to stop at the next note too, and to know how fast time passes until then.
    pub(super) fn update_clock(&self) {
        let session = self.session.borrow();
        let run = session.run();
        let next = match self.mode {
            // The way back has its own pace.
            Mode::Rewinding => {
                let stop = self.next_stop.and_then(|beat| run.beats().get(beat));
                stop.map(|beat| beat.time)
            }
            _ => {
                // With nothing in flight, the next fault comes within a second.
                let fault = self
                    .next_fault(run)
                    .filter(|_| run.cluster().count_under_way() == 0);
                let wait = fault.map_or(0, |at| at.since(run.cluster().now()).0);
                self.pace.set(pace(run).max(wait as f64 / 1_000.0));
                run.next_beat()
            }
        };
        self.next_note_at
            .set(next.map_or(f64::INFINITY, |at| at.0 as f64));
    }

    /// What time does for the clock: behind a dialog it stands still, so that what is shared, saved or
    /// embedded is the moment that the reader saw when asking for it.
    pub fn clock_mode(&self) -> Mode {
        match self.dialog {
            Some(_) => Mode::Paused,
            None => self.mode,
        }
    }

    /// The same page with a dialog opened or closed. That is no change of the session.
    pub fn with_dialog(self: Rc<Self>, action: DialogAction) -> Rc<Self> {
        let mut page = Page::clone(&self);
        page.revision += 1;
        page.reduce_dialog(action);
        page.latest_mode.set(page.clock_mode());
        page.into()
    }

    pub(super) fn reduce_dialog(&mut self, action: DialogAction) {
        match action {
            DialogAction::Open(dialog) => self.dialog = Some(dialog),
            DialogAction::Close(dialog) if self.dialog == Some(dialog) => self.dialog = None,
            DialogAction::Close(_) => {}
        }
    }

    /// The session as it plays. Looking around leaves it as it is, and what draws only this.
    pub fn playback(&self) -> Playback {
        Playback {
            session: self.session.clone(),
            instant: self.instant.clone(),
            mode: self.mode,
            hides_future: self.teaching.hides_future(),
            round: self.shown_round(),
            edits: self.edits,
        }
    }

    /// From when to when the run that is shown goes round, if it does.
    pub fn shown_round(&self) -> Option<(Millis, Millis)> {
        let (run, round) = self.round?;
        (self.session.borrow().run().id() == run).then_some(round)
    }

    /// Whether the space-time diagram is open on this screen.
    pub fn shows_diagram(&self) -> bool {
        match self.screen {
            Screen::Lesson if self.embed.is_none() => self.lesson_diagram,
            _ => self.diagram,
        }
    }

    /// The whole of the shown branch, for the scrubber.
    pub fn outlook(&self) -> Rc<Outlook> {
        self.outlook.of(self.session.borrow().run())
    }

    /// The process whose card is open.
    pub fn selected_process(&self) -> Option<ProcessId> {
        match self.selected {
            Some(Thing::Process(id)) => Some(id),
            _ => None,
        }
    }

    /// Whose knowledge the stage shows of this run; all there is, if it is nobody's.
    pub fn seen_as(&self, run: &Run) -> Option<ProcessId> {
        let (of, id) = self.seen_as.filter(|_| super::edition::has_tools())?;
        // In another run the number is somebody else's.
        let is_there = of == run.id() && run.cluster().process(id).is_some();
        is_there.then_some(id)
    }

    /// The scenario of the run that is shown, with its processes where they stand now.
    pub fn scenario(&self) -> Arc<Scenario> {
        self.session.borrow().run().scenario().clone()
    }
}
