//! Paxos and Multi-Paxos as state machines, in a deterministic simulator.
//!
//! The `paxos-playground` crate re-exports these modules at their stable paths.

pub mod base;
pub mod clients;
mod compat;
#[doc(hidden)]
pub mod nemesis;
pub mod protocol;
pub mod simulation;
