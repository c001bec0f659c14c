//! Selects the steps (*entries*) of a long trace that the simulator replays as a scenario: the latest ones, and those
//! earlier ones that determine the acceptors' state when the latest ones begin.
//!
//! This keeps the scenario small enough to be saved, shared and embedded like any other, however long the trace is.

use std::collections::{BTreeSet, HashMap, HashSet};

use crate::base::Ballot;

use super::play::Playback;
use crate::conform::reading::trace::{Step, rank};

/// Selects about `most` entries to replay, and returns them with the number that are left out. Returns `None` if all
/// fit.
pub fn recent(playback: &Playback, most: usize) -> Option<(HashSet<u32>, usize)> {
    let before = playback.before_violation();
    let violation_and_rest: Vec<u32> = match playback.violation {
        Some(_) => playback.violation_and_rest(&before).collect(),
        None => Vec::new(),
    };
    let all = before.len() + violation_and_rest.len();
    if all <= most {
        return None;
    }
    // The consequences of a violation appear soon after it, if at all, so they get at most a quarter of the entries.
    let violation_and_rest = &violation_and_rest[..violation_and_rest.len().min(most / 4)];
    let latest = before.len().min(most - violation_and_rest.len());
    let (older, latest) = before.split_at(before.len() - latest);
    let seen = latest.iter().chain(violation_and_rest).copied();
    let ballots = deciding(playback, older, seen.clone(), most);
    let entries = &playback.validator.trace.entries;
    let decides = |index: &u32| {
        let ballot = entries[*index as usize].step.ballot();
        ballot.is_some_and(|ballot| ballots.contains(&ballot))
    };
    let older = older.iter().copied().filter(decides);
    let only: HashSet<u32> = older.chain(seen).collect();
    let left_out = all - only.len();
    Some((only, left_out))
}

/// Returns the ballots that determine the acceptors' state after the `older` entries, and the ballots of the `seen`
/// entries.
fn deciding(
    playback: &Playback,
    older: &[u32],
    seen: impl Iterator<Item = u32>,
    most: usize,
) -> BTreeSet<Ballot> {
    let trace = playback.validator.trace;
    let step = |index: u32| trace.entries[index as usize].step;
    let mut ballots = BTreeSet::new();
    ballots.extend(seen.filter_map(|index| step(index).ballot()));
    // The ballots of each acceptor's last promise (with `false` in the key) and last vote (with `true`).
    let mut last_ballots: HashMap<(u32, bool), Ballot> = HashMap::new();
    for index in older {
        let participant = trace.entries[*index as usize].participant;
        match step(*index) {
            Step::Promise { ballot, .. } => last_ballots.insert((participant, false), ballot),
            Step::Accept { vote } => last_ballots.insert((participant, true), vote.ballot),
            _ => None,
        };
    }
    ballots.extend(last_ballots.into_values());
    add_sources(playback, &mut ballots, most);
    ballots
}

/// Adds the ballots from which the selected ballots adopted their values, if leaving those out could change a value.
fn add_sources(playback: &Playback, ballots: &mut BTreeSet<Ballot>, most: usize) {
    let Playback {
        validator,
        instance,
        slot,
        ..
    } = *playback;
    let (index, decision) = (&validator.index, validator.trace.decision(instance, slot));
    let value = |ballot: Ballot| {
        let proposal = index.proposals_of(&[decision, rank(ballot)]).next()?;
        Some(index.proposal(proposal).1.value)
    };
    // Work down from the highest ballot. Skip a ballot if every lower selected ballot has the same value, because it
    // could then not adopt any other.
    let mut open = ballots.clone();
    while let Some(ballot) = open.pop_last().filter(|_| ballots.len() <= most) {
        let Some(own) = value(ballot) else { continue };
        let mut lower = ballots.range(..ballot).filter_map(|lower| value(*lower));
        if lower.all(|other| other == own) {
            continue;
        }
        let promises = index.promises(instance, ballot, slot, |_| true).into_iter();
        let reported = promises.filter_map(|promise| promise.vote);
        for vote in reported.filter(|vote| vote.value == own) {
            if ballots.insert(vote.ballot) {
                open.insert(vote.ballot);
            }
        }
    }
}
