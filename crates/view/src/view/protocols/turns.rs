//! Picks the steps of the built-in protocols that change the course of a run.

use crate::base::{Ballot, ProcessId, ProcessSet, Value, Vote};
use crate::protocol::multi::{self, LeaderStep, Source};
use crate::protocol::single::{self, ProposerStep};
use crate::protocol::{Any, AnyStep, Milestone, Protocol as _};
use crate::simulation::Names;
use crate::view::description::Described as _;
use crate::view::gist::{Adoption, Gist};

/// A step that changes the course of a run.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Turn<'a> {
    /// A proposer starts a ballot, for a value if it has one.
    Starts(Ballot, Option<Value>),
    /// A quorum has promised, and has reported no vote.
    IsFree(&'a ProcessSet, Vote),
    /// A quorum has promised, and has reported a vote.
    Adopts(Adoption, Value),
    /// A quorum has promised a ballot for all slots.
    IsElected(&'a ProcessSet, Ballot),
    /// A leader proposes a new command in a slot.
    Appends(u32, Value),
    /// A new leader fills a slot for which no vote was reported.
    FillsGap(u32, Value),
    /// An acceptor rejects the first ballot, because it has promised the second.
    Rejects(Ballot, Ballot),
    /// A learner learns the value.
    Learns(Value),
}

/// Returns how a process's step changes the course of the run, if it does.
pub(crate) fn turn<'a>(names: &Names, id: ProcessId, step: &'a AnyStep) -> Option<Turn<'a>> {
    let summary = Any::summary(step);
    if summary.milestone == Some(Milestone::Learned) && summary.slot.is_none() {
        return summary.value.map(Turn::Learns);
    }
    match Any::gist(names, id, step) {
        Some(Gist::Starts(ballot, value)) => return Some(Turn::Starts(ballot, value)),
        Some(Gist::Adopts(adoption)) if adoption.is_known => return None,
        Some(Gist::Adopts(adoption)) => return Some(Turn::Adopts(adoption, summary.value?)),
        Some(Gist::Rejects(ballot, Some(promised))) => {
            return Some(Turn::Rejects(ballot, promised));
        }
        _ => {}
    }
    match *step {
        AnyStep::Single(single::Step::Proposer(ProposerStep::PromiseQuorum {
            ballot,
            ref promised_by,
            value,
            ..
        })) => Some(Turn::IsFree(promised_by, Vote { ballot, value })),
        AnyStep::Multi(ref step) => log_turn(step),
        _ => None,
    }
}

/// Returns whether a broken rule lets the leaders of a log propose without asking for promises.
pub(crate) fn skips_phase_1(names: &Names) -> bool {
    names.setup().has_rule(multi::Mutation::NoPhase1.into())
}

fn log_turn(step: &multi::Step) -> Option<Turn<'_>> {
    use multi::AcceptorStep::{AcceptRefused, PrepareRefused};
    match *step {
        multi::Step::Leader(LeaderStep::Elected {
            ballot,
            ref promised_by,
            ..
        }) => Some(Turn::IsElected(promised_by, ballot)),
        multi::Step::Leader(LeaderStep::Asked {
            slot,
            value,
            source,
            ..
        }) => match source {
            Source::Own => Some(Turn::Appends(slot, value)),
            Source::Gap => Some(Turn::FillsGap(slot, value)),
            _ => None,
        },
        multi::Step::Acceptor(
            PrepareRefused { ballot, promised }
            | AcceptRefused {
                ballot, promised, ..
            },
        ) => Some(Turn::Rejects(ballot, promised)),
        _ => None,
    }
}
