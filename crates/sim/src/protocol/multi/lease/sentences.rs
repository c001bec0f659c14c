//! Describes each lease step in a sentence, and as a protocol-independent summary.
//!
//! A *lease* lets the leader answer reads from its own state. It needs a quorum of *grants*, in which acceptors pledge
//! to serve no other leader for a fixed time. A *step* records what one handler did, and why.

use crate::base::{Phrase, Token, Vocabulary, tp};
use crate::protocol::StepSummary;

use super::LeaseStep;

impl LeaseStep {
    /// Describes the step in a sentence whose subject is `me`.
    pub(in super::super) fn describe(&self, names: &dyn Vocabulary, me: Token) -> Phrase {
        match *self {
            LeaseStep::Asked { ballot, .. } => tp!(
                "{me} sends a heartbeat and asks for a lease as leader of {ballot}",
                ballot = names.ballot(ballot)
            ),
            LeaseStep::Granted { ballot, is_new, .. } => match names.process(ballot.proposer) {
                leader if is_new => tp!("{me} grants a lease to {leader}"),
                leader => tp!("{me} renews its grant to {leader}"),
            },
            LeaseStep::Withheld { ballot } => tp!(
                "{me} grants no lease for {ballot}: it has promised a higher ballot",
                ballot = names.ballot(ballot)
            ),
            LeaseStep::Counted { ballot, acquired } => match (names.ballot(ballot), acquired) {
                (ballot, Some(left)) => tp!(
                    "{me} has grants from a quorum for {ballot}: its lease lasts {left} ms more"
                ),
                (ballot, None) => tp!("{me} receives a grant for {ballot}"),
            },
            LeaseStep::Bound { ballot, grant } => {
                let (leader, left) = (names.process(grant.holder), grant.left);
                match ballot.map(|it| names.ballot(it)) {
                    Some(ballot) => tp!(
                        "{me} ignores ballot {ballot}: its grant to {leader} lasts {left} ms more"
                    ),
                    None => {
                        tp!("{me} starts no election: its grant to {leader} lasts {left} ms more")
                    }
                }
            }
            LeaseStep::Read { command, left, .. } => match (names.value(command), left) {
                (command, Some(left)) => tp!(
                    "{me} answers {command} from its own state: by its clock, its lease lasts {left} ms more"
                ),
                (command, None) => tp!(
                    "{me} answers {command} from its own state, although it has no lease (broken rule)"
                ),
            },
        }
    }

    pub(in super::super) fn summary(&self) -> StepSummary<'static> {
        let (name, role, ballot, value) = match *self {
            LeaseStep::Asked { ballot, .. } => ("heartbeat-sent", "proposer", Some(ballot), None),
            LeaseStep::Granted { ballot, .. } => ("lease-granted", "acceptor", Some(ballot), None),
            LeaseStep::Withheld { ballot } => ("lease-withheld", "acceptor", Some(ballot), None),
            LeaseStep::Counted {
                ballot,
                acquired: Some(_),
            } => ("lease-acquired", "proposer", Some(ballot), None),
            LeaseStep::Counted { ballot, .. } => ("grant-counted", "proposer", Some(ballot), None),
            LeaseStep::Bound { ballot, .. } => ("bound-by-grant", "acceptor", ballot, None),
            LeaseStep::Read { command, .. } => ("read-locally", "proposer", None, Some(command)),
        };
        StepSummary {
            name,
            role,
            ballot,
            value,
            ..StepSummary::default()
        }
    }
}
