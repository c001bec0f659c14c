//! Finds the causal past of an event: the messages that can have influenced it. A [`Stroke`] is a message in the
//! space-time diagram.

use crate::base::ProcessId;
use crate::simulation::PROCESS_LIMIT;

use super::{Fate, Stroke};

/// Returns the messages that led to this event of a process: those that it had received, those that their senders had
/// received before sending them, and so on. This is Lamport's "happened before" relation (Time, Clocks, and the
/// Ordering of Events in a Distributed System, 1978), restricted to messages.
pub fn past<M>(strokes: &[Stroke<M>], process: ProcessId, event: usize) -> Vec<&Stroke<M>> {
    // For each process, the index of its latest event in the causal past.
    let mut until = vec![None; PROCESS_LIMIT];
    until[usize::from(process.0)] = Some(event);
    let mut arrived: Vec<&Stroke<M>> = strokes
        .iter()
        .filter(|its| its.fate == Fate::Arrived)
        .collect();
    // Visit the latest arrival first, since everything that it depends on arrived earlier.
    arrived.sort_by_cached_key(|stroke| u64::MAX - stroke.event as u64);
    arrived.retain(|stroke| {
        let counts = Some(stroke.event) <= until[usize::from(stroke.to.0)];
        if counts {
            let last = &mut until[usize::from(stroke.from.0)];
            *last = Some(stroke.sent).max(*last);
        }
        counts
    });
    arrived
}
