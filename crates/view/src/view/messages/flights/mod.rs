//! The messages on the stage: what is written on each, its way, and where it rests.

pub(crate) mod layout;

#[allow(deprecated)]
pub use crate::compat::{flights, is_quiet};
pub use crate::view::pose::SIGN;
pub use layout::{CROWD, Flight, HALF_HEIGHT};
