//! Whether single-key shortcuts are on. Speech input and stray key presses can trigger them, so Help has a switch.

use crate::app::browser::storage::{read, write};

const KEY: &str = "paxos-keys";

/// Returns whether single-key shortcuts are on.
pub fn are_on() -> bool {
    read(KEY).as_deref() != Some("off")
}

/// Turns single-key shortcuts on or off.
pub fn switch(on: bool) {
    write(KEY, if on { "on" } else { "off" });
}
