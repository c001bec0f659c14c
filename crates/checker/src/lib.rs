//! A model checker for Paxos and Multi-Paxos.
//!
//! The `paxos-playground` crate re-exports these modules at their stable paths.

pub mod checker;
mod compat;

use paxos_sim::{base, protocol};
