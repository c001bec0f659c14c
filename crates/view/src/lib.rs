//! Computes the pictures and texts that show a Paxos run, without a browser.
//!
//! - `view`: the layout of the cluster and of the space-time diagram, and the texts that explain them.
//! - `export`: a run as an image, an animation or a file for another tool.
//!
//! The `paxos-playground` crate re-exports these modules at their stable paths.

mod compat;
pub mod export;
pub mod view;

use paxos_checker::checker;
use paxos_scenario::{goals, history, question, record, scenario};
use paxos_sim::{base, clients, protocol, simulation};
