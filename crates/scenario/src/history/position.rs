//! [`Position`]: a point in a run, given as a step count and a time.

use crate::simulation::Millis;

/// A point in a run, on any of its branches.
///
/// The time alone is ambiguous, because several steps can happen in one millisecond and a command can come between
/// them. The step count alone is ambiguous too, because time passes between steps, and a command given a millisecond
/// later has later effects.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Position {
    /// The number of steps taken. A step is one call of [`Cluster::step`](crate::simulation::Cluster::step) or one
    /// command of the user.
    pub steps: u64,
    /// The virtual time.
    pub time: Millis,
}
