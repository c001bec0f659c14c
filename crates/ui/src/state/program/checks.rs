//! The checks of one version of a user's JavaScript program. Each is a *stage*: an exhaustive search (a *check*) or a
//! set of random runs (a *test*). Stages run in a worker, one after another, until one does not pass.

use std::rc::Rc;

use paxos_program::playground::cluster_file;
use paxos_program::{Bounds, ProgramError, ProgramFile, Property};
use serde::Deserialize;
use serde_json::json;

use super::report::{Outcome, Progress, Report};
use crate::scenario::{Note, Origin, When};
use crate::simulation::{ProcessSpec, Roles};

/// The limit on a check's memory, in MiB.
const MAX_MEMORY: u64 = 512;

/// The step budget of a stage's random runs.
const STEPS: u64 = 60_000;
/// The smaller step budget, for a stage whose bounds are mostly covered by the random runs of the final stage.
const FEW_STEPS: u64 = 12_000;
/// The step budget of the background runs, which follow if not every schedule can be searched. `paxos test` uses the
/// same.
pub(super) const MANY_STEPS: u64 = 500_000;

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

/// The options of a stage.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Options {
    /// Whether the stage has only random runs.
    #[serde(rename = "test")]
    pub is_test: bool,
    /// How many of the cluster's proposers take part, if not all.
    pub proposers: Option<u32>,
    /// Whether the test chooses the number of servers.
    #[serde(skip)]
    pub varies_size: bool,
    /// The name that an exercise gives the stage.
    pub label: Option<String>,
    #[serde(flatten)]
    pub bounds: Bounds,
}

impl Options {
    pub fn is_for_progress(&self) -> bool {
        self.bounds.property.as_deref() == Some(Property::Progress.name())
    }
}

/// One check or test.
#[derive(Clone, Default)]
pub struct Stage {
    pub(super) options: Options,
    pub(super) report: Option<Rc<Report>>,
    pub(super) progress: Progress,
    /// The run without faults, if it has failed. It is known long before the report.
    pub(super) without_faults: Option<Rc<Report>>,
    /// The name of a learner that was added to the cluster.
    pub(super) added_learner: Option<String>,
}

impl From<Options> for Stage {
    fn from(options: Options) -> Self {
        Self {
            options,
            ..Self::default()
        }
    }
}

impl Stage {
    /// Returns the report whose counterexample is shown. If the run without faults already violates termination, a
    /// shorter run that does the same does not replace it, because the user may be watching it.
    pub(super) fn shown_report(&self) -> Option<&Report> {
        match (self.without_faults.as_deref(), self.report.as_deref()) {
            (Some(early), Some(last))
                if [early, last].map(Report::violation) == [Some(Property::Termination); 2] =>
            {
                Some(early)
            }
            (early, last) => last.or(early),
        }
    }

    /// Returns whether the stage found that a client command needs more than one round trip, which the `steadyState`
    /// option forbids. That is the only progress violation whose report has no retries.
    pub(super) fn is_too_slow(&self) -> bool {
        self.options.bounds.steady_state
            && self.violation() == Some(Property::Progress)
            && self.report.as_ref().is_some_and(|it| it.retries.is_empty())
    }

    pub(super) fn outcome(&self) -> Option<Outcome> {
        Some(self.report.as_ref()?.outcome)
    }

    pub(super) fn violation(&self) -> Option<Property> {
        self.report.as_ref()?.violation()
    }

    fn is_incomplete(&self) -> bool {
        self.outcome() == Some(Outcome::Incomplete)
    }

    /// Returns whether the stage found no violation, either in every schedule or in random runs. A vacuous result, from
    /// a check that could not have failed, does not count.
    pub fn passes(&self) -> bool {
        self.report
            .as_ref()
            .is_some_and(|report| match report.outcome {
                Outcome::Incomplete => report.tests.as_ref().is_some_and(|tests| tests.passed),
                Outcome::Holds => report.vacuous.is_none(),
                outcome => outcome == Outcome::Passed,
            })
    }

