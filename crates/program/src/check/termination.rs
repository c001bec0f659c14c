//! Termination: with one proposal, and each message delivered exactly once in any order, every learner learns.
//! If the learners get no message, or are the servers themselves, any process may learn instead.

use paxos_checker::checker::Progress;
use paxos_sim::base::ProcessId;

use super::machine::{Halt, PROPOSE};
use super::space::Space;
use super::table::Table;
use super::task::{Task, Violation};
use crate::property::Property;

/// With more messages in flight than this, a run counts as endless.
const IN_FLIGHT: usize = 1_000;

/// A flag in the bit mask of learners, set once any learner has received a message.
const LEARNER_REACHED: u32 = 1 << 30;

/// A breadth-first search over single steps.
pub struct Termination {
    /// One row per state: a bit mask of the processes that have learned, the state of each process, and the sorted ids
    /// of the messages in flight.
    states: Table,
    /// For each state, its predecessor, and the process and input of the step from there.
    parents: Vec<(u32, ProcessId, u32)>,
    next: u32,
    generated: u64,
    has_learned: bool,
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
        } else if in_flight.len() > IN_FLIGHT {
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
            after[0] = after[0] & !(1 << 31) | u32::from(!effect.learns.is_empty()) << process.0;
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
