//! The space-time diagram below the stage, with its time cursor and the run's branches.

mod branches;
mod drawing;
mod gestures;
mod margin;
mod panel;
mod splitter;
mod time_window;

pub use branches::any_rule;
pub use panel::Timeline;
