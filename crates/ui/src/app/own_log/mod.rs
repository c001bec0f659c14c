//! The log of a reader's own Paxos: how it is brought, and what is said about it.

mod bring;
mod card;

pub use bring::bring;
pub use card::{log_card, reading};
