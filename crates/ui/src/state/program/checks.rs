//! The checks of one version of a user's JavaScript program. Each is a *stage*: an exhaustive search (a *check*) or a
//! set of random runs (a *test*). Stages run in a worker, one after another, until one does not pass.

use std::rc::Rc;

use paxos_program::ProgramError;
use paxos_program::playground::{RETRIES, SLOW, cluster_file};
use serde::Deserialize;
use serde_json::{Map, Value, json};

use crate::simulation::{ProcessSpec, Roles};

/// The limit on a check's memory, in MiB.
const MAX_MEMORY: u32 = 512;

/// The step budget of a stage's random runs.
const STEPS: u32 = 60_000;
/// The smaller step budget, for a stage whose bounds are mostly covered by the random runs of the final stage.
const FEW_STEPS: u32 = 12_000;
/// The step budget of the background runs, which follow if not every schedule can be searched. `paxos test` uses the
/// same.
pub(super) const MANY_STEPS: u32 = 500_000;

/// An error in the code.
#[derive(Clone, Debug, PartialEq)]
#[allow(missing_docs)]
pub struct Problem {
    pub message: String,
    pub line: Option<u32>,
}

impl From<ProgramError> for Problem {
    fn from(error: ProgramError) -> Self {
        Self {
            message: error.cause,
            line: error.line,
        }
    }
}

/// The options of a stage: those of `checkProgram` in `www/program.d.ts`, plus `test` (only random runs), `proposers`
/// (use only this many) and `label`.
#[derive(Clone, Debug, Default, Deserialize)]
pub struct Bounds(Map<String, Value>);

impl Bounds {
    pub(super) fn of(options: Value) -> Self {
        Self(options.as_object().cloned().unwrap_or_default())
    }

    /// Returns a numeric option, or 0 if it is not set.
    pub fn count(&self, name: &str) -> u64 {
        self.0.get(name).and_then(Value::as_u64).unwrap_or(0)
    }

    pub fn has(&self, option: &str) -> bool {
        self.0.contains_key(option)
    }

    pub fn is_test(&self) -> bool {
        self.has("test")
    }

    pub fn is_for_progress(&self) -> bool {
        self.0.get("property").is_some_and(|it| it == "progress")
    }

    /// Returns the label that an exercise gives this stage.
    pub fn label(&self) -> Option<&str> {
        self.0.get("label")?.as_str()
    }
}

/// One check or test.
#[derive(Clone, Debug, Default)]
pub struct Stage {
    pub(super) bounds: Bounds,
    /// What `checkProgram` or `testProgram` has reported; `www/program.d.ts` has the fields.
    pub(super) report: Option<Rc<Value>>,
    /// The worker's latest progress report.
    pub(super) progress: Value,
    /// The name of a learner that was added to the cluster.
    pub(super) added_learner: Option<String>,
}

impl From<Bounds> for Stage {
    fn from(bounds: Bounds) -> Self {
        Self {
            bounds,
            ..Self::default()
        }
    }
}

impl Stage {
    /// Returns the report, if it comes from a search and not only from random runs.
    pub(super) fn checked(&self) -> Option<&Value> {
        self.report.as_deref().filter(|it| it["tests"].is_object())
    }

    /// Returns whether the stage found that a client command needs more than one round trip, which the `steadyState`
    /// option forbids. This is recognized as the only progress violation whose report has no retries.
    pub(super) fn is_too_slow(&self) -> bool {
        let has_no_retries =
            |it: &Rc<Value>| it["property"] == "progress" && it["retries"][0].is_null();
        self.bounds.has("steadyState") && self.report.as_ref().is_some_and(has_no_retries)
    }

    pub(super) fn verdict(&self) -> Option<&str> {
        self.report.as_ref()?["verdict"].as_str()
    }

    /// Returns whether the stage found no violation, either in every schedule or in random runs. A vacuous result, from
    /// a check that could not have failed, does not count.
    pub fn passes(&self) -> bool {
        match (self.verdict(), self.checked()) {
            (Some("incomplete"), Some(report)) => report["tests"]["passed"] == true,
            (Some("holds"), Some(report)) => report["vacuous"].is_null(),
            (verdict, _) => verdict == Some("passed"),
        }
    }
}

/// A check or test for the worker to run.
#[derive(Clone, Debug, PartialEq)]
pub struct Job {
    /// Identifies the job in its progress reports and its result.
    pub number: u32,
    /// A `Job` of `www/program-jobs.js`, as JSON.
    pub json: Rc<str>,
}

