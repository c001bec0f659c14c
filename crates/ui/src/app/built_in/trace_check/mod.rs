//! Trace validation ("Check your implementation"): the dialog that takes a trace, and the box with the result. A
//! *trace* is a file of events from the user's own Paxos implementation.

mod card;
mod dialog;

pub use card::{progress_notice, trace_card};
pub use dialog::trace_dialog;
