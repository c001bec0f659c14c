//! `paxos check`.

mod duel;
mod explore;
mod help;
mod log;
mod request;
mod words;

use std::path::Path;
use std::time::Instant;

use paxos_playground::checker::{Outcome, Property, Verdict, search_on};
use paxos_playground::protocol::ProtocolName;
use paxos_playground::question::{Posed, Question, Report};
use paxos_playground::scenario::Scenario;

use super::file::{read, save_scenario};
use super::model::LOG;
use super::options::option;
use super::screen::print;
use super::status::Status;
use explore::explore;
use words::words;

pub use request::Request;

/// Checks the model that the arguments select: a duel, Multi-Paxos or single-decree Paxos.
pub fn command(request: &Request) -> Result<Status, String> {
    let is_log = request.protocol == Some(LOG);
    if let Some(patience) = request.duel.filter(|_| !is_log) {
        // A duel always follows the rules of Paxos, and its ballots are unbounded.
        let has_others = request.source.is_some()
            || request.model.given().next().is_some()
            || request.symmetry.is_some()
            || !request.forgets.is_empty()
            || !request.how.is_default();
        if has_others {
            return Err("--model can only be combined with --acceptors, --save and --json".into());
        }
        return duel::check(
            request.acceptors,
            patience,
            request.save.as_deref(),
            request.json,
        );
    }
    let scenario = request.source.as_deref().map(read).transpose()?;
    let protocol = scenario.as_ref().map(|scenario| scenario.setup.protocol);
    match is_log || protocol == Some(ProtocolName::MultiPaxos) {
        true => log::check(request, scenario),
        false => check(request, scenario),
    }
}

/// Checks a single-decree model.
fn check(request: &Request, scenario: Option<Scenario>) -> Result<Status, String> {
    let question = Question {
        acceptors: request.acceptors,
        symmetry: request.symmetry,
        forgets: request.forgets.clone(),
        ..request.model.question()?
    };
    let mut posed = question.pose(scenario.as_ref()).map_err(option)?;
    posed.about.read_from(request.source());
    posed.about.within(&request.how.limits());
    // The search alone is timed: reading the file is no part of it.
    let begun = Instant::now();
    let how = &request.how;
    let search = search_on(how.threads(), &posed.model, how.limits()).map_err(option)?;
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
