//! Picks one slot of a Multi-Paxos trace to replay in the simulator, which shows a trace as a run of single-decree
//! Paxos.

use std::collections::{BTreeMap, HashSet};

use crate::conform::checking::validator::Validator;
use crate::conform::reading::trace::{Entry, Step};

/// Returns the slot that the offending step (`fault`) concerns, or else the slot with the most lines in this instance
/// (independent run) of the protocol.
pub(super) fn played_slot(validator: &Validator, instance: u32, fault: Option<&Entry>) -> u32 {
    let trace = validator.trace;
    match fault {
        Some(entry) if entry.step.is_in_slot() => return entry.slot,
        Some(entry) => {
            if let Some(slot) = misreported(validator, entry) {
                return slot;
            }
        }
        None => {}
    }
    let mut lines: BTreeMap<u32, usize> = BTreeMap::new();
    let is_counted =
        |entry: &&Entry| entry.step.is_in_slot() && trace.participant(entry).instance == instance;
    for entry in trace.entries.iter().filter(is_counted) {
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
fn misreported(validator: &Validator, promise: &Entry) -> Option<u32> {
    let reports = validator.trace.reports(promise)?;
    let own = validator
        .index
        .entries_of(promise.participant)
        .iter()
        .map(|index| validator.trace.entry(*index));
    // Go back from the promise, so the first vote seen in each slot is the latest.
    let mut seen = HashSet::new();
    own.rev()
        .filter(|entry| entry.line < promise.line && entry.slot >= promise.slot)
        .find_map(|entry| match entry.step {
            Step::Accept { vote } if seen.insert(entry.slot) => {
                (crate::conform::reading::trace::highest(reports, entry.slot) != Some(vote))
                    .then_some(entry.slot)
            }
            _ => None,
        })
}
