//! What several tests share.
//!
//! Each test program uses its own part of it, so what is dead in one is alive in another.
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
