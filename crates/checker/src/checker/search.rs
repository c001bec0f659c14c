//! The single-threaded breadth-first search, and the limits, progress and verdicts that all searches share.
//!
//! A *level* is the set of states at one distance from the initial state, and to *expand* a state is to generate its
//! successors. [`Bfs`] appends each new state to one list, together with the index of its parent. That list is also the
//! queue, and each level is a range of it. The search repeats these steps:
//!
//! 1. Expand the next [`BATCH`] states of the current level. With symmetry reduction, replace each successor by its
//!    *canonical* state, which stands for all that differ from it only in the names of acceptors or values.
//! 2. Check that all successors would fit in the memory limit, and prefetch their slots in the hash table of visited
//!    states.
//! 3. Append the successors that are new, and check the property in each.
//!
//! The property holds if a level produces no new state. The search stops at the first violation, which has the fewest
//! steps because all earlier levels are complete. It then follows the parents back to the initial state, and generates
//! the steps along that path again to find their actions.
//!
//! A state is *terminal* if no process that must keep running has a step. The search also records the first *stuck*
//! state: a terminal one in which nothing is chosen. That decides liveness in a model whose runs all end; `duel`
//! searches for cycles instead.

use crate::protocol::{Invariant, InvariantSet};

use super::action::Action;
use super::chunked_list::ChunkedList;
use super::estimate;
use super::key::Key;
use super::space::Space;
use super::visited::Visited;

/// The limits at which a search stops without a verdict on the property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The largest number of distinct states.
    pub states: u64,
    /// The largest number of bytes for the states, their parents and the hash table together.
    pub bytes: u64,
}

impl Limits {
    /// Returns [`Limits::bytes`] capped at `usize::MAX`, which is below 4 GiB in WebAssembly.
    pub(super) fn memory(&self) -> usize {
        usize::try_from(self.bytes).unwrap_or(usize::MAX)
    }
}

/// The default is 4 GiB, and as many states as a `u32` can number.
impl Default for Limits {
    fn default() -> Self {
        Self {
            states: u64::from(u32::MAX),
            bytes: 4 << 30,
        }
    }
}

/// The statistics of a running or finished search.
///
/// The final numbers count whole levels of the breadth-first search, so that they depend neither on the order within
/// the last level nor on the number of threads. After a violation, they cover the states that were known before the
/// search expanded the level that leads to the violation. At a limit, they cover the states found within the limit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The number of distinct states found.
    pub distinct: u64,
    /// One for the initial state, plus the number of steps that change a state, whether or not they lead to a new one.
    /// The final number covers only fully expanded levels.
    pub generated: u64,
    /// The number of states on the longest shortest path so far, including the initial state.
    pub depth: u32,
    /// The number of states that are still to be expanded. The final number includes all of a partly expanded level.
    pub frontier: u64,
    /// The peak memory use, in bytes.
    pub bytes: u64,
    /// An estimate of the total number of distinct states, once enough levels are known.
    pub expected: Option<u64>,
}

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome<A = Action> {
    /// The verdict on the property.
    pub verdict: Verdict<A>,
    /// The final statistics.
    pub progress: Progress,
    /// The shortest run found that ends in a terminal state with nothing chosen. It violates no invariant, but no
    /// learner will ever learn a value.
    pub stuck: Option<Vec<A>>,
}

/// The conclusion of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict<A = Action> {
    /// The property holds in every reachable state.
    Holds,
    /// An invariant is violated.
    Violated {
        /// The violated invariant.
        invariant: Invariant,
        /// A shortest counterexample, as the steps from the initial state.
        trace: Vec<A>,
    },
    /// The target of the search, such as [`Model::wanted`](super::Model::wanted), is reachable. The target can also be
    /// a counterexample: to liveness, to a single property of Multi-Paxos, or to a property of leases.
    Found {
        /// A shortest sequence of steps from the initial state to the target.
        trace: Vec<A>,
    },
    /// A limit was reached first. The property holds in all states found.
    Incomplete(Stop),
}

/// The reason why a search stopped before it had visited all states.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    /// It reached [`Limits::states`].
    States,
    /// It reached [`Limits::bytes`], or an allocation failed.
    Memory,
    /// The user stopped it.
    Asked,
}

impl Stop {
    /// Returns the command-line option of the limit that was reached, or `stopped`.
    pub fn name(self) -> &'static str {
        match self {
            Stop::States => "max-states",
            Stop::Memory => "max-memory",
            Stop::Asked => "stopped",
        }
    }
}

