//! The first-vote protocol: the obvious way to choose a value, and why it is not enough.
//!
//! # The problem
//!
//! Several processes propose values, and exactly one of them should be chosen, even if some processes crash. This is
//! the problem that [Paxos](super::single) solves. *Paxos Made Simple* (§2.2) arrives at Paxos by starting from this
//! simpler protocol and fixing it.
//!
//! # The rules
//!
//! 1. A proposer sends `Suggest(value)` to every acceptor.
//! 2. An acceptor votes for the first value that it receives, stores the vote durably, and never changes it. It sends
//!    `Voted(value)` to the learners, and repeats that answer for every later `Suggest`. This rule is [`on_suggest`].
//! 3. A value is *chosen* once a quorum of acceptors has voted for it. A learner that counts such a quorum learns it.
//!
//! # Why it is safe
//!
//! A quorum is a majority by default. Any two majorities share an acceptor, and an acceptor votes only once. So two
//! different values are never chosen.
//!
//! # Why it is not enough
//!
//! - With a single acceptor, the first value to arrive is chosen. But if that acceptor fails, nothing can be chosen or
//!   learned any more.
//! - With three acceptors, three proposers can get one vote each. No value has a majority and no acceptor may vote
//!   again, so nothing is ever chosen. Two values are enough for this if the third acceptor crashes.
//!
//! To recover from such a split vote, an acceptor must be allowed to vote more than once. Votes then need ballots to
//! tell them apart, and a proposer must find out whether an earlier ballot may have chosen a value. That is Paxos.
//!
//! # Not implemented
//!
//! There are no ballots, promises or retries, and a proposer never hears the outcome. Where shared code needs the
//! ballot of a vote, it is [`Ballot::NONE`](crate::base::Ballot::NONE).

mod node;
mod sentences;
mod step;
mod summary;

pub use node::{Config, Naive, Node, Observer, on_suggest};
pub use step::{Message, Step};
