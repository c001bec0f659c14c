//! The search on several threads.
//!
//! Each thread owns a share of the states, chosen by their hash: table, list and parents. In a
//! round every thread expands some of its states and sorts the successors by their owners; then
//! every thread takes in what is its own. Nothing is shared and nothing is locked. Levels are
//! finished together, so a violation found is one of the fewest steps, as with one thread.

use std::mem::take;
use std::thread::scope;

use super::search::{
    Level, Limits, Progress, Search, Stop, Verdict, Violation, expected, explained, name_steps,
};
use super::share::Share;
use super::space::Space;

/// States that a thread expands in a round.
const ROUND: usize = 8_192;
/// With fewer to expand than this, threads cost more than they bring.
const ALONE: usize = 2_048;

/// What a thread needs to be of use; with less memory there are fewer threads.
const SHARE: usize = 256 << 10;

pub(super) struct Threads<S: Space> {
    space: S,
    limits: Limits,
    shares: Vec<Share<S::Key>>,
    depth: u32,
    /// How many states each level has that is known whole.
    levels: Vec<u64>,
    /// Where the level begins.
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

    /// The initial state, and every step.
    fn generated(&self) -> u64 {
        let generated = self.shares.iter().map(|share| share.generated);
        1 + generated.sum::<u64>()
    }

    fn bytes(&self) -> usize {
        self.shares.iter().map(Share::bytes).sum()
    }

    /// One round; how many states it expanded.
    fn round(&mut self, most: usize) -> usize {
        let Self { space, shares, .. } = self;
        let (space, count) = (&*space, shares.len());
        // The first levels have a handful of states; starting threads would take longer than they do.
        let waiting: usize = shares.iter().map(Share::waiting).sum();
        let alone = waiting < ALONE;
        let most = (most / count).clamp(1, ROUND);
        // Hashes spread the states evenly, and so the memory that they need.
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
        // What was received is used up, so its lists take what is found next.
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

    /// What the last round brought, if it was the last one.
    fn verdict(&mut self) -> Option<Verdict<S::Action>> {
        let found = self
            .shares
            .iter_mut()
            .filter_map(|share| share.violation.take());
        // All of them are equally long. The lowest key, so that the same is found with any number of
        // threads.
        if let Some(violation) = found.min_by_key(|violation| violation.state) {
            self.depth += 1;
            return Some(self.explain(&violation));
        }
        if self.shares.iter().any(|share| share.full) {
            return Some(Verdict::Incomplete(Stop::Memory));
        }
        // Asked after the round: what is found within it does not depend on which thread was quicker.
        let full = self.found() > self.limits.states;
        full.then_some(Verdict::Incomplete(Stop::States))
    }

    fn explain(&self, violation: &Violation<S::Key>) -> Verdict<S::Action> {
        let mut path = vec![violation.state];
        path.extend(self.path_to(violation.parent));
        explained(&self.space, path, violation.invariant)
    }

    /// The states on the way to this one, the last first and the initial one left out.
    fn path_to(&self, mut number: usize) -> Vec<S::Key> {
        let count = self.shares.len();
        let mut path = Vec::new();
        while number != 0 {
            let (share, index) = (&self.shares[number % count], number / count);
            // A number names the share and the place in it, so a path may lead through all shares.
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
        // Each share knows its first; the shortest way of all leads to one of them.
        let firsts = self.shares.iter().filter_map(|share| share.stuck);
        let paths = firsts.map(|first| self.path_to(first as usize));
        let path = paths.min_by_key(|path| (path.len(), path.first().copied()))?;
        Some(name_steps(&self.space, path, &|_, _| true))
    }
}
