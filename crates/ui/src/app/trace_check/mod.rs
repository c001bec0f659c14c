//! Trace validation ("Check your implementation"): the dialog that takes a trace, and the card with the result.

mod card;
mod dialog;

pub use card::{reading, trace_card};
pub use dialog::trace_dialog;
