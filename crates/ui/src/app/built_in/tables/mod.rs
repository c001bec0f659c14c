//! The ballot table, and the table of the Multi-Paxos log.

pub mod ballot_panel;
pub mod ballots;
pub mod cached;
pub mod table;
