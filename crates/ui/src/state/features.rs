//! The parts of the page's state, one for each feature.

use std::cell::Cell;
use std::ops::Range;
use std::rc::Rc;
use std::sync::Arc;

use crate::base::ProcessId;
use crate::history::{Run, RunId};
use crate::simulation::Millis;
use crate::view::acts::HeldBack;
use crate::view::frame::View;

use super::bookmark::Bookmark;
use super::outlook::OutlookCache;
use super::undo_step::UndoStep;
use super::watch::Watch;
use super::{Brought, Mode, Notice, OwnLog, Tab, Thing, Tool};

/// Values that are typed but not proposed yet, by process name.
pub(super) type Drafts = Vec<(Arc<str>, String)>;

/// How time passes.
#[derive(Clone)]
pub struct Time {
    /// The time that the picture shows, in virtual milliseconds: at or after the session's own.
    /// The clock moves it on between events, the reducer follows and sets it where time jumps.
    pub instant: Rc<Cell<f64>>,
    /// What time does.
    pub mode: Mode,
    /// The same as of the last action, for the clock: a frame may come before the page is rendered.
    pub latest_mode: Rc<Cell<Mode>>,
    /// How fast it passes; 1 is the usual pace.
    pub speed: f64,
    /// Virtual milliseconds that pass in a real one until something happens; below 0 where time goes
    /// back.
    pub pace: Rc<Cell<f64>>,
    /// When the moment of the next note comes, unless something happens before.
    pub next_note_at: Rc<Cell<f64>>,
    /// Asks whether the user prefers reduced motion, which can change while the page is open.
    pub(super) reduced_motion: fn() -> bool,
    /// Whether playback is paused only until the open card or the partition tool is closed.
    pub(super) resumes: bool,
    /// Whether the run may go on beyond the end of its scenario.
    pub(super) past_end: bool,
    pub(super) outlook: Rc<OutlookCache>,
}

impl Time {
    /// Paused at the start.
    pub(super) fn new(speed: f64, reduced_motion: fn() -> bool) -> Self {
        Self {
            instant: Rc::default(),
            mode: Mode::Paused,
            latest_mode: Rc::new(Cell::new(Mode::Paused)),
            speed,
            pace: Rc::default(),
            next_note_at: Rc::new(Cell::new(f64::INFINITY)),
            reduced_motion,
            resumes: false,
            past_end: false,
            outlook: Rc::default(),
        }
    }
}

/// What the user is doing on the stage.
#[derive(Clone, Default)]
pub struct StageState {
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
    /// Which part of the plane the stage shows.
    pub view: View,
}

/// Which panels are open.
#[derive(Clone, Default)]
pub struct Panels {
    /// What the details show.
    pub tab: Tab,
    /// Whether the details are open in the sandbox.
    pub details: bool,
    /// Whether the space-time diagram is open in the sandbox.
    pub diagram: bool,
    /// The same in a lesson, which starts without it whatever the sandbox shows.
    pub(super) lesson_diagram: bool,
    /// Whether the user has opened or closed the ballot table, and during which of [`Checks::visits`].
    pub(super) ballots: Option<(u32, bool)>,
}

/// What the sandbox remembers besides its runs.
#[derive(Clone, Default)]
pub struct SandboxState {
    /// What is typed in the run that is shown.
    pub(super) drafts: Drafts,
    /// What was typed in each run when the user left it.
    pub(super) left_drafts: Vec<(RunId, Drafts)>,
    /// The latest experiment on a live cluster.
    pub(super) watch: Option<Rc<Watch>>,
    /// The run in which chaos is on.
    pub(super) chaos: Option<RunId>,
    /// The run that was last left with the protocol switch, and the label of its sandbox.
    #[cfg(not(feature = "programs"))]
    pub(super) left_by_switch: Option<(RunId, &'static str)>,
}

impl SandboxState {
    /// The step at which the running experiment pauses, and the least pace that gets there in time.
    pub(super) fn experiment_ahead(&self, run: &Run) -> Option<(u64, f64)> {
        self.watch.as_ref()?.ahead(run)
    }
}

/// Where the user is among the notes of a lesson.
#[derive(Clone, Default)]
pub struct Notes {
    /// Which note of the story the reader went to; if none, the one of the moment is shown.
    pub shown: Option<usize>,
    /// The lesson that is shown, or that the user's experiment began with.
    pub(super) bookmark: Option<Bookmark>,
    /// Whether the editor for the run's notes is open.
    pub is_editing: bool,
    /// The note whose fields the editor shows.
    pub selected: Option<usize>,
    /// The note whose moment the page plays to, or back to.
    pub next_stop: Option<usize>,
    /// Whether time passes again once that note is read.
    pub performs: bool,
    /// How many events there were when the page left for that note.
    pub(super) left_at: Option<usize>,
    /// How long the note that is shown takes to read, in milliseconds; 0 if playback ends there.
    pub(super) reading: u32,
}

/// What the model checker has put on the stage.
#[derive(Clone, Default)]
pub struct Checks {
    /// A run that comes to where it was before, and from when to when its last round is.
    pub round: Option<(RunId, (Millis, Millis))>,
    /// The counterexample that was opened last, and the run that was checked.
    #[cfg(not(feature = "programs"))]
    pub(super) checked: Option<(RunId, RunId)>,
    /// Counts how often the user has gone on to another lesson, link, file or cluster.
    pub visits: u32,
}

/// What Undo and Redo can do, besides the commands of a run.
#[derive(Clone, Default)]
pub struct EditHistory {
    /// What changes of the cluster can be taken back, the latest last, and what was taken back.
    pub(super) undo_stack: Vec<UndoStep>,
    pub(super) redo_stack: Vec<UndoStep>,
    /// The run and the steps of each group of proposals that started together. Undo treats a group as one action.
    pub(super) started_together: Vec<(RunId, Range<u64>)>,
    /// Whether the user has changed or written anything on this page, as opposed to only watching.
    pub has_work: bool,
    /// How many runs came from the saved session, behind those that the URL names.
    #[cfg(not(feature = "programs"))]
    pub(super) included_runs: usize,
}

/// The files and traces that the user has brought.
#[derive(Clone, Default)]
pub struct Imports {
    /// What is to be read.
    pub unread: Rc<Cell<Option<Brought>>>,
    /// A log that the reader has brought.
    pub trace: Option<OwnLog>,
    /// Why the last trace could not be read.
    pub trace_error: Option<Rc<str>>,
}

/// What the page tells the user.
#[derive(Clone, Default)]
pub struct Feedback {
    /// What the reader should know, oldest first.
    pub notices: Vec<Notice>,
    pub(super) next_notice: u32,
    /// What was just done, for those who do not see it.
    pub live_region: Rc<str>,
}
