//! Describes each step of a membership change in a sentence, and as a protocol-independent summary.
//!
//! A *configuration* is the set of acceptors that decides a range of slots. A *step* records what one handler did, and
//! why.

use crate::base::{Phrase, Token, Vocabulary, tp};
use crate::protocol::StepSummary;

use super::MemberStep;

impl MemberStep {
    /// Describes the step in a sentence whose subject is `me`.
    pub(in super::super) fn describe(&self, names: &dyn Vocabulary, me: Token) -> Phrase {
        match *self {
            MemberStep::Uncounted { slot, outsider, .. } => {
                match outsider.map(|it| names.process(it)) {
                    Some(voter) => tp!(
                        "{me} ignores a vote in slot {slot}: {voter} is not in that slot’s configuration"
                    ),
                    None => tp!(
                        "{me} ignores a vote in slot {slot}: it does not know its configuration yet"
                    ),
                }
            }
            MemberStep::Outlived { ballot, from: slot } => {
                let ballot = names.ballot(ballot);
                tp!(
                    "{me} ends ballot {ballot}: slot {slot} needs promises from the new configuration"
                )
            }
            MemberStep::Left => {
                tp!("{me} learns that it is no longer a member: it only shares its log from now on")
            }
            MemberStep::Declined { command } => tp!(
                "{me} drops {command}: it is not a member and knows no leader",
                command = names.value(command)
            ),
        }
    }

    pub(in super::super) fn summary(&self) -> StepSummary<'static> {
        let (name, role, ballot, value) = match *self {
            MemberStep::Uncounted { vote, .. } => (
                "vote-uncounted",
                "learner",
                Some(vote.ballot),
                Some(vote.value),
            ),
            MemberStep::Outlived { ballot, .. } => {
                ("ballot-outlived", "proposer", Some(ballot), None)
            }
            MemberStep::Left => ("server-left", "learner", None, None),
            MemberStep::Declined { command } => {
                ("command-declined", "proposer", None, Some(command))
            }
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
