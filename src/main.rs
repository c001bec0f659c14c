//! The page's entry point.

fn main() {
    #[cfg(target_arch = "wasm32")]
    paxos_playground::app::run();
    #[cfg(not(target_arch = "wasm32"))]
    println!("This program runs in a browser: run script/server and open the URL that it prints.");
}
