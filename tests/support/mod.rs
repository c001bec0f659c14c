//! Helpers shared by several test targets.
//!
//! | Module | Contents |
//! |---|---|
//! | `fuzz` | `proptest` strategies that apply random edits to a parser's valid inputs |
//! | `import_graph` | which source file imports which, found by scanning their text |
//! | `library` | the golden transcripts of the built-in scenarios |
//! | `nemesis` | the library's seeded fault injector |
//! | `observer` | an independent check of a run's events against the safety rules of Paxos |
//! | `play` | the parser and runner of `.play` files, which list commands and their expected events |
//! | `schedule` | random clusters and scripts, run under that observer |
//! | `seeds` | the seeds of randomized tests, as selected by environment variables |
//! | `shrink` | the reduction of a failing scenario to a minimal one |
//! | `test_cluster` | a small cluster that tests drive by process name |
//! | `trial` | runs under random faults that can be printed as scenario files |
//!
//! Each target uses only some of the helpers, so dead code is allowed here.
#![allow(dead_code)]

#[cfg(not(target_arch = "wasm32"))]
pub mod fuzz;
pub mod import_graph;
pub mod library;
#[cfg(not(target_arch = "wasm32"))]
pub use paxos_playground::nemesis;
pub mod observer;
pub mod play;
pub mod schedule;
pub mod seeds;
#[cfg(not(target_arch = "wasm32"))]
pub mod shrink;
pub mod test_cluster;
#[cfg(not(target_arch = "wasm32"))]
pub mod trial;
