//! Visits the states of a cluster in the order of their distance in steps from the start.
//!
//! A state has one *node* per process: an id that stands for the process's variables and the messages that it has sent.
//! An edge is a [`Move`], which may be several steps of one process. The process's *closure* lists its moves.
//! [`super::space`] defines all three terms.

use std::rc::Rc;

use paxos_checker::checker::Progress;
use paxos_sim::base::ProcessId;

use super::machine::{CRASH, Halt, PROPOSE};
use super::space::{Closure, Move, Space};
use super::table::Table;
use crate::bounds::MAX_PROCESSES;

/// The steps of a run, each as a process and its input.
pub type Trace = Vec<(ProcessId, u32)>;

/// The bounds of a search. Sets of processes are bit masks.
#[derive(Clone, Copy)]
pub struct Rules {
    /// The processes that take steps.
    pub active: u32,
    /// The processes that may propose.
    pub proposers: u32,
    pub proposals: u32,
    pub crashes: u32,
    /// If set, the search skips states whose [`Space::attempts`] exceed this bound.
    pub attempts: Option<usize>,
    /// Whether moves send as much as possible, as [`dominance`](super::dominance) explains.
    pub is_greedy: bool,
}

/// A state of the search, and the closure of each active process.
pub struct Visit {
    pub id: u32,
    /// The number of steps from the start.
    pub cost: u32,
    /// Bit set of the proposers that have proposed, indexed by `Machine::rank`.
    pub proposed: u32,
    pub closures: Vec<(ProcessId, Rc<Closure>)>,
}

/// Dijkstra's algorithm with a queue for each distance.
pub struct Search {
    rules: Rules,
    /// One row per cluster state: the node id of each process, and then a word that packs the number of proposals, the
    /// number of crashes and [`Visit::proposed`] into a byte each.
    states: Table,
    /// For each state, the fewest steps known to reach it.
    costs: Vec<u32>,
    /// For each state, its predecessor on that shortest path.
    parents: Vec<u32>,
    /// The states to visit, indexed by distance. The next one is `queues[level][position]`.
    queues: Vec<Vec<u32>>,
    level: usize,
    position: usize,
    visited: u64,
    generated: u64,
}

impl Search {
    /// Starts a search from these nodes, with no proposal or crash used yet.
    pub fn new(nodes: &[u32], rules: Rules) -> Self {
        let mut states = Table::default();
        states.add(&[nodes, &[0]].concat());
        Self {
            rules,
            states,
            costs: vec![0],
            parents: vec![0],
            queues: vec![vec![0]],
            level: 0,
            position: 0,
            visited: 0,
            generated: 1,
        }
    }

    /// Starts a search from the cluster's initial state.
    pub fn from_start(space: &mut Space, rules: Rules) -> Self {
        // A process's initial state has the id of that process. The 0 means that it has learned nothing.
        let nodes =
            Vec::from_iter((0..space.processes() as u32).map(|state| space.node((state, 0), &[])));
        Self::new(&nodes, rules)
    }

    pub fn nodes(&self, id: u32) -> &[u32] {
        self.states
            .row(id)
            .split_last()
            .map_or(&[], |(_, nodes)| nodes)
    }

    /// Returns the nearest state that has not been expanded.
    pub fn peek(&mut self, space: &mut Space) -> Result<Option<Visit>, Halt> {
        while let Some(queue) = self.queues.get_mut(self.level) {
            match queue.get(self.position) {
                Some(&id) if self.costs[id as usize] as usize == self.level => {
                    return self.visit(id, space).map(Some);
                }
                // A shorter path to this state was found after it was queued.
                Some(_) => self.position += 1,
                // This distance is finished: free its queue, and go on to the next.
                None => (*queue, self.level, self.position) = (Vec::new(), self.level + 1, 0),
            }
        }
        Ok(None)
    }

