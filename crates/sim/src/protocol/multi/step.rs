//! The step of a Multi-Paxos process, which wraps the step of one of its roles.
//!
//! A *step* records what one handler did, and why.

use super::{AcceptorStep, ClientStep, LeaderStep, LeaseStep, MemberStep, Message, ReplicaStep};

/// What one role of a Multi-Paxos process did, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// A step of the leader role, whether or not the server currently leads.
    Leader(LeaderStep),
    /// A step of the acceptor.
    Acceptor(AcceptorStep),
    /// A step of the replica.
    Replica(ReplicaStep),
    /// A step of a client.
    Client(ClientStep),
    /// A step that occurs only when the membership can change.
    Member(MemberStep),
    /// A step of a leader that holds or requests a lease, or of an acceptor that is asked to grant one.
    Lease(LeaseStep),
}

impl Step {
    /// Returns the message that the step sends, if any.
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

    /// Returns the step's slot, if it concerns a single slot.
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
