//! Reads the files and text that the user picks, drops or pastes: scenarios, saved sessions, JavaScript programs, and
//! traces of the user's own Paxos implementation.

pub mod file_picker;
pub mod files;
#[cfg(not(feature = "programs"))]
pub mod open;
#[cfg(not(feature = "programs"))]
mod program;
#[cfg(not(feature = "programs"))]
pub mod validator;
