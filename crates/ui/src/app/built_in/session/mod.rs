//! Saves and restores the user's runs and progress, and ties them to the browser's history.

pub mod autosave;
pub mod browser_history;
pub mod comparison_url;
pub mod drafts;
pub mod progress;
pub mod save_session;
pub mod storage;
pub mod tab_session;
