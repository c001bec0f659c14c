//! Puts the result of the checks of a user's JavaScript program into words, and grades exercises.
//!
//! The checks are a list of `Stage`s, each an exhaustive search or a set of random runs. Their reports are JSON, with
//! the fields in `www/program.d.ts`. A *famous bug* is an example with a known bug, and with a run that shows it.

use paxos_program::Program;
use paxos_program::playground::{AgreementIn, headline};

use super::catalog::Entry;
use super::checks::{Checks, Options, Stage, missing_role};
use super::report::{Limit, Outcome, Report};
use crate::state::Page;

const ENDS_BADLY: &str = "This run ends in a violation.";

/// The content of the panel below the code. In its texts, backticks surround code.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Verdict {
    /// `none`, `checking`, `error`, `violated`, `incomplete`, `holds` (in every schedule), `tested` (only in random
    /// runs), `passed` (an exercise) or `contradicted` (the checks pass, but the shown run has a violation).
    pub kind: &'static str,
    /// The result in a few words.
    pub headline: String,
    /// The explanation after the headline.
    pub text: String,
    /// A remark on what was checked.
    pub remark: String,
    /// The line of an error.
    pub line: Option<u32>,
    /// The stage whose counterexample can be played.
    pub counterexample: Option<usize>,
    /// Whether that counterexample is only an extra, because the code is a famous bug that comes with its own run.
    pub is_aside: bool,
    /// The id of the exercise or example that follows a passed exercise, and the label of the button that opens it.
    pub next: Option<(String, String)>,
    /// The id and title of the example that is most like code which does not follow the contract.
    pub example: Option<(String, String)>,
    /// For each stage that has started: its CSS class, its label, and what it has covered.
    pub stages: Vec<(&'static str, String, String)>,
}

/// Capitalizes and punctuates a clause. The first word keeps its case unless it has only lowercase letters, because it
/// may be a name in the code.
pub fn sentence(clause: &str) -> String {
    let is_word = clause
        .split([' ', ',', ':'])
        .next()
        .is_some_and(|it| it.bytes().all(|it| it.is_ascii_lowercase()));
    let mut sentence = clause.to_owned();
    if let Some(first) = sentence.get_mut(..1).filter(|_| is_word) {
        first.make_ascii_uppercase();
    }
    if !clause.is_empty() && !clause.ends_with(['.', '?', '!']) {
        sentence.push('.');
    }
    sentence
}

/// Formats a count with thousands separators, followed by its noun.
fn plural(count: u64, noun: &str) -> String {
    let mut digits = count.to_string();
    for at in (1..digits.len()).rev().skip(2).step_by(3) {
        digits.insert(at, ',');
    }
    format!("{digits} {noun}{}", if count == 1 { "" } else { "s" })
}

/// Returns a short name for the stage with these options.
fn label(options: &Options) -> String {
    if let Some(label) = &options.label {
        return label.clone();
    }
    let bounds = &options.bounds;
    let what = match bounds.acceptors {
        None if options.is_test => "random runs".into(),
        None if !options.is_for_progress() => {
            plural(bounds.proposals.unwrap_or(0).into(), "proposal")
        }
        None if options.proposers == Some(1) => "progress of one proposer".into(),
        None => "progress".into(),
        Some(count) => plural(count.into(), "acceptor"),
    };
    let has_crash = bounds.crashes > Some(0);
    what + if has_crash { " + crash" } else { "" }
}

/// Describes what a stage has covered.
fn coverage(stage: &Stage) -> String {
    let Some(report) = &stage.report else {
        return String::new();
    };
    if report.outcome != Outcome::Holds {
        let says = report.tests.as_ref().map_or(&report.says, |it| &it.says);
        return format!("Tried {says}.");
    }
    let covered = Vec::from_iter(report.about.covered.iter().map(|clause| sentence(clause)));
    let states = plural(report.distinct, "state");
    format!("{states}. {}", covered.join(" "))
}

