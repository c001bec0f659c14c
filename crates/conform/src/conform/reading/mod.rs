//! The first stage of trace validation: parses a trace, in any supported format, into one list of steps.
//!
//! `reader` splits the input into lines and detects the format. `records` handles JSON and logfmt, with one step per
//! line. `tlc`, `states`, `shiviz` and `shorthand` handle the formats in which one text holds a whole run. All of them
//! add steps to a `builder`, which produces the parsed `trace`.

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
