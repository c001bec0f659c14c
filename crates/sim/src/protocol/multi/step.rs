//! What a process did: one of its roles.

use super::{AcceptorStep, ClientStep, LeaderStep, LeaseStep, MemberStep, Message, ReplicaStep};

/// A step of one of the roles.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// Of the leader, or of who wants to be it.
    Leader(LeaderStep),
    /// Of the acceptor.
    Acceptor(AcceptorStep),
    /// Of the replica.
    Replica(ReplicaStep),
    /// Of a client.
    Client(ClientStep),
    /// Of a server whose membership can change.
    Member(MemberStep),
    /// Of a leaseholder or a granter.
    Lease(LeaseStep),
}

impl Step {
    /// The message that the step sends, if any.
    pub fn message(&self) -> Option<Message> {
        match self {
            Step::Leader(step) => step.message(),
            Step::Acceptor(step) => step.message(),
            Step::Replica(step) => step.message(),
            Step::Client(step) => step.message(),
            Step::Member(_) => None,
            Step::Lease(step) => step.message(),
        }
    }

    /// The slot that it is about, if it is about one.
    pub fn slot(&self) -> Option<u32> {
        match *self {
            Step::Leader(LeaderStep::Asked { slot, .. } | LeaderStep::Deferred { slot, .. })
            | Step::Member(MemberStep::Uncounted { slot, .. })
            | Step::Acceptor(
                AcceptorStep::Voted { slot, .. }
                | AcceptorStep::VotedAgain { slot, .. }
                | AcceptorStep::AcceptRefused { slot, .. }
                | AcceptorStep::NotPromised { slot, .. }
                | AcceptorStep::HasVoted { slot, .. },
            )
            | Step::Replica(
                ReplicaStep::Counted { slot, .. }
                | ReplicaStep::Learned { slot, .. }
                | ReplicaStep::Unneeded { slot, .. }
                | ReplicaStep::Executed { slot, .. }
                | ReplicaStep::Skipped { slot, .. }
                | ReplicaStep::Passed { slot }
                | ReplicaStep::Told { slot, .. }
                | ReplicaStep::Heard { slot, .. },
            ) => Some(slot),
            _ => None,
        }
    }
}
