//! One worker of a parallel search without shared memory. In a browser, each runs in its own Web Worker.
//!
//! A worker owns the states whose hash maps to it, and exchanges successors with the other workers as bytes. `lead` has
//! the coordinator and describes the rounds.

use std::mem::take;

use super::key::Key;
use super::search::Limits;
use super::share::{Found, Share};
use super::space::Space;
use super::wire::{Order, Told, put, put_found, put_key, take_found};

/// A worker of a parallel search. It owns a share of the states, and carries out the orders of a [`Lead`](super::Lead).
pub trait Part {
    /// Carries out one order. `received` has the successors that each worker found for this one in the last round.
    /// Returns the reply to the coordinator, followed by the successors for each worker in order.
    fn round(&mut self, order: &[u8], received: &[Vec<u8>]) -> Vec<Vec<u8>>;
}

/// The base-2 logarithm of the size of the cache of sent states. A state is often generated again soon, by the same
/// steps in another order.
const SENT_BITS: u32 = 15;

pub(super) struct Searcher<S: Space> {
    space: S,
    share: Share<S::Key>,
    me: usize,
    limit: usize,
    /// The successors that this worker owns itself, which need not be serialized.
    own: Vec<Found<S::Key>>,
    sent: Sent<S::Key>,
}

/// A direct-mapped cache of states that were recently sent to their owners, and need not be sent again.
struct Sent<K>(Vec<K>);

impl<K: Key> Sent<K> {
    fn is_new(&mut self, state: K) -> bool {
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

impl<S: Space> Searcher<S> {
    pub(super) fn new(space: S, limits: Limits, me: usize, parts: usize) -> Self {
        let sent = Sent(vec![S::Key::default(); 1 << SENT_BITS]);
        Self {
            space,
            share: Share::new(me, parts),
            me,
            // Hashing spreads the states evenly, so each worker gets an equal share of the memory.
            limit: (limits.memory() / parts).saturating_sub(sent.bytes()),
            own: Vec::new(),
            sent,
        }
    }

    fn expand(&mut self, next_level: bool, states: u64, received: &[Vec<u8>]) -> Told<S::Key> {
        let Self {
            space,
            share,
            me,
            limit,
            own,
            sent,
        } = self;
        let others = received.iter().map(|found| take_found(found));
        share.received = others.chain([take(own)]).collect();
        share.absorb(space, *limit);
        share.received.clear();
        let found = share.states.len() as u64;
        if next_level {
            share.next_level(space.is_graded());
        }
        // After a violation in an inserted state, expanding further could only find longer counterexamples.
        let earlier = share.violation.is_some();
        if !earlier && !share.full {
            share.expand(space, *me, states as usize, *limit);
        }
        *own = take(&mut share.sent[*me]);
        Told {
            found,
            left: (share.states.len() - share.next) as u64,
            waiting: share.waiting() as u64,
            generated: share.generated,
            bytes: (share.bytes() + own.capacity() * size_of::<Found<S::Key>>() + sent.bytes())
                as u64,
            full: share.full,
            stuck: share.stuck.map(u64::from),
            violation: share.violation.take(),
            earlier,
        }
    }

    /// Serializes the parent's number and the key of the state with this number. Returns no bytes unless this worker
    /// owns the state.
    fn name(&self, number: u64) -> Vec<u8> {
        let parts = self.share.sent.len();
        let (owner, index) = (number as usize % parts, number as usize / parts);
        let mut named = Vec::new();
        if owner == self.me && index < self.share.states.len() {
            put(&mut named, self.share.parents.get(index).into());
            put_key(&mut named, self.share.states.get(index));
        }
        named
    }
}

impl<S: Space> Part for Searcher<S> {
    fn round(&mut self, order: &[u8], received: &[Vec<u8>]) -> Vec<Vec<u8>> {
        let told = match Order::read(order) {
            Order::Expand { next_level, states } => {
                self.expand(next_level, states, received).write()
            }
            Order::Name { number } => self.name(number),
        };
        let known = &mut self.sent;
        let sent = self.share.sent.iter_mut().map(|found| {
            let most = found.len();
            put_found(
                found.drain(..).filter(|(state, _)| known.is_new(*state)),
                most,
            )
        });
        std::iter::once(told).chain(sent).collect()
    }
}
