//! Converts the steps of Multi-Paxos to protocol-independent summaries.
//!
//! A *step* records what one handler did, and why.

use crate::base::Vote;
use crate::protocol::{Milestone, StepSummary};

use super::{AcceptorStep, ClientStep, LeaderStep, ReplicaStep, Source, Step};

pub(super) fn step(step: &Step) -> StepSummary<'_> {
    let summary = match step {
        Step::Leader(step) => leader(step),
        Step::Acceptor(step) => acceptor(step),
        Step::Replica(step) => replica(step),
        Step::Client(step) => client(step),
        Step::Member(step) => step.summary(),
        Step::Lease(step) => step.summary(),
    };
    StepSummary {
        slot: step.slot(),
        ..summary
    }
}

fn leader(step: &LeaderStep) -> StepSummary<'_> {
    use LeaderStep as L;
    let (name, ballot, value) = match *step {
        L::Began {
            ballot, command, ..
        } => ("ballot-started", Some(ballot), command),
        L::Queued { ballot, command } => ("command-queued", Some(ballot), Some(command)),
        L::PromiseCounted { ballot, .. } => ("promise-counted", Some(ballot), None),
        L::Elected { ballot, .. } => ("leader-elected", Some(ballot), None),
        L::Ignored { ballot } => ("promise-ignored", Some(ballot), None),
        L::Asked { ballot, value, .. } => ("slot-asked", Some(ballot), Some(value)),
        L::Deferred { command, .. } => ("command-deferred", None, Some(command)),
        L::Refused { ballot, .. } => ("nack-noted", Some(ballot), None),
        L::PassedOn { command, .. } => ("command-passed-on", None, Some(command)),
        L::Answered { command, .. } => ("client-answered", None, Some(command)),
        L::Beat { ballot, .. } => ("heartbeat-sent", Some(ballot), None),
        L::Heard { ballot, .. } => ("leader-heard", Some(ballot), None),
        L::Unheeded { ballot, .. } => ("leader-ignored", Some(ballot), None),
    };
    let adopted = matches!(
        step,
        L::Asked {
            source: Source::Reported(_),
            ..
        }
    );
    StepSummary {
        name,
        role: "proposer",
        milestone: adopted.then_some(Milestone::Adopted),
        ballot,
        value,
        quorum: match step {
            L::Elected { promised_by, .. } => Some(promised_by),
            _ => None,
        },
        counted: match *step {
            L::PromiseCounted { counted, .. } => Some(counted),
            _ => None,
        },
        ..StepSummary::default()
    }
}

fn client(step: &ClientStep) -> StepSummary<'_> {
    use ClientStep as C;
    let (name, command) = match *step {
        C::Asked { command, .. } => ("command-asked", command),
        C::Queued { command } => ("command-waits", command),
        C::Told { command, .. } => ("command-done", command),
        C::Ignored { command } => ("answer-ignored", command),
    };
    StepSummary {
        name,
        role: "client",
        value: Some(command),
        ..StepSummary::default()
    }
}

fn acceptor(step: &AcceptorStep) -> StepSummary<'_> {
    use AcceptorStep as A;
    let (name, ballot, vote) = match *step {
        A::Promised { ballot, .. } | A::PromisedAgain { ballot, .. } => ("promised", ballot, None),
        A::AlreadyPromised { ballot } => ("already-promised", ballot, None),
        A::PrepareRefused { ballot, .. } => ("prepare-refused", ballot, None),
        A::Voted { vote, .. } => ("slot-voted", vote.ballot, Some(vote)),
        A::VotedAgain { vote, .. } => ("slot-voted-again", vote.ballot, Some(vote)),
        A::AcceptRefused { ballot, .. } => ("slot-refused", ballot, None),
        A::NotPromised { ballot, .. } => ("not-promised", ballot, None),
        A::HasVoted { vote, .. } => ("has-voted", vote.ballot, None),
    };
    StepSummary {
        name,
        role: "acceptor",
        milestone: matches!(step, A::Voted { .. }).then_some(Milestone::Voted),
        ballot: Some(ballot),
        value: vote.map(|vote| vote.value),
        ..StepSummary::default()
    }
}

fn replica(step: &ReplicaStep) -> StepSummary<'_> {
    use ReplicaStep as R;
    let about = |name, vote: &Vote| StepSummary {
        name,
        role: "learner",
        ballot: Some(vote.ballot),
        value: Some(vote.value),
        ..StepSummary::default()
    };
    let without_ballot = |name, value| StepSummary {
        name,
        role: "learner",
        value,
        ..StepSummary::default()
    };
    match step {
        R::Counted { vote, counted, .. } => StepSummary {
            counted: Some(*counted),
            ..about("slot-counted", vote)
        },
        R::Learned { vote, voted_by, .. } => StepSummary {
            milestone: Some(Milestone::Learned),
            quorum: Some(voted_by),
            ..about("slot-learned", vote)
        },
        R::Unneeded { vote, .. } => about("slot-known", vote),
        R::Heard { vote, .. } => about("slot-heard", vote),
        R::Told { vote, .. } => about("slot-told", vote),
        R::Asked { .. } => without_ballot("slots-asked", None),
        R::Executed { command, .. } => without_ballot("executed", Some(*command)),
        R::Skipped { command, .. } => without_ballot("execution-skipped", Some(*command)),
        R::Passed { .. } => without_ballot("no-op-passed", None),
    }
}
