//! The model checker for programs. It explores the real handlers, and calls the engine once per state and input.

mod dominance;
mod growth;
mod machine;
mod phases;
mod recovery;
mod replay;
mod report;
mod safety;
mod search;
mod space;
mod stages;
mod table;
mod task;
mod termination;

pub use phases::Check;
pub use report::Report;
