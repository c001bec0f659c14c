//! Which run, which of its lines and which message is meant, wherever a number alone would not say it.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use crate::protocol::AnyMessage;
use crate::simulation::Envelope;

use super::branch::BranchId;

/// Which run. No other run of this program has the same, and a copy has that of its original. It
/// means nothing outside of the program.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RunId(pub u64);

impl RunId {
    pub(super) fn next() -> Self {
        static NEXT: AtomicU64 = AtomicU64::new(0);
        // Only that no two are equal matters, not who is first.
        Self(NEXT.fetch_add(1, Ordering::Relaxed))
    }
}

/// Which line of which run: as long as this stays, what is recorded only grows, or is cut short.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct LineId {
    pub(super) run: RunId,
    pub(super) branch: BranchId,
}

/// What a message is, whatever became of it. Its number does not say that: on another line another
/// message may have it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sent<M = AnyMessage> {
    /// The message as it left.
    pub(super) envelope: Envelope<M>,
    /// The text of its value, if it has one.
    pub(super) value: Option<Arc<str>>,
}

impl<M> Sent<M> {
    /// Returns the message as it left.
    pub fn envelope(&self) -> &Envelope<M> {
        &self.envelope
    }
}
