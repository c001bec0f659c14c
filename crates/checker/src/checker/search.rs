//! Breadth-first search: level by level, so that the first violation has the fewest steps.

use crate::protocol::{Invariant, InvariantSet};

use super::action::Action;
use super::estimate;
use super::key::Key;
use super::space::Space;
use super::store::Store;
use super::visited::Visited;

/// When to give up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The most distinct states.
    pub states: u64,
    /// The most bytes for states, table and parents together.
    pub bytes: u64,
}

impl Limits {
    /// [`Limits::bytes`] as far as this machine can count: a page has less than 4 GiB.
    pub(super) fn memory(&self) -> usize {
        usize::try_from(self.bytes).unwrap_or(usize::MAX)
    }
}

/// As many states as can be numbered, and 4 GiB.
impl Default for Limits {
    fn default() -> Self {
        Self {
            states: u64::from(u32::MAX),
            bytes: 4 << 30,
        }
    }
}

/// How far a search is.
///
/// Once it has ended, the numbers are about whole levels, so that they do not depend on the order in
/// which the last one was gone through, nor on the number of threads: of a violation, what was found
/// before the level was begun whose steps lead to it; at a limit, what was found within it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// States found, each counted once.
    pub distinct: u64,
    /// The initial state, and every step that changes a state, whether it leads to a new one or
    /// not. Once it has ended, those of the levels that are whole.
    pub generated: u64,
    /// States on the longest shortest path so far, the initial one included.
    pub depth: u32,
    /// States that are still to be expanded. Once it has ended, a level that was not gone through
    /// to its end is counted whole.
    pub frontier: u64,
    /// The most bytes that were in use at once.
    pub bytes: u64,
    /// How many distinct states there will be in all, roughly, once the levels tell.
    pub expected: Option<u64>,
}

/// How a search ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome<A = Action> {
    /// What came out.
    pub verdict: Verdict<A>,
    /// How far it got.
    pub progress: Progress,
    /// The shortest way to a rest without a choice, if there is one: nothing is chosen, and whatever
    /// could happen has happened. It breaks no invariant, and nobody will ever learn a value.
    pub stuck: Option<Vec<A>>,
}

/// What a search found out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict<A = Action> {
    /// The property holds in every state that there is.
    Holds,
    /// It does not, and no shorter way leads to a state without it.
    Violated {
        /// What is broken.
        invariant: Invariant,
        /// The way there.
        trace: Vec<A>,
    },
    /// There is what was looked for ([`Model::wanted`](super::Model::wanted)), and no shorter way leads
    /// there.
    Found {
        /// The way there.
        trace: Vec<A>,
    },
    /// A limit was reached first. The property holds in all states found.
    Incomplete(Stop),
}

/// Why a search ended before its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    /// [`Limits::states`].
    States,
    /// [`Limits::bytes`], or the machine has no more.
    Memory,
    /// Somebody asked for it.
    Asked,
}

impl Stop {
    /// The name of the limit, which is also its option on the command line; nobody asks there.
    pub fn name(self) -> &'static str {
        match self {
            Stop::States => "max-states",
            Stop::Memory => "max-memory",
            Stop::Asked => "stopped",
        }
    }
}

/// A search of a model, whatever its states are. It does nothing by itself.
pub trait Search<A = Action>: Send {
    /// Expands so many states, or fewer if it ends; the verdict, once there is one.
    fn advance(&mut self, states: usize) -> Option<Verdict<A>>;

    /// How far it is.
    fn progress(&self) -> Progress;

    /// The shortest way to a rest without a choice, if one was found: see [`Outcome::stuck`].
    fn stuck(&self) -> Option<Vec<A>>;

    /// What there is to say once there is a verdict.
    fn outcome(&self, verdict: Verdict<A>) -> Outcome<A> {
        Outcome {
            verdict,
            progress: self.progress(),
            stuck: self.stuck(),
        }
    }
}

/// States expanded together, so that their successors are looked up together.
const BATCH: usize = 64;

