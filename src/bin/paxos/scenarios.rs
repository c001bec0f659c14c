//! `paxos scenarios`: lists the built-in scenarios.

use paxos_playground::scenario::{BUILT_IN, GROUPS, Scenario, built_in};
use serde::Serialize;
use serde_json::{Map, Value};

use super::screen::{ASIDE, PLAIN, output};
use super::status::Status;
use super::summary::{expect_json, in_words};

const NOTES: &str =
    "Run one with `paxos run <id>`, or print its file with `paxos export <id> --as scenario`.";

/// The arguments of `paxos scenarios`.
#[derive(clap::Args)]
#[command(
    before_help = "List the built-in scenarios with their ids, titles and expected outcomes."
)]
#[command(override_usage = "paxos scenarios [options]", after_help = NOTES)]
pub struct Request {
    /// print one JSON object per line for each scenario
    #[arg(long)]
    json: bool,
}

/// One line of `--json`. Scripts rely on the field names.
#[derive(Serialize)]
struct Entry<'a> {
    id: &'a str,
    title: &'a str,
    summary: &'a str,
    group: &'a str,
    expect: Map<String, Value>,
}

/// Lists the built-in scenarios.
pub fn command(Request { json }: Request) -> Result<Status, String> {
    let mut screen = output();
    let mut scenarios = all();
    for &(group, count) in GROUPS {
        if !json {
            screen.line(group)?;
        }
        // The scenarios are sorted by group, so the next `count` of them belong to this group.
        for scenario in scenarios.by_ref().take(count) {
            let Scenario {
                id,
                title,
                summary,
                expect,
                ..
            } = &scenario;
            if json {
                let expect = expect_json(expect);
                screen.json(&Entry {
                    id,
                    title,
                    summary,
                    group,
                    expect,
                })?;
            } else {
                screen.line(format_args!("  {id:<26}{title}"))?;
                let expected = in_words(expect).unwrap_or_default();
                // Indent to the column of the title.
                screen.pieces(&[(PLAIN, &" ".repeat(28)), (ASIDE, &expected)])?;
            }
        }
    }
    screen.end()?;
    Ok(Status::AsExpected)
}

/// Returns the built-in scenarios.
pub fn all() -> impl Iterator<Item = Scenario> {
    BUILT_IN.iter().filter_map(|(id, _)| built_in(id))
}
