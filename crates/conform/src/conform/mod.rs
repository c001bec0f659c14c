//! Trace validation: whether a trace of an implementation is a safe run of Paxos or Multi-Paxos.
//!
//! [`Reader`] takes a trace in any of several formats and returns a [`Log`]. [`Answer::of`] checks each role's rules
//! (`acceptors`, `proposers`, `learners`) and that the steps have a causal order (`causal`). Only the order of each
//! process's own lines counts. A finding is a violation if no missing line could explain it; otherwise the verdict is
//! undecided. `explain` names the [`Mutation`](crate::protocol::Mutation) that is the likely cause, and `play` turns the
//! trace into a scenario.
//!
//! Trace validation with TLC searches for an interleaving of the lines (Cirstea, Kuppe, Loillier and Merz, *Validating
//! Traces of Distributed Programs Against TLA+ Specifications*, 2024). Paxos needs no search.

// Reading.
mod ballots;
mod builder;
mod header;
mod itf_value;
mod lecture;
mod lines;
mod log;
mod logfmt;
mod noise;
mod read;
mod records;
mod runs;
mod shiviz;
mod sniff;
mod source;
mod states;
mod tables;
mod ties;
mod tla_value;
mod tlc;
mod value;
mod variant;
mod vocabulary;

// Checking.
mod acceptors;
mod causal;
mod finding;
mod index;
mod judge;
mod learners;
mod promises;
mod proposers;
mod scope;

// Reporting.
mod answer;
mod cast;
mod changes;
mod coverage;
mod explain;
mod harm;
mod play;
mod played_slot;
mod recent;
mod says;

pub use answer::{Answer, Choice, HarmShape, Judging, Related, Verdict};
pub use log::Log;
pub use play::SCENARIO;
pub use read::{FileError, LINE_LIMIT, LINES, ReadError, Reader, SIZE_LIMIT};
pub use sniff::is_log;
