//! The page's reducer and clock, driven natively the way a user drives the page.

mod actions;
mod ballots;
mod canvas;
mod demo;
#[path = "../../examples/support/dice.rs"]
mod dice;
mod experiments;
mod flows;
mod forecast;
mod lessons;
mod live;
mod narrating;
mod own_cluster;
mod playback;
mod protocol;
mod random;
mod reload;
mod resume;
mod sandbox;
#[path = "../support/seeds.rs"]
#[allow(dead_code)]
mod seeds;
mod undo;
mod user;
