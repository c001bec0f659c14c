//! The breadth-first search on several native threads.
//!
//! Threads that shared one hash table would contend for it. Instead, each thread owns a *shard*: the states whose hash
//! maps to it, with their own table and parents. The search runs in rounds of three phases:
//!
//! 1. Each thread *expands* some of its states in the current level: it generates their successors, and sorts those
//!    into one list per owner.
//! 2. The calling thread hands each list to its owner.
//! 3. Each thread inserts the successors that it received, and checks the property in the new ones.
//!
//! Scoped threads are started for phases 1 and 3 and joined after each, so nothing is locked. Small rounds run on the
//! calling thread.
//!
//! A *level* is the set of states at one distance from the initial state. No shard starts the next level until all have
//! finished the current one. So the search finds the same states as a single thread, and equally short counterexamples.
//! A parent is stored as a number that encodes its shard and its index, so a counterexample can cross shards.
//!
//! Browsers run the same shards in workers, without shared memory: see `lead`.

use std::mem::take;
use std::thread::scope;

use super::search::{
    Level, Limits, Progress, Search, Stop, Verdict, Violation, expected, explained, name_steps,
};
use super::share::Share;
use super::space::Space;

/// The largest number of states that a thread expands in one round.
const ROUND: usize = 8_192;
/// With fewer states than this to expand, starting threads costs more than it saves.
const ALONE: usize = 2_048;

/// The fewest bytes with which a thread is useful. A lower memory limit means fewer threads.
const SHARE: usize = 256 << 10;

pub(super) struct Threads<S: Space> {
    space: S,
    limits: Limits,
    shares: Vec<Share<S::Key>>,
    depth: u32,
    /// The size of each level that is completely known.
    levels: Vec<u64>,
    /// The counts at the start of the current level.
    level: Level,
    ended: Option<Progress>,
    peak: usize,
}

impl<S: Space> Threads<S> {
    pub(super) fn new(space: S, limits: Limits, threads: usize) -> Self {
        let threads = threads.min(limits.memory() / SHARE).max(1);
        Self {
            space,
            limits,
            shares: (0..threads).map(|me| Share::new(me, threads)).collect(),
            depth: 1,
            levels: vec![1],
            level: Level::FIRST,
            ended: None,
            peak: 0,
        }
    }

    fn found(&self) -> u64 {
        let found = self.shares.iter().map(|share| share.states.len() as u64);
        found.sum()
    }

    /// Returns the number of generated steps, plus one for the initial state.
    fn generated(&self) -> u64 {
        let generated = self.shares.iter().map(|share| share.generated);
        1 + generated.sum::<u64>()
    }

    fn bytes(&self) -> usize {
        self.shares.iter().map(Share::bytes).sum()
    }

    /// Runs one round of about `most` states at most, and returns how many states it expanded.
    fn round(&mut self, most: usize) -> usize {
        let Self { space, shares, .. } = self;
        let (space, count) = (&*space, shares.len());
        // The first levels are so small that starting threads would take longer than expanding them.
        let waiting: usize = shares.iter().map(Share::waiting).sum();
        let alone = waiting < ALONE;
        let most = (most / count).clamp(1, ROUND);
        // Hashing spreads the states evenly, so each shard gets an equal share of the memory.
        let limit = self.limits.memory() / count;
        if alone {
            for (me, share) in shares.iter_mut().enumerate() {
                share.expand(space, me, most, limit);
            }
        } else {
            scope(|scope| {
                for (me, share) in shares.iter_mut().enumerate() {
                    scope.spawn(move || share.expand(space, me, most, limit));
                }
            });
        }
        // Hand each outgoing list to its owner, and reuse the owner's old incoming list as the next outgoing one.
        for from in 0..count {
            for to in 0..count {
                let place = count - 1 - from;
                let mut spare = take(&mut shares[to].received[place]);
                spare.clear();
                let found = std::mem::replace(&mut shares[from].sent[to], spare);
                shares[to].received[place] = found;
            }
        }
        if alone {
            for share in shares.iter_mut() {
                share.absorb(space, limit);
            }
        } else {
            scope(|scope| {
                for share in shares.iter_mut() {
                    scope.spawn(move || share.absorb(space, limit));
                }
            });
        }
        let left: usize = self.shares.iter().map(Share::waiting).sum();
        self.peak = self.peak.max(self.bytes());
        waiting - left
    }

