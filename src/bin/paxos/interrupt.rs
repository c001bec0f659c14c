//! Ctrl-C: what takes long says first what it has found.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// What a process ends with that Ctrl-C has ended.
pub const INTERRUPTED: i32 = 130;

/// From now on Ctrl-C is noted, and the second one ends the program.
pub fn listen() -> Result<Arc<AtomicBool>, String> {
    let interrupted = Arc::new(AtomicBool::new(false));
    let heard = interrupted.clone();
    let handler = move || {
        // The first is heard between two slices of the work. Whoever presses again will not wait
        // for that.
        if heard.swap(true, Ordering::Relaxed) {
            std::process::exit(INTERRUPTED);
        }
    };
    ctrlc::set_handler(handler)
        .map_err(|why| format!("cannot install the Ctrl-C handler: {why}"))?;
    Ok(interrupted)
}
