//! `paxos schema`.

use lexopt::prelude::{Long, Short};

use super::command::Status;
use super::screen::{print, print_file};
use super::suggest::unexpected;

/// What a scenario file may hold, as JSON Schema.
pub const SCHEMA: &str = include_str!("../../../schema/scenario.schema.json");

const HELP: &str = "\
Print the JSON Schema for scenario files (format version 1).

Usage: paxos schema > scenario.schema.json

Editors use the schema for completion and validation. Refer to it from a scenario file, as in
{\"$schema\": \"./scenario.schema.json\", \"version\": 1, ...}. The schema cannot check rules that span
several fields, such as whether a script names an existing process; `paxos run` checks those.

Options:
  -h, --help    print this help
";

pub fn help() -> String {
    HELP.to_owned()
}

/// Reads the arguments after `schema` and does what they say.
pub fn command(mut args: lexopt::Parser) -> Result<Status, String> {
    match args.next().map_err(|error| error.to_string())? {
        None => print_file(SCHEMA),
        Some(Short('h') | Long("help")) => print(HELP),
        Some(other) => Err(unexpected(other, HELP)),
    }
}
