//! The entry point of the embed build, which leaves out the page's editing tools.

fn main() {
    #[cfg(target_arch = "wasm32")]
    paxos_playground::app::run_embed();
    #[cfg(not(target_arch = "wasm32"))]
    println!("This program runs in a browser: see docs/embedding.md.");
}
