//! Randomized testing: seeded runs of a user's program under faults, and shrinking of the first run that fails.
//!
//! A test covers what the exhaustive search cannot: timers, `await`, randomness and unbounded state. It finds bugs, but
//! proves nothing. Each run (`trial`) has up to two parts:
//!
//! 1. The fault injector (`nemesis`) drops, delays and duplicates messages and crashes processes, at randomly drawn
//!    rates (`mix`), while a monitor checks safety after every step.
//! 2. In some runs the faults then stop (`calm`), and the program must reach a decision, which checks liveness.
//!
//! After a violation, `shrink` removes the steps that it does not need.
//!
//! Each run depends only on the seed and on its number, and results are recorded in the order of those numbers. Any
//! number of threads can therefore compute them, with the same result.

mod activity;
mod agreement;
mod calm;
mod limits;
mod mix;
mod nemesis;
mod random;
mod report;
mod shrink;
mod trial;
mod workload;
mod world;

use std::rc::Rc;

use crate::bounds::Bounds;
use crate::counterexample::Counterexample;
use crate::engine::Engine;
use crate::error::ProgramError;
use crate::file::ProgramFile;
use crate::program::Program;
use crate::property::Property;
pub use activity::Activity;
pub use limits::Limits;
pub use report::TestReport;
use shrink::Shrinker;
pub use trial::Trial;
pub use workload::value_of_rank;

/// After a liveness violation, the test runs at most this many more steps to look for a safety violation, which would
/// be reported instead.
const STEPS_FOR_SAFETY: u64 = 40_000;

/// A test in progress. It does nothing until [`Test::advance`] is called.
pub struct Test {
    file: ProgramFile,
    program: Rc<Program>,
    limits: Limits,
    /// The property name that the report shows if no property is violated.
    property: &'static str,
    activity: Activity,
    /// The number of steps in the runs so far, where a step that executes much JavaScript counts as several.
    cost: u64,
    /// The violation to report, inside the `Shrinker` that shortens it. It stays here once shrinking has ended.
    shrinker: Option<Shrinker>,
    is_stopped: bool,
}

impl Test {
    /// Loads a program for a test.
    ///
    /// # Errors
    /// Fails if a bound is out of range, or the program cannot be loaded.
    pub fn start(
        file: ProgramFile,
        bounds: &Bounds,
        engine: Box<dyn Engine>,
    ) -> Result<Self, ProgramError> {
        // A test has two learners by default, because a lone learner that keeps its first value would hide a
        // disagreement.
        let program = Program::load(&file.name, &file.source, engine, |traits| {
            bounds.processes(&file, traits, 2)
        })?;
        let traits = program.traits;
        let mut plan = bounds.plan(&file, traits)?;
        if bounds.property.is_none() && traits.takes_requests && traits.uses_reply {
            plan.properties.push(Property::Progress);
        }
        let limits = Limits::of_test(bounds, &plan, traits);
        Ok(Self::new(file, program.into(), limits, plan.property))
    }

    pub(crate) fn new(
        file: ProgramFile,
        program: Rc<Program>,
        limits: Limits,
        property: &'static str,
    ) -> Self {
        Self {
            file,
            program,
            limits,
            property,
            activity: Activity::default(),
            cost: 0,
            shrinker: None,
            is_stopped: false,
        }
    }

    /// Continues the test with new limits.
    pub(crate) fn extend(&mut self, limits: Limits) {
        self.limits = limits;
    }

    /// Continues the test for about `steps` steps, and returns whether it has ended.
    ///
    /// # Errors
    /// Fails if a handler exceeds its limit on time or memory, or breaks the rules in `docs/programs.md`.
    pub fn advance(&mut self, steps: u64) -> Result<bool, ProgramError> {
        let end = self.work() + steps;
        while !self.is_stopped && self.work() < end {
            if self.is_searching() {
                let trial = self.trial(self.activity.runs, self.found().is_none())?;
                self.record(trial);
            } else if self
                .shrinker
                .as_mut()
                .map_or(Ok(true), |it| it.advance(&self.program))?
            {
                return Ok(true);
            }
        }
        Ok(self.is_stopped)
    }

    /// Returns the cost of the runs and of shrinking so far, in steps.
    fn work(&self) -> u64 {
        self.cost + self.shrinker.as_ref().map_or(0, |it| it.cost)
    }

    /// Returns whether the test needs further runs.
    #[doc(hidden)]
    pub fn is_searching(&self) -> bool {
        !self.is_stopped
            && self.cost < self.limits.steps
            && self.found().is_none_or(Property::is_liveness)
    }

    /// Computes the run with this number. The result may be passed to [`Test::record`] of a `Test` on another thread.
    /// Once that recording test has found a violation, `tests_liveness` can be false, which skips the run's fault-free
    /// part.
    ///
    /// # Errors
    /// Fails like [`Test::advance`].
    #[doc(hidden)]
    pub fn trial(&self, number: u64, tests_liveness: bool) -> Result<Trial, ProgramError> {
        Trial::run(&self.program, &self.limits, number, tests_liveness)
    }

    /// Records the result of a run. Runs must be recorded in the order of their numbers.
    #[doc(hidden)]
    pub fn record(&mut self, Trial { faults, calm }: Trial) {
        // Once a violation is known, ignore the fault-free part, so that the result is the same whether or not `trial`
        // skipped that part.
        let calm = self.found().is_none().then_some(calm);
        for part in [faults].into_iter().chain(calm) {
            self.activity.add(part.activity);
            self.cost += part.cost;
            if let Some(finding) = part.finding {
                // Cut the remaining budget, which now serves only to look for a safety violation.
                let steps = self.limits.steps;
                self.limits.steps = steps.min(self.cost + STEPS_FOR_SAFETY.min(steps / 5));
                self.shrinker = Some(Shrinker::new(finding));
            }
        }
    }

    /// Returns the violated property, as soon as there is one.
    pub fn found(&self) -> Option<Property> {
        Some(self.shrinker.as_ref()?.best.property)
    }

    /// Returns the statistics of the runs so far.
    pub fn activity(&self) -> Activity {
        self.activity
    }

    /// Stops the test. Its report then covers the runs so far.
    pub fn stop(&mut self) {
        self.is_stopped = true;
    }

    /// Replays the shortest violation so far in the simulator. Fails if the simulator does not reproduce it.
    pub(crate) fn counterexample(&self) -> Result<Option<Counterexample>, ProgramError> {
        let Some(Shrinker { best, .. }) = &self.shrinker else {
            return Ok(None);
        };
        let found = best
            .schedule(&self.program)?
            .replay(&self.file, &self.program)?;
        let cause = format!(
            "a run violates {}, but not when it is repeated. Does the program read a stack trace?",
            best.property.name()
        );
        found
            .map(Some)
            .ok_or_else(|| ProgramError::new(&self.file.name, None, cause))
    }
}
