//! Starts the checks of a user's JavaScript program, and handles the worker's reports.
//!
//! The checks are a list of *stages*, each an exhaustive search or a set of random runs, which run one after another.
//! The *graded* stages decide the verdict. If the verdict relies on random runs, more such runs follow in the
//! background.

use std::rc::Rc;

use paxos_program::Property;
use serde_json::json;

use super::checks::{Checks, MANY_STEPS, Options, Problem, Stage};
use super::document::processes;
use super::report::{Report, Update};
use crate::scenario::Scenario;
use crate::simulation::ProcessSpec;
use crate::state::Page;

impl Page {
    /// Returns the processes to check: an exercise's own, or else those of the shown cluster, without its clients.
    fn checked_processes(&self) -> Vec<ProcessSpec> {
        let Some(exercise) = self.editor.exercise() else {
            let mut processes = self.scenario().setup.processes.clone();
            processes.retain(|process| !process.roles.client);
            // A search has four values, and acceptors propose only those that the other proposers leave.
            let proposers = processes.iter_mut().filter(|it| it.roles.proposer);
            let (acceptors, others): (Vec<_>, Vec<_>) = proposers.partition(|it| it.roles.acceptor);
            let room = 4_usize.saturating_sub(others.len());
            if !self.program().uses_servers() {
                for process in acceptors.into_iter().skip(room) {
                    process.roles.proposer = false;
                }
            }
            return processes;
        };
        let processes = processes(exercise.acceptors, exercise.servers);
        let file = json!({"version": 1, "processes": processes}).to_string();
        Scenario::parse_json(&file).map_or_default(|it| it.setup.processes)
    }

    /// Returns the default checks, for code that is not an answer to an exercise.
    fn usual_checks(&self) -> Vec<Options> {
        let searches =
            [(2, None), (3, None), (2, Some(Property::Progress))].map(|(proposals, property)| {
                let mut options = Options::default();
                options.bounds.proposals = Some(proposals);
                options.bounds.crashes = Some(self.editor.document.has_crash.into());
                options.bounds.property = property.map(|property| property.name().into());
                options
            });
        // A program that takes client requests is a replicated log, which has too many states for these searches.
        let searches = searches
            .into_iter()
            .filter(|_| !self.program().takes_requests());
        searches.chain([self.random_runs()]).collect()
    }

    /// Returns the options of the random runs: up to four crashes if the user asked for crashes. Otherwise the default
    /// applies, which includes crashes if the program uses `disk`.
    fn random_runs(&self) -> Options {
        let mut options = Options {
            is_test: true,
            ..Options::default()
        };
        options.bounds.crashes = self.editor.document.has_crash.then_some(4);
        options
    }

    /// Returns the options of the random runs that continue in the background, which are those of `paxos test`.
    fn background_runs(&self) -> Options {
        let mut options = self.random_runs();
        options.bounds.steps = Some(MANY_STEPS);
        // The test covers three and five servers, and leaves out a size that the code is not written for.
        options.varies_size =
            self.program().uses_servers() && matches!(self.checked_processes().len(), 3 | 5);
        options
    }

    /// Starts the first stage for the current code, if that code can be loaded.
    pub(super) fn start_checks(&mut self) {
        let exercise = self.editor.exercise();
        let graded = exercise.map_or_else(|| self.usual_checks(), |it| it.checks.clone());
        let mut checks = Checks {
            graded: graded.len(),
            stages: graded.into_iter().map(Stage::from).collect(),
            is_for_log: self.program().takes_requests(),
            running: None,
            problem: None,
            source: self.editor.settled.clone(),
            processes: self.checked_processes(),
        };
        self.editor.jobs += 1;
        checks.start(0, self.editor.jobs, false);
        self.editor.checks =
            (self.editor.has_run && self.editor.problem.is_none()).then(|| checks.into());
    }

