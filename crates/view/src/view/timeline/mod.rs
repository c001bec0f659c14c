//! The time axis of the space-time diagram, for one run and for two compared runs.

pub mod rails;
pub mod time_scale;
