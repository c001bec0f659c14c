//! The page's reducer and clock, driven natively the way a user drives the page.

mod actions;
mod canvas;
#[path = "../../examples/support/dice.rs"]
mod dice;
mod lessons;
mod live;
mod playback;
mod random;
mod reload;
mod sandbox;
#[path = "../support/seeds.rs"]
#[allow(dead_code)]
mod seeds;
mod undo;
mod user;
