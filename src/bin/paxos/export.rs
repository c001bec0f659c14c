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
Run a scenario to its end and export it for another tool.

Usage: paxos export <file or id> --as <format> [options]

Arguments:
  <file or id>    a scenario file, `-` for standard input, or the id of a built-in scenario

Options:
      --as <format>       one of the formats listed below
      --out <path>        write to this file, or into this directory under a generated name
                          (default: standard output)
      --seed <n>          use this random seed instead of the scenario's
      --max-events <n>    give up if the run has more events than this (default: 1000000)
  -h, --help              print this help

Options for mermaid, which rejects long diagrams by default:
      --from <ms>         omit events before this time
      --to <ms>           omit events after this time

Options for tla (see `paxos check --help` for details):
      --ballots <n>       number of ballots (default: one per proposal, as in `paxos check`)
      --values <n>        number of values; any ballot may then propose any value
      --slots <n>         number of Multi-Paxos log slots (default: 2)
      --style <name>      how Multi-Paxos leaders fill slots: free, log or view (default: view)
      --phase1 <quorum>   the phase 1 quorum: a size, or sets such as A,B|C,D
      --phase2 <quorum>   the phase 2 quorum, in the same notation
      --quorums <shape>   both quorums at once, such as 'grid: A,B|C,D'
      --weight <who>:<n>  give an acceptor weight n instead of 1 (repeatable)
      --break <rule>      break this rule of the protocol (repeatable)
      --variant <name>    use this safe variant of a rule (repeatable)
      --property <name>   the property to check, or `all` for every single-decree invariant
                          (default: the one the scenario expects to fail, or else agreement).
                          In Multi-Paxos, a broken rule selects the property that it threatens
      --reach <state>     have TLC search for a state, such as 'A=1:x, B=-', or for an event
      --fair <who>        for --property decides, assume that this process keeps running (repeatable)

The tla format has two files, a module and its configuration. --out names a directory for both and
creates it if needed. Without --out, only the module is printed.

Exit status:
  0    the export was written, whatever the outcome of the scenario
  2    invalid input, or the export could not be written
  3    the run reached a limit before it ended; nothing was written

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
                "--{option} requires --as mermaid, but the format is {name}"
            ));
        }
        match from <= to {
            true => Ok(Some(Millis(from)..=Millis(to))),
            false => Err(format!(
                "--to is {to}, but must not be earlier than --from, which is {from}"
            )),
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
    let source = source.ok_or("no scenario given; see `paxos export --help`")?;
    let format = request.format;
    let format = format.ok_or("--as is missing; `paxos export --help` lists the formats")?;
    // Refused and not passed over: whoever gives an option expects it to do something.
    if let Some((option, _)) = request.of_a_model.last()
        && format != Format::Tla
    {
        let name = format.name();
        return Err(format!(
            "--{option} requires --as tla, but the format is {name}"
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
