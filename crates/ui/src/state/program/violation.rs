//! Puts a violation that a check has found into words. Each diagnosis rests on the counterexample or the check's options.

use paxos_program::playground::{AgreementIn, headline};
use paxos_program::{Program, Property};

use super::checks::Stage;
use super::report::Report;
use super::verdict::{Verdict, sentence};
use crate::simulation::Command;

/// Returns the headline and the explanation of a violation.
fn diagnose(
    stage: &Stage,
    report: &Report,
    property: Property,
    program: &Program,
) -> (&'static str, String) {
    let bounds = &stage.options.bounds;
    let reported = report.cause.as_deref().unwrap_or_default();
    let learners = stage.report.as_ref().and_then(|last| last.about.learners);
    let mut headline = headline(property, program);
    let cause = match (property, report.first_crashed()) {
        (Property::Termination, _) if learners == Some(0) => "The cluster has no learners.".into(),
        // The search has removed this crash if the run fails without it too.
        (Property::Termination, Some(down)) => {
            headline = "One learner decides for the others.";
            format!("While {down} is down, the other learner learns nothing.")
        }
        (Property::Progress, _) if stage.is_too_slow() => {
            headline = "A command needs more than one round trip.";
            reported.into()
        }
        (Property::Progress, _) if report.stalls_without_faults() && program.takes_requests() => {
            headline = "Even without faults, a command gets no reply.";
            report.diagnosis.clone().unwrap_or_default()
        }
        (Property::Progress, _) => {
            let stall = if bounds.proposes_once {
                "A proposer is left to retry by itself, and never succeeds."
            } else if program.takes_requests() {
                "A client keeps trying and gets no reply."
            } else {
                "A proposer retries alone and never succeeds."
            };
            let diagnosis = report.diagnosis.as_deref().unwrap_or_default();
            format!("{stall} {diagnosis}").trim_end().into()
        }
        (Property::Agreement, _) if bounds.agreement == AgreementIn::OneMajority => {
            headline = "A value can be learned without a majority of its own.";
            format!(
                "{reported} Yet at most one call of `propose` has reached a majority. Count each ballot’s votes \
                     separately, and let no two calls share a ballot, even on different proposers."
            )
        }
        _ => sentence(reported),
    };
    // A likely typo is the quickest lead, so it comes first.
    let advice = report.advice.iter().map(|clause| sentence(clause));
    (headline, Vec::from_iter(advice.chain([cause])).join(" "))
}

impl Verdict {
    /// Returns the verdict of a running stage whose run without faults has failed, unless it has found something worse.
    pub(super) fn without_faults(stage: &Stage, program: &Program) -> Option<Self> {
        let is_worst =
            stage.report.is_none() && stage.progress.found.is_none_or(Property::is_liveness);
        let report = stage.without_faults.as_ref().filter(|_| is_worst)?;
        let (headline, cause) = diagnose(stage, report, report.violation()?, program);
        Some(Self {
            remark: "The search for a safety violation goes on.".into(),
            ..Self::new("violated", headline, cause)
        })
    }

    /// Returns the verdict for a stage that has found a violation.
    pub(super) fn violation(
        stage: &Stage,
        report: &Report,
        property: Property,
        program: &Program,
        is_exercise: bool,
    ) -> Self {
        let shown = stage.shown_report().unwrap_or(report);
        let (bounds, found) = (&stage.options.bounds, shown.counterexample.as_ref());
        let (headline, mut cause) = diagnose(stage, shown, property, program);
        let is_restart = |command: &Command| matches!(command, Command::Restart { .. });
        if property != Property::Progress
            && let Some(process) = found.and_then(|found| found.first_target(is_restart))
        {
            cause += &format!(
                " Before that, {process} restarts: the file runs again, and only `disk` can survive."
            );
            if !is_exercise && !program.uses_disk() {
                cause += " The example “Paxos on disk” shows what Paxos must store.";
            }
        }
        let mut remarks = Vec::new();
        for (count, what) in [(bounds.acceptors, "acceptors"), (bounds.servers, "servers")] {
            remarks.extend(count.map(|count| format!("This run has {count} {what}.")));
        }
        // Mention an added learner only if the counterexample involves it.
        if let Some(name) = &stage.added_learner
            && found.is_some_and(|found| found.involves(name))
        {
            let who = if stage.options.is_test {
                "The random runs have"
            } else {
                "Your learner keeps its first value, so the check"
            };
            remarks.push(format!("{who} added a second learner, {name}."));
        }
        if stage.options.varies_size {
            remarks.push(format!("This run has {}.", report.about.scope));
        }
        if !property.is_liveness()
            && let Some(early) = &stage.without_faults
            && let Some(why) = &early.diagnosis
        {
            remarks.push(format!(
                "Another run, without any faults, gets stuck. {why}"
            ));
        }
        Self {
            remark: remarks.join(" "),
            ..Self::new("violated", headline, cause)
        }
    }
}
