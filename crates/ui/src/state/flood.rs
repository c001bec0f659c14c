//! The limit on the messages that a program has in flight.

use crate::history::Run;

/// The most messages in flight. Each step of a program copies them, in case it has to wait for the worker.
pub(super) const IN_FLIGHT: usize = 1_000;

/// Returns whether a program has too many messages in flight.
pub(super) fn is_flooded(run: &Run) -> bool {
    crate::PROGRAMS && run.cluster().count_under_way() > IN_FLIGHT
}
