//! `paxos export`.

use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};

use lexopt::prelude::{Long, Short, Value};
use paxos_playground::export::{ExportError, ExportFile, Format, export, log_model, model};
use paxos_playground::protocol::ProtocolName;
use paxos_playground::question::{LogQuestion, Question};
use paxos_playground::scenario::Played;
use paxos_playground::scenario::{Limit, PlayError};
use paxos_playground::simulation::Millis;

use super::command::Status;
use super::file::read;
use super::model::{of_a_model, read_into, read_into_log};
use super::options::{named, option, seed, time};
use super::run::{limited, max_events};
use super::screen::{errors, print, print_file};
use super::suggest::unexpected;

const HELP: &str = "\
Play a scenario to its end and write it for another tool.

Usage: paxos export <file or id> --as <format> [options]

Arguments:
  <file or id>    a scenario file, `-` for standard input, or the id of a built-in scenario

Options:
      --as <format>       which format, see below
      --out <path>        write to this file, or into this folder under a name of its own;
                          without it the export goes to standard output (of tla the module only)
      --seed <n>          this seed instead of the scenario's
      --max-events <n>    a run with more events is not written (1000000)
  -h, --help              this text

Only for mermaid, which refuses long diagrams unless it is told otherwise:
      --from <ms>         nothing that happened before this time
      --to <ms>           nothing that happened after it

Only for tla, as for `paxos check`:
      --ballots <n>       how many ballots (one for each proposal, as `paxos check` has it)
      --values <n>        how many values; any ballot may propose any of them then
      --slots <n>         how many slots a log has (2)
      --style <name>      how much the leaders of a log keep to: free, log or view (view)
      --phase1 <quorum>   how many promises phase 1 needs, or whose, as in A,B|C,D
      --phase2 <quorum>   the same of votes in phase 2
      --quorums <shape>   both at once, as in grid: A,B|C,D
      --weight <who>:<n>  this acceptor weighs so much and not 1; may be given more than once
      --break <rule>      without this rule of Paxos; may be given more than once
      --variant <name>    with this rule kept in another way; may be given more than once
      --property <name>   what is to hold (agreement, or what the scenario expects to
                          fail); `all` is every invariant. For multi-paxos, a broken rule selects
                          the property it threatens
      --reach <state>     a state that TLC is to find, as in A=1:x, B=-; or an event
      --fair <who>        for the property decides: who goes on as long as there is something to do;
                          may be given more than once

tla is two files, the module and its configuration, each named like the module: --out is then a
folder, which is created if it does not exist.

Exit status:
  0    the export is written, whatever the outcome of the scenario
  2    bad input, or the export cannot be written
  3    a limit was reached before the end of the run; nothing is written

Formats:
";

