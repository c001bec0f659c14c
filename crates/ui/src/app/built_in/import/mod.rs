//! Opens scenarios, saved sessions, programs and traces.

pub mod open;
pub mod program;
pub mod validator;
