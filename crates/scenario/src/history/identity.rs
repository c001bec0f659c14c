//! Identifiers for runs, branches and messages that stay unambiguous across runs and branches.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use crate::protocol::AnyMessage;
use crate::simulation::Envelope;

use super::branch::BranchId;

/// Identifies a run until the program exits. A clone of a run has the same id. Ids are never saved.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RunId(pub u64);

impl RunId {
    pub(super) fn next() -> Self {
        static NEXT: AtomicU64 = AtomicU64::new(0);
        // Ids only have to be unique, so their order across threads does not matter.
        Self(NEXT.fetch_add(1, Ordering::Relaxed))
    }
}

/// Identifies a branch across runs, unlike a `BranchId`, which is unique only within its run. ("Line" means branch.)
///
/// Code that caches data about the recorded events compares this id to notice a switch to another branch or run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct LineId {
    pub(super) run: RunId,
    pub(super) branch: BranchId,
}

/// Identifies a sent message by its content. A message id is not enough, because another branch may give the same id to
/// a different message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sent<M = AnyMessage> {
    /// The message as it was sent.
    pub(super) envelope: Envelope<M>,
    /// The text of the message's value, if it has one.
    pub(super) value: Option<Arc<str>>,
}

impl<M> Sent<M> {
    /// Returns the message as it was sent.
    pub fn envelope(&self) -> &Envelope<M> {
        &self.envelope
    }
}
