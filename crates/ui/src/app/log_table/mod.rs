//! What stands beside the canvas of a Multi-Paxos cluster: the replicated log and the clients' timeline.

mod clients;
pub mod log_stage;
mod table;
