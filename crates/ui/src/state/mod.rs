//! The state of the page, and the reducer that changes it.
//!
//! A component draws a [`Page`] and dispatches an [`Action`]; each group of actions has its own reducer. Nothing here
//! needs a browser, so `tests/page` drives it natively.
//!
//! The module `features` defines the structs that group the fields of a `Page`. Every change increments
//! `Page::revision`, which is all that components compare. Playback pauses while a dialog is open, so a shared link
//! holds the moment that the user saw. In a lesson, playback stops at each note (`lesson`), and in quiz mode before
//! each question (`quiz`). The screen that compares two runs (`compare`) makes a `Page` for each side, and allows only
//! actions that do not change a cluster.
//!
//! The page is built twice: for the built-in protocols, and for users' JavaScript programs. The trait [`Build`]
//! declares what differs, and `built_in` and `program` implement it.
//!
//! # Terms
//!
//! - A *run* is a scenario plus the user's commands. A command given in the past opens a *branch* of the run.
//! - The *session* holds all runs, of which one is shown.
//! - The *stage* is the picture of the cluster. A *card* is the popover of a selected process, message or link.
//! - A *note* is a text attached to a moment of a run. A *lesson* is a built-in scenario with notes, and a *narration*
//!   is a set of notes that a user wrote on a run.
//! - A *draft* is a value that is typed on a process but not proposed yet.
//! - An *embed* is this page inside a frame of another site, the *host page*.

mod action;
mod build;
mod choices;
mod editing;
mod edition;
mod features;
mod lessons;
mod notices;
mod page;
mod playback;
mod reduce;
mod runs;
mod screen;

#[cfg(not(feature = "programs"))]
mod built_in;
#[cfg(feature = "programs")]
pub mod program;
#[cfg(not(feature = "programs"))]
pub use built_in::{Active, Attempt, Attempts, EditorAction};
#[cfg(feature = "programs")]
pub use program::{Active, EditorAction};

pub use crate::view::profile::Timing;
pub use action::{
    Action, ChallengeAction, ClusterAction, CompareAction, DeliveryAction, DialogAction,
    HistoryAction, LessonAction, NarrateAction, NoticeAction, OpenAction, ReadError, ScreenAction,
    TimeAction, UserInput, ViewAction,
};
pub use build::{Build, Comparing, Editing, Lessons, ManualDelivery, Runs};
pub use choices::{
    BranchRef, Dialog, Experiment, HistoryEntry, Mode, PickedDiagram, Screen, StageItem, Tab, Tool,
};
pub use editing::advice::Advice;
pub use editing::cluster::crash_or_restart;
pub use editing::new_run::has_paxos_servers;
pub use edition::{enable_tools, has_tools};
pub use lessons::course::CoursePosition;
pub use lessons::demo::front_frame;
pub use lessons::exercise::Suggestion;
pub use lessons::teaching::{AskedQuestion, QuestionPhase, TeachAction, Teaching};
pub use notices::{Notice, Offer};
pub use page::{CalmRevision, Page, Playback, SideBySide};
pub use playback::clock::Clock;
pub use playback::forecast::{Forecast, Mark, ShownMark, violation};
pub use playback::log_room;
pub use playback::reading_pause::ReadingPause;
pub use playback::rests::Rests;
pub use runs::compare::{branch_name, shown_branch};
pub use runs::trace::{TraceAction, TraceState, Validation};
