//! Playback of a simulation run in the browser: the clock that advances it, the buttons and slider that control it, and
//! the animation of its messages.

pub mod branches;
pub mod clock;
pub mod controls;
pub mod marker_batch;
pub mod painter;
pub mod scrubber;
