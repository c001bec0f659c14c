//! The sandbox's toolbar.

pub mod palette;
pub mod tools;
