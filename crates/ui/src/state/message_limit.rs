//! The limit on the messages that a user's JavaScript program has in flight. Built-in protocols have none.

use crate::history::Run;

/// The maximum number of messages in flight or held. It is limited because each step of a program copies them, in case
/// the step has to be retried once a worker has computed its result.
pub(super) const MAX_IN_FLIGHT: usize = 1_000;

/// Returns whether a program has too many messages in flight.
pub(super) fn exceeds_message_limit(run: &Run) -> bool {
    crate::PROGRAMS && run.cluster().count_under_way() > MAX_IN_FLIGHT
}
