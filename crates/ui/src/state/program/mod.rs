//! The page's state when its protocol is a user's JavaScript program: the code, its runs and its checks.
//!
//! The code never runs on this thread. `runner` holds back an action until a worker has computed the steps that the
//! action needs. It also drives the tasks in `loading`, which open a run or carry it over to another version of the
//! code.
//!
//! After an edit, the run's commands are replayed with the new code. They name each message by its sender, receiver and
//! kind, so they still apply. A saved program is its code and an ordinary share link for each run. A second worker runs
//! the checks.

mod action;
mod catalog;
mod checking;
mod checks;
mod document;
mod editor;
mod exports;
mod hooks;
mod loading;
mod model;
mod order;
mod origins;
mod pair;
mod profile;
mod queues;
mod report;
mod runner;
mod tasks;
mod timed;
mod undo;
mod verdict;
mod violation;

pub use action::{CodeAction, EditorAction, PairAction, Request};
pub use catalog::{Caption, Catalog, Entry};
pub use checks::{Checks, Job, Problem, Stage};
pub use document::{Document, Kind, LINK_PREFIX};
pub use editor::Marks;
pub use model::Editor;
pub use order::{Rewind, fingerprint};
pub use pair::aligned;
pub use verdict::{Verdict, sentence};

/// The protocol of all runs on the page.
pub type Active = paxos_program::playground::Programmed;
