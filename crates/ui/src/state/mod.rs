//! The state of the page, and the reducer that changes it.
//!
//! A component draws a [`Page`] and dispatches an [`Action`]; each group of actions has its own reducer. Nothing here
//! needs a browser, so `tests/page` drives it natively.
//!
//! `features` groups the fields of a `Page`. Every change increments `Page::revision`, which is all that components
//! compare. Playback pauses behind a dialog, so a shared link holds the moment that the user saw. In a lesson, playback
//! stops at each note (`story`), and in quiz mode before each question (`asking`). Compare (`compare`) makes a `Page`
//! for each side, and allows only actions that do not change a cluster. What differs between the two builds is in
//! `built_in` and `program`, which implement the same methods.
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
mod announce;
mod asking;
mod ballots;
mod begin;
mod bookmark;
#[cfg(not(feature = "programs"))]
mod built_in;
mod by_hand;
mod chaos;
mod choices;
mod clicker;
mod clock;
mod cluster;
mod compare;
#[cfg(not(feature = "programs"))]
mod compare_rules;
mod demo;
mod edition;
#[cfg(not(feature = "programs"))]
mod experiments;
mod features;
mod flood;
mod full;
mod history;
mod judged;
mod members;
mod narrating;
mod next_move;
mod notices;
mod onward;
#[cfg(not(feature = "programs"))]
mod open;
mod outlook;
mod own_log;
mod page;
mod presenting;
#[cfg(feature = "programs")]
pub mod program;
mod reduce;
mod resume;
mod sandbox;
mod screen;
mod stale_card;
mod story;
mod teaching;
mod time;
mod undo_step;
#[cfg_attr(
    feature = "programs",
    allow(dead_code, reason = "programs have no experiments")
)]
mod watch;

pub use crate::view::profile::Timing;
pub use action::{
    Action, Brought, ClusterAction, CompareAction, DialogAction, GoalAction, HandAction,
    HistoryAction, NarrateAction, NoticeAction, OpenAction, ScreenAction, StoryAction, TimeAction,
    Unread, ViewAction,
};
pub use choices::{Dialog, Experiment, LineRef, Mode, Screen, Stop, Tab, Thing, Tool};
pub use clock::Clock;
pub use compare::{line_name, line_of};
pub use demo::front_frame;
pub use edition::{enable_tools, has_tools};
pub use judged::{Judged, LogAction, OwnLog};
pub use next_move::Advice;
pub use notices::{Notice, Offer};
pub use onward::Onward;
pub use outlook::{Mark, Outlook, violation};
pub use page::{Beside, Page, Playback};
pub use teaching::{Asked, Progress, TeachAction, Teaching};
