//! Starts the checks, and takes the worker's reports.

use std::rc::Rc;

use serde_json::{Value, json};

use super::checks::{Bounds, Checks, Problem, Stage};
use super::document::processes;
use crate::scenario::Scenario;
use crate::simulation::ProcessSpec;
use crate::state::Page;

impl Page {
    /// The processes to check: an exercise's own, or else those on the stage.
    fn checked_processes(&self) -> Vec<ProcessSpec> {
        let Some(exercise) = self.editor.exercise() else {
            return self
                .scenario()
                .setup
                .processes
                .iter()
                .filter(|it| !it.roles.client)
                .cloned()
                .collect();
        };
        let file = json!({"version": 1, "processes": processes(exercise.acceptors)}).to_string();
        Scenario::parse(&file)
            .map(|it| it.setup.processes)
            .unwrap_or_default()
    }

    pub(super) fn start_checks(&mut self) {
        let crashes = u32::from(self.editor.document.has_crash);
        let exercise = self.editor.exercise();
        let graded = exercise.map_or_else(
            || {
                // The random runs have crashes in any case if the program uses `disk`.
                let test = if crashes > 0 {
                    json!({"test": true, "crashes": 4})
                } else {
                    json!({"test": true})
                };
                let checks = [
                    json!({"proposals": 2, "crashes": crashes}),
                    json!({"proposals": 3, "crashes": crashes}),
                    json!({"proposals": 2, "crashes": crashes, "property": "progress"}),
                ];
                checks.into_iter().chain([test]).map(Bounds::of).collect()
            },
            |it| it.checks.clone(),
        );
        let outlook = exercise.and_then(|it| Some(it.outlook.as_ref()?.check.clone()));
        let mut checks = Checks {
            graded: graded.len(),
            stages: graded
                .into_iter()
                .chain(outlook)
                .map(|bounds| Stage {
                    bounds,
                    ..Stage::default()
                })
                .collect(),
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

    /// Whether the checks are about other processes than they should be.
    pub(super) fn are_checks_stale(&self) -> bool {
        self.editor.exercise().is_none()
            && self
                .editor
                .checks
                .as_ref()
                .is_some_and(|it| it.processes != self.checked_processes())
    }

    fn running_stage(&mut self, job: u32) -> Option<(&mut Checks, usize)> {
        let checks = self.editor.checks.as_mut()?;
        let (index, _) = checks.running.as_ref().filter(|(_, it)| it.number == job)?;
        let index = *index;
        Some((Rc::make_mut(checks), index))
    }

    pub(super) fn on_progress(&mut self, job: u32, json: &str) {
        if let Some((checks, index)) = self.running_stage(job) {
            checks.stages[index].progress = serde_json::from_str(json).unwrap_or_default();
        }
    }

    pub(super) fn on_finished(&mut self, job: u32, result: Result<String, Problem>) {
        self.editor.jobs += 1;
        let next = self.editor.jobs;
        let Some((checks, index)) = self.running_stage(job) else {
            return;
        };
        checks.running = None;
        let stage = &mut checks.stages[index];
        match result {
            Ok(json) => stage.report = serde_json::from_str::<Value>(&json).ok().map(Rc::new),
            Err(problem) => return checks.problem = Some(problem),
        }
        let needs_learner = stage
            .checked()
            .is_some_and(|it| it["needsSecondLearner"] == true);
        if needs_learner && stage.added_learner.is_none() {
            // An empty name records the attempt, in case no name is free.
            stage.added_learner = Some(String::new());
            checks.start(index, next, true);
        } else if stage.passes() && index + 1 < checks.stages.len() {
            checks.start(index + 1, next, false);
        }
        if checks.have_passed() {
            let source = checks.source.clone();
            Rc::make_mut(&mut self.editor.document).passed = Some(source);
            self.editor.compare_versions();
        }
    }
}
