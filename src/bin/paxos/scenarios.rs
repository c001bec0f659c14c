//! `paxos scenarios`.

use lexopt::prelude::{Long, Short};
use paxos_playground::scenario::{BUILT_IN, GROUPS, Scenario, built_in};
use serde::Serialize;
use serde_json::{Map, Value};

use super::command::Status;
use super::screen::{ASIDE, PLAIN, output, print};
use super::suggest::unexpected;
use super::summary::{in_words, wanted};

const HELP: &str = "\
List the built-in scenarios with their ids, titles and expected outcomes.

Usage: paxos scenarios [options]

Run one with `paxos run <id>`, or print its file with `paxos export <id> --as scenario`.

Options:
      --json    print one JSON object per line for each scenario
  -h, --help    print this help
";

/// A scenario for programs. The names of the fields are what scripts rely on; they stay.
#[derive(Serialize)]
struct Entry<'a> {
    id: &'a str,
    title: &'a str,
    summary: &'a str,
    group: &'a str,
    expect: Map<String, Value>,
}

pub fn help() -> String {
    HELP.to_owned()
}

/// Reads the arguments after `scenarios` and does what they say.
pub fn command(mut args: lexopt::Parser) -> Result<Status, String> {
    let mut json = false;
    while let Some(arg) = args.next().map_err(|error| error.to_string())? {
        match arg {
            Long("json") => json = true,
            Short('h') | Long("help") => return print(HELP),
            other => return Err(unexpected(other, HELP)),
        }
    }
    let mut screen = output();
    let mut scenarios = all();
    for &(group, count) in GROUPS {
        if !json {
            screen.line(group)?;
        }
        // The list is in the order of the groups, each with its number of scenarios.
        for scenario in scenarios.by_ref().take(count) {
            let Scenario {
                id,
                title,
                summary,
                expect,
                ..
            } = &scenario;
            if json {
                let expect = wanted(expect);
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
                // Below the title, which begins after so many characters.
                screen.pieces(&[(PLAIN, &" ".repeat(28)), (ASIDE, &expected)])?;
            }
        }
    }
    screen.end()?;
    Ok(Status::AsExpected)
}

/// The built-in scenarios.
pub fn all() -> impl Iterator<Item = Scenario> {
    BUILT_IN.iter().filter_map(|(id, _)| built_in(id))
}