/// Returns sentences about what a stage's random runs have not reached or could not check.
fn gaps(stage: &Stage) -> Vec<String> {
    let report = stage.report.as_ref();
    report.map_or_default(|report| report.about.gaps.clone())
}

/// Explains why not every schedule was searched, if that is so.
fn why_only_tested(stages: &[Stage]) -> Option<String> {
    let mut reports = stages.iter().flat_map(|stage| &stage.report);
    let report = reports.find(|report| report.outcome == Outcome::Incomplete)?;
    let says = report.limit_says.as_ref()?;
    Some(match report.limit? {
        Limit::Unsupported => sentence(says),
        Limit::TooLarge => {
            "Not every schedule can be searched, because there are too many states for a browser."
                .into()
        }
        Limit::Other => format!("Not every schedule can be searched, because {says}."),
    })
}

impl Verdict {
    pub(super) fn new(kind: &'static str, headline: &str, text: impl Into<String>) -> Self {
        Self {
            kind,
            headline: headline.into(),
            text: text.into(),
            ..Self::default()
        }
    }

    /// Returns the verdict of the first stage that has not passed, or the overall verdict if all have.
    fn of(checks: &Checks, program: &Program, is_exercise: bool) -> Self {
        // The first `graded` stages decide the verdict. A stage after them does further random runs in the background,
        // and counts only once it has a result.
        let is_pending = |it: &Stage| it.report.is_none() && it.progress.found.is_none();
        let is_still_testing = checks.stages.get(checks.graded).is_some_and(is_pending);
        let stages = &checks.stages[..checks.stages.len() - usize::from(is_still_testing)];
        let Some((index, stage)) = stages.iter().enumerate().find(|(_, it)| !it.passes()) else {
            let last = &stages[stages.len() - 1];
            let Some(report) = stages[0]
                .report
                .as_ref()
                .filter(|_| !checks.is_only_tested())
            else {
                return Self::tested(checks, last, is_still_testing);
            };
            let scope = &report.about.scope;
            let crash = if report.about.crashes > 0 {
                "one crash"
            } else {
                "no crash"
            };
            let text = format!(
                "with {scope}, up to 3 proposals and {crash}. Neither do random runs with more proposals."
            );
            return Self {
                remark: gaps(last).join(" "),
                ..Self::new("holds", "No schedule breaks it", text)
            };
        };
        if let Some(early) = Self::without_faults(stage, program) {
            return Self {
                counterexample: Some(index),
                ..early
            };
        }
        let checking = |text: &str| Self::new("checking", "", text);
        match (&stage.report, stage.violation().or(stage.progress.found)) {
            (None, Some(property)) => Self::new(
                "violated",
                headline(property, program),
                "Looking for a short run that shows it…",
            ),
            (None, None) if stage.progress.distinct > 1_000_000 => checking(
                "Checking… A search this large can take minutes, and may end without a verdict.",
            ),
            (None, None) if checks.graded == 1 => checking("Checking…"),
            (None, None) => checking(&format!("Checking… ({} of {})", index + 1, checks.graded)),
            (Some(report), Some(property)) => Self {
                counterexample: Some(index),
                ..Self::violation(stage, report, property, program, is_exercise)
            },
            (Some(report), None) => Self::incomplete(stage, report),
        }
    }

    /// Returns the verdict for a stage that has neither passed nor found a violation.
    fn incomplete(stage: &Stage, report: &Report) -> Self {
        let of_tests = || report.tests.as_ref()?.vacuous.as_deref();
        let why = report.vacuous.as_deref().or_else(of_tests);
        let mut text = format!("{}.", why.unwrap_or("the check was stopped"));
        if report.about.proposers == Some(1) && report.vacuous.is_some() {
            text += " Add a proposer.";
        }
        let headline = format!("No verdict for {}:", label(&stage.options));
        Self::new("incomplete", &headline, text)
    }

