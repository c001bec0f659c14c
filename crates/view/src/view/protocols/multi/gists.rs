//! What a sequence diagram shows of the steps of Multi-Paxos.

use crate::base::{ProcessId, Vocabulary as _, Vote, t};
use crate::protocol::multi::{LeaderStep, Source, Step};
use crate::simulation::Names;
use crate::view::gist::{Adoption, Gist};
use crate::view::table::Tone;

pub fn gist(names: &Names, id: ProcessId, step: &Step) -> Option<Gist> {
    let Step::Leader(step) = step else {
        return None;
    };
    let (name, says) = (names.name(id), |text| Gist::Says(text, Tone::Plain));
    Some(match *step {
        LeaderStep::Began {
            ballot, command, ..
        } => Gist::Starts(ballot, command),
        LeaderStep::Elected { .. } => says(t!("{name} leads")),
        LeaderStep::Ignored { .. } => Gist::IgnoresReply,
        LeaderStep::Asked {
            slot,
            source: Source::Gap,
            ..
        } => says(t!(
            "{name} fills slot {slot} with a no-op: no vote is reported"
        )),
        LeaderStep::Asked {
            ballot,
            slot,
            value,
            source: source @ (Source::Reported(vote) | Source::InsteadOf(vote)),
            ..
        } => Gist::Adopts(Adoption {
            ballot,
            slot: Some(slot),
            vote,
            instead_of: None,
            is_ignored: matches!(source, Source::InsteadOf(_)),
            is_known: names.was_known(slot, Vote { ballot, value }),
        }),
        _ => return None,
    })
}
