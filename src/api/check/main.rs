//! The model checker as a WebAssembly module of its own, so that a check downloads nothing else. `www/search.js` drives
//! it.

#[cfg(target_arch = "wasm32")]
mod checker;
#[cfg(target_arch = "wasm32")]
mod duel;
#[cfg(target_arch = "wasm32")]
mod options;
#[cfg(target_arch = "wasm32")]
#[path = "../to_js.rs"]
mod to_js;

#[cfg(target_arch = "wasm32")]
use to_js::to_js;

fn main() {
    #[cfg(not(target_arch = "wasm32"))]
    println!("This is a JavaScript module: import check.js.");
}
