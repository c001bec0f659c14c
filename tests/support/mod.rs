//! Helpers shared by several test targets.
//!
//! Each target uses only some of them, so dead code is allowed here.
#![allow(dead_code)]

#[cfg(not(target_arch = "wasm32"))]
pub mod edits;
pub mod library;
pub mod modules;
#[cfg(not(target_arch = "wasm32"))]
pub use paxos_playground::nemesis;
pub mod play;
pub mod schedule;
pub mod seeds;
#[cfg(not(target_arch = "wasm32"))]
pub mod smallest;
pub mod stage;
#[cfg(not(target_arch = "wasm32"))]
pub mod trial;
pub mod watch;
