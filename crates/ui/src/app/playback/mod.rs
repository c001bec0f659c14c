//! The clock, its controls, and what moves in every frame.

pub mod clock;
pub mod controls;
pub mod painter;
pub mod scrubber;
pub mod swarm;
