//! The time of a run: the space-time diagram, its scrubber, and the branches.

mod branches;
mod drawing;
mod gestures;
mod height;
mod margin;
mod panel;
mod time_window;

pub use branches::any_rule;
pub use panel::Timeline;
