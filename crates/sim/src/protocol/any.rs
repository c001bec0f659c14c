//! One of the protocols, decided when a run begins.
//!
//! What belongs to two protocols never meets in one run. Where the types cannot say so, a node takes no
//! part in what is not its own.

use crate::base::{Ballot, Durable, Value, Vote};

use super::single::{self, Acceptor, Learner};
use super::{Attempt, HasKind, Kind, Milestone, Protocol, StepSummary, multi, naive};

/// Whichever protocol the setup of a run names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Any;

/// The configuration of a run of some protocol.
#[derive(Debug, PartialEq, Eq)]
pub enum AnyConfig {
    /// Of Paxos.
    Single(single::Config),
    /// Of the naive ways.
    Naive(naive::Config),
    /// Of a log.
    Multi(multi::Config),
}

/// A process of some protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(
    clippy::large_enum_variant,
    reason = "all nodes of a run are of one variant"
)]
pub enum AnyNode {
    /// Of Paxos.
    Single(single::Node),
    /// Of the naive ways.
    Naive(naive::Node),
    /// Of a log.
    Multi(multi::Node),
}

/// A message of some protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AnyMessage {
    /// Of Paxos.
    Single(single::Message),
    /// Of the naive ways.
    Naive(naive::Message),
    /// Of a log.
    Multi(multi::Message),
}

/// A step of some protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AnyStep {
    /// Of Paxos.
    Single(single::Step),
    /// Of the naive ways.
    Naive(naive::Step),
    /// Of a log.
    Multi(multi::Step),
}

/// The observer of a run of some protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AnyObserver {
    /// Of Paxos.
    Single(single::Observer),
    /// Of the naive ways.
    Naive(naive::Observer),
    /// Of a log.
    Multi(multi::Observer),
}

impl AnyNode {
    /// The roles of Paxos, if it is that.
    pub fn single(&self) -> Option<&single::Node> {
        match self {
            AnyNode::Single(node) => Some(node),
            AnyNode::Naive(_) | AnyNode::Multi(_) => None,
        }
    }

    /// Its proposer of Paxos, if it is one.
    pub fn proposer(&self) -> Option<&single::Proposer> {
        self.single()?.proposer.as_ref()
    }

    /// What its acceptor has stored, whatever protocol that follows, if it is one.
    pub fn acceptor(&self) -> Option<Durable> {
        match self {
            AnyNode::Single(node) => node.acceptor.as_ref().map(Acceptor::durable),
            AnyNode::Naive(node) => node.stored(),
            AnyNode::Multi(node) => node.stored(),
        }
    }

    /// Its learner, whatever protocol that follows, if it is one.
    pub fn learner(&self) -> Option<&Learner> {
        Any::learner(self)
    }

    /// What it has learned; for a Multi-Paxos replica, in slot 1. The outer `None` means that it is neither a learner
    /// nor a replica.
    pub fn learned(&self) -> Option<Option<Vote>> {
        match self.multi() {
            Some(node) => Some(
                node.replica
                    .as_ref()?
                    .slots()
                    .first()
                    .and_then(multi::Slot::learned),
            ),
            None => self.learner().map(Learner::learned),
        }
    }

    /// How far it is with getting a value chosen, if it may try.
    pub fn attempt(&self) -> Option<Attempt<'_>> {
        Any::attempt(self)
    }

    /// The roles of the naive ways, if it is that.
    pub fn naive(&self) -> Option<&naive::Node> {
        match self {
            AnyNode::Naive(node) => Some(node),
            AnyNode::Single(_) | AnyNode::Multi(_) => None,
        }
    }

    /// The roles of Multi-Paxos, if it is that.
    pub fn multi(&self) -> Option<&multi::Node> {
        match self {
            AnyNode::Multi(node) => Some(node),
            AnyNode::Single(_) | AnyNode::Naive(_) => None,
        }
    }
}

impl AnyStep {
    /// What it is about.
    pub fn summary(&self) -> StepSummary<'_> {
        Any::summary(self)
    }

    /// What it means, if it is more than a step on the way.
    pub fn milestone(&self) -> Option<Milestone> {
        self.summary().milestone
    }

    /// The role in which a process makes it.
    pub fn role(&self) -> &'static str {
        self.summary().role
    }
}

impl AnyMessage {
    /// The message of Paxos, if it is that.
    pub fn single(&self) -> Option<&single::Message> {
        match self {
            AnyMessage::Single(message) => Some(message),
            AnyMessage::Naive(_) | AnyMessage::Multi(_) => None,
        }
    }

    /// Its kind.
    pub fn kind(&self) -> Kind {
        match self {
            AnyMessage::Single(message) => message.kind(),
            AnyMessage::Naive(message) => message.kind(),
            AnyMessage::Multi(message) => message.kind(),
        }
    }

    /// The ballot that it is about, if its protocol has ballots.
    pub fn ballot(&self) -> Option<Ballot> {
        match self {
            AnyMessage::Single(message) => Some(message.ballot()),
            AnyMessage::Naive(_) => None,
            AnyMessage::Multi(message) => message.ballot(),
        }
    }

    /// The slot that it is about, if it is about one of a log.
    pub fn slot(&self) -> Option<u32> {
        match self {
            AnyMessage::Multi(message) => message.slot(),
            AnyMessage::Single(_) | AnyMessage::Naive(_) => None,
        }
    }

    /// The value that it bears, if it bears one: a promise that of the vote that it reports.
    pub fn value(&self) -> Option<Value> {
        match self {
            AnyMessage::Single(message) => message.value(),
            AnyMessage::Naive(
                naive::Message::Suggest { value } | naive::Message::Voted { value },
            ) => Some(*value),
            AnyMessage::Multi(message) => message.value(),
        }
    }

    /// The vote that it reports, if it is a promise that reports one.
    pub fn reported(&self) -> Option<Vote> {
        match self.single()? {
            single::Message::Promise { vote, .. } => *vote,
            _ => None,
        }
    }

    /// The higher ballot that was promised, if it is a refusal.
    pub fn promised(&self) -> Option<Ballot> {
        match self {
            AnyMessage::Single(single::Message::Nack { promised, .. })
            | AnyMessage::Multi(multi::Message::Nack { promised, .. }) => Some(*promised),
            _ => None,
        }
    }
}

impl HasKind for AnyMessage {
    fn kind(&self) -> Kind {
        AnyMessage::kind(self)
    }

    fn numbered_value(&self) -> Option<Value> {
        self.value()
    }
}
