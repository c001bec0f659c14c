//! The messages on the stage: what is written on each, its way, and where it rests.

pub(crate) mod layout;

pub use super::pose::SIGN;
#[allow(deprecated)]
pub use crate::compat::{flights, is_quiet};
pub use layout::{CROWD, Flight, HALF_HEIGHT};
