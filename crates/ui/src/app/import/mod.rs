//! Reading scenarios and traces that the user picks, drops or pastes.

pub mod file_picker;
pub mod files;
mod program;
pub mod validator;
