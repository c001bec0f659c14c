//! Converts the steps of the first-vote protocol to protocol-independent summaries.
//!
//! In that protocol, which has no ballots, each acceptor votes once, for the first value that it receives.

use crate::base::Ballot;
use crate::protocol::{Milestone, StepSummary};

use super::Step;

pub(super) fn step(step: &Step) -> StepSummary<'_> {
    let (name, role, value) = match step {
        Step::Suggested { value } => ("suggested", "proposer", value),
        Step::Voted { value } => ("voted", "acceptor", value),
        Step::VotedBefore { value, .. } => ("voted-again", "acceptor", value),
        Step::Counted { value, .. } => ("learner-counted", "learner", value),
        Step::Learned { value, .. } => ("learned", "learner", value),
        Step::Contradicted { value, .. } => ("learner-contradicted", "learner", value),
        Step::Unneeded { value, .. } => ("learner-ignored", "learner", value),
    };
    // Readers of a summary expect a step that concerns a vote to have a ballot, so such a step gets the placeholder
    // `Ballot::NONE`. A suggestion does not concern a vote, and gets `None`.
    let concerns_vote = !matches!(step, Step::Suggested { .. });
    StepSummary {
        slot: None,
        name,
        role,
        milestone: match step {
            Step::Voted { .. } => Some(Milestone::Voted),
            Step::Learned { .. } => Some(Milestone::Learned),
            Step::Contradicted { .. } => Some(Milestone::Contradicted),
            _ => None,
        },
        ballot: concerns_vote.then_some(Ballot::NONE),
        value: Some(*value),
        quorum: match step {
            Step::Learned { voted_by, .. } | Step::Contradicted { voted_by, .. } => Some(voted_by),
            _ => None,
        },
        counted: match step {
            Step::Counted { have, need, .. } => Some((*have, *need)),
            _ => None,
        },
        // This would list the votes from other ballots, which this protocol does not have.
        elsewhere: &[],
    }
}
