//! Randomized testing: seeded runs of the real code under faults, and shrinking of the first one that fails.
//!
//! Each run depends only on the seed and on its number, and results are recorded in that order. So any number of
//! threads can compute them, and the result is the same.

mod calm;
mod dice;
mod mix;
mod nemesis;
mod report;
mod shrink;
mod trial;
mod workload;
mod world;

use std::rc::Rc;

use crate::bounds::{Bounds, Plan};
use crate::counterexample::Counterexample;
use crate::engine::Engine;
use crate::error::ProgramError;
use crate::file::ProgramFile;
use crate::program::{Program, Traits};
use crate::property::Property;
pub use report::{Activity, TestReport};
use shrink::Shrinker;
pub use trial::Trial;
pub use workload::value_of_rank;

/// The steps of all runs together, unless the user sets them.
pub const STEPS: u64 = 500_000;
/// The most further steps in which a violation of safety can still displace one of liveness.
const STEPS_FOR_SAFETY: u64 = 40_000;
/// The least and the most proposals of a run, its most commands, and its most crashes.
const PROPOSALS: (u32, u32) = (2, 6);
const COMMANDS: u32 = 10;
const CRASHES: u32 = 4;

/// What the runs may do.
#[derive(Clone)]
pub struct Limits {
    pub seed: u64,
    pub steps: u64,
    pub properties: Vec<Property>,
    /// The least and the most proposals or distinct commands of a run.
    pub proposals: (u32, u32),
    pub crashes: u32,
    /// Whether other values than the usual ones are proposed too.
    varies_values: bool,
    independent_learners: bool,
}

impl Limits {
    /// The limits of a test, which explores more than a check unless the user has set bounds.
    fn of_test(bounds: &Bounds, plan: &Plan, traits: Traits) -> Self {
        let mut limits = Self::of_check(bounds, plan, traits);
        limits.varies_values = true;
        if bounds.proposals.is_none() && !traits.takes_requests {
            limits.proposals = PROPOSALS;
        }
        if bounds.crashes.is_none() && traits.uses_disk {
            limits.crashes = CRASHES;
        }
        limits
    }

    /// The limits that keep every run within the bounds of a check.
    pub fn of_check(bounds: &Bounds, plan: &Plan, traits: Traits) -> Self {
        let has_no_bounds = |bound: Option<u32>| traits.takes_requests && bound.is_none();
        let most = if has_no_bounds(bounds.proposals) {
            COMMANDS
        } else {
            plan.proposals[plan.proposals.len() - 1]
        };
        Self {
            seed: bounds.seed.unwrap_or(1),
            steps: bounds.steps.unwrap_or(STEPS),
            properties: plan.properties.clone(),
            proposals: (most, most),
            crashes: if has_no_bounds(bounds.crashes) && traits.uses_disk {
                CRASHES
            } else {
                plan.crashes
            },
            varies_values: false,
            independent_learners: bounds.independent_learners,
        }
    }
}

/// A test in progress. It does nothing until [`Test::advance`] is called.
pub struct Test {
    file: ProgramFile,
    program: Rc<Program>,
    limits: Limits,
    /// What a passing report calls the properties.
    property: &'static str,
    activity: Activity,
    /// The steps of the runs so far, with slow ones counting as several.
    cost: u64,
    /// The violation that is to be reported.
    shrinker: Option<Shrinker>,
    is_stopped: bool,
}

impl Test {
    /// Loads a program for a test.
    ///
    /// # Errors
    /// If a bound is out of range, or the program cannot be loaded.
    pub fn start(
        file: ProgramFile,
        bounds: &Bounds,
        engine: Box<dyn Engine>,
    ) -> Result<Self, ProgramError> {
        // A lone learner that keeps its first value would hide a disagreement.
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

    /// Goes on with other limits.
    pub(crate) fn extend(&mut self, limits: Limits) {
        self.limits = limits;
    }

    /// Takes about this many steps, and returns whether the test has ended.
    ///
    /// # Errors
    /// If a handler exceeds a budget or breaks the contract.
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

    fn work(&self) -> u64 {
        self.cost + self.shrinker.as_ref().map_or(0, |it| it.cost)
    }

    /// Whether the test needs further runs.
    #[doc(hidden)]
    pub fn is_searching(&self) -> bool {
        !self.is_stopped
            && self.cost < self.limits.steps
            && self.found().is_none_or(Property::is_liveness)
    }

    /// Computes the run with this number, for another thread's [`Test::record`]. Once that test has found a violation,
    /// it no longer needs a run's test of liveness.
    ///
    /// # Errors
    /// As [`Test::advance`].
    #[doc(hidden)]
    pub fn trial(&self, number: u64, tests_liveness: bool) -> Result<Trial, ProgramError> {
        Trial::run(&self.program, &self.limits, number, tests_liveness)
    }

    /// Records the next run.
    #[doc(hidden)]
    pub fn record(&mut self, Trial { faults, calm }: Trial) {
        let calm = self.found().is_none().then_some(calm);
        for part in [faults].into_iter().chain(calm) {
            self.activity.add(part.activity);
            self.cost += part.cost;
            if let Some(finding) = part.finding {
                let steps = self.limits.steps;
                self.limits.steps = steps.min(self.cost + STEPS_FOR_SAFETY.min(steps / 5));
                self.shrinker = Some(Shrinker::new(finding));
            }
        }
    }

    /// The property that a run has violated, as soon as one has.
    pub fn found(&self) -> Option<Property> {
        Some(self.shrinker.as_ref()?.best.property)
    }

    /// What the runs have done so far.
    pub fn activity(&self) -> Activity {
        self.activity
    }

    /// Ends the test where it is.
    pub fn stop(&mut self) {
        self.is_stopped = true;
    }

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
