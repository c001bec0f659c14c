//! `paxos check` for a user's program.

use std::fmt::Write as _;
use std::time::Instant;

use paxos_program::{Bounds, Check, ProgramFile, QuickJs, Report};

use super::extension::ExtensionOptions;
use super::request::Request;
use crate::file::check_target;
use crate::program::search::{conclude, error_message, explanation, length};
use crate::program::watch::{Watch, announce};
use crate::status::Status;

/// The number of states to visit between two checks for Ctrl-C.
const SLICE: usize = 2_000;

/// Returns the bounds that the options give. Fails on an option that only the built-in protocols have.
fn bounds(request: &Request) -> Result<Bounds, String> {
    let others = [
        ("protocol", request.protocol.is_some()),
        (
            "model",
            request.named.is_some() || request.extension != ExtensionOptions::default(),
        ),
        ("symmetry", request.symmetry.is_some()),
    ];
    let others = others
        .into_iter()
        .filter_map(|(name, is_given)| is_given.then_some(name));
    if let Some(option) = request
        .model
        .given()
        .chain(others)
        .find(|it| *it != "property")
    {
        return Err(format!(
            "--{option} needs Paxos's own rules; a program's bounds are --servers, --acceptors, --proposers, --learners, --proposals and --crashes"
        ));
    }
    let mut bounds = request
        .program
        .bounds(request.acceptors, request.model.property.as_deref());
    (bounds.max_states, bounds.max_memory) = (request.search.max_states, request.search.max_memory);
    Ok(bounds)
}

/// Checks a program, and prints the result.
pub fn check(file: ProgramFile, request: &Request) -> Result<Status, String> {
    check_target(
        "program",
        request.source.as_deref(),
        request.save.as_deref(),
    )?;
    let (begun, bounds, watch) = (Instant::now(), bounds(request)?, Watch::start()?);
    let mut check = Check::start(file, bounds, QuickJs::start()).map_err(error_message)?;
    while !check.advance(SLICE).map_err(error_message)? {
        announce(check.take_early_stall());
        let (runs, progress) = (check.activity().runs, check.progress());
        let line = format!(
            "{runs} random runs, {} states, depth {}, {} MiB",
            progress.distinct,
            progress.depth,
            progress.bytes.div_ceil(1 << 20)
        );
        if watch.update(line, check.found()) {
            check.stop();
        }
    }
    let report = check
        .report(begun.elapsed().as_secs_f64())
        .map_err(error_message)?;
    drop(watch);
    let text = (!request.json)
        .then(|| format_report(&report) + &request.program.diagram(report.scenario.as_deref()));
    conclude(
        &report,
        text,
        request.save.as_deref(),
        report.scenario.as_deref(),
    )?;
    Ok(Status::of_verdict(report.verdict, report.vacuous.is_some()))
}

fn format_report(report: &Report) -> String {
    let about = &report.about;
    let mut text = format!("{}: {}\n", about.program, about.scope);
    for covered in about.covered.iter().filter(|_| report.vacuous.is_none()) {
        let _ = writeln!(
            text,
            "{}: {covered}",
            if report.verdict == "holds" {
                "holds"
            } else {
                "passed"
            }
        );
    }
    write_verdict(&mut text, report);
    if report.verdict == "incomplete" {
        let tests = &report.tests;
        let _ = writeln!(
            text,
            "tested: no violation in {}{}",
            tests.says,
            tests
                .vacuous
                .map(|why| format!("; but {why}"))
                .unwrap_or_default()
        );
        text.extend(tests.gaps.iter().map(|gap| format!("{gap}\n")));
    }
    let _ = writeln!(
        text,
        "{} distinct states, {} generated, {} handler calls, {} random runs, {:.3} s, {} MiB",
        report.distinct,
        report.generated,
        report.calls,
        report.tests.activity.runs,
        report.seconds,
        report.bytes.div_ceil(1 << 20)
    );
    text + &explanation(
        [&report.trace, &report.retries],
        report.cause.as_deref(),
        &report.advice,
    )
}

/// Writes why the check has failed or is inconclusive. For a check that has passed, writes what it has left out.
fn write_verdict(text: &mut String, report: &Report) {
    let (about, property) = (&report.about, report.property);
    let proposals = match (property, about.proposals) {
        ("termination", _) | (_, 1) => "one proposal".into(),
        (_, most) => format!("up to {most} proposals"),
    };
    let _ = match (
        report.steps.map(length),
        &report.limit_says,
        &report.vacuous,
    ) {
        (Some(steps), None, _) => writeln!(
            text,
            "violated: {property}, {steps} (the shortest counterexample with {proposals})"
        ),
        (Some(steps), Some(why), _) => writeln!(
            text,
            "violated: {property}, {steps} (there may be a shorter counterexample: {why})"
        ),
        (None, Some(why), _) if report.limit == Some("unsupported") => {
            writeln!(text, "incomplete: {why}")
        }
        (None, Some(why), _) => {
            let within = report
                .within
                .map_or("so far".into(), |steps| format!("within {steps} steps"));
            writeln!(
                text,
                "incomplete: {why}; with {proposals}, nothing was found {within}"
            )
        }
        (None, None, Some(why)) => writeln!(text, "inconclusive: {why}"),
        (None, None, None) => about
            .says
            .iter()
            .try_for_each(|says| writeln!(text, "{says}")),
    };
}
