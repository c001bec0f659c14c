//! The JavaScript API: a WebAssembly module, without the page, that simulates runs, draws them, and writes them as
//! files for other tools.
//!
//! Users import `www/paxos_playground.js`, which wraps it. The model checker and trace validation are
//! separate modules, in `check/` and `trace/`.

#[cfg(target_arch = "wasm32")]
mod cluster;
#[cfg(target_arch = "wasm32")]
mod export;
#[cfg(target_arch = "wasm32")]
mod language;
#[cfg(target_arch = "wasm32")]
mod picture;
#[cfg(target_arch = "wasm32")]
mod source;
#[cfg(target_arch = "wasm32")]
mod to_js;

#[cfg(target_arch = "wasm32")]
use to_js::to_js;

fn main() {
    #[cfg(not(target_arch = "wasm32"))]
    println!("This is a JavaScript module: import paxos_playground.js.");
}
