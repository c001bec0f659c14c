//! Goals: what to bring about in a cluster, and whether it has been.

mod goal;
mod homework;
mod puzzles;
#[cfg(test)]
mod tests;

pub use goal::{Attempt, Goal, Standing, StartedGoal};

use homework::HOMEWORK;
use puzzles::PUZZLES;

/// All goals: the puzzles, the easier ones first, and the homework.
pub const GOALS: [Goal; 10] = {
    let [a, b, c, d, e, f, g] = PUZZLES;
    let [one, two, three] = HOMEWORK;
    [a, b, c, d, e, f, g, one, two, three]
};