    /// Returns whether the processes or the kind of program have changed since the checks started.
    pub(super) fn are_checks_stale(&self) -> bool {
        self.editor.exercise().is_none()
            && self.editor.checks.as_ref().is_some_and(|it| {
                // A counterexample may have more servers than were checked.
                let is_own_run = self.shows_counterexample()
                    && it.stages.iter().any(|stage| stage.violation().is_some());
                !is_own_run && it.processes != self.checked_processes()
                    || it.is_for_log != self.program().takes_requests()
            })
    }

    /// Returns the checks and the index of the running stage, unless `job` is outdated.
    fn running_stage(&mut self, job: u32) -> Option<(&mut Checks, usize)> {
        let checks = self.editor.checks.as_mut()?;
        let (index, _) = checks.running.as_ref().filter(|(_, it)| it.number == job)?;
        let index = *index;
        Some((Rc::make_mut(checks), index))
    }

    pub(super) fn on_progress(&mut self, job: u32, json: &str) {
        if let Some((checks, index)) = self.running_stage(job) {
            let stage = &mut checks.stages[index];
            stage.progress = serde_json::from_str(json).unwrap_or_default();
            if let Ok(Update { without_faults }) = serde_json::from_str(json)
                && let Some(report) = without_faults
            {
                stage.without_faults = Some(report.into());
            }
        }
    }

    /// Records a job's result, starts the next stage if this one passed, and remembers the last code that passed.
    pub(super) fn on_finished(&mut self, job: u32, result: Result<String, Problem>) {
        self.editor.jobs += 1;
        let next = self.editor.jobs;
        let is_exercise = self.editor.exercise().is_some();
        let background = (!is_exercise).then(|| self.background_runs());
        let Some((checks, index)) = self.running_stage(job) else {
            return;
        };
        checks.running = None;
        let stage = &mut checks.stages[index];
        stage.progress = Default::default();
        let unreadable = |why| Problem {
            message: format!("the result of the check cannot be read: {why}"),
            line: None,
        };
        let report: Report =
            match result.and_then(|it| serde_json::from_str(&it).map_err(unreadable)) {
                Ok(report) => report,
                Err(problem) => {
                    checks.problem = Some(problem);
                    return Rc::make_mut(&mut self.editor.document).is_unchecked = false;
                }
            };
        let needs_learner = report.needs_second_learner;
        stage.report = Some(Rc::new(report));
        let (passes, is_violated) = (stage.passes(), stage.violation().is_some());
        if needs_learner && stage.added_learner.is_none() {
            // A lone learner may have hidden a disagreement, so repeat the stage with a second one. The empty name
            // records this attempt, in case `start` finds no free name for the learner.
            stage.added_learner = Some(String::new());
            checks.start(index, next, true);
        } else if passes {
            if index + 1 == checks.graded && checks.is_only_tested() {
                checks.stages.extend(background.map(Stage::from));
            }
            if index + 1 < checks.stages.len() {
                checks.start(index + 1, next, false);
            }
        }
        let source = checks.source.clone();
        let (has_passed, is_final) = (checks.have_passed(), checks.running.is_none());
        if self.editor.document.is_unchecked && (is_final || has_passed) {
            Rc::make_mut(&mut self.editor.document).is_unchecked = false;
        }
        // Update the last code that passed, with which later edits are compared. If an earlier version has passed, keep
        // that one until the background runs have ended.
        let passed = &self.editor.document.passed;
        let passed = match is_violated {
            true => passed.clone().filter(|it| *it != source),
            false if has_passed && (is_final || passed.is_none()) => Some(source),
            false => passed.clone(),
        };
        if passed != self.editor.document.passed {
            Rc::make_mut(&mut self.editor.document).passed = passed;
            self.editor.compare_versions();
        }
        // If the user has not touched a newly opened exercise yet, show the run that breaks its starting code.
        let is_untouched =
            self.editor.document.is_new && !self.editor.is_written && self.dialog.is_none();
        if is_violated && is_untouched && is_exercise {
            Rc::make_mut(&mut self.editor.document).is_new = false;
            self.editor.keeps_code_shown = true;
            self.load_counterexample(index, false);
        }
    }
}
