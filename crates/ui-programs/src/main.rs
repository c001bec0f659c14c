//! The executable of the page on which users write and run their own algorithms in JavaScript. The page's web worker
//! loads the same WebAssembly module to search for violations, so a visitor downloads only one module.

#[cfg(target_arch = "wasm32")]
#[path = "../../../src/api/program/searches.rs"]
mod searches;

fn main() {
    #[cfg(target_arch = "wasm32")]
    paxos_ui_programs::app::run();
}
