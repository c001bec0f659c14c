//! The record of which invariants a run has violated, and when.

use crate::protocol::{Invariant, InvariantSet};

use super::Millis;

/// The first violation of an invariant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The virtual time of the violation.
    pub at: Millis,
    /// The index of the event that caused it, counted from 0 over the whole run. A
    /// [`Fact::Violated`](super::Fact::Violated) follows that event.
    pub event: u64,
}

/// The violated invariants of a run, each with its first violation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Violations {
    pub(super) broken: InvariantSet,
    pub(super) failures: [Option<Failure>; Invariant::ALL.len()],
}
