//! The last stage of trace validation: turns the results of the checks into an answer for the user.
//!
//! `answer` assembles it from the `sentences` about the offending step, the likely causes from `explain`, and the
//! `coverage` of the checks. `play` turns the trace into a scenario for the simulator.

pub(super) mod answer;
mod counterexample;
mod coverage;
mod explain;
pub(super) mod play;
mod played_slot;
mod processes;
mod recent;
mod sentences;
