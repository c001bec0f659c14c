//! The JavaScript API: a WebAssembly module, without the page, that simulates runs, writes them as files for other
//! tools, and validates traces.
//!
//! Users import `www/paxos_playground.js`, which wraps it. The model checker is a separate module, in `check/`.

#[cfg(target_arch = "wasm32")]
mod cluster;
#[cfg(target_arch = "wasm32")]
mod conform;
#[cfg(target_arch = "wasm32")]
mod export;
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
