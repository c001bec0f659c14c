//! Reading scenarios and traces that the user picks, drops or pastes.

pub mod file_picker;
pub mod files;
#[cfg(not(feature = "programs"))]
pub mod open;
#[cfg(not(feature = "programs"))]
mod program;
#[cfg(not(feature = "programs"))]
pub mod validator;
