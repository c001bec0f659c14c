//! The first stage of trace validation: parses a trace (the logged steps of a user's implementation), in any supported
//! format, into one list of steps.
//!
//! `reader` splits the input into lines and detects the format. `records` handles JSON and logfmt, with one step per
//! line. Four modules handle the formats in which one text holds a whole run: `tlc` for the output of the model checker
//! TLC, `states` for sequences of a specification's states, `shiviz` for logs with vector clocks, and `shorthand` for
//! runs that are written by hand. All of them pass their steps to `builder`, which produces the parsed form that
//! `trace` defines.

mod ballots;
mod builder;
pub(super) mod changes;
pub(super) mod detect;
pub(super) mod header;
mod itf_value;
mod json_value;
mod logfmt;
mod noise;
pub(super) mod reader;
mod records;
mod shiviz;
mod shorthand;
mod simulator_events;
mod source;
mod states;
mod step_line;
pub(super) mod tables;
mod ties;
mod tla_value;
mod tlc;
pub(super) mod trace;
pub(super) mod variant;
mod vocabulary;
