//! Trace validation for Paxos and Multi-Paxos implementations. The [`conform`] module explains how it works.
//!
//! The `paxos-playground` crate re-exports that module as `paxos_playground::conform`, which is its stable path.

pub mod conform;

use paxos_checker::checker;
use paxos_scenario::{history, question, record, scenario};
use paxos_sim::{base, protocol, simulation};
