//! The coordinator of a parallel search whose workers share no memory, such as Web Workers in a browser.
//!
//! Each worker (a [`Part`](super::Part)) owns the states whose hash maps to it. The coordinator (a [`Lead`]) stores no
//! states and does no I/O. The caller carries all messages, as bytes in the format of `wire`, in rounds:
//!
//! 1. [`Lead::next`] turns the workers' last replies into one order for all workers.
//! 2. Each worker inserts the successors that were found for it in the previous round, and then expands (generates the
//!    successors of) some of its own states.
//! 3. Each worker returns its status for the coordinator, and one batch of successors for each worker.
//!
//! The coordinator starts the next level of the breadth-first search (the states at the next distance from the initial
//! state) only when no worker has a state of the current level left, so counterexamples are as short as with one
//! thread. Successors arrive one round after they are generated. A violation in an inserted state therefore belongs to
//! the previous round, and takes precedence over a violation by a step of this round.
//!
//! The search ends when a new level is empty, a worker reports a violation, or a limit is reached.
//!
//! The states on the path to a violation are spread over the workers. A state's *number* identifies its owner and its
//! index there, and the owner stores the number of its parent. The coordinator asks for one state per round until it
//! reaches the initial state, which has number 0, and then reconstructs the steps between them.
//!
//! A step is *optional* if it is a fault, or if its process is allowed to stop. A state is *terminal* if it has only
//! optional steps, so that a run may end there. It is *stuck* if nothing is chosen in it.

use crate::protocol::Invariant;

use super::action::Action;
use super::search::{
    Level, Limits, Outcome, Progress, Stop, Verdict, actions_along, expected, verdict_for_path,
};
use super::space::Space;
use super::wire::{Order, Status, take, take_key};

/// The coordinator of a search that is split among several workers, each a [`Part`](super::Part).
pub trait Lead<A = Action> {
    /// Takes the workers' replies to the last order (none on the first call), and returns the next order for all
    /// workers. Usually that is to expand up to `states` states each. Returns `None` once there is an outcome.
    fn next(&mut self, answers: &[Vec<u8>], states: u32) -> Option<Vec<u8>>;

    /// Returns the progress of the search.
    fn progress(&self) -> Progress;

    /// Returns the outcome, once the search has ended.
    fn outcome(&self) -> Option<Outcome<A>>;
}

pub(super) struct Coordinator<S: Space> {
    space: S,
    limits: Limits,
    parts: usize,
    depth: u32,
    /// The size of each level that is completely known.
    levels: Vec<u64>,
    /// The counts of states and steps at the start of the current level.
    level: Level,
    /// Whether the last order told the workers to start a new level.
    began: bool,
    /// The number of distinct states so far.
    found: u64,
    /// The number of states that are not yet expanded.
    left: u64,
    /// The number of states in the current level that are not yet expanded.
    waiting: u64,
    generated: u64,
    /// The most bytes that the workers have used together.
    peak: u64,
    /// The number of the first terminal state found in which nothing is chosen.
    stuck: Option<u64>,
    /// The paths that are still being fetched from the workers. The last one is fetched first.
    pending_paths: Vec<PendingPath<S::Key>>,
    /// The final statistics, if the search has ended before it visited all states.
    ended: Option<Progress>,
    verdict: Option<Verdict<S::Action>>,
    /// The steps that lead to the state `stuck`, once they are fetched.
    to_stuck: Option<Vec<S::Action>>,
}

/// A path from the initial state, which is fetched from the workers backward.
struct PendingPath<K> {
    /// The number of the next state to fetch. The path is complete at 0, the initial state.
    number: u64,
    /// The states fetched so far, from the end of the path backward.
    path: Vec<K>,
    to: PathEnd,
}

/// The kind of state at which a path ends.
enum PathEnd {
    /// A state that violates this invariant. With `None`, a state that the search was asked to find.
    Violation(Option<Invariant>),
    /// A terminal state in which nothing is chosen, when that is the target of the search.
    Terminal,
    /// A terminal state in which nothing is chosen, when that is not the target. It is reported in [`Outcome::stuck`].
    Stuck,
}

impl<S: Space> Coordinator<S> {
    pub(super) fn new(space: S, limits: Limits, parts: usize) -> Self {
        Self {
            space,
            limits,
            parts,
            depth: 1,
            levels: vec![1],
            level: Level::FIRST,
            began: false,
            found: 1,
            left: 1,
            waiting: 1,
            generated: 1,
            peak: 0,
            stuck: None,
            pending_paths: Vec::new(),
            ended: None,
            verdict: None,
            to_stuck: None,
        }
    }

