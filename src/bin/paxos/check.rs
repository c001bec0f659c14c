//! `paxos check`.

mod duel;
mod explore;
mod help;
mod log;
mod words;

use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::time::Instant;

use paxos_playground::checker::{
    FORGET_LIMIT, Outcome, Patience, Property, Symmetry, Verdict, search_on,
};
use paxos_playground::protocol::ProtocolName;
use paxos_playground::question::{Posed, Question, Report};
use paxos_playground::scenario::Scenario;

use super::file::{read, save_scenario};
use super::model::{LOG, ModelOptions, PROTOCOLS};
use super::options::{Parser, one_of, option, path, per_acceptor, small};
use super::screen::print;
use super::status::Status;
use explore::{How, explore};
use words::words;

/// The arguments of `paxos check`.
#[derive(clap::Args)]
#[command(before_help = help::INTRODUCTION, override_usage = help::USAGE)]
#[command(after_help = help::notes())]
pub struct Request {
    /// a scenario file, `-` for standard input, or the id of a built-in scenario
    #[arg(id = "scenario", value_name = "file or id", value_parser = path())]
    source: Option<PathBuf>,
    /// paxos (single-decree) or multi-paxos (a replicated log, with its own
    /// rules and properties)
    #[arg(long, value_name = "name", verbatim_doc_comment)]
    #[arg(value_parser = one_of(|name| PROTOCOLS.into_iter().find(|it| *it == name), PROTOCOLS))]
    protocol: Option<&'static str>,
    /// number of acceptors (default: 3)
    #[arg(long, value_name = "n", value_parser = Parser::new(small))]
    acceptors: Option<u32>,
    #[command(flatten)]
    model: ModelOptions,
    /// with an amnesia rule, let only this acceptor lose its state, at most n
    /// times (repeatable; default: any acceptor, any number of times)
    #[arg(long, value_name = "who:n", verbatim_doc_comment)]
    #[arg(value_parser = per_acceptor(FORGET_LIMIT, "B:1"))]
    forgets: Vec<(String, u32)>,
    /// check for livelock instead, with two proposers that retry when rejected:
    /// duel (both retry at once), one-leader (only one retries) or patience
    /// (each waits while the other is active)
    #[arg(long = "model", value_name = "name", verbatim_doc_comment)]
    #[arg(value_parser = one_of(Patience::of_model, Patience::MODELS.map(|(name, _)| name)))]
    duel: Option<Patience>,
    /// merge states that differ only in names: none, acceptors, values or both
    /// (default: none; with a scenario, as much as is sound)
    #[arg(long, value_name = "name", verbatim_doc_comment)]
    #[arg(value_parser = one_of(Symmetry::named, ["none", "acceptors", "values", "both"]))]
    symmetry: Option<Symmetry>,
    #[command(flatten)]
    how: How,
    /// save the counterexample or path, if there is one, as a scenario
    #[arg(long, value_name = "file", value_parser = path())]
    save: Option<PathBuf>,
    /// print the result as one line of JSON
    #[arg(long)]
    json: bool,
}

impl Request {
    /// Returns the scenario argument as it was typed.
    fn source(&self) -> Option<&OsStr> {
        self.source.as_deref().map(Path::as_os_str)
    }
}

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