/// A search in progress, independent of the state encoding. It runs only during calls to [`Search::advance`].
pub trait Search<A = Action>: Send {
    /// Expands up to `states` states, and returns the verdict if the search has ended.
    fn advance(&mut self, states: usize) -> Option<Verdict<A>>;

    /// Returns the progress of the search.
    fn progress(&self) -> Progress;

    /// Returns the shortest run found that ends in a terminal state with nothing chosen. See [`Outcome::stuck`].
    fn stuck(&self) -> Option<Vec<A>>;

    /// Combines the verdict with the final statistics and the stuck run, if any.
    fn outcome(&self, verdict: Verdict<A>) -> Outcome<A> {
        Outcome {
            verdict,
            progress: self.progress(),
            stuck: self.stuck(),
        }
    }
}

/// The number of states that are expanded together, so that the hash table lookups of their successors overlap.
const BATCH: usize = 64;

/// The single-threaded breadth-first search.
pub(super) struct Bfs<S: Space> {
    space: S,
    limits: Limits,
    visited: Visited<S::Key>,
    /// All states, in the order in which they were found.
    states: ChunkedList<S::Key>,
    /// The index of each state's parent in `states`.
    parents: ChunkedList<u32>,
    /// The index of the next state to expand. The current level ends at the index `level_end`.
    next: usize,
    level_end: usize,
    depth: u32,
    generated: u64,
    /// The size of each level that is completely known.
    levels: Vec<u64>,
    /// The numbers of states and steps at the start of the current level.
    level: Level,
    /// The final statistics, if the search has ended before it visited all states.
    ended: Option<Progress>,
    /// The most bytes that were in use so far.
    peak: usize,
    /// The index of the first terminal state in which nothing is chosen.
    stuck: Option<usize>,
    /// The successors of the current batch, each with the index of its parent.
    successors: Vec<(S::Key, u32)>,
    /// For each of those successors, the slot of the hash table at which probing starts.
    slots: Vec<u32>,
}

/// The numbers of states and steps at the moment when a search starts to expand a level.
#[derive(Clone, Copy, Debug)]
pub(super) struct Level {
    /// The number of states in all earlier levels.
    pub(super) expanded: u64,
    /// The number of states in this and all earlier levels.
    pub(super) found: u64,
    /// The value of [`Progress::generated`].
    pub(super) generated: u64,
}

impl Level {
    /// The first level: the initial state.
    pub(super) const FIRST: Self = Self {
        expanded: 0,
        found: 1,
        generated: 1,
    };

    /// Returns the final progress of a search that ends with `verdict` while it expands this level.
    pub(super) fn end<A>(self, verdict: &Verdict<A>, now: Progress) -> Progress {
        let distinct = match verdict {
            Verdict::Holds => return now,
            Verdict::Violated { .. } | Verdict::Found { .. } => self.found,
            Verdict::Incomplete(_) => now.distinct,
        };
        Progress {
            distinct,
            generated: self.generated,
            frontier: distinct - self.expanded,
            // The estimate is of interest only if a limit cut the search short.
            expected: now
                .expected
                .filter(|_| matches!(verdict, Verdict::Incomplete(_))),
            ..now
        }
    }
}

/// Estimates the total number of states from the sizes of the known levels.
pub(super) fn expected(levels: &[u64]) -> Option<u64> {
    let found: u64 = levels.iter().sum();
    estimate::remaining_states(levels).map(|rest| found + rest)
}

/// A step that violates the property, or leads to a state that violates it or is the target of the search.
pub(super) struct Violation<K> {
    /// The violated invariant, or `None` if `state` is the target.
    pub(super) invariant: Option<Invariant>,
    pub(super) parent: usize,
    pub(super) state: K,
}

impl<S: Space> Bfs<S> {
    pub(super) fn new(space: S, limits: Limits) -> Self {
        let mut search = Self {
            space,
            limits,
            visited: Visited::new(),
            states: ChunkedList::new(),
            parents: ChunkedList::new(),
            next: 0,
            level_end: 1,
            depth: 1,
            generated: 1,
            levels: vec![1],
            level: Level::FIRST,
            ended: None,
            peak: 0,
            stuck: None,
            successors: Vec::new(),
            slots: Vec::new(),
        };
        // The initial state is not inserted in the table: it is packed as zero, which marks an empty slot, and no step
        // leads back to it.
        search.states.push(S::Key::default());
        search.parents.push(0);
        search
    }

    fn bytes(&self) -> usize {
        let lists = self.states.bytes() + self.parents.bytes();
        let batch = self.successors.capacity() * size_of::<(S::Key, u32)>();
        lists + self.visited.bytes() + batch + self.slots.capacity() * size_of::<u32>()
    }

