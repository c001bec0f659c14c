//! `paxos schema`: prints the JSON Schema of scenario files.

/// The JSON Schema of scenario files.
pub const SCHEMA: &str = include_str!("../../../schema/scenario.schema.json");

const NOTES: &str = "\
Editors use the schema for completion and validation. Refer to it from a scenario file, as in
{\"$schema\": \"./scenario.schema.json\", \"version\": 1, ...}. The schema cannot check rules that span
several fields, such as whether a script names an existing process; `paxos run` checks those.";

/// The arguments of `paxos schema`.
#[derive(clap::Args)]
#[command(before_help = "Print the JSON Schema for scenario files (format version 1).")]
#[command(override_usage = "paxos schema > scenario.schema.json", after_help = NOTES)]
pub struct Request {}
