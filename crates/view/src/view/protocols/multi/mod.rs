//! Describes Multi-Paxos to the drawing code.
//!
//! | file | purpose |
//! |---|---|
//! | `server` | the role, ballot and status of a server or client |
//! | `nodes` | that status as a `Node` to draw |
//! | `labels` | the labels of messages |
//! | `steps` | the pseudocode, and the lines that each step runs |
//! | `profile` | the roles, settings and legend that the page offers |
//! | `log_table` | the replicated log as a table of servers and slots |
//! | `table` | that table in the generic form that exports draw |
//! | `log_status` | the sentences of the status line |
//! | `ledger` | the clients' operations and the replicas' stores |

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
pub(crate) use table::LogTabulator;
