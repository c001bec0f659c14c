//! Describes each lease step in an English sentence, and as a protocol-independent summary.
//!
//! A *lease* lets the leader answer reads from its own state. It needs a quorum of *grants*, in which acceptors pledge
//! to serve no other leader for a fixed time. A *step* records what one handler did, and why.

use crate::base::{Phrase, Token, Vocabulary, phrase};
use crate::protocol::StepSummary;

use super::LeaseStep;

impl LeaseStep {
    /// Describes the step in a sentence whose subject is `me`.
    pub(in super::super) fn describe(&self, names: &dyn Vocabulary, me: Token) -> Phrase {
        let (verb, object, why): (_, Token, String) = match *self {
            LeaseStep::Asked { ballot, .. } => (
                " sends a heartbeat and asks for a lease as leader of ",
                names.ballot(ballot),
                String::new(),
            ),
            LeaseStep::Granted { ballot, is_new, .. } => (
                if is_new {
                    " grants a lease to "
                } else {
                    " renews its grant to "
                },
                names.process(ballot.proposer),
                String::new(),
            ),
            LeaseStep::Withheld { ballot } => (
                " grants no lease for ",
                names.ballot(ballot),
                ": it has promised a higher ballot".into(),
            ),
            LeaseStep::Counted {
                ballot,
                acquired: Some(left),
            } => (
                " has grants from a quorum for ",
                names.ballot(ballot),
                format!(": its lease lasts {left} ms more"),
            ),
            LeaseStep::Counted { ballot, .. } => (
                " receives a grant for ",
                names.ballot(ballot),
                String::new(),
            ),
            LeaseStep::Bound { ballot, grant } => {
                let what = match ballot {
                    Some(ballot) => phrase![me, " ignores ballot ", names.ballot(ballot)],
                    None => phrase![me, " starts no election"],
                };
                return what.and(phrase![
                    ": its grant to ",
                    names.process(grant.holder),
                    format!(" lasts {} ms more", grant.left)
                ]);
            }
            LeaseStep::Read { command, left, .. } => {
                let why = left.map_or(", although it has no lease (broken rule)".into(), |left| {
                    format!(": by its clock, its lease lasts {left} ms more")
                });
                (
                    " answers ",
                    names.value(command),
                    format!(" from its own state{why}"),
                )
            }
        };
        phrase![me, verb, object, why]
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
