//! Trace validation ("Check your implementation"): the dialog that takes a trace, and the card with the result.

mod bring;
mod card;

pub use bring::bring;
pub use card::{log_card, reading};
