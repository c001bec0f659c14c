//! One worker of a parallel search without shared memory. In a browser, each runs in its own Web Worker.
//!
//! A worker owns the states whose hash maps to it, and exchanges successors with the other workers as bytes. The module
//! `coordinator` describes the rounds.
//!
//! In the public API, a worker is a [`Part`] and the coordinator is a [`Lead`](super::Lead). A *level* is the set of
//! states at one distance from the initial state. To *expand* a state is to generate its successors.

use std::mem::take;

use super::key::Key;
use super::search::Limits;
use super::shard::{Shard, Successor};
use super::space::Space;
use super::wire::{Order, Status, put, put_key, put_successors, take_successors};

/// A worker of a parallel search. It owns a share of the states, and carries out the orders of a [`Lead`](super::Lead).
pub trait Part {
    /// Carries out one order. `received` has the successors that each worker found for this one in the last round.
    /// Returns the reply to the coordinator, followed by the successors for each worker in order.
    fn round(&mut self, order: &[u8], received: &[Vec<u8>]) -> Vec<Vec<u8>>;
}

/// The base-2 logarithm of the number of entries in the cache of sent states. The cache pays off because a state is
/// often generated again soon, by the same steps in another order.
const SENT_BITS: u32 = 15;

pub(super) struct Worker<S: Space> {
    space: S,
    shard: Shard<S::Key>,
    me: usize,
    /// The most bytes that the shard may use.
    limit: usize,
    /// The successors that this worker both generated and owns, which need not be serialized.
    local_successors: Vec<Successor<S::Key>>,
    cache: SentCache<S::Key>,
}

/// A direct-mapped cache of states that were recently sent to their owners, and need not be sent again.
struct SentCache<K>(Vec<K>);

impl<K: Key> SentCache<K> {
    /// Adds a state to the cache, and returns whether it was not already there.
    fn insert(&mut self, state: K) -> bool {
        // Index by middle bits of the hash: the owner's table uses the high bits, and the choice of owner the low ones.
        let slot = (state.hash() >> 24) as usize & (self.0.len() - 1);
        let new = self.0[slot] != state;
        self.0[slot] = state;
        new
    }

    fn bytes(&self) -> usize {
        self.0.len() * size_of::<K>()
    }
}

impl<S: Space> Worker<S> {
    pub(super) fn new(space: S, limits: Limits, me: usize, parts: usize) -> Self {
        let cache = SentCache(vec![S::Key::default(); 1 << SENT_BITS]);
        Self {
            space,
            shard: Shard::new(me, parts),
            me,
            // Hashing spreads the states evenly, so each worker gets an equal share of the memory.
            limit: (limits.memory() / parts).saturating_sub(cache.bytes()),
            local_successors: Vec::new(),
            cache,
        }
    }

    /// Inserts the received successors, starts the next level if `next_level` is set, and expands up to `states`
    /// states.
    fn expand(&mut self, next_level: bool, states: u64, received: &[Vec<u8>]) -> Status<S::Key> {
        let Self {
            space,
            shard,
            me,
            limit,
            local_successors,
            cache,
        } = self;
        let others = received.iter().map(|found| take_successors(found));
        shard.received = others.chain([take(local_successors)]).collect();
        shard.insert_received(space, *limit);
        shard.received.clear();
        let found = shard.states.len() as u64;
        if next_level {
            // If all paths to a state are equally long (`is_graded`), the shard can forget the earlier levels.
            shard.next_level(space.is_graded());
        }
        // After a violation in an inserted state, expanding further could only find longer counterexamples.
        let in_received = shard.violation.is_some();
        if !in_received && !shard.full {
            shard.expand(space, *me, states as usize, *limit);
        }
        *local_successors = take(&mut shard.outgoing[*me]);
        Status {
            found,
            left: (shard.states.len() - shard.next) as u64,
            waiting: shard.waiting() as u64,
            generated: shard.generated,
            bytes: (shard.bytes()
                + local_successors.capacity() * size_of::<Successor<S::Key>>()
                + cache.bytes()) as u64,
            full: shard.full,
            stuck: shard.stuck.map(u64::from),
            violation: shard.violation.take(),
            in_received,
        }
    }

    /// Serializes one state: its parent's number, and then its packed form. `number` encodes the state's owner and its
    /// index in the owner's list. Returns no bytes unless this worker is the owner.
    fn fetch(&self, number: u64) -> Vec<u8> {
        let parts = self.shard.outgoing.len();
        let (owner, index) = (number as usize % parts, number as usize / parts);
        let mut reply = Vec::new();
        if owner == self.me && index < self.shard.states.len() {
            put(&mut reply, self.shard.parents.get(index).into());
            put_key(&mut reply, self.shard.states.get(index));
        }
        reply
    }
}

impl<S: Space> Part for Worker<S> {
    fn round(&mut self, order: &[u8], received: &[Vec<u8>]) -> Vec<Vec<u8>> {
        let reply = match Order::read(order) {
            Order::Expand { next_level, states } => {
                self.expand(next_level, states, received).write()
            }
            Order::Fetch { number } => self.fetch(number),
        };
        let cache = &mut self.cache;
        let batches = self.shard.outgoing.iter_mut().map(|found| {
            let most = found.len();
            put_successors(
                found.drain(..).filter(|(state, _)| cache.insert(*state)),
                most,
            )
        });
        std::iter::once(reply).chain(batches).collect()
    }
}
