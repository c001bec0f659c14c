//! Single-decree Paxos, which chooses one value. Start here if you are new to the algorithm.
//!
//! # The problem
//!
//! Several processes propose values. At most one of the proposed values may be *chosen*, and a process may *learn* only
//! that value. Messages can be delayed, lost, duplicated or reordered, and processes can crash and restart. No message
//! is ever forged.
//!
//! # The roles
//!
//! - A [`Proposer`] tries to get a value chosen. Each attempt has a [`Ballot`](crate::base::Ballot), a proposal number
//!   that no other attempt shares.
//! - An [`Acceptor`] stores two things on disk: the highest ballot that it has promised, and its latest
//!   [`Vote`](crate::base::Vote), which is a proposal that it has accepted.
//! - A [`Learner`] counts votes, and learns the value once a quorum has voted for it in one ballot.
//!
//! A *quorum* is a majority of the acceptors by default. One process can have several roles.
//!
//! # The two phases
//!
//! | phase | role | rule | code |
//! |---|---|---|---|
//! | 1a | proposer | Pick a new ballot `n`, and send `Prepare(n)`. | [`Proposer::propose`] |
//! | 1b | acceptor | If `n` is above every earlier promise, promise to reject lower ballots, and report the latest vote. | [`Acceptor::on_prepare`] |
//! | 2a | proposer | With promises from a quorum, send `Accept(n, v)`. `v` is the value of the highest reported vote, or the proposer's own if there is none. | [`Proposer::on_promise`] |
//! | 2b | acceptor | Unless a higher ballot was promised, vote, raise the promise to `n`, and send `Accepted(n, v)`. | [`Acceptor::on_accept`] |
//!
//! A value is chosen at the instant at which a quorum has voted for it in one ballot, even if no process knows this
//! yet.
//!
//! # Why it is safe
//!
//! Suppose that ballot `m` chooses `v`, and a higher ballot `n` reaches phase 2. The quorum that voted in `m` and the
//! quorum that promised `n` share an acceptor. That acceptor voted in `m` before it promised `n`, because afterward it
//! would have refused. So the highest vote that `n` hears of is from `m` or from a ballot between the two. Each ballot
//! proposes only one value, and by induction it is `v` in all of those. Therefore `n` proposes `v` too.
//!
//! Progress is not guaranteed: two proposers can keep interrupting each other with higher ballots (*Paxos Made Simple*,
//! §2.4). Random [backoff](crate::simulation::Backoff) makes such a livelock end with high probability, as long as a
//! quorum is reachable and answers within the timeout.
//!
//! # Implementation choices
//!
//! - An acceptor answers a ballot that it refuses with a `Nack`, so that the proposer can give up early. The paper
//!   suggests this as an optimization.
//! - Acceptors send `Accepted` to the learners *and* to the ballot's proposer, so that the proposer knows when to stop.
//!   The paper leaves this open (§2.3).
//! - The two phases can have different [quorums](crate::base::Quorums), as in *Flexible Paxos*.
//! - A [`Mutation`] breaks one rule, to show why it is needed, or replaces it with a safe variant. [`Mutations::NONE`]
//!   is correct Paxos.
//! - The handlers have no clock and no network. Each takes a message, changes one process, and returns a [`Step`] that
//!   says what it did and why. The outgoing message follows from the step.
//!
//! There is no leader and no log: see [`multi`](super::multi) for those. A learner cannot ask for votes that it has
//! missed, so it has to wait for a later ballot.
//!
//! # Sources
//!
//! - L. Lamport, *Paxos Made Simple* (2001).
//! - The TLA+ module `Paxos` in tlaplus/Examples. Its actions `Phase1a` to `Phase2b` are the four rules above. Its
//!   variable `maxBal` is [`Acceptor::promised`], and `maxVBal` and `maxVal` together are [`Acceptor::vote`].
//! - H. Howard, D. Malkhi and A. Spiegelman, *Flexible Paxos* (2016).

mod acceptor;
mod config;
mod learner;
mod message;
mod monitor;
mod node;
mod observer;
mod obstacle;
mod proposer;
mod protocol;
mod reconstruct;
mod sentences;
mod summary;

pub use super::{
    Invariant, InvariantSet, Kind, Mutation, Mutations, Obstacle, PrepareTo, Tally, ballot_of,
};
pub use crate::base::Amnesia;
pub use acceptor::{Acceptor, AcceptorStep, Report};
pub use config::Config;
pub use learner::{Learner, LearnerStep};
pub use message::{Audience, Message};
pub use monitor::{Monitor, Undecided};
pub use node::{Node, Step};
pub(in crate::protocol) use observer::Choices;
pub use observer::Observer;
pub use proposer::{Ignored, Phase, Promised, Proposer, ProposerStep, ValueSource};
pub use protocol::Single;
