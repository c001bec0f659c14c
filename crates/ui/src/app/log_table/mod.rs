//! Multi-Paxos as a table.

pub mod log_clients;
pub mod log_stage;
