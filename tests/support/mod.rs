//! Helpers shared by several test targets.
//!
//! Each target uses only some of them, so dead code is allowed here.
#![allow(dead_code)]

#[cfg(not(target_arch = "wasm32"))]
pub mod fuzz;
pub mod import_graph;
pub mod library;
#[cfg(not(target_arch = "wasm32"))]
pub use paxos_playground::nemesis;
pub mod observer;
pub mod play;
pub mod schedule;
pub mod seeds;
#[cfg(not(target_arch = "wasm32"))]
pub mod shrink;
pub mod test_cluster;
#[cfg(not(target_arch = "wasm32"))]
pub mod trial;