    fn visit(&self, id: u32, space: &mut Space) -> Result<Visit, Halt> {
        let (nodes, rules) = (self.nodes(id), self.rules);
        let [proposals, crashes, proposed, _] = self.states.row(id)[nodes.len()]
            .to_le_bytes()
            .map(u32::from);
        let mut closures = Vec::with_capacity(nodes.len());
        for process in space
            .machine
            .program
            .ids()
            .filter(|id| rules.active >> id.0 & 1 == 1)
        {
            let may_propose = rules.proposers >> process.0 & 1 == 1 && proposals < rules.proposals;
            closures.push((
                process,
                space.closure(
                    nodes,
                    process,
                    [may_propose, crashes < rules.crashes, rules.is_greedy],
                )?,
            ));
        }
        let cost = self.costs[id as usize];
        Ok(Visit {
            id,
            cost,
            proposed,
            closures,
        })
    }

    /// Returns the row of the state after a move, padded with zeros to the maximum number of processes.
    fn successor(
        &self,
        id: u32,
        process: ProcessId,
        step: &Move,
        space: &Space,
    ) -> [u32; MAX_PROCESSES + 1] {
        let (before, mut row) = (self.states.row(id), [0; MAX_PROCESSES + 1]);
        row[..before.len()].copy_from_slice(before);
        row[usize::from(process.0)] = step.node;
        // Update the packed word: byte 0 counts proposals, byte 1 counts crashes, and byte 2 marks who has proposed.
        let used = &mut row[before.len() - 1];
        match step.path.last() {
            Some(&PROPOSE) => *used = (*used + 1) | 1 << (16 + space.machine.rank(process)),
            Some(&CRASH) => *used += 1 << 8,
            _ => {}
        }
        row
    }

    /// Queues the successors of the state that [`Search::peek`] has returned.
    pub fn expand(&mut self, visit: &Visit, space: &Space) {
        let width = space.processes() + 1;
        // An urgent move only sends messages and disables nothing. If any process has one, expand only the first such
        // process.
        let urgent = visit.closures.iter().position(|(_, it)| it.is_urgent);
        for (process, closure) in
            urgent.map_or(&visit.closures[..], |index| &visit.closures[index..=index])
        {
            for step in &closure.moves {
                let row = self.successor(visit.id, *process, step, space);
                if self
                    .rules
                    .attempts
                    .is_some_and(|most| space.attempts(&row) > most)
                {
                    continue;
                }
                let (id, is_new) = self.states.add(&row[..width]);
                let cost = visit.cost + step.path.len() as u32;
                self.generated += 1;
                if is_new {
                    self.costs.push(cost);
                    self.parents.push(visit.id);
                } else if cost < self.costs[id as usize] {
                    (self.costs[id as usize], self.parents[id as usize]) = (cost, visit.id);
                } else {
                    continue;
                }
                if self.queues.len() <= cost as usize {
                    self.queues.resize(cost as usize + 1, Vec::new());
                }
                self.queues[cost as usize].push(id);
            }
        }
        self.position += 1;
        self.visited += 1;
    }

    /// Returns a shortest run to a state that has been visited.
    pub fn trace(&self, mut id: u32, space: &mut Space) -> Trace {
        let mut trace = Trace::new();
        while id != 0 {
            let parent = self.parents[id as usize];
            // Moves are not stored, so find the shortest one from the parent that leads to this state.
            let visit = self.visit(parent, space).expect("its closures are known");
            let moves = visit
                .closures
                .iter()
                .flat_map(|(process, it)| it.moves.iter().map(|step| (*process, step)));
            let moves = moves.filter(|(process, step)| {
                self.successor(parent, *process, step, space)
                    .starts_with(self.states.row(id))
            });
            let (process, step) = moves
                .min_by_key(|(_, step)| step.path.len())
                .expect("a move led here");
            trace.extend(step.path.iter().rev().map(|input| (process, *input)));
            id = parent;
        }
        trace.reverse();
        trace
    }

    pub fn progress(&self) -> Progress {
        let distinct = self.states.len() as u64;
        Progress {
            distinct,
            generated: self.generated,
            depth: (self.level + 1).min(self.queues.len()) as u32,
            frontier: distinct - self.visited,
            // Each state also has 4 bytes in each of `costs`, `parents` and `queues`.
            bytes: self.states.bytes() + 12 * distinct,
            expected: None,
        }
    }
}
