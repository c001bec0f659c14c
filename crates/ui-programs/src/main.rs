//! The executable of the page for users' programs. Its worker loads the same module for searches, so a visitor
//! downloads only one.

#[cfg(target_arch = "wasm32")]
#[path = "../../../src/api/program/searches.rs"]
mod searches;

fn main() {
    #[cfg(target_arch = "wasm32")]
    paxos_ui_programs::app::run();
}
