//! The space-time diagram, with its time cursor. It has a horizontal lane for each process, and a line between two
//! lanes for each message.

mod chart;
mod drawing;
mod gestures;
mod margin;
mod panel;
mod runs;
mod time_window;

pub use chart::{CHART_EVENT, answer_chart, chart, chosen_view};
pub use panel::timeline;
pub use runs::any_rule;