/// The search itself.
pub(super) struct Bfs<S: Space> {
    space: S,
    limits: Limits,
    visited: Visited<S::Key>,
    /// All states, in the order in which they were found.
    states: Store<S::Key>,
    /// From which each was found.
    parents: Store<u32>,
    /// The next state to expand, and where its level ends.
    next: usize,
    level_end: usize,
    depth: u32,
    generated: u64,
    /// How many states each level has that is known whole.
    levels: Vec<u64>,
    /// Where the level begins, and what was generated before it.
    level: Level,
    ended: Option<Progress>,
    peak: usize,
    /// The first state that has no step and no choice.
    stuck: Option<usize>,
    successors: Vec<(S::Key, u32)>,
    slots: Vec<u32>,
}

/// The beginning of a level.
#[derive(Clone, Copy, Debug)]
pub(super) struct Level {
    /// States that were expanded before, which are all of the levels above.
    pub(super) expanded: u64,
    /// And those that were found, which are all of this level, too.
    pub(super) found: u64,
    /// What was generated.
    pub(super) generated: u64,
}

impl Level {
    /// The first level: the initial state.
    pub(super) const FIRST: Self = Self {
        expanded: 0,
        found: 1,
        generated: 1,
    };

    /// How far a search is that ends like this in this level.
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
            // What was not gone through to its end would have had more.
            expected: now
                .expected
                .filter(|_| matches!(verdict, Verdict::Incomplete(_))),
            ..now
        }
    }
}

/// How many states there will be in all, roughly, where these levels are known.
pub(super) fn expected(levels: &[u64]) -> Option<u64> {
    let found: u64 = levels.iter().sum();
    estimate::rest(levels).map(|rest| found + rest)
}

/// A step into a state without the property, or into the one that is looked for.
pub(super) struct Violation<K> {
    /// What is broken, if something is.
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
            states: Store::new(),
            parents: Store::new(),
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
        // The initial state is not in the table: no step leads back to it.
        search.states.push(S::Key::default());
        search.parents.push(0);
        search
    }

    fn bytes(&self) -> usize {
        let lists = self.states.bytes() + self.parents.bytes();
        let batch = self.successors.capacity() * size_of::<(S::Key, u32)>();
        lists + self.visited.bytes() + batch + self.slots.capacity() * size_of::<u32>()
    }

    /// Expands the states from `self.next` to `end`, which are of one level.
    fn batch(&mut self, end: usize) -> Result<(), Verdict<S::Action>> {
        let mut violation = self.generate(end);
        let more = self.successors.len();
        // Memory is asked for before anything is kept, as if all successors were new: if it is not
        // there, nothing is half done.
        let growth = self.states.growth(more) + self.parents.growth(more);
        let others = self.bytes() - self.visited.bytes() + growth;
        let room = self.limits.memory().saturating_sub(others);
        let fits = room >= self.visited.bytes()
            && self.visited.reserve(self.successors.len(), room).is_ok();
        let stop = if fits {
            self.peak = self.peak.max(self.bytes());
            self.look_ahead();
            self.keep(&mut violation)
        } else {
            Some(Stop::Memory)
        };
        // What was found is true whether or not there is room for more.
        match (violation, stop) {
            (Some(violation), _) => Err(self.explain(&violation)),
            (None, Some(stop)) => Err(Verdict::Incomplete(stop)),
            (None, None) => Ok(()),
        }
    }

    /// Keeps those of `self.successors` that are new, until a limit is reached. The first that breaks
    /// the property is noted, unless a step did so before.
    fn keep(&mut self, violation: &mut Option<Violation<S::Key>>) -> Option<Stop> {
        for (&(state, parent), &slot) in self.successors.iter().zip(&self.slots) {
            // Seen before, and so reached by a way that is no longer: breadth first.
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

    /// Fills `self.successors`; the first step that breaks the property by itself.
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
            let mut rests = true;
            space.steps(state, |action, next, broken| {
                rests = rests && space.may_stop(&action);
                let next = if symmetric {
                    space.canonical(next)
                } else {
                    next
                };
                // The first is as good as any other of this level: none has fewer steps.
                if !broken.is_empty() && violation.is_none() {
                    violation = Violation::of(broken, index, next);
                }
                successors.push((next, index as u32));
            });
            // States come in the order of their levels: no shorter way leads to such a rest.
            if rests && stuck.is_none() && !space.has_choice(state) {
                *stuck = Some(index);
            }
        }
        self.next = end;
        self.generated += successors.len() as u64;
        violation
    }

    /// Brings the slots of all successors near.
    fn look_ahead(&mut self) {
        let states = self.successors.iter().map(|&(state, _)| state);
        self.visited.look_ahead(states, &mut self.slots);
    }

    /// Whether there is a next level.
    fn next_level(&mut self) -> bool {
        // The last level has brought nothing new, so there is nothing more that could be reached.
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
        // Where every way to a state is equally long, no later level can meet this one again.
        if self.space.is_graded() {
            self.visited.clear();
        }
        true
    }

    /// A rest in which nothing is chosen, if that is looked for and the last level has one.
    fn rest(&self) -> Option<Verdict<S::Action>> {
        let index = self.stuck.filter(|_| self.space.wants_rest())?;
        let trace = name_steps(&self.space, self.path_to(index), &|_, _| true);
        Some(Verdict::Found { trace })
    }

    /// The steps to a violation.
    fn explain(&self, violation: &Violation<S::Key>) -> Verdict<S::Action> {
        let mut path = vec![violation.state];
        path.extend(self.path_to(violation.parent));
        explained(&self.space, path, violation.invariant)
    }

    /// The states on the way to this one, the last first and the initial one left out.
    fn path_to(&self, mut index: usize) -> Vec<S::Key> {
        let mut path = Vec::new();
        while index != 0 {
            // Only states are kept, and from which each was found. What the steps were is found out
            // again at the end, once.
            path.push(self.states.get(index));
            index = self.parents.get(index) as usize;
        }
        path
    }
}

