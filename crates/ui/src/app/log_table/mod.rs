//! The tables beside the picture of the cluster: the ballot table, or the replicated log and the clients' timeline.
//!
//! `source` is the module that reads the replicated log: `table` for Multi-Paxos, or `program` for a user's JavaScript.

#[cfg(not(feature = "programs"))]
mod ballot_panel;
#[cfg(not(feature = "programs"))]
mod ballots;
mod clients;
mod grid;
pub mod legend;
pub mod log_stage;
mod place;
#[cfg(feature = "programs")]
mod program;
#[cfg(not(feature = "programs"))]
mod table;

#[cfg(feature = "programs")]
use program as source;
#[cfg(not(feature = "programs"))]
use table as source;

pub use place::{TablePlace, use_table_place};
