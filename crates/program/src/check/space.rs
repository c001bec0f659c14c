//! Computes what one process can do next, given the messages that have been sent.
//!
//! A *node* is a process's part of a cluster state: its variables, its learned value and the messages that it has sent.
//!
//! A sent message stays deliverable, so a delivery that sends nothing new is *silent*: no other process can tell
//! whether it has happened, and it can wait until just before its process's next non-silent step. A [`Closure`] lists
//! those next steps, each with the shortest sequence of silent deliveries that leads to it, and what can be learned or
//! violated on the way. A search over closures finds the same violations as one over single steps, at the same lengths.

use std::rc::Rc;

use hashbrown::HashSet;
use paxos_sim::base::ProcessId;

use super::dominance::Outcome;
use super::machine::{CRASH, Effect, Halt, Machine, PROPOSE};
use super::table::Table;
use crate::bounds::MAX_PROCESSES;
use crate::property::Property;

/// A variable counts as unbounded if repeating the same deliveries gives more than this many distinct states.
const MAX_REPEATS: usize = 32;
/// The maximum number of states in a closure once a variable is unbounded. Further deliveries become moves, which the
/// search expands only when it reaches them.
const CLOSURE_WITH_GROWTH: usize = 32;

/// The maximum number of states of a closure that are expanded once the budget of engine calls runs low. That is enough
/// to deliver any four of nine messages.
const SHALLOW_CLOSURE: usize = 600;

/// The inputs of consecutive steps of one process.
pub type Path = Box<[u32]>;

/// A process's state, and the first value that it has learned, or 0.
type Local = (u32, u32);

/// A sequence of silent deliveries, followed by one non-silent step.
pub struct Move {
    /// The process's node after the move, as an id in [`Space::nodes`].
    pub node: u32,
    pub path: Path,
}

/// Everything that one process can do next in one cluster state.
#[derive(Default)]
pub struct Closure {
    pub moves: Vec<Move>,
    /// Whether the closure's only move sends messages without changing the state. Such a move can never disable
    /// another, so a greedy search (see [`super::dominance`]) makes it before any other.
    pub is_urgent: bool,
    /// Each value that the process has learned or can learn without a proposal or a crash.
    pub learns: Vec<(u32, Path)>,
    /// Each property that the process can violate by itself, with the shortest path to that.
    pub failures: Vec<(Property, Path)>,
    /// The states that silent deliveries reach without learning. Only the check of progress needs them, so the list is
    /// otherwise empty.
    pub waiting: Vec<(u32, Path)>,
    /// An id that is equal for all closures whose `waiting` has the same states at the same distances.
    pub waiting_id: u32,
}

impl Closure {
    /// Records what a step violates and learns, unless a shorter path has already done the same. `learned` is the
    /// first value that the process has learned.
    fn record(
        &mut self,
        effect: &Effect,
        learned: u32,
        is_delivery: bool,
        path: impl Fn() -> Path,
    ) {
        let disagrees = effect.learns.iter().any(|value| *value != learned);
        if let Some(property) = effect.failure.or(disagrees.then_some(Property::Agreement))
            && self.failures.iter().all(|(known, _)| *known != property)
        {
            self.failures.push((property, path()));
        }
        for &value in effect.learns.iter().filter(|_| is_delivery) {
            if self.learns.iter().all(|(known, _)| *known != value) {
                self.learns.push((value, path()));
            }
        }
    }
}