/// What was asked for.
#[derive(Default)]
struct Request {
    source: Option<PathBuf>,
    format: Option<Format>,
    out: Option<PathBuf>,
    seed: Option<u64>,
    limit: Limit,
    /// The options that only a model has, each with the arguments from its value on: what they mean depends on the
    /// protocol.
    of_a_model: Vec<(&'static str, lexopt::Parser)>,
    /// From when to when the diagram goes.
    from: Option<u64>,
    to: Option<u64>,
}

impl Request {
    /// The part of the run that is wanted, if it is not the whole.
    fn part(&self, format: Format) -> Result<Option<RangeInclusive<Millis>>, String> {
        let (from, to) = (self.from.unwrap_or(0), self.to.unwrap_or(u64::MAX));
        let option = match (self.from, self.to) {
            (None, None) => return Ok(None),
            (Some(_), _) => "from",
            (None, Some(_)) => "to",
        };
        if format != Format::Mermaid {
            let name = format.name();
            return Err(format!(
                "--{option} is for --as mermaid, and the format is {name}"
            ));
        }
        match from <= to {
            true => Ok(Some(Millis(from)..=Millis(to))),
            false => Err(format!("--to is {to}, and --from, {from}, is later")),
        }
    }
}

/// The run's cluster as a model, by the options about it.
fn modelled(
    options: Vec<(&'static str, lexopt::Parser)>,
    played: &Played,
) -> Result<Vec<ExportFile>, String> {
    let files = match played.scenario().setup.protocol {
        ProtocolName::MultiPaxos => {
            let mut question = LogQuestion::default();
            for (option, mut args) in options {
                read_into_log(&mut question, option, &mut args)?;
            }
            log_model(played, &question)
        }
        _ => {
            let mut question = Question::default();
            for (option, mut args) in options {
                read_into(&mut question, option, &mut args)?;
            }
            model(played, &question)
        }
    };
    files.map_err(|error| match error {
        ExportError::Model(error) => option(error),
        other => other.to_string(),
    })
}

/// Reads the arguments after `export` and does what they say.
pub fn command(args: lexopt::Parser) -> Result<Status, String> {
    let Some(request) = request(args)? else {
        return print(&help());
    };
    let source = request.source.as_ref();
    let source = source.ok_or("the scenario is missing; `paxos export --help` says how")?;
    let format = request.format;
    let format = format.ok_or("--as is missing; `paxos export --help` lists the formats")?;
    // Refused and not passed over: whoever gives an option expects it to do something.
    if let Some((option, _)) = request.of_a_model.last()
        && format != Format::Tla
    {
        let name = format.name();
        return Err(format!(
            "--{option} is for --as tla, and the format is {name}"
        ));
    }
    let part = request.part(format)?;
    let mut scenario = read(source)?;
    if let Some(seed) = request.seed {
        scenario.setup.seed = seed;
    }
    let mut played = match Played::within(request.limit, scenario) {
        Err(PlayError::Limit(reached)) => return limited(&reached),
        played => played.map_err(|why| why.to_string())?,
    };
    if let Some(part) = part {
        played = played.part(part);
    }
    let files = match format {
        Format::Tla => modelled(request.of_a_model, &played)?,
        _ => export(format, &played).map_err(|error| error.to_string())?,
    };
    for note in files.iter().filter_map(|file| file.note.as_ref()) {
        // Beside the export and not in it, since that may go into a file or another program.
        errors().line(format_args!("paxos: {note}"))?;
    }
    match &request.out {
        Some(path) => write(path, &files),
        None => print_file(files.first().map_or("", |file| &file.text)),
    }
}

/// Writes one file to this path, or into this folder under its own name; several into a folder.
fn write(path: &Path, files: &[ExportFile]) -> Result<Status, String> {
    let said = |path: &Path, why: std::io::Error| format!("--out: {}: {why}", path.display());
    if files.len() > 1 {
        std::fs::create_dir_all(path).map_err(|why| said(path, why))?;
    }
    let folder = path.is_dir();
    for file in files {
        let path = match folder {
            true => path.join(&file.name),
            false => path.to_owned(),
        };
        std::fs::write(&path, &file.text).map_err(|why| said(&path, why))?;
    }
    Ok(Status::AsExpected)
}

pub fn help() -> String {
    let formats = Format::ALL.into_iter();
    let formats = formats.map(|known| format!("  {:<14}{}\n", known.name(), known.meaning()));
    HELP.to_owned() + &formats.collect::<String>()
}

/// The arguments; `None` if they ask for help.
fn request(mut args: lexopt::Parser) -> Result<Option<Request>, String> {
    let mut request = Request::default();
    while let Some(arg) = args.next().map_err(|error| error.to_string())? {
        if let Some(option) = of_a_model(&arg) {
            request.of_a_model.push((option, args.clone()));
            args.value().map_err(|error| error.to_string())?;
            continue;
        }
        match arg {
            Long("as") => {
                let known = Format::ALL.map(Format::name);
                request.format = Some(named("as", &mut args, Format::named, &known)?);
            }
            Long("from") => request.from = Some(time("from", &mut args)?),
            Long("to") => request.to = Some(time("to", &mut args)?),
            Long("out") => {
                let path = args.value().map_err(|error| error.to_string())?;
                request.out = Some(path.into());
            }
            Long("seed") => request.seed = Some(seed("seed", &mut args)?),
            Long("max-events") => request.limit = max_events(&mut args)?,
            Short('h') | Long("help") => return Ok(None),
            Value(value) if request.source.is_none() => request.source = Some(value.into()),
            other => return Err(unexpected(other, HELP)),
        }
    }
    Ok(Some(request))
}
