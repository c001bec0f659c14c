//! Goals: what to bring about in a cluster, and whether it has been.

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

/// All goals: the puzzles, the easier ones first; the homework; and those about Multi-Paxos.
pub const GOALS: [Goal; 13] = {
    let [a, b, c, d, e, f, g] = PUZZLES;
    let [one, two, three] = HOMEWORK;
    let [x, y, z] = LOGS;
    [a, b, c, d, e, f, g, one, two, three, x, y, z]
};
