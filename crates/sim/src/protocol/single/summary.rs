//! Converts the steps and the proposer of single-decree Paxos to protocol-independent summaries.
//!
//! A *step* records what one handler did, and why.

use crate::base::Vote;
use crate::protocol::{Attempt, Milestone, StepSummary};

use super::{AcceptorStep, LearnerStep, Phase, Proposer, ProposerStep, Step, ValueSource};

pub(super) fn step(step: &Step) -> StepSummary<'_> {
    match step {
        Step::Proposer(step) => proposer(step),
        Step::Acceptor(step) => acceptor(*step),
        Step::Learner(step) => learner(step),
    }
}

fn proposer(step: &ProposerStep) -> StepSummary<'_> {
    use ProposerStep as P;
    let name = match step {
        P::Started { .. } => "ballot-started",
        P::PromiseCounted { .. } => "promise-counted",
        P::PromiseQuorum { .. } => "promise-quorum",
        P::PromiseIgnored { .. } => "promise-ignored",
        P::VoteCounted { .. } => "vote-counted",
        P::VoteQuorum { .. } => "vote-quorum",
        P::VoteIgnored { .. } => "vote-ignored",
        P::NackNoted { .. } => "nack-noted",
        P::NackIgnored { .. } => "nack-ignored",
    };
    let (ballot, value, quorum, counted) = match step {
        P::Started {
            ballot, own_value, ..
        } => (ballot, Some(*own_value), None, None),
        P::PromiseQuorum {
            ballot,
            value,
            promised_by: quorum,
            ..
        }
        | P::VoteQuorum {
            ballot,
            value,
            voted_by: quorum,
        } => (ballot, Some(*value), Some(quorum), None),
        P::PromiseCounted {
            ballot, have, need, ..
        }
        | P::VoteCounted {
            ballot, have, need, ..
        } => (ballot, None, None, Some((*have, *need))),
        P::PromiseIgnored { ballot, .. }
        | P::VoteIgnored { ballot, .. }
        | P::NackNoted { ballot, .. }
        | P::NackIgnored { ballot, .. } => (ballot, None, None, None),
    };
    let adopted = matches!(
        step,
        P::PromiseQuorum {
            source: ValueSource::Adopted { .. },
            ..
        }
    );
    StepSummary {
        name,
        role: "proposer",
        milestone: adopted.then_some(Milestone::Adopted),
        ballot: Some(*ballot),
        value,
        quorum,
        counted,
        ..StepSummary::default()
    }
}

fn acceptor(step: AcceptorStep) -> StepSummary<'static> {
    use AcceptorStep as A;
    let (name, ballot, vote) = match step {
        A::Promised { ballot, .. } => ("promised", ballot, None),
        A::PromisedAgain { ballot, .. } => ("promised-again", ballot, None),
        A::AlreadyPromised { ballot } => ("already-promised", ballot, None),
        A::PrepareRefused { ballot, .. } => ("prepare-refused", ballot, None),
        A::Voted { vote, .. } => ("voted", vote.ballot, Some(vote)),
        A::VotedAgain { vote } => ("voted-again", vote.ballot, Some(vote)),
        A::AcceptRefused { ballot, .. } => ("accept-refused", ballot, None),
        A::NotPromised { ballot, .. } => ("not-promised", ballot, None),
        A::HasVoted { ballot, .. } => ("has-voted", ballot, None),
    };
    StepSummary {
        name,
        role: "acceptor",
        // A repeated vote is not a new milestone.
        milestone: matches!(step, A::Voted { .. }).then_some(Milestone::Voted),
        ballot: Some(ballot),
        value: vote.map(|vote| vote.value),
        ..StepSummary::default()
    }
}

fn learner(step: &LearnerStep) -> StepSummary<'_> {
    use LearnerStep as L;
    let about = |name, vote: &Vote| StepSummary {
        name,
        role: "learner",
        ballot: Some(vote.ballot),
        value: Some(vote.value),
        ..StepSummary::default()
    };
    match step {
        L::Counted {
            vote, have, need, ..
        } => StepSummary {
            counted: Some((*have, *need)),
            ..about("learner-counted", vote)
        },
        L::Learned {
            vote,
            voted_by,
            elsewhere,
        } => StepSummary {
            milestone: Some(Milestone::Learned),
            quorum: Some(voted_by),
            elsewhere,
            ..about("learned", vote)
        },
        L::Contradicted {
            vote,
            voted_by,
            elsewhere,
            ..
        } => StepSummary {
            milestone: Some(Milestone::Contradicted),
            quorum: Some(voted_by),
            elsewhere,
            ..about("learner-contradicted", vote)
        },
        L::Confirmed { vote } => about("learner-confirmed", vote),
        L::Unneeded { vote, .. } | L::NotAnAcceptor { vote } => about("learner-ignored", vote),
    }
}

pub(super) fn attempt(proposer: &Proposer) -> Attempt<'_> {
    let (phase, value, promised_by, voted_by) = match proposer.phase() {
        Phase::Idle => ("idle", None, None, None),
        Phase::Preparing { promised_by, .. } => ("preparing", None, Some(promised_by), None),
        Phase::Accepting {
            value, voted_by, ..
        } => ("accepting", Some(*value), None, Some(voted_by)),
        Phase::Done {
            value, voted_by, ..
        } => ("done", Some(*value), None, Some(voted_by)),
    };
    Attempt {
        phase,
        ballot: proposer.ballot(),
        own_value: proposer.own_value(),
        value,
        promised_by,
        voted_by,
    }
}
