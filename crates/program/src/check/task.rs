//! The interface of one exhaustive search within a check of a user's program (safety, termination or progress), and the
//! violations that it reports.

use paxos_checker::checker::Progress;
use paxos_sim::base::ProcessId;

use super::machine::Halt;
use super::search::{Search, Trace, Visit};
use super::space::{Path, Space};
use crate::property::Property;

/// A run that violates a property.
pub struct Violation {
    pub property: Property,
    pub trace: Trace,
    /// For `progress`, the retries that fail after the trace.
    pub stall: Option<Stall>,
}

/// A proposer that retries alone while some acceptors are down. It violates `progress` if it cannot get a value
/// learned.
#[derive(Clone)]
pub struct Stall {
    pub proposer: ProcessId,
    /// The processes that take steps, as a bit mask.
    pub active: u32,
    /// The number of times that the proposer may propose.
    pub retries: u32,
}

/// A search that advances one state at a time.
pub trait Task {
    /// Visits one state, and returns whether the task has ended.
    fn step(&mut self, space: &mut Space) -> Result<bool, Halt>;

    fn progress(&self) -> Progress;

    /// Returns whether the task has found a violation.
    fn has_found(&self) -> bool;

    /// Returns the shortest counterexample so far.
    fn counterexample(&self, space: &mut Space) -> Option<Violation>;

    /// Returns whether the task has seen a run in which the program learns.
    fn has_learned(&self) -> bool;

    /// Returns the processes, as a bit mask, that could learn either of two values from the same messages.
    fn ambiguous_learners(&self) -> u32 {
        0
    }
}

/// A violation, as a state of a [`Search`] plus the *tails*: the further steps of individual processes that lead to it.
pub struct Finding {
    pub property: Property,
    /// The length of the counterexample, in steps.
    pub cost: u32,
    state: u32,
    tails: Trace,
}

impl Finding {
    pub fn cost_of(visit: &Visit, tails: &[(ProcessId, &Path)]) -> u32 {
        visit.cost + tails.iter().map(|(_, path)| path.len() as u32).sum::<u32>()
    }

    pub fn new(property: Property, visit: &Visit, tails: &[(ProcessId, &Path)]) -> Self {
        let steps = tails
            .iter()
            .flat_map(|(process, path)| path.iter().map(|input| (*process, *input)));
        Self {
            property,
            cost: Self::cost_of(visit, tails),
            state: visit.id,
            tails: steps.collect(),
        }
    }

    pub fn counterexample(&self, search: &Search, space: &mut Space) -> Violation {
        Violation {
            property: self.property,
            trace: [search.trace(self.state, space), self.tails.clone()].concat(),
            stall: None,
        }
    }
}
