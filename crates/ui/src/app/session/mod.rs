//! Saving, opening and sharing runs.

pub mod autosave;
pub mod brought;
pub mod compared_address;
pub mod file;
pub mod file_picker;
pub mod progress;
pub mod save_session;
pub mod share;
pub mod storage;
pub mod tab_session;
pub mod way_back;
