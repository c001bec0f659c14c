//! What the live monitor keeps: which invariants are broken, and since when.

use crate::protocol::{Invariant, InvariantSet};

use super::Millis;

/// When an invariant first failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The instant.
    pub at: Millis,
    /// The event that broke it, counted from 0 over the whole run. A [`Fact::Violated`](super::Fact::Violated) follows.
    pub event: u64,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Watch {
    pub(super) broken: InvariantSet,
    pub(super) failures: [Option<Failure>; Invariant::ALL.len()],
}
