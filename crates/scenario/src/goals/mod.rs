//! Challenges: tasks for the user, such as "get a value chosen that L never learns".
//!
//! The code calls a challenge a [`Goal`]. [`StartedGoal::begin`] returns the scenario in which the user attempts it,
//! and [`StartedGoal::standing`] checks whether an [`Attempt`] solves it.

mod goal;
mod homework;
mod logs;
mod puzzles;
#[cfg(test)]
mod tests;

pub use goal::{Attempt, Goal, Standing, StartedGoal};

use homework::HOMEWORK;
use logs::LOGS;
use puzzles::PUZZLES;

/// All challenges: single-decree Paxos from easy to hard, then those in manual delivery, then Multi-Paxos.
pub const GOALS: [Goal; 13] = {
    let [a, b, c, d, e, f, g] = PUZZLES;
    let [one, two, three] = HOMEWORK;
    let [x, y, z] = LOGS;
    [a, b, c, d, e, f, g, one, two, three, x, y, z]
};
