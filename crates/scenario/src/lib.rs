//! Everything between the simulator and a user interface: scenario files, recorded runs and model checking.
//!
//! - [`scenario`]: the JSON file that describes a cluster and what is done to it, and the built-in library.
//! - [`history`]: a recorded run, with seeking, branches, undo, links and saved sessions.
//! - [`compare`]: two runs side by side.
//! - [`question`]: model-checker queries about a scenario, and counterexamples as scenarios.
//! - [`prediction`]: quiz questions about what happens next in a run.
//! - [`goals`]: challenges for the user to solve.
//! - [`record`]: events and cluster states in a form that serializes to JSON.
//!
//! The `paxos-playground` crate re-exports these modules at their stable paths.

pub mod compare;
mod compat;
pub mod goals;
pub mod history;
pub mod prediction;
pub mod question;
pub mod record;
pub mod scenario;

use paxos_checker::checker;
use paxos_sim::{base, clients, protocol, simulation};