    /// Expands the states from `self.next` to `end`, which are in one level. Returns the verdict as an error if the
    /// search ends.
    fn batch(&mut self, end: usize) -> Result<(), Verdict<S::Action>> {
        let mut violation = self.generate(end);
        let more = self.successors.len();
        // Check the memory before storing anything, as if all successors were new, so that the limit never cuts a batch
        // in half.
        let growth = self.states.growth(more) + self.parents.growth(more);
        let others = self.bytes() - self.visited.bytes() + growth;
        let room = self.limits.memory().saturating_sub(others);
        let fits = room >= self.visited.bytes()
            && self.visited.reserve(self.successors.len(), room).is_ok();
        let stop = if fits {
            self.peak = self.peak.max(self.bytes());
            self.prefetch();
            self.store_new_states(&mut violation)
        } else {
            Some(Stop::Memory)
        };
        // Report a violation in preference to a limit that was reached in the same batch, because the counterexample is
        // valid either way.
        match (violation, stop) {
            (Some(violation), _) => Err(self.explain(&violation)),
            (None, Some(stop)) => Err(Verdict::Incomplete(stop)),
            (None, None) => Ok(()),
        }
    }

    /// Stores the new states among `self.successors`, until a limit is reached. Records the first that violates the
    /// property, unless `violation` is already set.
    fn store_new_states(&mut self, violation: &mut Option<Violation<S::Key>>) -> Option<Stop> {
        for (&(state, parent), &slot) in self.successors.iter().zip(&self.slots) {
            // Skip a state that was seen before. The search is breadth-first, so that state already has a shortest
            // path.
            if !self.visited.insert(state, slot as usize) {
                continue;
            }
            if self.states.len() as u64 >= self.limits.states {
                return Some(Stop::States);
            }
            if !self.states.push(state) || !self.parents.push(parent) {
                return Some(Stop::Memory);
            }
            if violation.is_none() {
                *violation = Violation::in_state(&self.space, parent as usize, state);
            }
        }
        None
    }

    /// Fills `self.successors`, and returns the first step that itself violates the property.
    fn generate(&mut self, end: usize) -> Option<Violation<S::Key>> {
        let Self {
            space,
            successors,
            stuck,
            ..
        } = self;
        successors.clear();
        let symmetric = space.is_symmetric();
        let mut violation = None;
        for index in self.next..end {
            let state = self.states.get(index);
            let mut is_terminal = true;
            space.steps(state, |action, next, broken| {
                is_terminal = is_terminal && space.is_optional(&action);
                let next = if symmetric {
                    space.canonical(next)
                } else {
                    next
                };
                // All violations in this level have equally many steps, so keep the first.
                if !broken.is_empty() && violation.is_none() {
                    violation = Violation::of(broken, index, next);
                }
                successors.push((next, index as u32));
            });
            // States are expanded level by level, so the first stuck state is a nearest one.
            if is_terminal && stuck.is_none() && !space.has_chosen_value(state) {
                *stuck = Some(index);
            }
        }
        self.next = end;
        self.generated += successors.len() as u64;
        violation
    }

    /// Prefetches the hash table slots of all successors.
    fn prefetch(&mut self) {
        let states = self.successors.iter().map(|&(state, _)| state);
        self.visited.prefetch(states, &mut self.slots);
    }

    /// Starts the next level. Returns `false` if it is empty.
    fn next_level(&mut self) -> bool {
        // The last level produced no new state, so all reachable states are known.
        if self.level_end == self.states.len() {
            return false;
        }
        self.level = Level {
            expanded: self.level_end as u64,
            found: self.states.len() as u64,
            generated: self.generated,
        };
        self.levels
            .push((self.states.len() - self.level_end) as u64);
        self.level_end = self.states.len();
        self.depth += 1;
        // If all paths to a state are equally long, no state can recur in a later level, so the hash table can forget
        // the states found so far.
        if self.space.is_graded() {
            self.visited.clear();
        }
        true
    }

    /// Returns a verdict with the steps to a stuck state, if that is the target of the search and one was found.
    fn stuck_verdict(&self) -> Option<Verdict<S::Action>> {
        let index = self.stuck.filter(|_| self.space.wants_terminal_state())?;
        let trace = actions_along(&self.space, self.path_to(index), &|_, _| true);
        Some(Verdict::Found { trace })
    }

    /// Returns the verdict for a violation, with the steps that lead to it.
    fn explain(&self, violation: &Violation<S::Key>) -> Verdict<S::Action> {
        let mut path = vec![violation.state];
        path.extend(self.path_to(violation.parent));
        verdict_for_path(&self.space, path, violation.invariant)
    }

