//! A model checker for Paxos and Multi-Paxos. The [`checker`] module explains how it works.
//!
//! The `paxos-playground` crate re-exports that module as `paxos_playground::checker`, which is its stable path.

pub mod checker;
mod compat;

use paxos_sim::{base, protocol};
