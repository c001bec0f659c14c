//! Challenges: tasks for the user, such as "get a value chosen that L never learns".
//!
//! The code calls a challenge a [`Goal`]. [`StartedGoal::begin`] returns the scenario in which the user attempts it,
//! and [`StartedGoal::standing`] checks whether an [`Attempt`] solves it.

mod challenge;
mod manual_delivery;
mod multi_paxos;
mod single_decree;
#[cfg(test)]
mod tests;

pub use challenge::{Attempt, Goal, Standing, StartedGoal};

use manual_delivery::MANUAL_DELIVERY;
use multi_paxos::MULTI_PAXOS;
use single_decree::SINGLE_DECREE;

/// All challenges: single-decree Paxos from easy to hard, then those in manual delivery, then Multi-Paxos.
pub const GOALS: [Goal; 13] = {
    let [a, b, c, d, e, f, g] = SINGLE_DECREE;
    let [one, two, three] = MANUAL_DELIVERY;
    let [x, y, z] = MULTI_PAXOS;
    [a, b, c, d, e, f, g, one, two, three, x, y, z]
};
