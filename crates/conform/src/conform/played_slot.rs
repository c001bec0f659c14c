//! Picks the slot of a Multi-Paxos trace that is played as a scenario.

use std::collections::{BTreeMap, HashSet};

use super::judge::Judge;
use super::log::{Entry, Step};

/// Returns the slot of the offending entry, or else the slot with the most lines.
pub(super) fn played_slot(judge: &Judge, about: u32, fault: Option<&Entry>) -> u32 {
    let log = judge.log;
    match fault {
        Some(entry) if entry.step.is_in_slot() => return entry.slot,
        Some(entry) => {
            if let Some(slot) = misreported(judge, entry) {
                return slot;
            }
        }
        None => {}
    }
    let mut lines: BTreeMap<u32, usize> = BTreeMap::new();
    let is_counted = |entry: &&Entry| entry.step.is_in_slot() && log.strand(entry).about == about;
    for entry in log.entries.iter().filter(is_counted) {
        *lines.entry(entry.slot).or_default() += 1;
    }
    // Reversed, because `max_by_key` returns the last maximum and the lowest slot should win a tie.
    lines
        .into_iter()
        .rev()
        .max_by_key(|(_, lines)| *lines)
        .map_or(1, |(slot, _)| slot)
}

/// Returns a slot in which a promise does not report its acceptor's latest vote.
fn misreported(judge: &Judge, promise: &Entry) -> Option<u32> {
    let reports = judge.log.reports(promise)?;
    let own = judge
        .index
        .of_strand(promise.strand)
        .iter()
        .map(|index| judge.log.entry(*index));
    let mut seen = HashSet::new();
    own.rev()
        .filter(|entry| entry.line < promise.line && entry.slot >= promise.slot)
        .find_map(|entry| match entry.step {
            Step::Accept { vote } if seen.insert(entry.slot) => {
                (super::log::highest(reports, entry.slot) != Some(vote)).then_some(entry.slot)
            }
            _ => None,
        })
}
