//! The space-time diagram below the cluster, with its time cursor and the run's branches. The *space-time diagram* has
//! a lane for each process and a stroke for each message.

mod branches;
mod drawing;
mod gestures;
mod margin;
mod panel;
mod splitter;
mod time_window;

pub use branches::any_rule;
pub use panel::Timeline;
