//! Shares a run as a link or a file, and stores whether keyboard shortcuts are on.

pub mod file;
pub mod share;
pub mod shortcuts;
