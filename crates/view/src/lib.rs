//! Layout of a Paxos run, and its export to other tools.
//!
//! The `paxos-playground` crate re-exports these modules at their stable paths.

mod compat;
pub mod export;
pub mod view;

use paxos_checker::checker;
use paxos_scenario::{goals, history, question, record, scenario};
use paxos_sim::{base, clients, protocol, simulation};
