//! Puts the result of the checks of a user's JavaScript program into words, and grades exercises.
//!
//! The checks are a list of `Stage`s, each an exhaustive search or a set of random runs. Their reports are JSON, with
//! the fields in `www/program.d.ts`. A *famous bug* is an example with a known bug, and with a run that shows it.

use paxos_program::playground::headline;
use paxos_program::{Program, Property};
use serde_json::Value;

use super::catalog::Entry;
use super::checks::{Bounds, Checks, MANY_STEPS, Stage};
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
    /// For each stage that has started: its CSS class, its label, and what it has covered.
    pub stages: Vec<(&'static str, String, String)>,
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], |it| it)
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
    sentence
        + if clause.is_empty() || clause.ends_with(['.', '?', '!']) {
            ""
        } else {
            "."
        }
}

/// Formats a count with thousands separators, followed by its noun.
fn plural(count: u64, noun: &str) -> String {
    let mut digits = count.to_string();
    for at in (1..digits.len()).rev().skip(2).step_by(3) {
        digits.insert(at, ',');
    }
    format!("{digits} {noun}{}", if count == 1 { "" } else { "s" })
}

fn headline_of(property: &Value, program: &Program) -> &'static str {
    Property::ALL
        .iter()
        .find(|it| property == it.name())
        .map_or("", |it| headline(*it, program))
}

/// Returns a short name for the stage with these bounds.
fn label(bounds: &Bounds) -> String {
    if let Some(label) = bounds.label() {
        return label.into();
    }
    let what = match bounds.count("acceptors") {
        0 if bounds.is_test() => "random runs".into(),
        0 if !bounds.is_for_progress() => plural(bounds.count("proposals"), "proposal"),
        0 if bounds.count("proposers") == 1 => "progress of one proposer".into(),
        0 => "progress".into(),
        count => plural(count, "acceptor"),
    };
    what + if bounds.count("crashes") > 0 {
        " + crash"
    } else {
        ""
    }
}

/// Describes what a stage has covered.
fn coverage(stage: &Stage) -> String {
    match (stage.checked(), &stage.report) {
        (Some(report), _) if stage.verdict() == Some("holds") => {
            let covered = Vec::from_iter(
                items(&report["about"]["covered"])
                    .iter()
                    .map(|it| sentence(text(it))),
            );
            format!(
                "{}. {}",
                plural(report["distinct"].as_u64().unwrap_or(0), "state"),
                covered.join(" ")
            )
        }
        (Some(report), _) => format!("Tried {}.", text(&report["tests"]["says"])),
        (None, Some(report)) => format!("Tried {}.", text(&report["says"])),
        (None, None) => String::new(),
    }
}

/// Explains why not every schedule was searched, if that is so.
fn why_only_tested(stages: &[Stage]) -> Option<String> {
    let report = stages
        .iter()
        .filter_map(Stage::checked)
        .find(|it| it["verdict"] == "incomplete")?;
    let says = text(&report["limitSays"]);
    Some(match report["limit"].as_str()? {
        "unsupported" => sentence(says),
        limit if limit.starts_with("max-") => {
            "Not every schedule can be searched, because there are too many states for a browser."
                .into()
        }
        _ => format!("Not every schedule can be searched, because {says}."),
    })
}

