//! `paxos check --protocol multi-paxos`: whether a log stays one.

use std::path::Path;
use std::time::Instant;

use paxos_playground::checker::{LogAction, Verdict, search_on};
use paxos_playground::protocol::ProtocolName;
use paxos_playground::protocol::multi::Style;
use paxos_playground::question::{LogQuestion, PosedLog, Report};
use paxos_playground::scenario::Scenario;

use super::explore::explore;
use super::request::Request;
use super::words::{figures, helps, written};
use crate::file::save_scenario;
use crate::model::not_for_log;
use crate::options::option;
use crate::screen::print;
use crate::status::Status;

/// Checks a Multi-Paxos model.
pub fn check(request: &Request, scenario: Option<Scenario>) -> Result<Status, String> {
    if request.duel.is_some() {
        return Err(not_for_log("model"));
    }
    if !request.forgets.is_empty() {
        return Err(not_for_log("forgets"));
    }
    let question = LogQuestion {
        acceptors: request.acceptors,
        symmetry: request.symmetry,
        ..request.model.log_question()?
    };
    let (source, how, save) = (request.source(), &request.how, request.save.as_deref());
    let is_other = |scenario: &&Scenario| scenario.setup.protocol != ProtocolName::MultiPaxos;
    if let (Some(source), Some(_)) = (source, scenario.as_ref().filter(is_other)) {
        let id = source.to_string_lossy();
        return Err(format!("{id} is not a multi-paxos scenario"));
    }
    let mut posed = question.pose(scenario.as_ref()).map_err(option)?;
    posed.about.read_from(source);
    posed.about.within(&how.limits());
    let begun = Instant::now();
    let search = search_on(how.threads(), &posed.model, how.limits()).map_err(option)?;
    let outcome = explore(search, how)?;
    let seconds = begun.elapsed().as_secs_f64();
    // Before the report, which says where it is.
    let saved = match save {
        Some(path) => save_found(path, &posed, &outcome.verdict),
        None => Ok(()),
    };
    let report = Report::of_log(&posed, &outcome, seconds);
    let text = match request.json {
        true => serde_json::to_string(&report).expect("strings and numbers are always JSON") + "\n",
        false => {
            let played = save.filter(|_| saved.is_ok() && report.steps.is_some());
            words(&report)
                + &figures(&outcome.progress, report.seconds)
                + &steps(&report)
                + &played.map_or_else(String::new, written)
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
