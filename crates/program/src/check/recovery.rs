//! The exhaustive check of the property *progress*: from every reachable state, with any minority of acceptors down,
//! each proposer can get a value learned by retrying alone.
//!
//! Any message may have been lost, so an attempt starts with an empty network. It then depends only on the states of
//! the processes that take part.
//!
//! The search does not visit the states that differ only by *silent* deliveries, which send nothing new. Each process's
//! *closure* lists them instead, in `waiting` (see [`super::space`]).

use std::collections::VecDeque;

use paxos_checker::checker::Progress;
use paxos_sim::base::ProcessId;

use super::machine::{Halt, Machine, PROPOSE};
use super::search::{Rules, Search, Trace, Visit};
use super::space::Space;
use super::table::Table;
use super::task::{Finding, Stall, Task, Violation};
use crate::property::Property;

/// The maximum number of deliveries after each retry in [`Stall::attempt`].
const MAX_DELIVERIES: usize = 200;
/// The maximum number of states in the search for another delivery order, after the in-order attempt has failed.
const MAX_STATES: u64 = 500_000;

/// The search for a state from which a proposer cannot recover.
pub struct Recovery {
    search: Search,
    /// The *cases* to try: every combination of a proposer and a largest minority of acceptors that is down.
    cases: Vec<Stall>,
    /// The combinations of a case and the active processes' closures that have already been tried.
    tried: Table,
    /// Rows that consist of each process's state and then the index of a case, whose proposer is known to recover from
    /// those states.
    recovers: Table,
    /// The shortest violation so far, and the case that fails after it.
    best: Option<(Finding, Stall)>,
}

impl Stall {
    pub fn is_active(&self, id: ProcessId) -> bool {
        self.active >> id.0 & 1 == 1
    }

    /// Lets the proposer retry from these process states, and delivers all messages in the order in which they were
    /// sent. Returns the steps, and whether a value is learned.
    pub fn attempt(&self, machine: &mut Machine, states: &[u32]) -> Result<(Trace, bool), Halt> {
        let (mut states, mut trace) = (states.to_vec(), Trace::new());
        for _ in 0..self.retries {
            let (mut queue, end) = (
                VecDeque::from([(self.proposer, PROPOSE)]),
                trace.len() + MAX_DELIVERIES,
            );
            while let Some((process, input)) = queue.pop_front().filter(|_| trace.len() < end) {
                trace.push((process, input));
                if !self.is_active(process) {
                    continue;
                }
                let state = &mut states[usize::from(process.0)];
                let effect = machine.step(*state, input)?;
                if !effect.learns.is_empty() {
                    return Ok((trace, true));
                }
                *state = effect.state;
                queue.extend(
                    effect
                        .sends
                        .iter()
                        .map(|&id| (machine.messages[id as usize].to, id)),
                );
            }
        }
        Ok((trace, false))
    }

    /// Returns whether the proposer's retries get a value learned in any delivery order. The order of sending is tried
    /// first, because that is cheap.
    fn can_recover(&self, space: &mut Space, states: &[u32]) -> Result<bool, Halt> {
        if self.attempt(&mut space.machine, states)?.1 {
            return Ok(true);
        }
        let nodes = Vec::from_iter(states.iter().map(|state| space.node((*state, 0), &[])));
        let rules = Rules {
            active: self.active,
            proposers: 1 << self.proposer.0,
            proposals: self.retries,
            crashes: 0,
            attempts: None,
            is_greedy: true,
        };
        let mut search = Search::new(&nodes, rules);
        while let Some(visit) = search.peek(space)? {
            if visit.closures.iter().any(|(_, it)| !it.learns.is_empty()) {
                return Ok(true);
            }
            if search.progress().distinct > MAX_STATES {
                return Err(Halt::Limit);
            }
            search.expand(&visit, space);
        }
        Ok(false)
    }
}

