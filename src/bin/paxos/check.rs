//! `paxos check`.

mod duel;
mod explore;
mod help;
mod log;
mod words;

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::time::Instant;

use lexopt::prelude::{Long, Short, Value};
use paxos_playground::checker::{
    FORGET_LIMIT, Outcome, Patience, Property, Symmetry, Verdict, search_on,
};
use paxos_playground::question::{Posed, Question, Report};
use paxos_playground::scenario::Scenario;

use super::command::Status;
use super::file::{read, save_scenario};
use super::model::{of_a_model, read_into};
use super::options::{named, option, small};
use super::screen::print;
use super::suggest::unexpected;
use explore::{How, explore};
pub use help::help;
use help::{HELP, LOG, PROTOCOLS};
use words::words;

/// What was asked for.
#[derive(Default)]
struct Request {
    source: Option<OsString>,
    question: Question,
    how: How,
    save: Option<PathBuf>,
    json: bool,
    /// Another model than Lamport's.
    duel: Option<Patience>,
}

/// Reads the arguments after `check` and does what they say.
pub fn command(args: lexopt::Parser) -> Result<Status, String> {
    // It decides what the other options mean, wherever it stands.
    if protocol(args.clone())? == LOG || log::is_meant(args.clone()) {
        return log::command(args, None);
    }
    let Some(request) = request(args.clone())? else {
        return print(&help());
    };
    if let Some(patience) = request.duel {
        let Request {
            source,
            question,
            save,
            json,
            ..
        } = &request;
        // Its rules are Paxos, and its ballots have no end.
        let acceptors = Question {
            acceptors: question.acceptors,
            ..Question::default()
        };
        if *question != acceptors || source.is_some() || request.how != How::default() {
            let with = "--model can only be combined with --acceptors, --save and --json";
            return Err(with.into());
        }
        return duel::check(question.acceptors, patience, save.as_deref(), *json);
    }
    let scenario = match &request.source {
        Some(source) => Some(read(Path::new(source))?),
        None => None,
    };
    // It came from standard input, or an option does not apply to it and has to be named.
    if scenario
        .as_ref()
        .is_some_and(|scenario| scenario.setup.protocol.name() == LOG)
    {
        return log::command(args, scenario);
    }
    let mut posed = request.question.pose(scenario.as_ref()).map_err(option)?;
    posed.about.read_from(request.source.as_deref());
    posed.about.within(&request.how.limits);
    // The search alone is timed: reading the file is no part of it.
    let begun = Instant::now();
    let how = &request.how;
    let search = search_on(how.threads(), &posed.model, how.limits).map_err(option)?;
    let outcome = explore(search, how)?;
    let seconds = begun.elapsed().as_secs_f64();
    // Before the report, which says where it is.
    let saved = match &request.save {
        Some(path) => save(path, &posed, &outcome, scenario.as_ref()),
        None => Ok(None),
    };
    let report = Report::of(&posed, &outcome, seconds);
    let says_nothing = report.vacuous.is_some();
    let text = match request.json {
        true => json(&report),
        false => words(
            &posed,
            &outcome,
            &report,
            saved.as_ref().ok().copied().flatten(),
        ),
    };
    print(&text)?;
    // What a long search has found is said, even if it could not be written down.
    saved?;
    Ok(match outcome.verdict {
        // A script that relies on the exit status must not take this for an answer.
        Verdict::Holds if says_nothing => Status::Incomplete,
        Verdict::Holds if posed.model.property == Property::Reach => Status::NotAsExpected,
        Verdict::Holds => Status::AsExpected,
        Verdict::Violated { .. } => Status::NotAsExpected,
        // What was looked for is there; but nobody looks for a run that never ends.
        Verdict::Found { .. } if posed.model.property == Property::Reach => Status::AsExpected,
        Verdict::Found { .. } => Status::NotAsExpected,
        Verdict::Incomplete(_) => Status::Incomplete,
    })
}

/// Writes the way that was found, if there is one, and returns where.
fn save<'a>(
    path: &'a Path,
    posed: &Posed,
    outcome: &Outcome,
    scenario: Option<&Scenario>,
) -> Result<Option<&'a Path>, String> {
    let Some(found) = posed.played(&outcome.verdict, scenario) else {
        return Ok(None);
    };
    save_scenario(path, &found.map_err(|why| why.to_string())?)?;
    Ok(Some(path))
}

fn json(report: &Report) -> String {
    let line = serde_json::to_string(report);
    line.expect("strings and numbers are always JSON") + "\n"
}

/// Which protocol is meant.
fn protocol(mut args: lexopt::Parser) -> Result<&'static str, String> {
    let mut protocol = PROTOCOLS[0];
    // Whatever else is wrong is said by whoever reads all of it.
    while let Ok(Some(arg)) = args.next() {
        match arg {
            Long("protocol") => {
                let known = PROTOCOLS;
                let find = |name: &str| PROTOCOLS.into_iter().find(|known| *known == name);
                protocol = named("protocol", &mut args, find, &known)?;
            }
            _ => drop(args.optional_value()),
        }
    }
    Ok(protocol)
}

/// The arguments; `None` if they ask for help.
fn request(mut args: lexopt::Parser) -> Result<Option<Request>, String> {
    let mut request = Request::default();
    let question = &mut request.question;
    while let Some(arg) = args.next().map_err(|error| error.to_string())? {
        if let Some(option) = of_a_model(&arg) {
            read_into(question, option, &mut args)?;
            continue;
        }
        if let Some(option) = How::option(&arg) {
            request.how.read(option, &mut args)?;
            continue;
        }
        match arg {
            Long("protocol") => drop(args.value()),
            Long("acceptors") => question.acceptors = Some(small("acceptors", &mut args)?),
            Long("symmetry") => {
                let known = ["none", "acceptors", "values", "both"];
                let found = named("symmetry", &mut args, Symmetry::named, &known)?;
                question.symmetry = Some(found);
            }
            Long("model") => {
                let known = Patience::MODELS.map(|(name, _)| name);
                request.duel = Some(named("model", &mut args, Patience::of_model, &known)?);
            }
            Long("forgets") => question.forgets.push(budget(&mut args)?),
            Long("save") => {
                let path = args.value().map_err(|error| error.to_string())?;
                request.save = Some(path.into());
            }
            Long("json") => request.json = true,
            Short('h') | Long("help") => return Ok(None),
            Value(value) if request.source.is_none() => request.source = Some(value),
            other => return Err(unexpected(other, HELP)),
        }
    }
    Ok(Some(request))
}

/// Who may forget, and how often: `B:1`.
fn budget(args: &mut lexopt::Parser) -> Result<(String, u32), String> {
    let text = args.value().map_err(|error| error.to_string())?;
    let text = text.to_string_lossy();
    // A name may have a colon of its own.
    let parts = text.rsplit_once(':');
    let parts = parts.and_then(|(who, times)| Some((who, times.parse::<u32>().ok()?)));
    match parts {
        Some((who, times)) if (1..=FORGET_LIMIT).contains(&times) => Ok((who.into(), times)),
        _ => Err(format!(
            "--forgets is {text:?}, but must be an acceptor and a number from 1 to {FORGET_LIMIT}, as in B:1"
        )),
    }
}
