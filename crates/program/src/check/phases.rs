//! The phases of a check: a short random test, which finds most bugs within a second, and then the exhaustive search.
//! If that search cannot finish, more random tests follow.

use std::rc::Rc;

use paxos_checker::checker::Progress;

use super::machine::Halt;
use super::replay;
use super::stages::{Exhaustive, Limit};
use crate::bounds::Bounds;
use crate::counterexample::Counterexample;
use crate::engine::Engine;
use crate::error::ProgramError;
use crate::file::ProgramFile;
use crate::program::Program;
use crate::property::Property;
use crate::test::{Activity, Limits, Test};

/// The step budget of the first test, for up to two proposals and for more.
const FIRST_STEPS: [u64; 2] = [1_000, 30_000];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    FirstTests,
    Search,
    FurtherTests,
    Ended,
}

/// A check in progress. It does nothing until [`Check::advance`] is called.
pub struct Check {
    pub(super) file: ProgramFile,
    pub(super) program: Rc<Program>,
    pub(super) test: Test,
    pub(super) search: Exhaustive,
    /// The limits of all tests.
    pub(super) limits: Limits,
    bounds: Bounds,
    phase: Phase,
    /// The exhaustive search's counterexample, once a replay on live state has confirmed it.
    pub(super) shortest: Option<Counterexample>,
}

impl Check {
    /// Loads a program for a check.
    ///
    /// # Errors
    /// If a bound is out of range, or the program cannot be loaded.
    pub fn start(
        file: ProgramFile,
        bounds: Bounds,
        engine: Box<dyn Engine>,
    ) -> Result<Self, ProgramError> {
        let program = Program::load(&file.name, &file.source, engine, |traits| {
            bounds.processes(&file, traits, 1)
        })?;
        let (traits, program) = (program.traits, Rc::new(program));
        let plan = bounds.plan(&file, traits)?;
        let limits = Limits::of_check(&bounds, &plan, traits);
        // Liveness is left to the exhaustive search, which decides it exactly.
        let mut first = limits.clone();
        first.properties.retain(|it| !it.is_liveness());
        first.steps =
            FIRST_STEPS[usize::from(plan.proposals.iter().any(|it| *it > 2))].min(limits.steps / 2);
        Ok(Self {
            test: Test::new(file.clone(), program.clone(), first, plan.property),
            search: Exhaustive::new(program.clone(), bounds.clone(), plan),
            file,
            program,
            limits,
            bounds,
            phase: Phase::FirstTests,
            shortest: None,
        })
    }

    /// Does about as much work as it takes to visit this many states, and returns whether the check has ended.
    ///
    /// # Errors
    /// If a handler exceeds a budget or breaks the contract.
    pub fn advance(&mut self, states: usize) -> Result<bool, ProgramError> {
        let steps = states as u64 / 8 + 100;
        match self.phase {
            Phase::FirstTests if self.test.advance(steps)? => {
                self.search.only_shortens = self.test.found().is_some();
                self.phase = Phase::Search;
                if self.search.only_shortens && self.bounds.shortest == Some(false) {
                    (self.search.limit, self.phase) = (Some(Limit::Shortening), Phase::Ended);
                }
            }
            Phase::Search if self.search.advance(states)? => self.end_search()?,
            Phase::FurtherTests if self.test.advance(steps)? => self.phase = Phase::Ended,
            _ => {}
        }
        Ok(self.phase == Phase::Ended)
    }

    fn end_search(&mut self) -> Result<(), ProgramError> {
        self.confirm()?;
        let is_settled = self.found().is_some_and(|it| !it.is_liveness());
        if !is_settled && self.search.limit.is_none() && self.search.has_permutations_left() {
            self.search.try_next_permutation();
            return Ok(());
        }
        let is_own_limit =
            self.bounds.max_states.is_some() && self.search.limit == Some(Limit::States);
        if is_settled || is_own_limit || self.search.limit.is_none() {
            self.phase = Phase::Ended;
            return Ok(());
        }
        let mut limits = self.limits.clone();
        let is_decided = |property| self.shortest.is_some() || self.search.has_passed(property);
        limits
            .properties
            .retain(|it| !it.is_liveness() || !is_decided(*it));
        self.test.extend(limits);
        self.phase = Phase::FurtherTests;
        Ok(())
    }

    /// Replays the search's violation on live state. Stored state is stricter in a few ways (functions are frozen, for
    /// example), so a violation that does not recur is reported as unsupported.
    pub(super) fn confirm(&mut self) -> Result<(), ProgramError> {
        let search = &mut self.search;
        let (found, stall) = (search.found.take(), search.stall.take());
        let Some(mut violation) = found.or(stall) else {
            return Ok(());
        };
        if search.limit.is_some() {
            replay::prune(&mut search.space.machine, &mut violation);
        }
        self.shortest = match replay::schedule(&mut search.space.machine, &violation) {
            Ok(schedule) => schedule.replay(&self.file, &self.program)?,
            Err(Halt::Rejected(error)) if !error.needs_live_state => return Err(error),
            Err(_) => None,
        };
        if self.shortest.is_none() {
            let cause = format!(
                "the program violates {} only when its state is stored, probably because it changes a function or a prototype",
                violation.property.name()
            );
            (search.limit, search.unsupported) = (
                Some(Limit::Unsupported),
                Some(ProgramError::new("", None, cause)),
            );
        }
        Ok(())
    }

    /// Stops the check. Its report then covers the work so far.
    pub fn stop(&mut self) {
        if self.phase == Phase::Ended {
            return;
        }
        self.search.stop();
        self.test.stop();
        (self.search.limit, self.phase) = (Some(Limit::Stopped), Phase::Ended);
    }

    /// Returns the violated property, as soon as there is one. The check may go on to look for a shorter
    /// counterexample, or for a safety violation, which outranks a liveness violation.
    pub fn found(&self) -> Option<Property> {
        let search = &self.search;
        let searched = search
            .found
            .iter()
            .chain(&search.stall)
            .map(|it| it.property);
        let all = self
            .shortest
            .iter()
            .map(|it| it.property)
            .chain(searched)
            .chain(self.test.found());
        all.min_by_key(|it| it.is_liveness())
    }

    /// Returns the statistics of the random runs so far.
    pub fn activity(&self) -> Activity {
        self.test.activity()
    }

    /// Returns the statistics of the exhaustive search so far.
    pub fn progress(&self) -> Progress {
        self.search.progress()
    }
}
