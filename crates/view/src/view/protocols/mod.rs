//! The description of each protocol, in a folder of its own.

mod actor;
mod any;
pub(crate) mod multi;
pub mod registry;
pub(crate) mod single;
