//! Describes each step of a membership change in an English sentence, and as a protocol-independent summary.
//!
//! A *configuration* is the set of acceptors that decides a range of slots. A *step* records what one handler did, and
//! why.

use crate::base::{Phrase, Token, Vocabulary, phrase};
use crate::protocol::StepSummary;

use super::MemberStep;

impl MemberStep {
    /// Describes the step in a sentence whose subject is `me`.
    pub(in super::super) fn describe(&self, names: &dyn Vocabulary, me: Token) -> Phrase {
        match *self {
            MemberStep::Uncounted {
                slot,
                outsider: Some(voter),
                ..
            } => phrase![
                me,
                format!(" ignores a vote in slot {slot}: "),
                names.process(voter),
                " is not in that slot’s configuration"
            ],
            MemberStep::Uncounted { slot, .. } => phrase![
                me,
                format!(" ignores a vote in slot {slot}: it does not know its configuration yet")
            ],
            MemberStep::Outlived { ballot, from } => phrase![
                me,
                " ends ballot ",
                names.ballot(ballot),
                format!(": slot {from} needs promises from the new configuration")
            ],
            MemberStep::Left => phrase![
                me,
                " learns that it is no longer a member: it only shares its log from now on"
            ],
            MemberStep::Declined { command } => {
                phrase![
                    me,
                    " drops ",
                    names.value(command),
                    ": it is not a member and knows no leader"
                ]
            }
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
