//! Running, testing and checking users' own JavaScript algorithms (*programs*), as a separate WebAssembly module, so
//! that nothing else downloads it. `www/program-jobs.js` drives it.

#[cfg(target_arch = "wasm32")]
mod runs;
#[cfg(target_arch = "wasm32")]
mod searches;

fn main() {
    #[cfg(not(target_arch = "wasm32"))]
    println!("This is a JavaScript module: import program.js.");
}
