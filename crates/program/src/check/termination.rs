//! The exhaustive check of the property *termination*: with one proposal, and each message delivered exactly once in
//! any order, every learner learns.
//!
//! That is the *goal* of a run. It suffices that any one process learns if the run ends without a message to a learner,
//! or if the program runs on *servers*, which each have every role.

use paxos_checker::checker::Progress;
use paxos_sim::base::ProcessId;

use super::machine::{Halt, PROPOSE};
use super::space::Space;
use super::table::Table;
use super::task::{Task, Violation};
use crate::property::Property;

/// With more messages in flight than this, a run counts as endless.
const MAX_IN_FLIGHT: usize = 1_000;

/// A flag in the first cell of a row of [`Termination::states`], set once any learner has received a message.
const LEARNER_REACHED: u32 = 1 << 30;

/// A breadth-first search over single steps.
pub struct Termination {
    /// One row per state: a cell of flags, the state of each process, and the sorted ids of the messages in flight. In
    /// the first cell, bit i says that process i has learned, bit 30 is [`LEARNER_REACHED`], and bit 31 marks the
    /// initial state.
    states: Table,
    /// For each state, its predecessor, and the process and input of the step between the two.
    parents: Vec<(u32, ProcessId, u32)>,
    /// The id of the next state to visit. Ids are in breadth-first order.
    next: u32,
    generated: u64,
    /// Whether any visited state has met the goal.
    has_learned: bool,
    /// The state that has no message in flight but has not met the goal, once one is found.
    stuck: Option<u32>,
}

impl Termination {
    pub fn new(space: &Space) -> Self {
        let mut states = Table::default();
        // The highest bit distinguishes the initial state from one in which the proposal has had no effect.
        states.add(&Vec::from_iter(
            [1 << 31].into_iter().chain(0..space.processes() as u32),
        ));
        Self {
            states,
            parents: vec![(0, ProcessId(0), 0)],
            next: 0,
            generated: 1,
            has_learned: false,
            stuck: None,
        }
    }

    fn trace(&self, last: u32) -> Vec<(ProcessId, u32)> {
        let ids = std::iter::successors(Some(last), |&id| Some(self.parents[id as usize].0));
        let steps = ids
            .take_while(|id| *id != 0)
            .map(|id| self.parents[id as usize]);
        let mut trace = Vec::from_iter(steps.map(|(_, process, input)| (process, input)));
        trace.reverse();
        trace
    }
}

impl Task for Termination {
    /// Visits the next state, and returns whether the search has ended.
    fn step(&mut self, space: &mut Space) -> Result<bool, Halt> {
        if self.next as usize == self.states.len() {
            return Ok(true);
        }
        let (row, start) = (self.states.row(self.next).to_vec(), space.processes() + 1);
        let (machine, in_flight) = (&mut space.machine, &row[start..]);
        let program = &machine.program;
        let learners: u32 = program
            .ids()
            .filter(|id| program.roles(*id).learner)
            .map(|id| 1 << id.0)
            .sum();
        let (learned, is_learner_reached) =
            (row[0] & !LEARNER_REACHED, row[0] & LEARNER_REACHED != 0);
        let is_anyone_enough =
            program.traits.uses_servers || !is_learner_reached && in_flight.is_empty();
        // State 0 is the initial state, whose `learned` has only the marker bit.
        let is_done =
            self.next != 0 && learned != 0 && (is_anyone_enough || learned & learners == learners);
        self.has_learned |= is_done;
        let mut steps = Vec::from_iter(
            in_flight
                .iter()
                .map(|&id| (machine.messages[id as usize].to, id)),
        );
        steps.dedup();
        if self.next == 0 {
            steps.extend(machine.proposers.iter().map(|id| (*id, PROPOSE)));
        } else if is_done {
            steps.clear();
        } else if steps.is_empty() {
            self.stuck = Some(self.next);
            return Ok(true);
        } else if in_flight.len() > MAX_IN_FLIGHT {
            space
                .growth
                .get_or_insert_with(|| "the number of messages in flight".into());
            return Err(Halt::Limit);
        }
        let effects = steps
            .iter()
            .map(|&(process, input)| machine.step(row[usize::from(process.0) + 1], input));
        let effects: Vec<_> = effects.collect::<Result<_, _>>()?;
        for ((process, input), effect) in steps.into_iter().zip(effects) {
            let mut after = row.clone();
            // Clear the marker of the initial state, and record whether this process learns.
            after[0] = after[0] & !(1 << 31) | u32::from(!effect.learns.is_empty()) << process.0;
            // Set the flag if this step delivers a message to a learner.
            after[0] |= LEARNER_REACHED * (u32::from(input != PROPOSE) & learners >> process.0);
            after[usize::from(process.0) + 1] = effect.state;
            if let Ok(place) = in_flight.binary_search(&input) {
                after.remove(start + place);
            }
            after.extend(&effect.sends);
            after[start..].sort_unstable();
            self.generated += 1;
            if self.states.add(&after).1 {
                self.parents.push((self.next, process, input));
            }
        }
        self.next += 1;
        Ok(false)
    }

    fn progress(&self) -> Progress {
        let distinct = self.states.len() as u64;
        Progress {
            distinct,
            generated: self.generated,
            depth: self.trace(self.next.min(distinct as u32 - 1)).len() as u32 + 1,
            frontier: distinct - u64::from(self.next),
            // Each state also has an entry of 12 bytes in `parents`.
            bytes: self.states.bytes() + 12 * distinct,
            expected: None,
        }
    }

    fn has_found(&self) -> bool {
        self.stuck.is_some()
    }

    fn counterexample(&self, _: &mut Space) -> Option<Violation> {
        Some(Violation {
            property: Property::Termination,
            trace: self.trace(self.stuck?),
            stall: None,
        })
    }

    fn has_learned(&self) -> bool {
        self.has_learned
    }
}
