//! Describes Multi-Paxos.

mod labels;
mod nodes;
mod table;

pub(crate) use labels::{is_quiet, label};
pub(crate) use nodes::{countdown, has_left, lines, node, of_status};
pub(crate) use table::{WIDTH, table};