/// The nodes and closures of one program, memoized across all searches of a check.
pub struct Space {
    pub machine: Machine,
    /// One row per node: the state, the learned value, and the sorted ids of the messages that the process has sent.
    pub nodes: Table,
    /// For each node and each recipient, the messages sent to that recipient, as a row id in `lists`.
    outboxes: Vec<u32>,
    /// For each node, the largest number of versions (distinct arguments) of one message that it has sent to one
    /// recipient, and that message's handler.
    pub versions: Vec<(usize, usize)>,
    /// Interned lists: those of `outboxes`, and those that [`Closure::waiting_id`] identifies.
    lists: Table,
    /// One row per closure, with everything that the closure depends on. A row's id is the index in `closures`.
    keys: Table,
    closures: Vec<Rc<Closure>>,
    /// A description of what grows without bound, such as a variable's name, once growth has been detected.
    pub growth: Option<String>,
    /// Whether a step was left out because its state is too large.
    pub is_truncated: bool,
    /// Whether closures are cut short to save calls of the JavaScript engine. A search then finds some violations, but
    /// proves nothing.
    pub is_shallow: bool,
    /// Whether closures fill in [`Closure::waiting`].
    keeps_waiting: bool,
    bytes: u64,
}

/// A state in the breadth-first search that computes a closure.
struct Entry {
    local: Local,
    parent: usize,
    input: u32,
}

/// Returns the entries on the path from the root (excluded) to `last`.
fn ancestry(tree: &[Entry], last: usize) -> Vec<&Entry> {
    let indices = std::iter::successors(Some(last), |&index| Some(tree[index].parent));
    let mut entries = Vec::from_iter(
        indices
            .take_while(|&index| index > 0)
            .map(|index| &tree[index]),
    );
    entries.reverse();
    entries
}

/// Returns the inputs that lead from the root to the entry `last`, followed by `then`.
fn path(tree: &[Entry], last: usize, then: Option<u32>) -> Path {
    ancestry(tree, last)
        .iter()
        .map(|it| it.input)
        .chain(then)
        .collect()
}

impl Space {
    pub fn new(machine: Machine, keeps_waiting: bool) -> Self {
        Self {
            machine,
            nodes: Table::default(),
            outboxes: Vec::new(),
            versions: Vec::new(),
            lists: Table::default(),
            keys: Table::default(),
            closures: Vec::new(),
            growth: None,
            is_truncated: false,
            is_shallow: false,
            keeps_waiting,
            bytes: 0,
        }
    }

    pub fn processes(&self) -> usize {
        self.machine.program.processes.len()
    }

    pub fn bytes(&self) -> u64 {
        let tables = self.nodes.bytes() + self.lists.bytes() + self.keys.bytes();
        self.bytes + self.machine.bytes + tables + 4 * self.outboxes.len() as u64
    }

    /// Returns the id of the node with this state and these sent messages, which must be sorted.
    pub fn node(&mut self, (state, learned): Local, sent: &[u32]) -> u32 {
        let (node, is_new) = self.nodes.add(&[&[state, learned], sent].concat());
        if !is_new {
            return node;
        }
        // Fill in the new node's `outboxes` and `versions`.
        let mut most = (0, 0);
        for to in self.machine.program.ids() {
            let message = |id: &u32| &self.machine.messages[*id as usize];
            let list = Vec::from_iter(sent.iter().filter(|id| message(id).to == to).copied());
            let mut counts = vec![0; self.machine.program.handlers.len()];
            list.iter()
                .for_each(|id| counts[message(id).payload.handler] += 1);
            most = counts.into_iter().zip(0..).fold(most, Ord::max);
            self.outboxes.push(self.lists.add(&list).0);
        }
        self.versions.push(most);
        node
    }

    /// Estimates how many ballots the proposers have started in total, from the versions of their messages.
    pub fn attempts(&self, nodes: &[u32]) -> usize {
        let proposers = self.machine.proposers.iter();
        proposers
            .map(|id| self.versions[nodes[usize::from(id.0)] as usize].0)
            .sum()
    }