    /// Returns the verdict for code that has passed, but only in random runs. `is_still_testing` says that more are running.
    fn tested(checks: &Checks, last: &Stage, is_still_testing: bool) -> Self {
        let headline = match is_still_testing {
            true => "No random run has broken it so far.",
            false => "No random run breaks it.",
        };
        let why = why_only_tested(&checks.stages).unwrap_or_default();
        let sizes = last
            .report
            .iter()
            .filter(|_| last.options.varies_size)
            .map(|report| format!("Those runs have {}.", report.about.scope));
        let warning = (!is_still_testing).then(|| "A rare bug can still hide.".into());
        let remark = Vec::from_iter(sizes.chain(gaps(last)).chain(warning)).join(" ");
        let text = format!("{why} {}", coverage(last));
        Self {
            remark,
            ..Self::new("tested", headline, text.trim_start())
        }
    }

    /// Returns the verdict for an answer that has passed its exercise. `next` is the entry that follows.
    fn passed(checks: &Checks, exercise: &Entry, next: Option<&Entry>) -> Self {
        let why = checks.is_only_tested().then(|| {
            why_only_tested(&checks.stages).unwrap_or("A rare bug could pass too.".into())
        });
        let bounds = || exercise.checks.iter().map(|options| &options.bounds);
        let crash = if bounds().any(|bounds| bounds.crashes > Some(0)) {
            "a second crash"
        } else {
            "a restart after a crash"
        };
        let most = bounds().filter_map(|bounds| bounds.proposals).max();
        let proposals = plural(most.unwrap_or(0).into(), "proposal");
        let label = |it: &Entry| {
            if it.is_exercise() {
                "Next exercise".into()
            } else {
                format!("Try {}", it.title)
            }
        };
        let headline = if why.is_some() {
            "Passed on random tests."
        } else {
            "Passed."
        };
        Self {
            remark: why.unwrap_or_else(|| format!("A bug that needs more than {proposals}, more acceptors, or {crash}, could pass too.")),
            next: next.map(|it| (it.id.clone(), label(it))),
            ..Self::new("passed", headline, &exercise.passed)
        }
    }
}

/// Returns the value of `Verdict::stages`. Passed stages are green only if `is_green` is set.
fn stage_items(checks: &Checks, is_green: bool) -> Vec<(&'static str, String, String)> {
    let item = |(index, stage): (usize, &Stage)| {
        let (is_background, progress) = (index == checks.graded, &stage.progress);
        let label = if is_background {
            "more random runs".into()
        } else {
            label(&stage.options)
        };
        let is_tested = !stage.options.is_test && stage.outcome() != Some(Outcome::Holds);
        let (class, label) = match stage.outcome() {
            _ if stage.passes() => (
                if is_green { "passed ok" } else { "passed soft" },
                format!("✓ {label}{}", if is_tested { " (tested)" } else { "" }),
            ),
            Some(Outcome::Violated { .. }) => ("bad", format!("✗ {label}")),
            Some(_) => ("soft", format!("? {label}")),
            None if is_background => ("soft", format!("{label}: {}%…", progress.percent.min(99))),
            None => {
                checks.running.as_ref().filter(|it| it.0 == index)?;
                let count = if progress.distinct > 1 {
                    format!(": {}", plural(progress.distinct, "state"))
                } else if progress.percent > 0 {
                    format!(": {}%", progress.percent.min(99))
                } else {
                    String::new()
                };
                ("soft", format!("{label}{count}…"))
            }
        };
        Some((class, label, coverage(stage)))
    };
    checks.stages.iter().enumerate().filter_map(item).collect()
}

impl Page {
    /// Returns the index of the stage that has found a violation, unless the shown run already has a violation.
    pub fn unshown_counterexample(&self) -> Option<usize> {
        let verdict = self.verdict();
        let is_shown =
            self.forecast().violation.is_some() || self.shows_counterexample() && !self.is_fixed();
        verdict
            .counterexample
            .filter(|_| verdict.kind == "violated" && !is_shown)
    }

