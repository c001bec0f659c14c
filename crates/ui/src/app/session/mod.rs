//! Saving, opening and sharing runs.

pub mod autosave;
pub mod compared_address;
pub mod file;
pub mod progress;
pub mod save_session;
pub mod share;
pub mod shortcuts;
pub mod storage;
pub mod tab_session;
pub mod way_back;
