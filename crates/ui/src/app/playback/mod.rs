//! Playback in the browser: the clock, its controls, and the animation of messages.

pub mod clock;
pub mod controls;
pub mod marker_batch;
pub mod painter;
pub mod scrubber;
