//! The limit on the messages that a program has in flight.

use crate::history::Run;

/// The most messages in flight. Each step of a program copies them, in case it has to wait for the worker.
pub(super) const MAX_IN_FLIGHT: usize = 1_000;

/// Returns whether a program has too many messages in flight.
pub(super) fn exceeds_message_limit(run: &Run) -> bool {
    crate::PROGRAMS && run.cluster().count_under_way() > MAX_IN_FLIGHT
}
