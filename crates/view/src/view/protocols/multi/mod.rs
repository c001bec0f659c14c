//! Describes Multi-Paxos.

mod labels;
pub mod ledger;
pub mod log_status;
pub mod log_table;
mod nodes;
mod profile;
pub mod server;
mod steps;
mod table;

pub(crate) use labels::{is_quiet, label};
pub(crate) use nodes::{countdown, crowns, has_left, lines, node, of_status, timeout_label};
pub(crate) use profile::MULTI_PAXOS;
pub(crate) use steps::{ran, weight};
pub(crate) use table::Log;