impl Verdict {
    fn new(kind: &'static str, headline: &str, text: impl Into<String>) -> Self {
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
        let is_pending = |it: &Stage| it.report.is_none() && !it.progress["found"].is_string();
        let is_still_testing = checks.stages.get(checks.graded).is_some_and(is_pending);
        let stages = &checks.stages[..checks.stages.len() - usize::from(is_still_testing)];
        let Some((index, stage)) = stages.iter().enumerate().find(|(_, it)| !it.passes()) else {
            let (about, last) = (
                stages[0].checked().map_or(&Value::Null, |it| &it["about"]),
                &stages[stages.len() - 1],
            );
            let crash = if about["crashes"].as_u64() > Some(0) {
                "one crash"
            } else {
                "no crash"
            };
            return match checks.is_only_tested() {
                true => Self::tested(checks, last, is_still_testing),
                false => {
                    let scope = text(&about["scope"]);
                    let text = format!(
                        "with {scope}, up to 3 proposals and {crash}. Neither do random runs with more proposals."
                    );
                    Self::new("holds", "No schedule breaks it", text)
                }
            };
        };
        match &stage.report {
            None if stage.progress["found"].is_string() => Self::new(
                "violated",
                headline_of(&stage.progress["found"], program),
                "Looking for a short run that shows it…",
            ),
            None if stage.progress["distinct"].as_u64() > Some(1_000_000) => Self::new(
                "checking",
                "",
                "Checking… A search this large can take minutes, and may end without a verdict.",
            ),
            None => Self::new("checking", "", "Checking…"),
            Some(report) if report["verdict"] == "violated" => Self {
                counterexample: Some(index),
                ..Self::violation(stage, report, program, is_exercise)
            },
            Some(report) => {
                let why = report["vacuous"]
                    .as_str()
                    .or(report["tests"]["vacuous"].as_str());
                let needs_proposer =
                    report["about"]["proposers"] == 1 && report["vacuous"].is_string();
                let advice = if needs_proposer {
                    " Add a proposer."
                } else {
                    ""
                };
                let headline = format!("No verdict for {}:", label(&stage.bounds));
                Self::new(
                    "incomplete",
                    &headline,
                    format!("{}.{advice}", why.unwrap_or("the check was stopped")),
                )
            }
        }
    }

    /// Returns the verdict for code that has passed, but only in random runs. `is_still_testing` says that more are running.
    fn tested(checks: &Checks, last: &Stage, is_still_testing: bool) -> Self {
        let headline = match is_still_testing {
            true => "No random run has broken it so far.",
            false => "No random run breaks it.",
        };
        let why = why_only_tested(&checks.stages).unwrap_or_default();
        let remark = match last.bounds.count("servers") {
            _ if is_still_testing => String::new(),
            0 => "A rare bug can still hide.".into(),
            count => format!("Those runs have {count} servers. A rare bug can still hide."),
        };
        Self {
            remark,
            ..Self::new(
                "tested",
                headline,
                format!("{why} {}", coverage(last)).trim_start(),
            )
        }
    }

    /// Returns the verdict for a stage that has found a violation.
    fn violation(stage: &Stage, report: &Value, program: &Program, is_exercise: bool) -> Self {
        let (property, scenario) = (text(&report["property"]), &report["counterexample"]);
        // Returns the process that the counterexample's first command with this name applies to.
        let first = |name: &str| {
            items(&scenario["script"])
                .iter()
                .find(|it| it["do"] == name)
                .map(|it| text(&it["process"]))
        };
        let mut headline = headline_of(&report["property"], program);
        let mut cause = match (property, first("crash")) {
            ("termination", _) if report["about"]["learners"] == 0 => {
                "The cluster has no learners.".into()
            }
            ("termination", Some(down)) => {
                headline = "One learner decides for the others.";
                format!("While {down} is down, the other learner learns nothing.")
            }
            ("progress", _) if stage.is_too_slow() => {
                headline = "A command needs more than one round trip.";
                text(&report["cause"]).into()
            }
            ("progress", _) if stage.bounds.has("proposesOnce") => {
                "A proposer is left to retry by itself, and never succeeds.".into()
            }
            ("progress", _) if program.takes_requests() => {
                "A client keeps trying and gets no reply.".into()
            }
            ("progress", _) => "A proposer retries alone and never succeeds.".into(),
            _ => sentence(text(&report["cause"])),
        };
        if let Some(process) = first("restart").filter(|_| property != "progress") {
            cause += &format!(" Before that, {process} restarts and keeps only what is on `disk`.");
            cause += if is_exercise || program.uses_disk() {
                ""
            } else {
                " The example “Paxos on disk” shows what Paxos must store."
            };
        }
        let size = ["acceptors", "servers"].map(|it| (stage.bounds.count(it), it));
        // Mention an added learner only if the counterexample involves it.
        let added = stage.added_learner.as_ref().filter(|name| {
            items(&scenario["script"])
                .iter()
                .any(|it| it["message"]["to"] == **name || it["process"] == **name)
        });
        let who = if stage.bounds.is_test() {
            "The random runs have"
        } else {
            "Your learner keeps its first value, so the check"
        };
        let is_cut_short = property == "progress" && stage.bounds.is_test() && !is_exercise;
        let remarks =
            size.into_iter()
                .filter(|it| it.0 > 0)
                .map(|(count, what)| format!("This run has {count} {what}."))
                .chain(added.map(|name| format!("{who} added a second learner, {name}.")))
                .chain(is_cut_short.then(|| {
                    "The search stops at a stall, so the code may be unsafe as well.".into()
                }))
                .chain(items(&report["advice"]).iter().map(|it| sentence(text(it))));
        Self {
            remark: Vec::from_iter(remarks).join(" "),
            ..Self::new("violated", headline, cause)
        }
    }

