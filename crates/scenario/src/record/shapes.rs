//! What events and states are made of: names instead of numbers.

use serde::Serialize;

use crate::base::{Ballot, ProcessId, ProcessSet, Value, Vote};
use crate::protocol::{AnyMessage, ballot_of, multi};
use crate::simulation::{Cluster, Envelope, Link, Names, Setup};

/// A vote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct VoteShape {
    /// The ballot, as in `1.P`; empty if the protocol has none.
    pub ballot: String,
    /// The value.
    pub value: String,
}

/// A vote in a slot of a log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct SlotVoteShape {
    /// The slot, from 1.
    pub slot: u32,
    /// The vote.
    #[serde(flatten)]
    pub vote: VoteShape,
}

/// A link, one way or both.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct LinkShape {
    /// One end.
    pub from: String,
    /// The other.
    pub to: String,
    /// Whether only this direction is meant.
    pub one_way: bool,
}

/// A message. Fields that its kind does not have are left out.
#[derive(Clone, Debug, Serialize)]
pub struct Flight {
    /// Its number in the run.
    pub id: u64,
    /// `prepare`, `promise`, `accept`, `accepted` or `nack`; without ballots `suggest` or `voted`.
    pub kind: &'static str,
    /// The sender.
    pub from: String,
    /// The receiver.
    pub to: String,
    /// Which message of its kind between these two it is, from 1.
    pub nth: u32,
    /// The ballot; empty if the protocol has none.
    pub ballot: String,
    /// The slot, if it is about one of a log; of a `Prepare` the first that it asks about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub slot: Option<u32>,
    /// The value, of a promise that of the vote that it reports.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
    /// The vote that a promise reports.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub vote: Option<VoteShape>,
    /// The votes that a promise of a log reports.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub votes: Option<Vec<SlotVoteShape>>,
    /// The ballot that the sender of a refusal has promised.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub promised: Option<String>,
    /// When it left, in milliseconds.
    pub sent: u64,
    /// When it arrives; of a held one, when it would have.
    pub arrives: u64,
    /// Whether it stands until it is let go.
    pub held: bool,
    /// Whether it is the second one of a message.
    pub copy: bool,
    /// How far it is, from 0 to 1, in a state.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub progress: Option<f64>,
}

/// The first slot about which a `Prepare` asks.
fn first_asked(message: &AnyMessage) -> Option<u32> {
    match message {
        AnyMessage::Multi(multi::Message::Prepare { from, .. }) => Some(*from),
        _ => None,
    }
}

/// Gives what belongs to one cluster its shape.
pub(super) struct Shapes<'a> {
    setup: &'a Setup,
    cluster: &'a Cluster,
}

impl<'a> Shapes<'a> {
    pub fn new(setup: &'a Setup, cluster: &'a Cluster) -> Self {
        Self { setup, cluster }
    }

    pub fn name(&self, id: ProcessId) -> String {
        Names::new(self.setup, self.cluster).name(id).to_string()
    }

    pub fn list(&self, set: &ProcessSet) -> Vec<String> {
        set.iter().map(|id| self.name(id)).collect()
    }

    pub fn ballot(&self, ballot: Ballot) -> String {
        // Never shortened: a program compares these texts, and two ballots must not read alike.
        Names::new(self.setup, self.cluster).whole_ballot(ballot)
    }

    /// The ballot of each voter's vote, if they are not all of the same.
    pub fn ballots(
        &self,
        usual: Ballot,
        voted_by: &ProcessSet,
        elsewhere: &[(ProcessId, Ballot)],
    ) -> Option<Vec<String>> {
        let of = |id| self.ballot(ballot_of(id, usual, elsewhere));
        // Left out where learners keep their rule: then one ballot says it for all votes.
        (!elsewhere.is_empty()).then(|| voted_by.iter().map(of).collect())
    }

    /// The whole of it, however long.
    pub fn value(&self, value: Value) -> String {
        self.cluster.text(value).to_string()
    }

    pub fn vote(&self, vote: Vote) -> VoteShape {
        VoteShape {
            ballot: self.ballot(vote.ballot),
            value: self.value(vote.value),
        }
    }

    pub fn link(&self, link: Link) -> LinkShape {
        LinkShape {
            from: self.name(link.from),
            to: self.name(link.to),
            one_way: link.one_way,
        }
    }

    fn votes(&self, message: &AnyMessage) -> Option<Vec<SlotVoteShape>> {
        let AnyMessage::Multi(multi::Message::Promise { votes, .. }) = message else {
            return None;
        };
        let vote = |report: &multi::SlotVote| SlotVoteShape {
            slot: report.slot,
            vote: self.vote(report.vote),
        };
        Some(votes.iter().map(vote).collect())
    }

    pub fn flight(&self, envelope: &Envelope) -> Flight {
        let value = envelope.message.value();
        Flight {
            id: envelope.id.0,
            kind: envelope.message.kind().name(),
            from: self.name(envelope.from),
            to: self.name(envelope.to),
            nth: envelope.nth,
            // Empty and not left out where there are no ballots: whoever reads it finds the same
            // fields.
            ballot: self.ballot(envelope.message.ballot().unwrap_or(Ballot::NONE)),
            slot: envelope.message.slot().or(first_asked(&envelope.message)),
            value: value.map(|value| self.value(value)),
            vote: envelope.message.reported().map(|vote| self.vote(vote)),
            votes: self.votes(&envelope.message),
            promised: envelope
                .message
                .promised()
                .map(|ballot| self.ballot(ballot)),
            sent: envelope.sent.0,
            arrives: envelope.arrives.0,
            held: envelope.held,
            copy: envelope.copy,
            progress: None,
        }
    }
}
