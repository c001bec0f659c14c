//! What one tries before Paxos, and why it is not enough.
//!
//! Each acceptor votes for the first value that it gets, and never again; a value is chosen once a
//! quorum has voted for it.
//!
//! * With one acceptor, that one decides alone ("One boss"; PMS §2.1: "The easiest way to choose a value
//!   is to have a single acceptor agent"). Its failure ends everything.
//! * With several, a majority decides ("First vote wins"). Two majorities meet, so two values are never
//!   chosen. But three values with one vote each leave no majority, and nobody may vote again: nothing is
//!   ever chosen. That is why an acceptor of Paxos may vote more than once, and why votes need ballots to
//!   tell them apart (PMS §2.2).
//!
//! Votes are cast in [`Ballot::NONE`](crate::base::Ballot::NONE): there is only one.

mod node;
mod step;
mod summary;
mod words;

pub use node::{Config, Naive, Node, Observer, on_suggest};
pub use step::{Message, Step};
