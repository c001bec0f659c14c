//! What the diagrams show of the steps of single-decree Paxos and first-vote-wins.

use crate::base::{Ballot, ProcessId, Vote, t};
use crate::protocol::naive;
use crate::protocol::single::{AcceptorStep, LearnerStep, ProposerStep, Step, ValueSource};
use crate::simulation::Names;
use crate::view::gist::{Adoption, Gist};
use crate::view::table::Tone;

pub fn gist(names: &Names, id: ProcessId, step: &Step) -> Option<Gist> {
    use AcceptorStep as A;
    Some(match *step {
        Step::Proposer(ref step) => proposer(step)?,
        Step::Acceptor(A::Promised { ballot, .. } | A::PromisedAgain { ballot, .. }) => {
            Gist::Promises(ballot)
        }
        Step::Acceptor(A::Voted { vote, .. }) => Gist::Votes(vote),
        Step::Acceptor(
            A::PrepareRefused { ballot, promised } | A::AcceptRefused { ballot, promised },
        ) => Gist::Rejects(ballot, Some(promised)),
        Step::Acceptor(A::NotPromised { ballot, .. } | A::HasVoted { ballot, .. }) => {
            Gist::Rejects(ballot, None)
        }
        Step::Learner(LearnerStep::Learned { vote, .. }) => learns(names, id, vote),
        Step::Learner(LearnerStep::Contradicted { vote, .. }) => contradicts(names, id, vote),
        _ => return None,
    })
}

fn proposer(step: &ProposerStep) -> Option<Gist> {
    let (ballot, value, source) = match *step {
        ProposerStep::Started {
            ballot, own_value, ..
        } => return Some(Gist::Starts(ballot, Some(own_value))),
        ProposerStep::PromiseIgnored { .. }
        | ProposerStep::VoteIgnored { .. }
        | ProposerStep::NackIgnored { .. } => return Some(Gist::IgnoresReply),
        ProposerStep::PromiseQuorum {
            ballot,
            value,
            source,
            ..
        } => (ballot, value, source),
        _ => return None,
    };
    let (vote, own, is_ignored) = match source {
        ValueSource::Own => return None,
        ValueSource::Adopted { vote, instead_of } => (vote, Some(instead_of), false),
        ValueSource::Insisted { highest } | ValueSource::Misled { highest, .. } => {
            // A faulty proposer that happens to propose the right value has ignored nothing.
            (highest, None, highest.value != value)
        }
    };
    Some(Gist::Adopts(Adoption {
        ballot,
        slot: None,
        vote,
        instead_of: own.filter(|own| *own != vote.value),
        is_ignored,
        is_known: false,
    }))
}

pub fn first_vote_gist(names: &Names, id: ProcessId, step: &naive::Step) -> Option<Gist> {
    let ballot = Ballot::NONE;
    let vote = |value| Vote { ballot, value };
    Some(match *step {
        naive::Step::Suggested { value } => Gist::Starts(ballot, Some(value)),
        naive::Step::Voted { value } => Gist::Votes(vote(value)),
        naive::Step::VotedBefore { value, suggested } if value != suggested => {
            Gist::Rejects(ballot, None)
        }
        naive::Step::Learned { value, .. } => learns(names, id, vote(value)),
        naive::Step::Contradicted { value, .. } => contradicts(names, id, vote(value)),
        _ => return None,
    })
}

fn learns(names: &Names, id: ProcessId, vote: Vote) -> Gist {
    let (name, value) = (names.name(id), names.value_text(vote.value));
    Gist::Says(t!("{name} learns {value}"), Tone::Plain)
}

/// A learner keeps the value that it learned first.
fn contradicts(names: &Names, id: ProcessId, vote: Vote) -> Gist {
    let (name, value) = (names.name(id), names.value_text(vote.value));
    Gist::Says(t!("{name} sees {value} chosen too"), Tone::Violation)
}