impl Recovery {
    pub fn new(search: Search, space: &Space, retries: u32) -> Self {
        let program = &space.machine.program;
        // Sets of processes are bit masks.
        let mask = |has: &dyn Fn(ProcessId) -> bool| {
            program
                .ids()
                .filter(|id| has(*id))
                .map(|id| 1 << id.0)
                .sum::<u32>()
        };
        let acceptors = mask(&|id| program.roles(id).acceptor);
        let helpers = acceptors | mask(&|id| program.roles(id).learner);
        let minority = (acceptors.count_ones() - 1) / 2;
        // Every subset of the acceptors that has `minority` members.
        let sets =
            (0..=acceptors).filter(|set| set & !acceptors == 0 && set.count_ones() == minority);
        let cases = sets.flat_map(|down| {
            let proposers = space
                .machine
                .proposers
                .iter()
                .filter(move |id| down >> id.0 & 1 == 0);
            proposers.map(move |&proposer| Stall {
                proposer,
                // The acceptors and learners that are up, and this proposer.
                active: helpers & !down | 1 << proposer.0,
                retries,
            })
        });
        Self {
            search,
            cases: cases.collect(),
            tried: Table::default(),
            recovers: Table::default(),
            best: None,
        }
    }

    /// Tries the case at `index` from every state that the active processes can reach by silent deliveries.
    fn try_case(&mut self, index: usize, visit: &Visit, space: &mut Space) -> Result<(), Halt> {
        let case = &self.cases[index];
        let active = Vec::from_iter(visit.closures.iter().filter(|(id, _)| case.is_active(*id)));
        let key = Vec::from_iter(
            active
                .iter()
                .map(|(_, it)| it.waiting_id)
                .chain([index as u32]),
        );
        if self.tried.find(&key).is_some() {
            return Ok(());
        }
        // An inactive process keeps its initial state, whose id is the process's id.
        let mut row = Vec::from_iter((0..space.processes() as u32).chain([index as u32]));
        // Try each combination of one waiting state per active process. `choice` is a mixed-radix number with a digit
        // for each process, and `tails` has the deliveries that lead to the chosen states.
        let mut tails = Vec::new();
        for mut choice in 0..active
            .iter()
            .map(|(_, it)| it.waiting.len())
            .fold(1, usize::saturating_mul)
        {
            tails.clear();
            for (process, closure) in &active {
                let (state, path) = &closure.waiting[choice % closure.waiting.len()];
                choice /= closure.waiting.len();
                row[usize::from(process.0)] = *state;
                tails.push((*process, path));
            }
            let is_shorter = self
                .best
                .as_ref()
                .is_none_or(|(best, _)| Finding::cost_of(visit, &tails) < best.cost);
            if !is_shorter || self.recovers.find(&row).is_some() {
                continue;
            }
            if case.can_recover(space, &row[..row.len() - 1])? {
                self.recovers.add(&row);
            } else {
                self.best = Some((
                    Finding::new(Property::Progress, visit, &tails),
                    case.clone(),
                ));
            }
        }
        self.tried.add(&key);
        Ok(())
    }
}

impl Task for Recovery {
    fn step(&mut self, space: &mut Space) -> Result<bool, Halt> {
        let visit = self.search.peek(space)?;
        // States come in order of distance, so the search ends once none can lead to a shorter violation.
        let Some(visit) = visit.filter(|it| {
            self.best
                .as_ref()
                .is_none_or(|(best, _)| it.cost < best.cost)
        }) else {
            return Ok(true);
        };
        // A process without waiting states has already learned a value, so there is nothing to recover from.
        if visit.closures.iter().all(|(_, it)| !it.waiting.is_empty()) {
            (0..self.cases.len()).try_for_each(|index| self.try_case(index, &visit, space))?;
        }
        self.search.expand(&visit, space);
        Ok(false)
    }

    fn progress(&self) -> Progress {
        let mut progress = self.search.progress();
        progress.bytes += self.tried.bytes() + self.recovers.bytes();
        progress
    }

    fn has_found(&self) -> bool {
        self.best.is_some()
    }

    fn counterexample(&self, space: &mut Space) -> Option<Violation> {
        let (finding, stall) = self.best.as_ref()?;
        Some(Violation {
            stall: Some(stall.clone()),
            ..finding.counterexample(&self.search, space)
        })
    }

    fn has_learned(&self) -> bool {
        self.recovers.len() > 0
    }
}
