//! Trace validation for Paxos and Multi-Paxos implementations.
//!
//! The `paxos-playground` crate re-exports these modules at their stable paths.

pub mod conform;

use paxos_checker::checker;
use paxos_scenario::{history, question, record, scenario};
use paxos_sim::{base, protocol, simulation};
