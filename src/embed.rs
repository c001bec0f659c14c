//! The entry point of the build for embedding in other sites, which leaves out the page's editing tools.

fn main() {
    #[cfg(target_arch = "wasm32")]
    paxos_playground::app::run_embed();
    #[cfg(not(target_arch = "wasm32"))]
    println!("This program runs in a browser: see “Embedding” in the manual.");
}
