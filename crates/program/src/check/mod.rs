//! The model checker for programs. It explores the real handlers, and calls the engine once per state and input.

mod bounds;
mod dominance;
mod growth;
mod machine;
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

pub use bounds::Bounds;
pub use report::{Report, list};
pub use stages::Check;
