//! What a step or a message amounts to, for the diagrams that are ordered by events.

use crate::base::{Ballot, Value, Vote};
use crate::view::table::Tone;

/// A step that a diagram may show.
#[derive(Clone, Debug, PartialEq)]
pub enum Gist {
    /// A proposer starts a ballot, for a value if it has one.
    Starts(Ballot, Option<Value>),
    /// A proposer takes the value of a reported vote.
    Adopts(Adoption),
    /// A process has no use for a reply.
    IgnoresReply,
    /// An acceptor promises a ballot.
    Promises(Ballot),
    /// An acceptor votes.
    Votes(Vote),
    /// An acceptor rejects a request in a ballot, because of the promise if that is given.
    Rejects(Ballot, Option<Ballot>),
    /// Anything else that readers need, as a sentence without a period.
    Says(String, Tone),
}

/// The reported vote that decides a proposal.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Adoption {
    /// The proposer's ballot.
    pub ballot: Ballot,
    /// The slot, in a replicated log.
    pub slot: Option<u32>,
    /// The highest vote that was reported.
    pub vote: Vote,
    /// The value that the proposer wanted, if that is another.
    pub instead_of: Option<Value>,
    /// Whether a broken rule makes the proposer ignore the vote.
    pub is_ignored: bool,
    /// Whether the proposer already knows that the value is chosen.
    pub is_known: bool,
}

/// A kind of message that a sequence diagram only counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Background {
    /// A heartbeat.
    Heartbeat,
    /// The grant of a lease.
    Grant,
    /// A vote that is sent to a server other than the leader.
    Vote,
}

/// The text of a message in a sequence diagram.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Arrow {
    /// The message, without the votes that it reports.
    pub label: String,
    /// The votes that it reports, each with its slot in a replicated log.
    pub reports: Vec<(Option<u32>, Vote)>,
}
