//! Saving, opening and sharing runs.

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
