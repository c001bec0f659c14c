//! Handles Ctrl-C, so that a long search can print its partial result before it exits.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// The conventional exit status after Ctrl-C: 128 + SIGINT.
pub const INTERRUPTED: i32 = 130;

/// Installs the handler. The first Ctrl-C sets the returned flag, and the second exits at once.
pub fn listen() -> Result<Arc<AtomicBool>, String> {
    let interrupted = Arc::new(AtomicBool::new(false));
    let flag = interrupted.clone();
    let handler = move || {
        // The flag is read only between slices of work. A second press exits without waiting for the slice to end.
        if flag.swap(true, Ordering::Relaxed) {
            std::process::exit(INTERRUPTED);
        }
    };
    ctrlc::set_handler(handler)
        .map_err(|why| format!("cannot install the Ctrl-C handler: {why}"))?;
    Ok(interrupted)
}
