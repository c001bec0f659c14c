//! The log of a reader's own Paxos: how it is brought, and what is said about it.

mod bring;
mod card;
mod judge;

pub use bring::bring;
pub use card::{log_card, reading};
pub use judge::{FLAGS, Source, judge};
