//! A moment of a run.

use crate::simulation::Millis;

/// A moment of a run, on any of its branches.
///
/// The time alone does not say which one is meant: several things may happen in the same millisecond,
/// and a command may come between them. The steps alone do not either: between two of them the
/// clock goes on, and a message sent a millisecond later arrives later. Both together do.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Position {
    /// How many steps have been done. A step is one thing that happens by itself
    /// ([`Cluster::step`](crate::simulation::Cluster::step)) or one command of the user.
    pub steps: u64,
    /// What the clock shows.
    pub time: Millis,
}
