//! Paxos and Multi-Paxos as state machines, in a deterministic simulator.
//!
//! | module | contents |
//! |---|---|
//! | [`base`] | the types that all protocols share: process ids, ballots, values, votes and quorums |
//! | [`protocol`] | the protocols, as state machines without a clock or a network |
//! | [`simulation`] | the simulator, which runs a protocol on a faulty network in virtual time |
//! | [`clients`] | the check that the replies to clients are linearizable |
//!
//! Start with [`protocol::single`], which explains Paxos. Then read [`protocol::multi`] and [`simulation`].
//!
//! Comments in this crate often cite sections of Leslie Lamport's *Paxos Made Simple* (2001).
//!
//! The `paxos-playground` crate re-exports these modules at their stable paths.

pub mod base;
pub mod clients;
mod compat;
#[doc(hidden)]
pub mod nemesis;
pub mod protocol;
pub mod simulation;
