//! The serializable forms of votes, network links and messages, which events and snapshots share. They have names in
//! place of ids.

use serde::Serialize;

use crate::base::{Ballot, ProcessId, ProcessSet, Value, Vote};
use crate::protocol::{AnyMessage, ballot_of, multi};
use crate::simulation::{Cluster, Envelope, Link, Names, Setup};

/// A vote (an accepted proposal) in serializable form.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct VoteShape {
    /// The ballot, as in `1.P`; empty if the protocol has none.
    pub ballot: String,
    /// The value's text.
    pub value: String,
}

/// A vote in one slot of a replicated log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct SlotVoteShape {
    /// The slot, from 1.
    pub slot: u32,
    /// The ballot and value.
    #[serde(flatten)]
    pub vote: VoteShape,
}

/// A network link between two processes, in one or both directions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct LinkShape {
    /// The name of the process at the sending end.
    pub from: String,
    /// The name of the process at the receiving end.
    pub to: String,
    /// Whether only the direction from `from` to `to` is meant.
    pub one_way: bool,
}

/// A message in serializable form. Fields that its kind does not have are omitted.
#[derive(Clone, Debug, Serialize)]
pub struct Flight {
    /// The message's id within the run.
    pub id: u64,
    /// The kind of message, such as `prepare`, `promise`, `accept`, `accepted` or `nack`.
    pub kind: &'static str,
    /// The sender.
    pub from: String,
    /// The receiver.
    pub to: String,
    /// The message's ordinal among those of its kind from this sender to this receiver, from 1.
    pub nth: u32,
    /// The ballot; empty if the protocol has none.
    pub ballot: String,
    /// The slot of the replicated log. For a `Prepare`, the first slot that it covers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub slot: Option<u32>,
    /// The value. For a promise, the value of the vote that it reports.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
    /// The vote that a promise reports.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub vote: Option<VoteShape>,
    /// The votes that a Multi-Paxos promise reports.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub votes: Option<Vec<SlotVoteShape>>,
    /// The ballot that the sender of a `Nack` has promised.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub promised: Option<String>,
    /// The time at which the message was sent, in milliseconds.
    pub sent: u64,
    /// The time at which the message arrives, or would have arrived if it were not held.
    pub arrives: u64,
    /// Whether the network holds the message until it is released.
    pub held: bool,
    /// Whether the message is a duplicate of another.
    pub copy: bool,
    /// The fraction of its journey that the message has completed, from 0 to 1. Only snapshots have it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub progress: Option<f64>,
}

/// Returns the first slot that a Multi-Paxos `Prepare` covers.
fn first_prepared_slot(message: &AnyMessage) -> Option<u32> {
    match message {
        AnyMessage::Multi(multi::Message::Prepare { from, .. }) => Some(*from),
        _ => None,
    }
}

/// Converts the ids, ballots, values and messages of one cluster to their serializable forms.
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
        // Never shorten the proposer's name: programs compare these strings, so different ballots must give different
        // strings.
        Names::new(self.setup, self.cluster).whole_ballot(ballot)
    }

    /// Returns the ballot of each voter's vote, or `None` if all of them are `usual`. `elsewhere` lists the voters that
    /// voted in another ballot.
    pub fn ballots(
        &self,
        usual: Ballot,
        voted_by: &ProcessSet,
        elsewhere: &[(ProcessId, Ballot)],
    ) -> Option<Vec<String>> {
        let of = |id| self.ballot(ballot_of(id, usual, elsewhere));
        // A correct learner counts the votes of only one ballot, so this is normally omitted.
        (!elsewhere.is_empty()).then(|| voted_by.iter().map(of).collect())
    }

    /// Returns a value's full text, without shortening it.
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
            // Without ballots the field is empty instead of omitted, so that every protocol has the same fields.
            ballot: self.ballot(envelope.message.ballot().unwrap_or(Ballot::NONE)),
            slot: envelope
                .message
                .slot()
                .or(first_prepared_slot(&envelope.message)),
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
