//! `paxos check --protocol multi-paxos`: whether a log stays one.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::time::Instant;

use lexopt::prelude::{Long, Short, Value};
use paxos_playground::checker::{LogAction, Symmetry, Verdict, search_on};
use paxos_playground::protocol::ProtocolName;
use paxos_playground::protocol::multi::Style;
use paxos_playground::question::{LogQuestion, PosedLog, Report};
use paxos_playground::scenario::Scenario;

use super::super::command::Status;
use super::super::file::{read, save_scenario};
use super::super::help::options;
use super::super::model::{of_a_model, of_other_protocols, read_into_log};
use super::super::options::{named, option, small};
use super::super::screen::print;
use super::super::suggest::unexpected;
use super::explore::{How, explore};
use super::help::{HELP, help};
use super::words::{figures, helps, written};

/// Whether these arguments after `check` are about a scenario that is a log.
pub fn is_meant(args: lexopt::Parser) -> bool {
    let source = request(args)
        .ok()
        .flatten()
        .and_then(|request| request.source);
    // What comes in can be read only once.
    let source = source.filter(|source| source != "-");
    let scenario = source.and_then(|source| read(Path::new(&source)).ok());
    scenario.is_some_and(|scenario| scenario.setup.protocol == ProtocolName::MultiPaxos)
}

/// Reads the arguments after `check`, and does what they say. `loaded` is their scenario, if it was read already.
pub fn command(args: lexopt::Parser, loaded: Option<Scenario>) -> Result<Status, String> {
    let Some(Request {
        source,
        question,
        how,
        save,
        json,
    }) = request(args)?
    else {
        return print(&help());
    };
    let scenario = match &source {
        Some(source) if loaded.is_none() => Some(read(Path::new(source))?),
        _ => loaded,
    };
    let is_other = |scenario: &&Scenario| scenario.setup.protocol != ProtocolName::MultiPaxos;
    if let (Some(source), Some(_)) = (&source, scenario.as_ref().filter(is_other)) {
        let id = source.to_string_lossy();
        return Err(format!("{id} is not a multi-paxos scenario"));
    }
    let mut posed = question.pose(scenario.as_ref()).map_err(option)?;
    posed.about.read_from(source.as_deref());
    posed.about.within(&how.limits);
    let begun = Instant::now();
    let search = search_on(how.threads(), &posed.model, how.limits).map_err(option)?;
    let outcome = explore(search, &how)?;
    let seconds = begun.elapsed().as_secs_f64();
    // Before the report, which says where it is.
    let saved = match &save {
        Some(path) => save_found(path, &posed, &outcome.verdict),
        None => Ok(()),
    };
    let report = Report::of_log(&posed, &outcome, seconds);
    let text = match json {
        true => serde_json::to_string(&report).expect("strings and numbers are always JSON") + "\n",
        false => {
            let played = save.filter(|_| saved.is_ok() && report.steps.is_some());
            words(&report)
                + &figures(&outcome.progress, report.seconds)
                + &steps(&report)
                + &played.map_or_else(String::new, |path| written(&path))
        }
    };
    print(&text)?;
    // What a long search has found is said, even if it could not be written down.
    saved?;
    Ok(match outcome.verdict {
        Verdict::Holds if report.vacuous.is_some() => Status::Incomplete,
        Verdict::Holds => Status::AsExpected,
        Verdict::Violated { .. } | Verdict::Found { .. } => Status::NotAsExpected,
        Verdict::Incomplete(_) => Status::Incomplete,
    })
}

/// Writes what was found as a scenario; nothing if nothing was.
fn save_found(path: &Path, posed: &PosedLog, verdict: &Verdict<LogAction>) -> Result<(), String> {
    match posed.played(verdict) {
        Some(found) => save_scenario(path, &found.map_err(|why| why.to_string())?),
        None if matches!(verdict, Verdict::Found { .. }) => {
            let property = posed.model.property.name();
            Err(format!(
                "--save wrote nothing: a violation of {property} cannot be replayed as a scenario"
            ))
        }
        None => Ok(()),
    }
}

/// What was asked for.
#[derive(Default)]
struct Request {
    source: Option<OsString>,
    question: LogQuestion,
    how: How,
    save: Option<PathBuf>,
    json: bool,
}

/// The arguments; `None` if they ask for help.
fn request(mut args: lexopt::Parser) -> Result<Option<Request>, String> {
    let mut request = Request::default();
    let question = &mut request.question;
    while let Some(arg) = args.next().map_err(|error| error.to_string())? {
        if let Some(option) = How::option(&arg) {
            request.how.read(option, &mut args)?;
            continue;
        }
        if let Some(option) = of_a_model(&arg) {
            read_into_log(question, option, &mut args)?;
            continue;
        }
        match arg {
            Long("protocol") => drop(args.value()),
            Long("acceptors") => question.acceptors = Some(small("acceptors", &mut args)?),
            Long("symmetry") => {
                let known = ["none", "acceptors", "values", "both"];
                question.symmetry = Some(named("symmetry", &mut args, Symmetry::named, &known)?);
            }
            Long("save") => {
                let path = args.value().map_err(|error| error.to_string())?;
                request.save = Some(path.into());
            }
            Long("json") => request.json = true,
            Short('h') | Long("help") => return Ok(None),
            Value(source) if request.source.is_none() => request.source = Some(source),
            Long(name) if options(HELP).iter().any(|option| option.long == name) => {
                return Err(of_other_protocols(name));
            }
            other => return Err(unexpected(other, HELP)),
        }
    }
    Ok(Some(request))
}

/// What was asked, and the verdict.
fn words(report: &Report) -> String {
    let about = report.about;
    let style = about.style.unwrap_or_default();
    let mut text = format!(
        "multi-paxos: acceptors {}, commands {}, slots {}, ballots {}, quorums {} and {}\nstyle {}: {}\n",
        about.acceptors,
        about.values,
        about.slots.unwrap_or_default(),
        about.ballots,
        about.phase1,
        about.phase2,
        style,
        Style::named(style).map_or("", Style::meaning),
    );
    for broken in &about.broken {
        text += &format!("broken rule: {broken}\n");
    }
    // The lines above already cover the sentences that come before the property.
    for says in about
        .says
        .iter()
        .skip_while(|says| !says.starts_with("property "))
    {
        text += &format!("{says}\n");
    }
    let property = report.property;
    text += &match (report.verdict, report.steps, &report.vacuous) {
        ("holds", _, Some(why)) => format!("holds, but that proves nothing: {why}\n"),
        ("holds", ..) => format!("holds: {property}, in every schedule within these bounds\n"),
        (_, Some(steps), _) => {
            format!("violated: {property}, in {steps} steps (the shortest counterexample)\n")
        }
        _ => {
            let (limit, depth) = (report.limit.unwrap_or_default(), report.depth - 1);
            let helps = helps(&report.advice);
            format!(
                "incomplete: {limit}; {property} holds in all schedules of up to {depth} steps\n{helps}"
            )
        }
    };
    text
}

fn steps(report: &Report) -> String {
    let steps = (1..).zip(&report.trace);
    let steps: String = steps
        .map(|(number, step)| format!("{number:>4}  {}\n", step.says))
        .collect();
    if steps.is_empty() {
        steps
    } else {
        format!("\n{steps}")
    }
}