/// The stages for one version of the code.
#[derive(Clone, Debug)]
pub struct Checks {
    pub(super) stages: Vec<Stage>,
    /// The number of stages that decide the first verdict. One more may follow in the background.
    pub(super) graded: usize,
    /// The index of the stage that is running, and its job.
    pub running: Option<(usize, Job)>,
    pub(super) problem: Option<Problem>,
    pub(super) source: Rc<str>,
    pub(super) processes: Vec<ProcessSpec>,
    /// Whether the stages are those for a replicated log, which is a program that defines `request`.
    pub(super) is_for_log: bool,
}

impl Checks {
    /// Returns whether all stages that decide the verdict have passed.
    pub(super) fn have_passed(&self) -> bool {
        self.stages[..self.graded].iter().all(Stage::passes)
    }

    /// Returns whether the verdict so far relies on random runs.
    pub(super) fn is_only_tested(&self) -> bool {
        let stages = &self.stages[..self.graded];
        stages.iter().all(|it| it.bounds.is_test())
            || stages.iter().any(|it| it.verdict() == Some("incomplete"))
    }

    /// Starts the stage with this index as the job `number`. `adds_learner` asks for a second learner.
    pub(super) fn start(&mut self, index: usize, number: u32, adds_learner: bool) {
        // Once one search could not finish, the later and larger ones cannot either, so use only random runs.
        let is_tested = self.stages[..index]
            .iter()
            .any(|it| it.verdict() == Some("incomplete"));
        let (stage, mut processes) = (&mut self.stages[index], self.processes.clone());
        // A lone learner that keeps its first value hides a disagreement, which a second learner reveals.
        if (adds_learner || stage.bounds.is_test())
            && processes.iter().filter(|it| it.roles.learner).count() == 1
        {
            let mut names = ["L", "M", "N"].into_iter();
            if let Some(name) = names.find(|name| processes.iter().all(|it| *it.name != **name)) {
                processes.push(ProcessSpec {
                    name: name.into(),
                    roles: Roles::LEARNER,
                });
                stage.added_learner = Some(name.into());
            }
        }
        // Keep only as many proposers as the bounds allow. 0 means no limit.
        let (bounds, mut proposers) = (&stage.bounds, 0);
        processes.retain(|it| {
            proposers += u64::from(it.roles.proposer);
            !it.roles.proposer
                || bounds.count("proposers") == 0
                || proposers <= bounds.count("proposers")
        });
        // A stage is small if it has fewer than three proposals. Only a small one looks for the shortest
        // counterexample, which would otherwise take too long.
        let (is_check, is_small) = (
            !bounds.is_test() && !is_tested,
            bounds.count("proposals") < 3,
        );
        // Remove the options that only the page knows.
        let mut options = Value::from(bounds.0.clone());
        options
            .as_object_mut()
            .into_iter()
            .for_each(|it| it.retain(|name, _| !["test", "proposers", "label"].contains(&&**name)));
        if options["steps"].is_null() {
            let is_thorough = bounds.is_test() || is_check && !is_small;
            options["steps"] = if is_thorough { STEPS } else { FEW_STEPS }.into();
        }
        // Ask for the property `all`, which unlike `progress` suits every program.
        if bounds.is_for_progress() {
            options["property"] = "all".into();
        }
        if is_check {
            (options["maxMemory"], options["shortest"]) = (MAX_MEMORY.into(), is_small.into());
        }
        let (kind, text) = (
            if is_check { "check" } else { "test" },
            cluster_file(&self.source, &processes),
        );
        let json = json!({"kind": kind, "name": "program", "text": text, "options": options})
            .to_string()
            .into();
        (stage.report, stage.progress) = (None, Value::Null);
        self.running = Some((index, Job { number, json }));
    }

    /// Returns the scenario file of a stage's counterexample. For a progress violation, a caption marks where the
    /// failing retries start. The file gets `title`, because the check's own title names a violation that an edit may
    /// fix.
    pub(super) fn counterexample(&self, stage: usize, title: &str) -> Option<String> {
        let report = self.stages.get(stage)?.report.as_ref()?;
        let mut file = Some(report["counterexample"].clone()).filter(Value::is_object)?;
        file["title"] = title.into();
        if report["property"] == "progress" && report["cause"].is_string() {
            // Find the last of the report's `steps` in the script. A search counts neither a duplication nor the crash
            // before a restart as a step.
            let moves = file["script"]
                .as_array()?
                .iter()
                .filter(|it| it["do"] != "duplicate" && it["do"] != "crash");
            let last = moves
                .take(report["steps"].as_u64().unwrap_or(0) as usize)
                .last();
            let title = if self.stages[stage].is_too_slow() {
                SLOW
            } else {
                RETRIES
            };
            file["notes"] = json!([{"at": last.map_or(0.into(), |it| it["at"].clone()), "title": title, "text": report["cause"]}]);
        }
        Some(file.to_string())
    }
}
