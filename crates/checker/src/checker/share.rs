//! What one of several searchers does that have the states among them.

use std::mem::take;

use super::key::Key;
use super::search::Violation;
use super::space::Space;
use super::store::Store;
use super::visited::Visited;

/// A successor and the number of the state that it comes from.
pub(super) type Found<K> = (K, u32);

/// The states that one of several searchers owns, chosen by their hash: table, list and parents.
pub(super) struct Share<K> {
    visited: Visited<K>,
    pub(super) states: Store<K>,
    pub(super) parents: Store<u32>,
    pub(super) next: usize,
    pub(super) level_end: usize,
    /// Successors on their way to their owners, by owner.
    pub(super) sent: Vec<Vec<Found<K>>>,
    pub(super) received: Vec<Vec<Found<K>>>,
    slots: Vec<u32>,
    pub(super) generated: u64,
    pub(super) violation: Option<Violation<K>>,
    /// The first of its states that has no step and no choice.
    pub(super) stuck: Option<u32>,
    pub(super) full: bool,
}

/// Whose a state is. The table uses the high bits of the hash, so these are low ones.
fn owner<K: Key>(state: K, shares: usize) -> usize {
    (state.hash() >> 8) as u32 as usize % shares
}

/// A state's number says whose it is and which of its states.
fn number(index: usize, share: usize, shares: usize) -> Option<u32> {
    u32::try_from(index * shares + share).ok()
}

impl<K: Key> Share<K> {
    /// That of this searcher among so many.
    pub(super) fn new(me: usize, shares: usize) -> Self {
        let (mut states, mut parents) = (Store::new(), Store::new());
        if me == 0 {
            // The initial state is in no table: no step leads back to it.
            states.push(K::default());
            parents.push(0);
        }
        Self {
            visited: Visited::new(),
            next: 0,
            level_end: states.len(),
            states,
            parents,
            sent: vec![Vec::new(); shares],
            received: vec![Vec::new(); shares],
            slots: Vec::new(),
            generated: 0,
            violation: None,
            stuck: None,
            full: false,
        }
    }

    /// How many states of the level are still to be expanded.
    pub(super) fn waiting(&self) -> usize {
        self.level_end - self.next
    }

    pub(super) fn bytes(&self) -> usize {
        let lists = self.states.bytes() + self.parents.bytes() + self.slots.capacity() * 4;
        let found = self.sent.iter().chain(&self.received).map(Vec::capacity);
        lists + self.visited.bytes() + found.sum::<usize>() * size_of::<Found<K>>()
    }

    /// Begins the next level; whether there is anything new in it.
    pub(super) fn next_level(&mut self, graded: bool) -> bool {
        let any = self.level_end < self.states.len();
        self.level_end = self.states.len();
        if graded {
            self.visited.clear();
        }
        any
    }

    /// Expands up to `most` states, or fewer if their successors take too much of so many bytes.
    pub(super) fn expand<S: Space<Key = K>>(
        &mut self,
        space: &S,
        me: usize,
        most: usize,
        limit: usize,
    ) {
        // They are there twice, sent and received, in lists that may be twice as long as what is in
        // them: a quarter of all is for that.
        let fit = self.generated + (limit / size_of::<Found<K>>() / 16) as u64;
        let first = self.next;
        let shares = self.sent.len();
        let end = self.level_end.min(self.next + most);
        let symmetric = space.is_symmetric();
        for index in first..end {
            // At least one state, however little room there is: otherwise the search would never get
            // on.
            if self.generated >= fit && index > first {
                break;
            }
            let Some(parent) = number(index, me, shares) else {
                self.full = true;
                return;
            };
            let state = self.states.get(index);
            let mut rests = true;
            space.steps(state, |action, next, broken| {
                rests = rests && space.may_stop(&action);
                let next = if symmetric {
                    space.canonical(next)
                } else {
                    next
                };
                if !broken.is_empty() && self.violation.is_none() {
                    self.violation = Violation::of(broken, parent as usize, next);
                }
                self.generated += 1;
                self.sent[owner(next, shares)].push((next, parent));
            });
            if rests && self.stuck.is_none() && !space.has_choice(state) {
                self.stuck = Some(parent);
            }
            self.next = index + 1;
        }
    }

    /// Takes in what the others found, within so many bytes.
    pub(super) fn absorb<S: Space<Key = K>>(&mut self, space: &S, limit: usize) {
        let all = self.bytes();
        let received = take(&mut self.received);
        // What was received is out of the lists by now, and still in memory.
        let held = all - self.bytes();
        for batch in received.iter().flat_map(|found| found.chunks(512)) {
            let growth = self.states.growth(batch.len()) + self.parents.growth(batch.len());
            let others = self.bytes() - self.visited.bytes() + held + growth;
            let room = limit.saturating_sub(others);
            if room < self.visited.bytes() || self.visited.reserve(batch.len(), room).is_err() {
                self.full = true;
                break;
            }
            self.take_in(space, batch);
        }
        self.received = received;
    }

    fn take_in<S: Space<Key = K>>(&mut self, space: &S, batch: &[Found<K>]) {
        let states = batch.iter().map(|&(state, _)| state);
        self.visited.look_ahead(states, &mut self.slots);
        for (&(state, parent), &slot) in batch.iter().zip(&self.slots) {
            if !self.visited.insert(state, slot as usize) {
                continue;
            }
            // The others go on with their round; whoever called looks at all shares when it is over.
            if !self.states.push(state) || !self.parents.push(parent) {
                self.full = true;
                return;
            }
            if self.violation.is_none() {
                self.violation = Violation::in_state(space, parent as usize, state);
            }
        }
    }
}
