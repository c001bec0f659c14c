//! The messages in flight, as drawn in the picture of a cluster: each message's label, its path, and its position
//! during a pause.
//!
//! The submodule `layout` computes these. This file re-exports its items, and two deprecated functions.

pub(crate) mod layout;

#[allow(deprecated)]
pub use crate::compat::{flights, is_quiet};
pub use crate::view::pose::SIGN;
pub use layout::{CROWD, Flight, HALF_HEIGHT};