    /// Returns the verdict for an answer that has passed its exercise. `next` is the entry that follows.
    fn passed(checks: &Checks, exercise: &Entry, next: Option<&Entry>) -> Self {
        let why = checks.is_only_tested().then(|| {
            why_only_tested(&checks.stages).unwrap_or("A rare bug could pass too.".into())
        });
        let most = |name| {
            exercise
                .checks
                .iter()
                .map(|it| it.count(name))
                .max()
                .unwrap_or(0)
        };
        let crash = if most("crashes") > 0 {
            "a second crash"
        } else {
            "a restart after a crash"
        };
        let proposals = plural(most("proposals"), "proposal");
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
        let budget = plural(stage.bounds.count("steps"), "step");
        let label = if is_background {
            budget
        } else {
            label(&stage.bounds)
        };
        let is_tested = !stage.bounds.is_test() && stage.verdict() != Some("holds");
        let (class, label) = match stage.verdict() {
            _ if stage.passes() => (
                if is_green { "passed ok" } else { "passed soft" },
                format!("✓ {label}{}", if is_tested { " (tested)" } else { "" }),
            ),
            Some("violated") => ("bad", format!("✗ {label}")),
            Some(_) => ("soft", format!("? {label}")),
            None if is_background => {
                let steps = progress["activity"]["steps"].as_u64().unwrap_or(0);
                (
                    "soft",
                    format!(
                        "still testing: {}% of {label}…",
                        (100 * steps / u64::from(MANY_STEPS)).min(99)
                    ),
                )
            }
            None => {
                checks.running.as_ref().filter(|it| it.0 == index)?;
                let runs = || plural(progress["activity"]["runs"].as_u64().unwrap_or(0), "run");
                let states = progress["distinct"]
                    .as_u64()
                    .filter(|it| *it > 1)
                    .map(|it| plural(it, "state"));
                ("soft", format!("{label}: {}…", states.unwrap_or_else(runs)))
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
        if let Some(problem) = editor
            .problem
            .clone()
            .or_else(|| editor.checks.as_ref()?.problem.clone())
        {
            return Verdict {
                line: problem.line,
                ..Verdict::new("error", "", sentence(&problem.message))
            };
        }
        // The violation in which the shown run ends, if any.
        let shown_violation = self
            .is_current()
            .then(|| self.forecast().violation.clone())
            .flatten();
        let mut shown_violation =
            shown_violation.map(|it| format!("{}.", it.trim_start_matches("✗ ")));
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
        // With these options an exercise checks a weaker safety property, and leaves the full one to later exercises.
        let is_partial = |it: &Entry| {
            it.checks
                .iter()
                .any(|it| it.has("agreement") || it.has("distinctCommands"))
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

    /// Returns the verdict from the checks alone, without regard to the shown run.
    fn verdict_of_checks(&self, checks: &Checks) -> Verdict {
        let (editor, exercise) = (&self.editor, self.editor.exercise());
        let is_silent = checks.stages[0].passes()
            && checks.stages[0]
                .checked()
                .is_some_and(|it| it["about"]["decides"] == false);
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
            (verdict.text, verdict.remark) = (
                "The search has found this bug by itself, in a run of its own.".into(),
                String::new(),
            );
            verdict.is_aside = true;
        }
        verdict
    }
}