    /// Returns the verdict on the current code.
    pub fn verdict(&self) -> Verdict {
        let (editor, exercise) = (&self.editor, self.editor.exercise());
        if let Some(checks) = &editor.checks
            && let Some(role) = missing_role(&checks.processes)
        {
            return Verdict::new("none", "", format!("Add {role} to start the check."));
        }
        let of_checks = || editor.checks.as_ref()?.problem.clone();
        if let Some(problem) = editor.problem.clone().or_else(of_checks) {
            return Verdict {
                line: problem.line,
                example: self
                    .example_to_follow()
                    .filter(|_| editor.document.passed.is_none() || editor.is_rewritten),
                ..Verdict::new("error", "", sentence(&problem.message))
            };
        }
        // The violation in which the shown run ends, if any.
        let found = self.is_current().then(|| self.forecast().violation.clone());
        let mut shown_violation = found
            .flatten()
            .map(|it| format!("{}.", it.trim_start_matches("✗ ")));
        let Some(checks) = &editor.checks else {
            let idle = match self.embed {
                Some(_) => "Edit the code, or press Check to look for a run that breaks it.",
                None => "The check starts when you pause.",
            };
            return shown_violation.map_or(Verdict::new("none", "", idle), |it| {
                Verdict::new("violated", ENDS_BADLY, it)
            });
        };
        let mut verdict = self.verdict_of_checks(checks);
        if self.program().has_undefined_names() && verdict.kind == "violated" {
            verdict.example = self.example_to_follow();
        }
        // With these options an exercise checks a weaker safety property, and leaves the full one to later exercises.
        let is_partial = |it: &Entry| {
            it.checks.iter().any(|Options { bounds, .. }| {
                bounds.agreement != AgreementIn::Always || bounds.distinct_commands
            })
        };
        if verdict.kind == "passed"
            && exercise.is_some_and(is_partial)
            && shown_violation.take().is_some()
        {
            verdict.remark =
                "The run on the stage ends in a violation, which a later exercise deals with."
                    .into();
        }
        let has_passed = matches!(verdict.kind, "holds" | "tested" | "passed");
        verdict.stages = stage_items(checks, has_passed && shown_violation.is_none());
        if let Some(violation) = shown_violation.filter(|_| has_passed) {
            verdict.text = format!(
                "{violation} The run goes beyond what was checked: {} {}",
                verdict.headline, verdict.text
            );
            (verdict.kind, verdict.headline) = ("contradicted", ENDS_BADLY.into());
        }
        verdict
    }

    /// Returns the example that is most like the code, unless the code has come from the catalog.
    fn example_to_follow(&self) -> Option<(String, String)> {
        let editor = Some(&self.editor).filter(|editor| editor.entry().is_none())?;
        let example = editor.catalog.nearest_example(&editor.settled)?;
        Some((example.id.clone(), example.title.clone()))
    }

    /// Returns the verdict from the checks alone, without regard to the shown run.
    fn verdict_of_checks(&self, checks: &Checks) -> Verdict {
        let (editor, exercise) = (&self.editor, self.editor.exercise());
        let first = &checks.stages[0];
        let decides = first.report.as_ref().and_then(|it| it.about.decides);
        let is_silent = first.passes() && decides == Some(false);
        let mut verdict = match exercise {
            Some(_) if is_silent => Verdict::new(
                "incomplete",
                "Nothing is learned:",
                "the code never calls `learn`.",
            ),
            Some(exercise) if exercise.servers.is_some() && !self.program().takes_requests() => {
                Verdict::new(
                    "incomplete",
                    "No client is served:",
                    "this exercise needs `request` and `reply`.",
                )
            }
            Some(exercise) if checks.have_passed() => {
                Verdict::passed(checks, exercise, editor.catalog.after(exercise))
            }
            _ => Verdict::of(checks, &self.program(), exercise.is_some()),
        };
        if editor.has_famous_bug() && verdict.counterexample.is_some() {
            verdict.text = "The search has found this bug by itself, in a run of its own.".into();
            verdict.remark.clear();
            verdict.is_aside = true;
        }
        verdict
    }
}
