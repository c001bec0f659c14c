//! `paxos check` for a user's program.

use std::fmt::Write as _;
use std::path::Path;
use std::time::Instant;

use paxos_playground::base::shorten;
use paxos_playground::checker::Progress;
use paxos_program::{Bounds, Check, ProgramError, ProgramFile, QuickJs, Report};

use super::explore::{Sliced, explore};
use super::extension::ExtensionOptions;
use super::request::Request;
use crate::file::save;
use crate::screen::print;
use crate::status::Status;

impl Sliced for Check {
    fn advance(&mut self, states: usize) -> Result<bool, String> {
        self.advance(states).map_err(|why| why.to_string())
    }

    fn stop(&mut self) {
        self.stop();
    }

    fn progress(&self) -> Progress {
        self.progress()
    }
}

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
            "--{option} needs Paxos's own rules; a program's bounds are --acceptors, --proposers, --learners, --proposals and --crashes"
        ));
    }
    let (mut bounds, options) = (Bounds::default(), &request.program);
    (bounds.acceptors, bounds.proposers, bounds.learners) =
        (request.acceptors, options.proposers, options.learners);
    (bounds.proposals, bounds.crashes) = (options.proposals, options.crashes);
    (bounds.max_states, bounds.max_memory) = (request.how.max_states, request.how.max_memory);
    bounds.property.clone_from(&request.model.property);
    Ok(bounds)
}

/// Checks a program, and prints the result.
pub fn check(file: ProgramFile, request: &Request) -> Result<Status, String> {
    let said =
        |error: ProgramError| format!("{}{error}", if error.file.is_empty() { "--" } else { "" });
    let real = |path: &Path| path.canonicalize().ok();
    let target = request.save.as_deref().and_then(real);
    if target.is_some() && target == request.source.as_deref().and_then(real) {
        return Err("--save would overwrite the program: choose another file".into());
    }
    let begun = Instant::now();
    let mut check = Check::start(file, bounds(request)?, QuickJs::start()).map_err(said)?;
    explore(&mut check, &request.how)?;
    let report = check.report(begun.elapsed().as_secs_f64()).map_err(said)?;
    let wanted = request.save.as_deref().zip(report.scenario.as_deref());
    let saved = wanted.map(|(path, text)| save(path, text).map(|()| path));
    print(&match request.json {
        true => serde_json::to_string(&report).expect("strings and numbers are always JSON") + "\n",
        false => words(&report, saved.clone().and_then(Result::ok)),
    })?;
    saved.transpose()?;
    Ok(Status::of_verdict(report.verdict, report.vacuous.is_some()))
}

fn words(report: &Report, saved: Option<&Path>) -> String {
    let (about, property) = (&report.about, report.property);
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
    let proposals = match (property, about.proposals) {
        ("termination", _) | (_, 1) => "one proposal".into(),
        (_, most) => format!("up to {most} proposals"),
    };
    let length = |steps| format!("{steps} step{}", if steps == 1 { "" } else { "s" });
    let _ = match (
        report.steps.map(length),
        &report.limit_says,
        &report.vacuous,
    ) {
        (Some(steps), None, _) => writeln!(
            text,
            "violated: {property}, in {steps} (the shortest counterexample with {proposals})"
        ),
        (Some(steps), Some(why), _) => writeln!(
            text,
            "violated: {property}, in {steps} (there may be a shorter counterexample: {why})"
        ),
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
    let _ = writeln!(
        text,
        "{} distinct states, {} generated, {} handler calls, {:.3} s, {} MiB",
        report.distinct,
        report.generated,
        report.calls,
        report.seconds,
        report.bytes.div_ceil(1 << 20)
    );
    text.extend((!report.trace.is_empty()).then_some("\n"));
    for (number, step) in (1..).zip(&report.trace) {
        let line = step
            .line
            .map(|line| format!("line {line}"))
            .unwrap_or_default();
        let _ = writeln!(text, "{number:>4}  {line:<9} {}", step.says);
        text.extend(
            step.logs
                .iter()
                .map(|log| format!("{:16}logs: {}\n", "", shorten(log, 1_000))),
        );
    }
    text.extend(report.cause.iter().map(|cause| format!("\n{cause}\n")));
    text.extend(about.warning.iter().map(|warning| format!("\n{warning}\n")));
    text.extend((!report.advice.is_empty()).then_some("\nsuggestions:\n"));
    text.extend(report.advice.iter().map(|advice| format!("  {advice}\n")));
    if let Some(path) = saved.map(Path::display) {
        let _ = writeln!(text, "\nsaved: {path}; replay it with `paxos run {path}`");
    }
    text
}
