//! One thread's or worker's shard of a parallel search.
//!
//! A hash assigns each state to one shard, its *owner*. Only the owner stores the state and generates its successors,
//! so no data is shared. `threads` and `worker` move the successors between shards.
//!
//! A *level* is the set of states at one distance from the initial state. To *expand* a state is to generate its
//! successors.

use std::mem::take;

use super::chunked_list::ChunkedList;
use super::key::Key;
use super::search::Violation;
use super::space::Space;
use super::visited::Visited;

/// A successor state and the global number of its parent, which encodes the parent's shard and its index there.
pub(super) type Successor<K> = (K, u32);

/// The states that one thread or worker owns, with their hash table and their parents' numbers.
pub(super) struct Shard<K> {
    visited: Visited<K>,
    pub(super) states: ChunkedList<K>,
    pub(super) parents: ChunkedList<u32>,
    /// The index of the next state to expand.
    pub(super) next: usize,
    /// The index at which the current level ends.
    pub(super) level_end: usize,
    /// The successors that are waiting to be sent, indexed by owner.
    pub(super) outgoing: Vec<Vec<Successor<K>>>,
    /// The lists of successors that other shards have found for this one, and that are not yet inserted.
    pub(super) received: Vec<Vec<Successor<K>>>,
    /// For each successor in the current batch, the slot of the hash table at which probing starts.
    slots: Vec<u32>,
    pub(super) generated: u64,
    pub(super) violation: Option<Violation<K>>,
    /// The number of this shard's first *stuck* state: nothing is chosen in it, and its only steps, if any, are faults
    /// or steps of processes that are allowed to stop.
    pub(super) stuck: Option<u32>,
    /// Whether the shard has run out of memory or state numbers.
    pub(super) full: bool,
}

/// Returns the shard that owns a state. The hash table uses the high bits of the hash, so this uses lower ones.
fn owner<K: Key>(state: K, shards: usize) -> usize {
    (state.hash() >> 8) as u32 as usize % shards
}

/// Combines a shard and an index within it into a state's global number. Returns `None` if that overflows.
fn number(index: usize, shard: usize, shards: usize) -> Option<u32> {
    u32::try_from(index * shards + shard).ok()
}

impl<K: Key> Shard<K> {
    /// Creates shard `me` of `shards`. Shard 0 gets the initial state.
    pub(super) fn new(me: usize, shards: usize) -> Self {
        let (mut states, mut parents) = (ChunkedList::new(), ChunkedList::new());
        if me == 0 {
            // The initial state is not inserted in the table, because no step leads back to it.
            states.push(K::default());
            parents.push(0);
        }
        Self {
            visited: Visited::new(),
            next: 0,
            level_end: states.len(),
            states,
            parents,
            outgoing: vec![Vec::new(); shards],
            received: vec![Vec::new(); shards],
            slots: Vec::new(),
            generated: 0,
            violation: None,
            stuck: None,
            full: false,
        }
    }

    /// Returns how many states of the current level are still to be expanded.
    pub(super) fn waiting(&self) -> usize {
        self.level_end - self.next
    }

    pub(super) fn bytes(&self) -> usize {
        let lists = self.states.bytes() + self.parents.bytes() + self.slots.capacity() * 4;
        let found = self
            .outgoing
            .iter()
            .chain(&self.received)
            .map(Vec::capacity);
        lists + self.visited.bytes() + found.sum::<usize>() * size_of::<Successor<K>>()
    }

    /// Starts the next level, and returns whether this shard has any state in it. `graded` says that all paths to a
    /// state are equally long. The states of earlier levels then cannot recur, so they are removed from the hash table.
    pub(super) fn next_level(&mut self, graded: bool) -> bool {
        let any = self.level_end < self.states.len();
        self.level_end = self.states.len();
        if graded {
            self.visited.clear();
        }
        any
    }

    /// Expands up to `most` states. Stops early once their successors could take a quarter of the memory `limit`, which
    /// is in bytes.
    pub(super) fn expand<S: Space<Key = K>>(
        &mut self,
        space: &S,
        me: usize,
        most: usize,
        limit: usize,
    ) {
        // Each successor is in an outgoing and an incoming list, whose capacity may be twice its length. So it takes up
        // to 4 times its size, within a quarter of the memory: hence the 16.
        let max_generated = self.generated + (limit / size_of::<Successor<K>>() / 16) as u64;
        let first = self.next;
        let shards = self.outgoing.len();
        let end = self.level_end.min(self.next + most);
        let symmetric = space.is_symmetric();
        for index in first..end {
            // Expand at least one state however little memory there is, so that the search makes progress.
            if self.generated >= max_generated && index > first {
                break;
            }
            let Some(parent) = number(index, me, shards) else {
                self.full = true;
                return;
            };
            let state = self.states.get(index);
            let mut is_terminal = true;
            space.steps(state, |action, next, broken| {
                is_terminal = is_terminal && space.is_optional(&action);
                let next = if symmetric {
                    space.canonical(next)
                } else {
                    next
                };
                if !broken.is_empty() && self.violation.is_none() {
                    self.violation = Violation::of(broken, parent as usize, next);
                }
                self.generated += 1;
                self.outgoing[owner(next, shards)].push((next, parent));
            });
            if is_terminal && self.stuck.is_none() && !space.has_chosen_value(state) {
                self.stuck = Some(parent);
            }
            self.next = index + 1;
        }
    }

    /// Stores the new states among the received successors, within `limit` bytes.
    pub(super) fn insert_received<S: Space<Key = K>>(&mut self, space: &S, limit: usize) {
        let all = self.bytes();
        let received = take(&mut self.received);
        // The received lists were moved out of `self`, but still take memory.
        let held = all - self.bytes();
        for batch in received.iter().flat_map(|found| found.chunks(512)) {
            let growth = self.states.growth(batch.len()) + self.parents.growth(batch.len());
            let others = self.bytes() - self.visited.bytes() + held + growth;
            let room = limit.saturating_sub(others);
            if room < self.visited.bytes() || self.visited.reserve(batch.len(), room).is_err() {
                self.full = true;
                break;
            }
            self.insert_batch(space, batch);
        }
        self.received = received;
    }

    fn insert_batch<S: Space<Key = K>>(&mut self, space: &S, batch: &[Successor<K>]) {
        let states = batch.iter().map(|&(state, _)| state);
        self.visited.prefetch(states, &mut self.slots);
        for (&(state, parent), &slot) in batch.iter().zip(&self.slots) {
            if !self.visited.insert(state, slot as usize) {
                continue;
            }
            // Out of memory: only set `full`. The caller checks that flag once all shards have finished their round.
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