    /// Adds up the workers' statuses after a round, and ends the search if they decide the verdict.
    fn handle_statuses(&mut self, statuses: &[Status<S::Key>]) {
        // The states that were just inserted were generated in the previous round, so look for a violation in them
        // before looking at this round's steps.
        self.found = statuses.iter().map(|status| status.found).sum();
        if self.fetch_violation(statuses, true) {
            return;
        }
        if statuses.iter().any(|status| status.full) {
            return self.end(Verdict::Incomplete(Stop::Memory));
        }
        if self.found > self.limits.states {
            return self.end(Verdict::Incomplete(Stop::States));
        }
        if self.began && !self.record_level() {
            return self.end(Verdict::Holds);
        }
        let sum = |each: fn(&Status<S::Key>) -> u64| statuses.iter().map(each).sum::<u64>();
        self.left = sum(|status| status.left);
        self.waiting = sum(|status| status.waiting);
        self.generated = 1 + sum(|status| status.generated);
        self.peak = self.peak.max(sum(|status| status.bytes));
        // Levels are searched in order, so the first stuck state to be reported is a nearest one.
        let stuck = || statuses.iter().filter_map(|status| status.stuck).min();
        self.stuck = self.stuck.or_else(stuck);
        if !self.fetch_violation(statuses, false)
            && self.waiting == 0
            && self.space.wants_terminal_state()
            && let Some(number) = self.stuck
        {
            self.fetch_path(number, Vec::new(), PathEnd::Terminal);
        }
    }

    /// Records the level that the workers have started. Returns `false` if it is empty.
    fn record_level(&mut self) -> bool {
        let before = self.levels.iter().sum::<u64>();
        if self.found == before {
            return false;
        }
        self.depth += 1;
        self.levels.push(self.found - before);
        self.level = Level {
            expanded: self.level.found,
            found: self.found,
            generated: self.generated,
        };
        true
    }

    /// If a worker reports a violation, starts fetching the path to it and returns `true`. `in_received` selects
    /// violations in inserted states rather than by this round's steps. Of several violations, the one whose key (its
    /// state, encoded as an integer) is the lowest is taken, so that the order of the workers does not matter.
    fn fetch_violation(&mut self, statuses: &[Status<S::Key>], in_received: bool) -> bool {
        let statuses = statuses
            .iter()
            .filter(|status| status.in_received == in_received);
        let violations = statuses.filter_map(|status| status.violation.as_ref());
        let Some(violation) = violations.min_by_key(|violation| violation.state) else {
            return false;
        };
        self.depth += 1;
        let path_end = PathEnd::Violation(violation.invariant);
        self.fetch_path(violation.parent as u64, vec![violation.state], path_end);
        true
    }

    fn fetch_path(&mut self, number: u64, path: Vec<S::Key>, to: PathEnd) {
        self.pending_paths.push(PendingPath { number, path, to });
    }

    fn end(&mut self, verdict: Verdict<S::Action>) {
        if !matches!(verdict, Verdict::Holds) {
            self.ended = Some(self.level.end(&verdict, self.progress()));
        }
        self.verdict = Some(verdict);
        if let Some(number) = self.stuck {
            self.fetch_path(number, Vec::new(), PathEnd::Stuck);
        }
    }

    /// Extends the current path by the state that its owner has sent.
    fn extend_path(&mut self, answers: &[Vec<u8>]) {
        let Some(pending) = self.pending_paths.last_mut() else {
            return;
        };
        let mut reply = answers[pending.number as usize % self.parts].as_slice();
        pending.number = take(&mut reply);
        pending.path.push(take_key(&mut reply));
    }

    /// Turns each path that has reached the initial state into a list of steps, and stores it in the verdict or in
    /// `to_stuck`.
    fn finish_paths(&mut self) {
        while let Some(pending) = self.pending_paths.pop_if(|pending| pending.number == 0) {
            let PendingPath { path, to, .. } = pending;
            match to {
                PathEnd::Violation(invariant) => {
                    self.end(verdict_for_path(&self.space, path, invariant))
                }
                PathEnd::Terminal => {
                    // Only the final state matters, so accept any last step that leads to it.
                    let trace = actions_along(&self.space, path, &|_, _| true);
                    self.end(Verdict::Found { trace });
                }
                PathEnd::Stuck => {
                    self.to_stuck = Some(actions_along(&self.space, path, &|_, _| true))
                }
            }
        }
    }
}

impl<S: Space> Lead<S::Action> for Coordinator<S> {
    fn next(&mut self, answers: &[Vec<u8>], states: u32) -> Option<Vec<u8>> {
        if !self.pending_paths.is_empty() {
            self.extend_path(answers);
        } else if !answers.is_empty() {
            let statuses: Vec<_> = answers.iter().map(|bytes| Status::read(bytes)).collect();
            self.handle_statuses(&statuses);
        } else if self.space.is_wanted(S::Key::default()) {
            // The initial state is never generated as a successor, so it is tested here.
            self.verdict = Some(Verdict::Found { trace: Vec::new() });
        }
        self.finish_paths();
        if let Some(pending) = self.pending_paths.last() {
            return Some(
                Order::Fetch {
                    number: pending.number,
                }
                .write(),
            );
        }
        if self.verdict.is_some() {
            return None;
        }
        self.began = self.waiting == 0;
        let order = Order::Expand {
            next_level: self.began,
            states: states.into(),
        };
        Some(order.write())
    }

    fn progress(&self) -> Progress {
        self.ended.unwrap_or_else(|| Progress {
            distinct: self.found.min(self.limits.states),
            generated: self.generated,
            depth: self.depth,
            frontier: self.left,
            bytes: self.peak,
            expected: expected(&self.levels),
        })
    }

    fn outcome(&self) -> Option<Outcome<S::Action>> {
        Some(Outcome {
            verdict: self.verdict.clone()?,
            progress: self.progress(),
            stuck: self.to_stuck.clone(),
        })
    }
}
