//! The parts of the page's state, one for each feature.
//!
//! A *run* is a scenario plus the user's commands. The *stage* is the picture of the cluster. A *card* is the popover
//! of the selected process, message or network link. A *note* is a text attached to a moment of a run. A *lesson* is a
//! built-in scenario with notes. A *narration* is a set of notes that was added to a run, by a user or automatically.

use std::cell::Cell;
use std::ops::Range;
use std::rc::Rc;
use std::sync::Arc;

use crate::base::ProcessId;
use crate::history::{BranchId, RunId};
use crate::scenario::About;
use crate::scenario::text::Compiled;
use crate::simulation::{Millis, Phrase};
use crate::view::acts::HeldBack;
use crate::view::frame::View;

use super::lessons::bookmark::Bookmark;
use super::playback::forecast::ForecastCache;
use super::runs::undo_step::UndoStep;
use super::{
    Mode, Notice, PickedDiagram, ReadingPause, StageItem, Tab, Tool, TraceState, UserInput,
};

/// *Drafts*: values that are typed but not proposed yet, by process name.
pub(super) type Drafts = Vec<(Arc<str>, String)>;
type CompiledText = (Arc<str>, Rc<Compiled>);

/// The state of playback.
#[derive(Clone)]
pub struct Time {
    /// The displayed time in virtual milliseconds, at or after the run's own time. The clock advances it between
    /// events. The reducer catches up with it, and sets it when seeking.
    pub instant: Rc<Cell<f64>>,
    /// The playback mode.
    pub mode: Mode,
    /// The mode after the latest action, in a shared cell. The clock reads this, because an animation frame may come
    /// before the new page state is rendered.
    pub latest_mode: Rc<Cell<Mode>>,
    /// The playback speed; 1 is normal.
    pub speed: f64,
    /// Virtual milliseconds per real millisecond, until the next event. Negative while rewinding.
    pub pace: Rc<Cell<f64>>,
    /// The virtual time of the next note, or infinity.
    pub next_note_at: Rc<Cell<f64>>,
    /// The time that the caption below the stage needs during playback.
    pub(super) reading_pause: Rc<Cell<Option<ReadingPause>>>,
    /// Returns whether the user prefers reduced motion, which can change while the page is open.
    pub(super) reduced_motion: fn() -> bool,
    /// Whether playback resumes once the open card or the partition tool is closed.
    pub resumes: bool,
    /// Whether playback may continue beyond the end of the scenario.
    pub(super) past_end: bool,
    pub(super) forecast: Rc<ForecastCache>,
}

impl Time {
    /// Creates a state that is paused at time 0.
    pub(super) fn new(speed: f64, reduced_motion: fn() -> bool) -> Self {
        Self {
            instant: Rc::default(),
            mode: Mode::Paused,
            latest_mode: Rc::new(Cell::new(Mode::Paused)),
            speed,
            pace: Rc::default(),
            next_note_at: Rc::new(Cell::new(f64::INFINITY)),
            reading_pause: Rc::default(),
            reduced_motion,
            resumes: false,
            past_end: false,
            forecast: Rc::default(),
        }
    }
}

/// The selection, tool and viewport of the stage.
#[derive(Clone, Default)]
pub struct StageState {
    /// The item whose card is open.
    pub selected: Option<StageItem>,
    /// The process whose knowledge the stage shows, with the run for which the user chose that. `None` shows
    /// everything.
    pub(super) seen_as: Option<(RunId, ProcessId)>,
    /// The messages that playback holds back in manual delivery.
    pub(super) held_back: Option<HeldBack>,
    /// The active pointer tool.
    pub tool: Tool,
    /// The processes picked for one side of a partition, while that tool is in use.
    pub picked: Vec<ProcessId>,
    /// The pan and zoom of the stage.
    pub view: View,
}

/// What the panel shows, if it is open.
#[derive(Clone, Default)]
pub struct Panels {
    /// The open tab of the sandbox or an embed.
    pub tab: Option<Tab>,
    /// The open tab of a lesson, which starts without one, whatever the sandbox shows.
    pub(super) lesson_tab: Option<Tab>,
    /// How often the model checker has been asked to start since a tab was last picked.
    pub check_requests: u32,
    /// Whether the user has asked for a failing run, so that a counterexample opens at once in the sandbox.
    pub seeks_failure: bool,
    /// The view that the user has picked in the Diagram tab.
    pub diagram: Option<PickedDiagram>,
    pub(super) turn: Option<Turn>,
}

