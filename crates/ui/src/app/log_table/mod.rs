//! The tables beside the canvas: the ballot table, or the replicated log and the clients' timeline.

#[cfg(not(feature = "programs"))]
pub mod ballot_stage;
#[cfg(not(feature = "programs"))]
mod ballots;
mod clients;
mod grid;
pub mod log_stage;
#[cfg(feature = "programs")]
mod program;
#[cfg(not(feature = "programs"))]
mod table;

#[cfg(feature = "programs")]
use program as source;
#[cfg(not(feature = "programs"))]
use table as source;
