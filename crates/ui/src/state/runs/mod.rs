//! The session's runs: their history, comparisons and imported traces.

pub(super) mod capacity;
pub(super) mod compare;
pub(super) mod history;
pub(super) mod trace;
pub(super) mod trace_import;
pub(super) mod undo_step;