/// What the sandbox remembers besides its runs.
#[derive(Clone, Default)]
pub struct SandboxState {
    /// The round of the next ballot in manual delivery, as typed.
    pub(super) round: Option<String>,
    /// The text script that was compiled last.
    pub(super) compiled: Rc<Cell<Option<CompiledText>>>,
    /// The drafts of the shown run.
    pub(super) drafts: Drafts,
    /// The drafts that each other run had when the user left it.
    pub(super) left_drafts: Vec<(RunId, Drafts)>,
    /// The run into which random faults are being injected.
    pub(super) chaos: Option<RunId>,
    /// The number of the last user action that showed the tip about branches.
    pub(super) branch_tip: Option<u32>,
}

/// The user's position among the notes of a lesson or narration.
#[derive(Clone, Default)]
pub struct Notes {
    /// The index of the note that the user went to. If `None`, the note of the current moment is shown.
    pub shown: Option<usize>,
    /// The lesson that is shown, or the original of the lesson that the user has changed.
    pub(super) bookmark: Option<Bookmark>,
    /// The note at which the reader has started the lesson's exercise.
    pub(super) trying: Option<usize>,
    /// Whether the run shows what the exercise asks for.
    pub(super) is_exercise_done: bool,
    /// Whether the editor for the run's notes is open.
    pub is_editing: bool,
    /// The note whose fields the editor shows.
    pub selected: Option<usize>,
    /// The note to which playback is heading, forward or backward.
    pub next_stop: Option<usize>,
    /// Whether playback continues by itself once a note is read.
    pub auto_advances: bool,
    /// The number of events when playback started toward `next_stop`.
    pub(super) left_at: Option<usize>,
    /// The reading time of the shown note, in milliseconds; 0 if playback ends there.
    pub(super) reading: u32,
}

/// The runs that the model checker has opened to show its counterexamples.
#[derive(Clone, Default)]
pub struct Checks {
    /// The run that shows a livelock, with the start and end of its last cycle.
    pub cycle: Option<(RunId, (Millis, Millis))>,
    /// Counts how often the user has navigated to another lesson, share link, file or cluster. A counterexample is
    /// cleared when this changes.
    pub visits: u32,
}

/// A future that the user has picked.
#[derive(Clone)]
pub(super) struct Future {
    pub value: Arc<str>,
    /// Its run, its branch and its number of commands, which tell whether the user has changed it.
    pub mark: (RunId, BranchId, usize),
}

/// The undo history for changes other than a run's commands.
#[derive(Clone, Default)]
pub struct EditHistory {
    /// The changes that can be undone, the latest last.
    pub(super) undo_stack: Vec<UndoStep>,
    pub(super) redo_stack: Vec<UndoStep>,
    /// The run and the steps of each group of commands that were given together. Undo treats a group as one action.
    pub(super) started_together: Vec<(RunId, Range<u64>)>,
    /// The latest of those groups that plays a future.
    pub(super) future: Option<Future>,
    /// The run, its number of steps and the number of edits, just after the user last turned on manual delivery.
    pub(super) switched_to_manual: Option<((RunId, u64), usize)>,
    /// Whether the user has changed or written anything on this page, as opposed to only watching.
    pub has_work: bool,
}

/// The files that the user has imported, including a trace: a file of events from their own Paxos implementation.
#[derive(Clone, Default)]
pub struct Imports {
    /// Input that is waiting to be read.
    pub unread: Rc<Cell<Option<UserInput>>>,
    /// The imported trace and its validation result.
    pub trace: Option<TraceState>,
    /// Why the last trace could not be read.
    pub trace_error: Option<Rc<str>>,
}

/// Notices and screen reader announcements.
#[derive(Clone, Default)]
pub struct Feedback {
    /// The open notices, oldest first.
    pub notices: Vec<Notice>,
    /// The id of the next notice.
    pub(super) next_notice: u32,
    /// The latest announcement for screen readers.
    pub live_region: Rc<str>,
    /// Whether the status line says what the last step did, because the user has taken that single step.
    pub(super) describes_step: bool,
    /// What went wrong in that step, if it causes two values to be chosen later.
    pub blame: Option<Rc<Blame>>,
}

/// The mistake of one step.
pub struct Blame {
    /// What went wrong.
    pub sentence: Phrase,
    /// The processes that the sentence names, and the messages that they have just sent.
    pub about: Vec<About>,
}

/// The reader's latest switch between the stage and the table.
#[derive(Clone, Copy)]
pub(super) struct Turn {
    /// The value of `Checks::visits`. The choice expires when another lesson, link or file is opened.
    pub visit: u32,
    /// The note about the table that was shown, if any.
    pub note: Option<usize>,
    pub to_ballots: bool,
}