    /// Returns the counterexample. A progress violation comes with a note that marks where the run stalls,
    /// unless it does so from the start.
    pub(super) fn counterexample(&self) -> Option<(ProgramFile, Option<(Note, Origin)>)> {
        let report = self.shown_report()?;
        let found = report.counterexample.as_ref()?;
        let (title, origin) = if self.is_too_slow() {
            ("Too many round trips", Origin::SlowCommand)
        } else {
            ("The retries start", Origin::Stall)
        };
        let has_note = report.violation() == Some(Property::Progress)
            && (self.is_too_slow() || !report.stalls_without_faults());
        let steps = report.trace.iter().map(|step| step.ticks.unwrap_or(1));
        let note = has_note.then(|| Note {
            when: When::At(found.time_after(steps.sum())),
            title: title.into(),
            text: report.brief_cause().into(),
            about: Vec::new(),
        });
        Some((found.0.clone(), note.map(|note| (note, origin))))
    }
}

/// Names a role that every run and every check needs, and that no process has.
pub(super) fn missing_role(processes: &[ProcessSpec]) -> Option<&'static str> {
    let roles = || processes.iter().map(|process| process.roles);
    if roles().any(|roles| roles.acceptor) {
        (!roles().any(|roles| roles.proposer)).then_some("a proposer")
    } else {
        Some("an acceptor")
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
#[derive(Clone)]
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

    /// Returns the first lines of the functions that the latest random runs have not reached.
    pub fn unreached_lines(&self) -> Vec<u32> {
        let latest = self.stages.iter().rev().find_map(|it| it.report.as_ref());
        latest.map_or_default(|report| report.about.unreached.iter().map(|it| it.line).collect())
    }

    /// Returns whether the verdict so far relies on random runs.
    pub(super) fn is_only_tested(&self) -> bool {
        let stages = &self.stages[..self.graded];
        stages.iter().all(|it| it.options.is_test) || stages.iter().any(Stage::is_incomplete)
    }

    /// Starts the stage with this index as the job `number`. `adds_learner` asks for a second learner.
    pub(super) fn start(&mut self, index: usize, number: u32, adds_learner: bool) {
        // Once one search could not finish, the later and larger ones cannot either, so use only random runs.
        let is_tested = self.stages[..index].iter().any(Stage::is_incomplete);
        let (stage, mut processes) = (&mut self.stages[index], self.processes.clone());
        // A lone learner that keeps its first value hides a disagreement, which a second learner reveals.
        if (adds_learner || stage.options.is_test)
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
        let (options, mut proposers) = (&stage.options, 0);
        processes.retain(|process| {
            proposers += u32::from(process.roles.proposer);
            !process.roles.proposer || options.proposers.is_none_or(|most| proposers <= most)
        });
        let mut bounds = options.bounds.clone();
        // A stage is small if it has fewer than three proposals. Only a small one looks for the shortest
        // counterexample, which would otherwise take too long.
        let (is_check, is_small) = (!options.is_test && !is_tested, bounds.proposals < Some(3));
        let is_thorough = options.is_test || is_check && !is_small;
        bounds
            .steps
            .get_or_insert(if is_thorough { STEPS } else { FEW_STEPS });
        // Ask for the property `all`, which unlike `progress` suits every program.
        if options.is_for_progress() {
            bounds.property = Some("all".into());
        }
        if is_check {
            (bounds.max_memory, bounds.shortest) = (Some(MAX_MEMORY), Some(is_small));
        }
        let kind = if is_check { "check" } else { "test" };
        let text = if options.varies_size {
            self.source.to_string()
        } else {
            cluster_file(&self.source, &processes)
        };
        let job = json!({"kind": kind, "name": "program", "text": text, "options": bounds});
        let json = job.to_string().into();
        (stage.report, stage.progress) = (None, Progress::default());
        self.running = Some((index, Job { number, json }));
    }
}
