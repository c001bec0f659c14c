//! The description of each protocol. Nothing else that draws the stage opens a protocol's types.

mod actor;
mod any;
pub(crate) mod multi;
pub(crate) mod single;
