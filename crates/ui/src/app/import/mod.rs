//! Reads the files and text that the user picks, drops or pastes.

pub mod file_picker;
pub mod files;
