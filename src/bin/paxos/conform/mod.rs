//! `paxos conform`: validates a trace of the user's own Paxos implementation.

mod input;
mod report;

use std::path::PathBuf;

use lexopt::prelude::{Long, Short, Value};
use paxos_playground::conform::{Answer, Judging, Reader, Verdict};
use paxos_playground::protocol::ProtocolName;

use super::command::Status;
use super::file::save_scenario;
use super::screen::{errors, output, print};
use super::suggest::unexpected;

const HELP: &str = "\
Validate a trace of your own Paxos or Multi-Paxos implementation.

Usage: paxos conform [options] <trace>...

Arguments:
  <trace>               the files of one run, such as one per node, or `-` for standard input

Options:
      --map <pairs>         map step and field names to yours, as in accept=voted,node=fields.host
      --acceptors <names>   all acceptors, as in A,B,C, in place of a header line
      --phase1 <quorum>     the phase 1 quorum: a size, or sets such as A,B|C,D
      --phase2 <quorum>     the phase 2 quorum, in the same notation
      --protocol <name>     paxos or multi-paxos; inferred from the slots by default
      --complete            declare that no promise or vote is missing from the trace
      --partial             assume that missing promises were made, and report how many
      --shared-clock        declare that all timestamps come from one clock
      --strict              allow only Lamport's exact rules and the declared variants
      --variant <name>      declare a safe variant, such as first-ballot-skips-phase-1
      --link                print a link that plays the likely cause's shortest counterexample
      --save <file>         write a single-decree trace as a scenario, for the page or `paxos run`
      --json                print the result as one JSON object
  -h, --help                print this help

Log a header, and then each promise and vote before you send it:

  {\"paxos\":1,\"acceptors\":[\"A\",\"B\",\"C\"],\"complete\":true}
  {\"node\":\"A\",\"step\":\"promise\",\"ballot\":[1,\"P\"],\"vote\":null}
  {\"node\":\"A\",\"step\":\"accept\",\"ballot\":[1,\"P\"],\"value\":\"x\"}

The steps are prepare, promise, propose (an Accept is sent), accept (an acceptor votes), learn, crash
and restart. Only the order of each process's own lines matters. Line prefixes and unrelated lines are
ignored. Gzip, logfmt, and TLC and Quint traces are accepted too. CASPaxos and membership
changes are not supported.
docs/conform.md has the details.

Exit status:
  0    conforms: the trace justifies every step; the output says what was not checked
  1    violated: a step is unsafe, regardless of any lines missing from the trace
  2    the trace cannot be read
  3    undecided: the output says what to log or declare
";

pub fn help() -> String {
    HELP.into()
}

/// What was asked for.
#[derive(Default)]
struct Request {
    sources: Vec<PathBuf>,
    words: Vec<String>,
    /// Header fields and their text.
    declared: Vec<(String, String)>,
    variants: Vec<String>,
    judging: Judging,
    save: Option<PathBuf>,
    link: bool,
    json: bool,
}

/// Reads the arguments after `conform` and does what they say.
pub fn command(args: lexopt::Parser) -> Result<Status, String> {
    let Some(request) = request(args)? else {
        return print(&help());
    };
    if request.sources.is_empty() {
        return Err("no trace given; see `paxos conform --help`".into());
    }
    let mut reader = Reader::new(&request.words).map_err(|why| format!("--map {why}"))?;
    for (field, text) in &request.declared {
        reader.declare(field, text)?;
    }
    if !request.variants.is_empty() {
        reader.declare("variants", &request.variants.join(","))?;
    }
    let log = input::read(reader, &request.sources)?;
    let (mut answer, protocol) = (Answer::of(&log, request.judging), log.protocol());
    drop(log);
    answer.find_harm(protocol);
    match request.json {
        true => output().json(&answer)?,
        false => print(&report::text(&answer, request.link)).map(drop)?,
    }
    if let Some(path) = &request.save {
        let is_input = request.sources.iter().any(|source| {
            source
                .canonicalize()
                .is_ok_and(|source| path.canonicalize().is_ok_and(|path| path == source))
        });
        let saved = match (&answer.scenario, protocol) {
            _ if is_input => Err("--save wrote nothing: that would overwrite the trace".into()),
            (Some(scenario), _) => save_scenario(path, scenario),
            (None, ProtocolName::MultiPaxos) => {
                Err("--save wrote nothing: a Multi-Paxos trace cannot be played".into())
            }
            (None, _) => Err("--save wrote nothing: the simulator cannot play this trace".into()),
        };
        // The exit status is the verdict's.
        if let Err(why) = saved {
            errors().line(format_args!("paxos: warning: {why}"))?;
        }
    }
    Ok(match answer.verdict {
        Verdict::Conforms => Status::AsExpected,
        Verdict::Violated => Status::NotAsExpected,
        Verdict::Undecided => Status::Incomplete,
    })
}

/// Returns the arguments, or `None` if they ask for help.
fn request(mut args: lexopt::Parser) -> Result<Option<Request>, String> {
    let mut request = Request::default();
    let text = |args: &mut lexopt::Parser| {
        Ok::<_, String>(
            args.value()
                .map_err(|error| error.to_string())?
                .to_string_lossy()
                .into_owned(),
        )
    };
    while let Some(arg) = args.next().map_err(|error| error.to_string())? {
        match arg {
            Long("map") => request.words.extend(
                text(&mut args)?
                    .split(',')
                    .map(|pair| pair.trim().to_owned()),
            ),
            Long(field @ ("acceptors" | "phase1" | "phase2" | "protocol")) => {
                request.declared.push((field.into(), text(&mut args)?))
            }
            Long(field @ ("complete" | "strict")) => {
                request.declared.push((field.into(), "true".into()))
            }
            Long("shared-clock") => request.declared.push(("clock".into(), "shared".into())),
            Long("variant") => request.variants.push(text(&mut args)?),
            Long("partial") => request.judging.is_partial = true,
            Long("save") => {
                request.save = Some(args.value().map_err(|error| error.to_string())?.into());
                request.judging.is_played = true;
            }
            Long("link") => request.link = true,
            Long("json") => request.json = true,
            Short('h') | Long("help") => return Ok(None),
            Value(value) => request.sources.push(value.into()),
            other => return Err(unexpected(other, HELP)),
        }
    }
    Ok(Some(request))
}
