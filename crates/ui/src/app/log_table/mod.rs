//! What stands beside the canvas: the ballot table, or the replicated log and the clients' timeline.

mod ballots;
mod clients;
mod grid;
pub mod log_stage;
mod table;
