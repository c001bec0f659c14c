//! Describes Multi-Paxos to the drawing code.
//!
//! | file | purpose |
//! |---|---|
//! | `server` | works out a server's or client's current role, its ballot and what it is waiting for |
//! | `nodes` | converts that status to a `Node`, the protocol-independent form in which a process is drawn |
//! | `labels` | the text that is shown on each kind of message |
//! | `gists` | what the diagrams show of each step |
//! | `steps` | the pseudocode, and which of its lines each step of a process executes |
//! | `profile` | the roles, settings and legend that the web page offers |
//! | `log_table` | the replicated log as a table, with a row per server and a column per slot |
//! | `table` | converts that table to the protocol-independent `Table` that is drawn in exported pictures |
//! | `log_status` | the status line: who leads, which slots are chosen, and what prevents progress |
//! | `ledger` | tracks the clients' commands and replies, and each replica's key-value store |

mod gists;
mod labels;
pub mod ledger;
pub mod log_status;
pub mod log_table;
mod nodes;
mod profile;
pub mod server;
mod steps;
mod table;

pub(crate) use gists::gist;
pub(crate) use labels::{is_quiet, label, reports_vote};
pub(crate) use nodes::{countdown, has_left, lines, node, of_status, timeout_label};
pub(crate) use profile::MULTI_PAXOS;
pub(crate) use steps::{ran, weight};
pub(crate) use table::LogTabulator;