/// The verdict about a path whose last step, to the first state of the list, breaks this invariant, or
/// leads to what is looked for.
pub(super) fn explained<S: Space>(
    space: &S,
    path: Vec<S::Key>,
    invariant: Option<Invariant>,
) -> Verdict<S::Action> {
    let Some(invariant) = invariant else {
        let trace = name_steps(space, path, &|next, _| space.is_wanted(next));
        return Verdict::Found { trace };
    };
    let trace = name_steps(space, path, &|next, broken| {
        broken.union(space.broken(next)).contains(invariant)
    });
    Verdict::Violated { invariant, trace }
}

/// The steps along a path, whose last state is the first of the list, by their names. Of several last
/// steps the one that is meant is told by what it leads to and breaks.
#[cold]
#[inline(never)]
pub(super) fn name_steps<S: Space>(
    space: &S,
    mut path: Vec<S::Key>,
    // One function for all who ask: the steps of a space take much code.
    is_last: &dyn Fn(S::Key, InvariantSet) -> bool,
) -> Vec<S::Action> {
    // States that stand for others are not on one path: follow the steps of a real one.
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
        // If a step breaks several, the first of the list is named, whatever order they were found
        // in.
        let invariant = Some(broken.iter().next()?);
        Some(Self {
            invariant,
            parent,
            state,
        })
    }

    /// What there is to say of a state that was found from this one.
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
        // Nobody finds the initial state: it is there.
        if self.next == 0 && self.space.is_wanted(S::Key::default()) {
            let trace = Vec::new();
            return Some(Verdict::Found { trace });
        }
        while left > 0 {
            if self.next == self.level_end {
                if let Some(rest) = self.rest() {
                    self.ended = Some(self.level.end(&rest, self.progress()));
                    return Some(rest);
                }
                if !self.next_level() {
                    return Some(Verdict::Holds);
                }
            }
            let end = (self.next + BATCH.min(left)).min(self.level_end);
            left -= end - self.next;
            if let Err(verdict) = self.batch(end) {
                // The state without the property is one step below the level that was expanded.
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
        Some(name_steps(&self.space, path, &|_, _| true))
    }
}
