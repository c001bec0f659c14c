//! The baseline for the checker's benchmark: a plain breadth-first search of Paxos, with 128-bit states, the standard
//! hash map and a queue.
//!
//! Throughout, `a` is an acceptor, `b` a ballot and `v` a value, each counted from 0. A state has 7 bits for each
//! acceptor, and from bit 21 on the messages that have been sent.

use std::collections::{HashMap, VecDeque};

/// The size of the model. A state fits in 128 bits for up to 3 acceptors, 2 values and 4 ballots.
pub struct Plain {
    pub acceptors: u32,
    pub values: u32,
    pub ballots: u32,
}

impl Plain {
    /// Returns the number of reachable states.
    pub fn count(&self) -> usize {
        let mut parents = HashMap::from([(0_u128, 0_u128)]);
        let mut queue = VecDeque::from([0_u128]);
        let mut next = Vec::new();
        while let Some(state) = queue.pop_front() {
            self.steps(state, &mut next);
            for next in next.drain(..) {
                parents.entry(next).or_insert_with(|| {
                    queue.push_back(next);
                    state
                });
            }
        }
        parents.len()
    }

    /// Unpacks an acceptor's 7 bits: `maxBal` + 1, `maxVBal` + 1 and `maxVal`, as Lamport's specification calls them.
    fn acceptor(&self, state: u128, a: u32) -> (u32, u32, u32) {
        let bits = (state >> (7 * a)) as u32;
        (bits & 7, bits >> 3 & 7, bits >> 6 & 1)
    }

    fn with_acceptor(&self, state: u128, a: u32, (bal, vbal, val): (u32, u32, u32)) -> u128 {
        state & !(127 << (7 * a)) | u128::from(bal | vbal << 3 | val << 6) << (7 * a)
    }

    /// Returns the offset of the bit for a `Prepare` (1a).
    fn prepare(&self, b: u32) -> u32 {
        21 + b
    }

    /// Returns the offset of the 2 bits for an `Accept` (2a): its value + 1, or 0 if it has not been sent.
    fn accept(&self, b: u32) -> u32 {
        25 + 2 * b
    }

    /// Returns the offset of the 5 bits for a promise (1b): whether it was sent, then the reported vote's ballot + 1 in
    /// 3 bits, and its value.
    fn promise(&self, a: u32, b: u32) -> u32 {
        33 + 5 * (3 * b + a)
    }

    /// Returns the offset of the bit for a vote (2b).
    fn vote(&self, a: u32, b: u32) -> u32 {
        93 + 3 * b + a
    }

    /// Appends the successors of a state to `out`.
    fn steps(&self, state: u128, out: &mut Vec<u128>) {
        let has = |at: u32| state >> at & 1 != 0;
        let value = |b: u32| (state >> self.accept(b)) as u32 & 3;
        for b in 0..self.ballots {
            if !has(self.prepare(b)) {
                out.push(state | 1 << self.prepare(b));
            }
            for v in 0..self.values {
                if value(b) == 0 && self.may_propose(state, b, v) {
                    out.push(state | u128::from(v + 1) << self.accept(b));
                }
            }
            for a in 0..self.acceptors {
                let (bal, vbal, val) = self.acceptor(state, a);
                if has(self.prepare(b)) && b + 1 > bal {
                    let report = u128::from(1 | vbal << 1 | val << 4) << self.promise(a, b);
                    out.push(self.with_acceptor(state, a, (b + 1, vbal, val)) | report);
                }
                if value(b) != 0 && b + 1 >= bal && !has(self.vote(a, b)) {
                    let voted = self.with_acceptor(state, a, (b + 1, b + 1, value(b) - 1));
                    out.push(voted | 1 << self.vote(a, b));
                }
            }
        }
    }

    /// Returns whether some majority has promised ballot `b`, and either reports no vote or reports `v` in its highest
    /// vote.
    fn may_propose(&self, state: u128, b: u32, v: u32) -> bool {
        let sets = 1_u32..1 << self.acceptors;
        let majority = self.acceptors / 2 + 1;
        sets.filter(|set| set.count_ones() == majority).any(|set| {
            let members = (0..self.acceptors).filter(|a| set >> a & 1 != 0);
            let mut highest = (0, 0);
            for a in members {
                let report = (state >> self.promise(a, b)) as u32;
                if report & 1 == 0 {
                    return false;
                }
                highest = highest.max((report >> 1 & 7, report >> 4 & 1));
            }
            highest.0 == 0 || highest.1 == v
        })
    }
}
