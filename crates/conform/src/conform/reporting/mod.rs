//! The last stage of trace validation: turns the results of checking a trace (the logged steps of a user's
//! implementation) into an answer for the user.
//!
//! - `answer` assembles the verdict and everything that is reported with it.
//! - `sentences` describes the offending step and the related steps in English.
//! - `explain` finds the implementation mistakes that could have caused a violation.
//! - `counterexample` runs the model checker to show how such a mistake breaks safety.
//! - `coverage` lists what was and was not checked, the assumptions and the warnings.
//! - `play` turns the trace into a scenario, which the simulator can replay. It gets its simulated processes from
//!   `processes`, the Multi-Paxos slot to show from `played_slot`, and the relevant part of a long trace from `recent`.

pub(super) mod answer;
mod counterexample;
mod coverage;
mod explain;
pub(super) mod play;
mod played_slot;
mod processes;
mod recent;
mod sentences;