    /// Returns the closure of `process` in the cluster state `nodes`. The flags say whether it may also propose or
    /// crash, and whether its moves should send as much as possible.
    pub fn closure(
        &mut self,
        nodes: &[u32],
        process: ProcessId,
        [may_propose, may_crash, is_greedy]: [bool; 3],
    ) -> Result<Rc<Closure>, Halt> {
        let (count, index) = (nodes.len(), usize::from(process.0));
        // The key has the process's node, the three flags as bits, and what each process has sent to this one.
        let mut key = [0; MAX_PROCESSES + 2];
        (key[0], key[1]) = (
            nodes[index],
            u32::from(may_propose) + 2 * u32::from(may_crash) + 4 * u32::from(is_greedy),
        );
        for (cell, node) in key[2..].iter_mut().zip(nodes) {
            *cell = self.outboxes[*node as usize * count + index];
        }
        let key = &key[..count + 2];
        if let Some(id) = self.keys.find(key) {
            return Ok(self.closures[id as usize].clone());
        }
        let inbox = key[2..]
            .iter()
            .flat_map(|list| self.lists.row(*list))
            .copied();
        let other_inputs = [may_propose.then_some(PROPOSE), may_crash.then_some(CRASH)];
        let inputs = Vec::from_iter(inbox.chain(other_inputs.into_iter().flatten()));
        let mut closure = self.explore(key[0], &inputs)?;
        // An input below `CRASH` is a message. Only moves that end in a delivery are made greedy.
        if is_greedy
            && closure
                .moves
                .iter()
                .any(|step| step.path.last() < Some(&CRASH))
        {
            self.make_greedy(&mut closure, key[0], &inputs)?;
        }
        let closure = Rc::new(closure);
        let paths = closure.moves.len() + closure.learns.len() + closure.waiting.len();
        self.bytes += 128 + 56 * paths as u64;
        self.keys.add(key);
        self.closures.push(closure.clone());
        Ok(closure)
    }

    /// Replaces the closure's moves with one urgent move, if the process can send without changing its state. Otherwise
    /// replaces each move that ends in a delivery with the move that reaches the same state and sends the most
    /// messages.
    fn make_greedy(
        &mut self,
        closure: &mut Closure,
        node: u32,
        inputs: &[u32],
    ) -> Result<(), Halt> {
        let row = self.nodes.row(node);
        let root = Outcome {
            state: row[0],
            learned: row[1],
            sent: row[2..].to_vec(),
            path: Vec::new(),
        };
        let root = root.saturated(&mut self.machine, inputs)?;
        if !root.path.is_empty() {
            (closure.moves, closure.is_urgent) = (vec![self.move_to(&root)], true);
            return Ok(());
        }
        let outcomes = root.reachable(&mut self.machine, inputs)?;
        for step in closure
            .moves
            .iter_mut()
            .filter(|step| step.path.last() < Some(&CRASH))
        {
            let better = outcomes
                .iter()
                .filter(|it| it.dominates(self.nodes.row(step.node)));
            if let Some(best) = better.max_by_key(|it| it.sent.len()) {
                *step = self.move_to(best);
            }
        }
        Ok(())
    }

    fn move_to(&mut self, outcome: &Outcome) -> Move {
        let node = self.node((outcome.state, outcome.learned), &outcome.sent);
        Move {
            node,
            path: outcome.path.as_slice().into(),
        }
    }

