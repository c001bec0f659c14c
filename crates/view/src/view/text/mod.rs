//! The sentences, labels and counts that the page shows about a run.

pub mod acts;
#[doc(hidden)]
pub mod commentary;
pub mod counts;
pub mod events;
pub mod narration;
pub mod pseudocode;
pub mod terms;
pub mod title;
pub mod wrong_line;
