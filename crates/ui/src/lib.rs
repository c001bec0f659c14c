//! The Paxos Playground page.
//!
//! `state` runs natively too, so that `tests/page` can drive it without a browser.

#[cfg(target_arch = "wasm32")]
pub mod app;
pub mod state;

use paxos_scenario::{compare, goals, history, prediction, scenario};
use paxos_sim::{base, clients, protocol, simulation};
use paxos_view::view;
#[cfg(target_arch = "wasm32")]
use {
    paxos_checker::checker,
    paxos_conform::conform,
    paxos_scenario::{question, record},
};
