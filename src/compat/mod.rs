//! Deprecated names from release `1fe3534`. `docs/upgrading.md` lists their replacements.
//!
//! Other modules re-export these names at their old paths, but no code in this crate should use them.

#![allow(deprecated)]

pub mod paths;
mod storm;