    /// Returns the path to the state at `index` in reverse order, without the initial state.
    fn path_to(&self, mut index: usize) -> Vec<S::Key> {
        let mut path = Vec::new();
        while index != 0 {
            // Only states and parents are stored. `actions_along` reconstructs the actions once, at the end.
            path.push(self.states.get(index));
            index = self.parents.get(index) as usize;
        }
        path
    }
}

/// Returns the verdict for a reversed path that ends in a violation of `invariant`, or in the target state if that is
/// `None`.
pub(super) fn verdict_for_path<S: Space>(
    space: &S,
    path: Vec<S::Key>,
    invariant: Option<Invariant>,
) -> Verdict<S::Action> {
    let Some(invariant) = invariant else {
        let trace = actions_along(space, path, &|next, _| space.is_wanted(next));
        return Verdict::Found { trace };
    };
    let trace = actions_along(space, path, &|next, broken| {
        broken.union(space.broken(next)).contains(invariant)
    });
    Verdict::Violated { invariant, trace }
}

/// Reconstructs the actions along a reversed path. Several steps may lead to the final state, so the first one that
/// `is_last` accepts is taken. `is_last` gets the step's resulting state and the invariants that the step violates.
#[cold]
#[inline(never)]
pub(super) fn actions_along<S: Space>(
    space: &S,
    mut path: Vec<S::Key>,
    // This is `dyn` so that all callers share one copy of the space's step function, which is large.
    is_last: &dyn Fn(S::Key, InvariantSet) -> bool,
) -> Vec<S::Action> {
    // With symmetry reduction, consecutive canonical states need not be connected by a step. So follow a real run, and
    // compare the canonical forms of its states.
    let mut state = S::Key::default();
    let mut trace = Vec::with_capacity(path.len());
    while let Some(wanted) = path.pop() {
        let mut found = None;
        space.steps(state, |action, next, broken| {
            let is_wanted = space.canonical(next) == wanted;
            if found.is_none() && is_wanted && (!path.is_empty() || is_last(next, broken)) {
                found = Some((action, next));
            }
        });
        let Some((action, next)) = found else { break };
        trace.push(action);
        state = next;
    }
    trace
}

impl<K> Violation<K> {
    pub(super) fn of(broken: InvariantSet, parent: usize, state: K) -> Option<Self> {
        // If a step violates several invariants, report the first in their declared order.
        let invariant = Some(broken.iter().next()?);
        Some(Self {
            invariant,
            parent,
            state,
        })
    }

    /// Returns a violation if a new state violates the property or is the target of the search.
    #[inline(always)]
    pub(super) fn in_state<S: Space<Key = K>>(space: &S, parent: usize, state: K) -> Option<Self>
    where
        K: Key,
    {
        let broken = space.broken(state);
        if broken.is_empty() && !space.is_wanted(state) {
            return None;
        }
        Some(Self {
            invariant: broken.iter().next(),
            parent,
            state,
        })
    }
}

impl<S: Space + Send> Search<S::Action> for Bfs<S> {
    fn advance(&mut self, states: usize) -> Option<Verdict<S::Action>> {
        let mut left = states;
        // The initial state is never generated as a successor, so it is tested here.
        if self.next == 0 && self.space.is_wanted(S::Key::default()) {
            let trace = Vec::new();
            return Some(Verdict::Found { trace });
        }
        while left > 0 {
            if self.next == self.level_end {
                if let Some(verdict) = self.stuck_verdict() {
                    self.ended = Some(self.level.end(&verdict, self.progress()));
                    return Some(verdict);
                }
                if !self.next_level() {
                    return Some(Verdict::Holds);
                }
            }
            let end = (self.next + BATCH.min(left)).min(self.level_end);
            left -= end - self.next;
            if let Err(verdict) = self.batch(end) {
                // The violating state is one level deeper than the state that was expanded.
                if let Verdict::Violated { .. } | Verdict::Found { .. } = verdict {
                    self.depth += 1;
                }
                self.ended = Some(self.level.end(&verdict, self.progress()));
                return Some(verdict);
            }
        }
        None
    }

    fn progress(&self) -> Progress {
        if let Some(ended) = self.ended {
            return ended;
        }
        Progress {
            distinct: self.states.len() as u64,
            generated: self.generated,
            depth: self.depth,
            frontier: (self.states.len() - self.next) as u64,
            bytes: self.peak.max(self.bytes()) as u64,
            expected: expected(&self.levels),
        }
    }

    fn stuck(&self) -> Option<Vec<S::Action>> {
        let path = self.path_to(self.stuck?);
        Some(actions_along(&self.space, path, &|_, _| true))
    }
}
