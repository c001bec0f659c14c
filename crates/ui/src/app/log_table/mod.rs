//! The tables beside the picture of the cluster: the ballot table, or the replicated log and the clients' timeline.

mod clients;
mod figures;
pub mod grid;
pub mod legend;
pub mod log_stage;
mod place;

pub use place::{TablePlace, use_table_place};
