//! The `paxos` command.
//!
//! | exit status | meaning |
//! |---|---|
//! | 0 | every expectation of the scenario was met, or the property holds |
//! | 1 | an expectation failed, or the property is violated |
//! | 2 | invalid input, with one sentence on standard error |
//! | 3 | inconclusive: a limit ended a check or a run early, or a check passed but could not have failed |

// The package is also built for wasm, where these modules' dependencies are not available.
#[cfg(not(target_arch = "wasm32"))]
mod check;
#[cfg(not(target_arch = "wasm32"))]
mod commands;
#[cfg(not(target_arch = "wasm32"))]
mod completions;
#[cfg(not(target_arch = "wasm32"))]
mod conform;
#[cfg(not(target_arch = "wasm32"))]
mod export;
#[cfg(not(target_arch = "wasm32"))]
mod file;
#[cfg(not(target_arch = "wasm32"))]
mod interrupt;
#[cfg(not(target_arch = "wasm32"))]
mod man;
#[cfg(not(target_arch = "wasm32"))]
mod model;
#[cfg(not(target_arch = "wasm32"))]
mod options;
#[cfg(not(target_arch = "wasm32"))]
mod out;
#[cfg(not(target_arch = "wasm32"))]
mod program;
#[cfg(not(target_arch = "wasm32"))]
mod run;
#[cfg(not(target_arch = "wasm32"))]
mod scenarios;
#[cfg(not(target_arch = "wasm32"))]
mod schema;
#[cfg(not(target_arch = "wasm32"))]
mod screen;
#[cfg(not(target_arch = "wasm32"))]
mod seeds;
#[cfg(not(target_arch = "wasm32"))]
mod status;
#[cfg(not(target_arch = "wasm32"))]
#[cfg(not(target_arch = "wasm32"))]
mod summary;
#[cfg(not(target_arch = "wasm32"))]
mod test;
#[cfg(not(target_arch = "wasm32"))]
mod usage_error;

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    match commands::run(std::env::args_os().skip(1)) {
        Ok(status) => (status as u8).into(),
        Err(why) => {
            // An error is one line, even if a file name or a value that it quotes has a newline.
            let line = format!("paxos: {}", why.replace('\n', "\\n"));
            // If printing fails, the exit status still reports the error.
            let _ = screen::errors().line(line);
            2.into()
        }
    }
}

/// A stub, because the command does not exist in wasm.
#[cfg(target_arch = "wasm32")]
fn main() {}
