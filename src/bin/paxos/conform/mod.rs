//! `paxos conform`: whether a log of somebody's Paxos is one of Paxos.

use std::ffi::OsString;
use std::fs::File;
use std::io::{self, BufRead, BufReader, IsTerminal as _, Read, Write as _};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use lexopt::prelude::{Long, Short, Value};
use paxos_playground::conform::{Answer, Judging, LINE_LIMIT, Log, Reader, Verdict};

use super::command::Status;
use super::file::save_scenario;
use super::screen::{output, print};
use super::suggest::unexpected;

const HELP: &str = "\
Read a log of your own Paxos, and name the first line that is no step of Paxos, with the reason.

Usage: paxos conform [options] <log>

Arguments:
  <log>                 a file, or `-` for standard input

Options:
      --map <pairs>     what the log calls things, such as promise=Promised,node=host
      --partial         suppose promises that were not logged, and count them
      --save <file>     write the log as a scenario, which the page plays and `paxos run` too
      --json            one JSON object
  -h, --help            this text

The log has JSON lines. The first names the acceptors, and quorums as in scenario files, if they are
no majorities; the others are what processes did:

  {\"paxos\":1,\"acceptors\":[\"A\",\"B\",\"C\"]}
  {\"node\":\"A\",\"step\":\"promise\",\"ballot\":[1,\"P\"],\"vote\":null}
  {\"node\":\"A\",\"step\":\"accept\",\"ballot\":[1,\"P\"],\"value\":\"x\"}

A step is prepare, promise, propose (an Accept is sent), accept (an acceptor votes), learn, crash or
restart. Only the order of each process's own lines counts: neither clocks nor the order in which the
lines of different processes stand have to be right. docs/conform.md says what to log.

Exit status:
  0    every line is a step of Paxos
  1    one is none, whatever the order was; which, why, and what broken rule would explain it
  2    the log cannot be read: which line, and which field
  3    the log does not say enough: what else to log
";

/// Where `script/server` serves the page.
const PAGE: &str = "http://127.0.0.1:8080/#";

pub fn help() -> String {
    HELP.into()
}

/// What was asked for.
#[derive(Default)]
struct Request {
    source: Option<OsString>,
    words: Vec<String>,
    judging: Judging,
    save: Option<PathBuf>,
    json: bool,
}

/// Reads the arguments after `conform` and does what they say.
pub fn command(args: lexopt::Parser) -> Result<Status, String> {
    let Some(request) = request(args)? else {
        return print(&help());
    };
    let source = request
        .source
        .ok_or("a log is missing; `paxos conform --help` says more")?;
    let log = read(Path::new(&source), &request.words)?;
    let mut answer = Answer::of(&log, request.judging);
    if let Some(path) = &request.save {
        let scenario = answer
            .scenario
            .as_ref()
            .ok_or("--save writes nothing: no cluster can play this log")?;
        save_scenario(path, scenario)?;
    }
    answer.find_harm(log.protocol());
    match request.json {
        true => output().json(&answer)?,
        false => print(&(words(&answer) + "\n")).map(drop)?,
    }
    Ok(match answer.verdict {
        Verdict::Conforms => Status::AsExpected,
        Verdict::Violated => Status::NotAsExpected,
        Verdict::Undecided => Status::Incomplete,
    })
}

/// The arguments; `None` if they ask for help.
fn request(mut args: lexopt::Parser) -> Result<Option<Request>, String> {
    let mut request = Request::default();
    while let Some(arg) = args.next().map_err(|error| error.to_string())? {
        match arg {
            Long("map") => {
                let text = args.value().map_err(|error| error.to_string())?;
                let text = text.to_string_lossy();
                request
                    .words
                    .extend(text.split(',').map(|pair| pair.trim().to_owned()));
            }
            Long("partial") => request.judging.is_partial = true,
            Long("save") => {
                let path = args.value().map_err(|error| error.to_string())?;
                request.save = Some(path.into());
                request.judging.is_played = true;
            }
            Long("json") => request.json = true,
            Short('h') | Long("help") => return Ok(None),
            Value(value) if request.source.is_none() => request.source = Some(value),
            other => return Err(unexpected(other, HELP)),
        }
    }
    Ok(Some(request))
}

fn read(source: &Path, words: &[String]) -> Result<Log, String> {
    let name = source.display();
    let mut reader = Reader::new(words).map_err(|why| format!("--map {why}"))?;
    let said = |why: &dyn std::fmt::Display| format!("{name}: {why}");
    let mut lines: Box<dyn BufRead> = match source == Path::new("-") {
        true => Box::new(BufReader::new(io::stdin())),
        false => Box::new(BufReader::new(
            File::open(source).map_err(|why| said(&why))?,
        )),
    };
    let mut progress = Progress::new();
    let mut line = Vec::new();
    loop {
        line.clear();
        // A line that never ends is not read to its end.
        let mut some = (&mut lines).take(LINE_LIMIT as u64 + 2);
        if some
            .read_until(b'\n', &mut line)
            .map_err(|why| said(&why))?
            == 0
        {
            break;
        }
        reader.line(&line).map_err(|why| said(&why))?;
        progress.show(reader.lines());
    }
    progress.end();
    reader.finish().map_err(|why| said(&why))
}

/// The answer as people read it.
fn words(answer: &Answer) -> String {
    let line = answer
        .line
        .map_or_else(String::new, |line| format!("{} {line}: ", answer.unit));
    let mut text = match answer.verdict {
        Verdict::Conforms => format!("conforms: {}", answer.says),
        Verdict::Violated => line + &answer.says,
        Verdict::Undecided => format!("undecided: {line}{}", answer.says),
    };
    if let Some(explained) = &answer.explained {
        text += &format!(". {explained}");
    }
    if let Some(harm) = &answer.harm {
        text += &format!(": the shortest harm of that is {} steps", harm.steps);
        if let Some(link) = &harm.link {
            text += &format!("\nthat harm, played (while script/server runs): {PAGE}{link}");
        }
    }
    if answer.verdict == Verdict::Undecided {
        text += " (--partial supposes promises)";
    }
    for unseen in &answer.unseen {
        text += &format!("\nnot looked at: {unseen}");
    }
    if let Some(found) = answer
        .disagreement
        .as_ref()
        .filter(|found| !answer.says.starts_with(*found))
    {
        text += &format!("\n{found}");
    }
    text
}

/// Says on a terminal how far a long log is.
struct Progress {
    shown: Instant,
    terminal: bool,
    any: bool,
}

impl Progress {
    fn new() -> Self {
        Self {
            shown: Instant::now(),
            terminal: io::stderr().is_terminal(),
            any: false,
        }
    }

    fn show(&mut self, lines: u32) {
        // The clock is looked at now and then.
        let is_due = self.terminal && lines.is_multiple_of(4_096);
        if is_due && self.shown.elapsed() > Duration::from_millis(500) {
            self.shown = Instant::now();
            self.any = true;
            let _ = write!(io::stderr(), "\r{lines} lines\x1b[K");
        }
    }

    fn end(&self) {
        if self.any {
            let _ = write!(io::stderr(), "\r\x1b[K");
        }
    }
}
