//! Scenarios, their runs and links, and queries to the model checker about them.
//!
//! The `paxos-playground` crate re-exports these modules at their stable paths.

pub mod compare;
mod compat;
pub mod goals;
pub mod history;
pub mod prediction;
pub mod question;
pub mod record;
pub mod scenario;

use paxos_checker::checker;
use paxos_sim::{base, clients, protocol, simulation};
