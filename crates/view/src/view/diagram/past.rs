//! What an event can have known of.

use crate::base::ProcessId;
use crate::simulation::PROCESS_LIMIT;

use super::{Fate, Stroke};

/// Returns the messages that led to this event of a process: those that it had got, those that their senders
/// had got before they sent them, and so on. It is Lamport's relation "happened before" (Time, Clocks, and the
/// Ordering of Events in a Distributed System, 1978), of messages alone.
pub fn past<M>(strokes: &[Stroke<M>], process: ProcessId, event: usize) -> Vec<&Stroke<M>> {
    // Up to which event each process matters.
    let mut until = vec![None; PROCESS_LIMIT];
    until[usize::from(process.0)] = Some(event);
    let mut arrived: Vec<&Stroke<M>> = strokes
        .iter()
        .filter(|its| its.fate == Fate::Arrived)
        .collect();
    // The latest first: what a sender had got by then came earlier.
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
