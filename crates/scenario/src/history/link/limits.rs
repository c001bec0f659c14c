//! Which links there are, and what a link may ask for.

use crate::scenario::limits;

use super::super::branch::BranchId;
use super::super::run::restore::Playing;

/// The most processes of a run in a link.
pub const LINK_PROCESSES: usize = 300;

/// How a link is to be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Version {
    /// A run of Paxos.
    One,
    /// The same after a byte that names the protocol.
    Two,
}

impl Version {
    /// What a link begins with.
    pub(super) fn character(self) -> char {
        match self {
            Version::One => '1',
            Version::Two => '2',
        }
    }
}

/// What the run of a link may have, and cost to play again.
pub(in super::super) struct LinkLimits {
    pub(super) processes: usize,
    pub(super) branch: BranchId,
    pub(in super::super) playing: Playing,
}

impl LinkLimits {
    /// Those of a link from anywhere.
    pub(super) fn of_links() -> Self {
        Self {
            processes: LINK_PROCESSES,
            branch: BranchId::LINKED,
            playing: Playing::at_most(limits::LINK_EVENTS),
        }
    }

    /// Those of the runs of a kept session, all of which together cost at most so much.
    pub(in super::super) fn of_sessions(work: u64) -> Self {
        Self {
            processes: limits::PROCESSES,
            branch: BranchId::KEPT,
            playing: Playing::at_most(work),
        }
    }
}
