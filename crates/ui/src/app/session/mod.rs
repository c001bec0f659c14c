//! Keeps the user's *session*, which is all of their runs: saves and restores it, ties it to the browser's history, and
//! shares a run as a link or a file. Also stores which lessons the user has seen, and whether keyboard shortcuts are
//! on.

#[cfg(not(feature = "programs"))]
pub mod autosave;
#[cfg(not(feature = "programs"))]
pub mod browser_history;
#[cfg(not(feature = "programs"))]
pub mod comparison_url;
pub mod file;
#[cfg(not(feature = "programs"))]
pub mod progress;
#[cfg(not(feature = "programs"))]
pub mod save_session;
pub mod share;
pub mod shortcuts;
#[cfg(not(feature = "programs"))]
pub mod storage;
#[cfg(not(feature = "programs"))]
pub mod tab_session;
