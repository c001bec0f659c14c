//! The command line: scenarios without a picture.
//!
//! | exit status | |
//! |---|---|
//! | 0 | every expectation of the scenario was met; the property holds |
//! | 1 | one was missed; it does not hold |
//! | 2 | bad input, with one sentence on standard error |
//! | 3 | no answer: a limit came before the end of a check or a run, or a check says nothing |

// The package is built for browsers too, where the libraries that these need are missing.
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
mod suggest;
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
            // An error is one line, whatever is in the file names and values that it repeats.
            let line = format!("paxos: {}", why.replace('\n', "\\n"));
            // Where it cannot be printed, the exit status still says it.
            let _ = screen::errors().line(line);
            2.into()
        }
    }
}

/// In a browser there is no command line.
#[cfg(target_arch = "wasm32")]
fn main() {}