    /// Searches the silent deliveries of one process breadth-first.
    fn explore(&mut self, node: u32, inputs: &[u32]) -> Result<Closure, Halt> {
        let row = self.nodes.row(node).to_vec();
        let (root, sent) = ((row[0], row[1]), &row[2..]);
        let mut tree = vec![Entry {
            local: root,
            parent: 0,
            input: 0,
        }];
        let (mut seen, mut targets) =
            (HashSet::<Local>::from([root]), HashSet::<(u32, u32)>::new());
        let mut closure = Closure::default();
        closure
            .learns
            .extend((root.1 != 0).then(|| (root.1, Path::default())));
        let mut index = 0;
        while index < tree.len() && (!self.is_shallow || index < SHALLOW_CLOSURE) {
            let (state, learned) = tree[index].local;
            for &input in inputs {
                let effect = match self.machine.step(state, input) {
                    // With unbounded growth, some state must become too large. Skip the step, rather than reject the
                    // program.
                    Err(Halt::Rejected(error))
                        if error.oversized.is_some() && self.growth.is_some() =>
                    {
                        self.is_truncated = true;
                        continue;
                    }
                    result => result?,
                };
                let is_delivery = input < CRASH;
                let first_learned = match learned {
                    0 => effect.learns.first().copied().unwrap_or(0),
                    _ => learned,
                };
                let local = (effect.state, first_learned);
                closure.record(&effect, local.1, is_delivery, || {
                    path(&tree, index, Some(input))
                });
                let is_silent =
                    is_delivery && effect.sends.iter().all(|id| sent.binary_search(id).is_ok());
                if effect.failure.is_some() || (is_silent && seen.contains(&local)) {
                    continue;
                }
                if is_silent && !self.ends_closure(&tree, index, input, local.0)? {
                    seen.insert(local);
                    tree.push(Entry {
                        local,
                        parent: index,
                        input,
                    });
                    continue;
                }
                let mut all = [sent, &effect.sends].concat();
                all.sort_unstable();
                all.dedup();
                let node = self.node(local, &all);
                // Keep only the first, shortest move to each node. `max` maps all deliveries to one number, but keeps a
                // proposal and a crash distinct, because they count against the bounds.
                if targets.insert((node, input.max(CRASH - 1))) {
                    closure.moves.push(Move {
                        node,
                        path: path(&tree, index, Some(input)),
                    });
                }
            }
            index += 1;
        }
        if self.keeps_waiting {
            self.record_waiting(&mut closure, &tree);
        }
        Ok(closure)
    }

    /// Fills in [`Closure::waiting`] and its id.
    fn record_waiting(&mut self, closure: &mut Closure, tree: &[Entry]) {
        let unlearned = tree.iter().enumerate().filter(|(_, it)| it.local.1 == 0);
        closure.waiting = unlearned
            .map(|(index, it)| (it.local.0, path(tree, index, None)))
            .collect();
        let summary = closure
            .waiting
            .iter()
            .flat_map(|(state, path)| [*state, path.len() as u32]);
        closure.waiting_id = self.lists.add(&Vec::from_iter(summary)).0;
    }

    /// Returns whether a silent delivery should become a move of its own, which is always sound. It does if it repeats
    /// an earlier delivery, because the closure of a process with a counter would otherwise be infinite. It also does
    /// if the state is known to grow and the closure is already large.
    fn ends_closure(
        &mut self,
        tree: &[Entry],
        parent: usize,
        input: u32,
        state: u32,
    ) -> Result<bool, Halt> {
        let earlier = ancestry(tree, parent);
        let repeated = earlier.iter().rposition(|it| it.input == input);
        // Unless growth is already known, repeat the steps since that earlier delivery to see whether a variable keeps
        // growing.
        if let (Some(first), None) = (repeated, &self.growth) {
            let cycle = earlier[first + 1..]
                .iter()
                .map(|it| it.input)
                .chain([input]);
            self.growth = self.pump(state, &Vec::from_iter(cycle))?;
        }
        Ok(repeated.is_some() || (self.growth.is_some() && tree.len() >= CLOSURE_WITH_GROWTH))
    }

    /// Repeats a cycle of deliveries, and returns the variable that keeps changing, if there is one.
    fn pump(&mut self, mut state: u32, cycle: &[u32]) -> Result<Option<String>, Halt> {
        let mut states = Vec::new();
        while !states.contains(&state) {
            states.push(state);
            if states.len() > MAX_REPEATS {
                let name = self.machine.most_varied(states);
                return Ok(Some(
                    name.map_or("the state".into(), |name| format!("`{name}`")),
                ));
            }
            for &input in cycle {
                state = match self.machine.step(state, input) {
                    Err(Halt::Rejected(error)) if error.oversized.is_some() => {
                        return Ok(error.oversized.map(|name| format!("`{name}`")));
                    }
                    result => result?.state,
                };
            }
        }
        Ok(None)
    }
}