    fn next_level(&mut self) -> bool {
        let graded = self.space.is_graded();
        let found = self.found();
        let level = Level {
            expanded: self.level.found,
            found,
            generated: self.generated(),
        };
        let mut any = false;
        for share in &mut self.shares {
            any |= share.next_level(graded);
        }
        if any {
            self.depth += 1;
            self.levels.push(found - self.levels.iter().sum::<u64>());
            self.level = level;
        }
        any
    }

    /// Returns the verdict if the last round found a violation or reached a limit.
    fn verdict(&mut self) -> Option<Verdict<S::Action>> {
        let found = self
            .shares
            .iter_mut()
            .filter_map(|share| share.violation.take());
        // All these counterexamples are equally long. Take the lowest key, so that the order of the shards does not
        // matter.
        if let Some(violation) = found.min_by_key(|violation| violation.state) {
            self.depth += 1;
            return Some(self.explain(&violation));
        }
        if self.shares.iter().any(|share| share.full) {
            return Some(Verdict::Incomplete(Stop::Memory));
        }
        // The limit is checked only between rounds, so the result does not depend on which thread was faster.
        let full = self.found() > self.limits.states;
        full.then_some(Verdict::Incomplete(Stop::States))
    }

    fn explain(&self, violation: &Violation<S::Key>) -> Verdict<S::Action> {
        let mut path = vec![violation.state];
        path.extend(self.path_to(violation.parent));
        explained(&self.space, path, violation.invariant)
    }

    /// Returns the path to the state with this number in reverse order, without the initial state.
    fn path_to(&self, mut number: usize) -> Vec<S::Key> {
        let count = self.shares.len();
        let mut path = Vec::new();
        while number != 0 {
            let (share, index) = (&self.shares[number % count], number / count);
            // A number encodes a shard and an index, so a path may cross shards.
            path.push(share.states.get(index));
            number = share.parents.get(index) as usize;
        }
        path
    }
}

impl<S: Space + Send> Search<S::Action> for Threads<S> {
    fn advance(&mut self, states: usize) -> Option<Verdict<S::Action>> {
        let mut left = states;
        if self.depth == 1 && self.space.is_wanted(S::Key::default()) {
            let trace = Vec::new();
            return Some(Verdict::Found { trace });
        }
        while left > 0 {
            let waiting: usize = self.shares.iter().map(Share::waiting).sum();
            if waiting == 0 {
                if self.space.wants_rest()
                    && let Some(trace) = self.stuck()
                {
                    let rest = Verdict::Found { trace };
                    self.ended = Some(self.level.end(&rest, self.progress()));
                    return Some(rest);
                }
                if !self.next_level() {
                    return Some(Verdict::Holds);
                }
            }
            left = left.saturating_sub(self.round(left).max(1));
            if let Some(verdict) = self.verdict() {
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
        let waiting = self
            .shares
            .iter()
            .map(|share| share.states.len() - share.next);
        Progress {
            distinct: self.found().min(self.limits.states),
            generated: self.generated(),
            depth: self.depth,
            frontier: waiting.sum::<usize>() as u64,
            bytes: self.peak.max(self.bytes()) as u64,
            expected: expected(&self.levels),
        }
    }

    fn stuck(&self) -> Option<Vec<S::Action>> {
        // Each shard knows its own first stuck state, and the nearest of all is among those.
        let firsts = self.shares.iter().filter_map(|share| share.stuck);
        let paths = firsts.map(|first| self.path_to(first as usize));
        let path = paths.min_by_key(|path| (path.len(), path.first().copied()))?;
        Some(name_steps(&self.space, path, &|_, _| true))
    }
}
