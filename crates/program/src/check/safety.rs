//! The exhaustive search for violations of the safety properties: agreement, validity, exceptions and assertions.
//!
//! In each visited state, every process has a *closure*: what it can learn or violate in its next steps, each with the
//! path of steps that leads there (see [`super::space`]).

use paxos_checker::checker::Progress;
use paxos_sim::base::ProcessId;

use super::machine::Halt;
use super::search::{Search, Visit};
use super::space::{Path, Space};
use super::task::{Finding, Task, Violation};
use crate::property::Property;

pub struct Safety {
    search: Search,
    properties: Vec<Property>,
    /// The shortest violation so far.
    best: Option<Finding>,
    has_learned: bool,
    /// Bit set of the processes that could learn either of two values in one state.
    ambiguous_learners: u32,
}

impl Safety {
    pub fn new(search: Search, properties: &[Property]) -> Self {
        Self {
            search,
            properties: properties.to_vec(),
            best: None,
            has_learned: false,
            ambiguous_learners: 0,
        }
    }

    /// Records a violation, if its property is being checked and it is the shortest so far. `tails` are the steps that
    /// lead to it from the visited state.
    fn offer(&mut self, property: Property, visit: &Visit, tails: &[(ProcessId, &Path)]) {
        let is_shorter = self
            .best
            .as_ref()
            .is_none_or(|best| Finding::cost_of(visit, tails) < best.cost);
        if is_shorter && self.properties.contains(&property) {
            self.best = Some(Finding::new(property, visit, tails));
        }
    }

    fn check_state(&mut self, visit: &Visit) {
        for (index, (process, closure)) in visit.closures.iter().enumerate() {
            self.ambiguous_learners |= u32::from(closure.learns.len() > 1) << process.0;
            for (value, path) in &closure.learns {
                self.has_learned = true;
                // Check validity. The proposer at index i has the value with id i + 1, and sets bit i when it proposes.
                // A value with a higher id was never proposed, so its bit is never set.
                if visit.proposed.checked_shr(value - 1).unwrap_or(0) & 1 == 0 {
                    self.offer(Property::Validity, visit, &[(*process, path)]);
                }
                // Look for another process that can learn a different value from the same state.
                for (other, its) in &visit.closures[..index] {
                    for (_, earlier) in its.learns.iter().filter(|(learned, _)| learned != value) {
                        self.offer(
                            Property::Agreement,
                            visit,
                            &[(*other, earlier), (*process, path)],
                        );
                    }
                }
            }
            for (property, path) in &closure.failures {
                self.offer(*property, visit, &[(*process, path)]);
            }
        }
    }
}

impl Task for Safety {
    fn step(&mut self, space: &mut Space) -> Result<bool, Halt> {
        let visit = self.search.peek(space)?;
        // States come in order of distance, so the search ends once none can lead to a shorter violation.
        let Some(visit) =
            visit.filter(|it| self.best.as_ref().is_none_or(|best| it.cost < best.cost))
        else {
            return Ok(true);
        };
        self.check_state(&visit);
        self.search.expand(&visit, space);
        Ok(false)
    }

    fn progress(&self) -> Progress {
        self.search.progress()
    }

    fn has_found(&self) -> bool {
        self.best.is_some()
    }

    fn counterexample(&self, space: &mut Space) -> Option<Violation> {
        Some(self.best.as_ref()?.counterexample(&self.search, space))
    }

    fn has_learned(&self) -> bool {
        self.has_learned
    }

    fn ambiguous_learners(&self) -> u32 {
        self.ambiguous_learners
    }
}
