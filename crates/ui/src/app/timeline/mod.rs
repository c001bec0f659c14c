//! The space-time diagram, with its time cursor and the controls for the run's
//! branches (its alternative histories). The *space-time diagram* has a horizontal lane for each process, and a line
//! between two lanes for each message.

mod branches;
mod chart;
mod drawing;
mod gestures;
mod margin;
mod panel;
mod time_window;

pub use branches::any_rule;
pub use chart::{CHART_EVENT, answer_chart, chart, chosen_view};
pub use panel::Timeline;
