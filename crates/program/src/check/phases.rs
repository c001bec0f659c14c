//! The phases of a check of a user's program: a short random test, which finds most bugs within a second, and then the
//! exhaustive search. If that search cannot finish, more random tests follow.
//!
//! The search stores each process's state as JSON. Tests and replays use *live* state, which stays in the JavaScript
//! engine.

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
use crate::test::{Activity, EarlyStall, Limits, Test};

/// The step budget of the first test: the first number if the check has at most two proposals, and otherwise the
/// second.
const FIRST_STEPS: [u64; 2] = [1_000, 3_000];
/// The effort, in steps, after which a search counts as long. From then on, the tests get as much as the search does.
const LONG_SEARCH: u64 = 100_000;
const SLICE: u64 = 10_000;
/// After an incomplete search, the tests of liveness get at least the budget divided by this.
const LIVENESS_SHARE: u64 = 4;
/// The further effort that a long search may spend on a shorter counterexample than that of a test.
const SHORTENING: u64 = 150_000;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    Tests,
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
    /// The limits of the random runs as a whole. The first test gets only a part of their steps.
    pub(super) limits: Limits,
    bounds: Bounds,
    phase: Phase,
    /// The cluster and the limits of `paxos test`. They apply once the search is long or incomplete, and go beyond the
    /// check's only where the user has set no bound.
    wider: (Rc<Program>, Limits),
    /// The steps that the tests have got during the search.
    tested: u64,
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
            // A check has one learner by default.
            bounds.processes(&file, traits, 1)
        })?;
        let (traits, program) = (program.traits, Rc::new(program));
        let plan = bounds.plan(&file, traits, true)?;
        let limits = Limits::of_check(&bounds, &plan, traits);
        // Liveness is left to the exhaustive search, which decides it exactly.
        let mut first = limits.clone();
        first.properties.retain(|it| !it.is_liveness());
        first.steps =
            FIRST_STEPS[usize::from(plan.proposals.iter().any(|it| *it > 2))].min(limits.steps / 2);
        let wider = (
            program
                .on_cluster(bounds.processes(&file, traits, 2)?)?
                .into(),
            Limits::of_test(&bounds, &plan, traits),
        );
        Ok(Self {
            wider,
            tested: 0,
            test: Test::new(file.clone(), program.clone(), first, plan.property),
            search: Exhaustive::new(program.clone(), bounds.clone(), plan),
            file,
            program,
            limits,
            bounds,
            phase: Phase::Tests,
            shortest: None,
        })
    }

    /// Continues the check for about as long as it takes to visit `states` states, and returns whether the check has
    /// ended.
    pub fn advance(&mut self, states: usize) -> Result<bool, ProgramError> {
        // Convert the number of states to a number of random steps, each of which calls the engine.
        let steps = states as u64 / 8 + 100;
        match self.phase {
            Phase::Tests if self.test.advance(steps)? => {
                self.search.only_shortens |= self.test.found().is_some();
                self.phase = Phase::Search;
                if self.test.found().is_some() && self.bounds.shortest == Some(false) {
                    (self.search.limit, self.phase) = (Some(Limit::Shortening), Phase::Ended);
                }
            }
            Phase::Search if self.search.advance(states)? => self.end_search()?,
            Phase::Search => self.catch_up(),
            Phase::FurtherTests if self.test.advance(steps)? => self.phase = Phase::Ended,
            _ => {}
        }
        Ok(self.phase == Phase::Ended)
    }

    /// Returns to the tests whenever the effort of a long search has grown by another slice.
    fn catch_up(&mut self) {
        let effort = self.search.effort();
        let (program, mut limits) = self.wider.clone();
        limits.steps = limits
            .steps
            .min(effort.saturating_sub(LONG_SEARCH) / SLICE * SLICE);
        limits.properties.retain(|property| !property.is_liveness());
        if self.test.found().is_some()
            && effort > LONG_SEARCH + self.tested + SHORTENING
            && self.bounds.max_states.is_none()
        {
            (self.search.limit, self.phase) = (Some(Limit::Shortening), Phase::Ended);
        } else if self.found().is_none_or(Property::is_liveness) && limits.steps > self.tested {
            (self.tested, self.phase) = (limits.steps, Phase::Tests);
            self.test.extend(&program, limits);
        }
    }

    /// Decides what follows the exhaustive search: another search, further tests, or the end.
    fn end_search(&mut self) -> Result<(), ProgramError> {
        self.confirm()?;
        // Only a safety violation settles the verdict, because it outranks a liveness violation.
        let is_settled = self.found().is_some_and(|it| !it.is_liveness());
        if !is_settled && self.search.limit.is_none() && self.search.has_permutations_left() {
            self.search.try_next_permutation();
            return Ok(());
        }
        // Reaching a limit that the user has set ends the check without further tests.
        let is_user_limit =
            self.bounds.max_states.is_some() && self.search.limit == Some(Limit::States);
        if is_settled || is_user_limit || self.search.limit.is_none() {
            self.phase = Phase::Ended;
            return Ok(());
        }
        // The search is incomplete, so go on testing. Skip the liveness properties that it has already decided.
        self.limits = self.wider.1.clone();
        let mut limits = self.limits.clone();
        let is_decided = |property| self.shortest.is_some() || self.search.has_passed(property);
        limits
            .properties
            .retain(|it| !it.is_liveness() || !is_decided(*it));
        // The tests so far have left out liveness, and may have used up the budget.
        if limits
            .properties
            .iter()
            .any(|property| property.is_liveness())
        {
            limits.steps = limits
                .steps
                .max(self.test.cost() + limits.steps / LIVENESS_SHARE);
        }
        self.test.extend(&self.wider.0, limits);
        self.phase = Phase::FurtherTests;
        Ok(())
    }

    /// Replays the search's violation on live state, and stores the result in `shortest`. Stored state is stricter in a
    /// few ways (functions are frozen, for example), so the violation may not recur. In that case the program is
    /// reported as unsupported by the search.
    pub(super) fn confirm(&mut self) -> Result<(), ProgramError> {
        let search = &mut self.search;
        let (found, stall) = (search.found.take(), search.stall.take());
        let Some(mut violation) = found.or(stall) else {
            return Ok(());
        };
        // A search that a limit ended early may have found a run with needless steps, so remove them.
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

    /// Stops the check. Its report then covers what has been tested and searched so far.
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

    /// Like [`Test::take_early_stall`].
    #[doc(hidden)]
    pub fn take_early_stall(&mut self) -> Option<EarlyStall> {
        self.test.take_early_stall()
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
