//! The messages between the coordinator and the workers of a parallel search, and their encoding as sequences of
//! little-endian integers.
//!
//! A *level* is the set of states at one distance from the initial state. To *expand* a state is to generate its
//! successors. A state's *number* encodes the worker that owns it and its index there, and its *key* is the state
//! packed into an integer.

use super::key::Key;
use super::search::Violation;
use super::shard::Successor;
use crate::protocol::Invariant;

/// An order from the coordinator to all workers.
pub(super) enum Order {
    /// Insert the received successors, start the next level if `next_level` is set, and expand up to `states` states.
    Expand { next_level: bool, states: u64 },
    /// Asks the owner of the state with this number for the state's key and the number of its parent.
    Fetch { number: u64 },
}

/// A worker's status after a round.
pub(super) struct Status<K> {
    /// The number of states that the worker owns.
    pub(super) found: u64,
    /// The number of its states that are not yet expanded.
    pub(super) left: u64,
    /// The number of its states in the current level that are not yet expanded.
    pub(super) waiting: u64,
    /// The number of steps that the worker has generated.
    pub(super) generated: u64,
    pub(super) bytes: u64,
    /// Whether the worker has run out of memory or state numbers.
    pub(super) full: bool,
    /// The number of the worker's first *stuck* state: nothing is chosen in it, and its only steps, if any, are faults
    /// or steps of processes that are allowed to stop.
    pub(super) stuck: Option<u64>,
    /// The violation or target state that the worker found.
    pub(super) violation: Option<Violation<K>>,
    /// Whether the violation is in a received state, which was generated in the previous round.
    pub(super) in_received: bool,
}

impl Order {
    pub(super) fn write(&self) -> Vec<u8> {
        // The first number is a tag: 0 to expand, 1 to expand after starting the next level, and 2 to fetch.
        let (what, number) = match *self {
            Order::Expand { next_level, states } => (u64::from(next_level), states),
            Order::Fetch { number } => (2, number),
        };
        let mut bytes = Vec::with_capacity(16);
        put(&mut bytes, what);
        put(&mut bytes, number);
        bytes
    }

    pub(super) fn read(mut bytes: &[u8]) -> Self {
        let (what, number) = (take(&mut bytes), take(&mut bytes));
        match what {
            2 => Order::Fetch { number },
            _ => Order::Expand {
                next_level: what == 1,
                states: number,
            },
        }
    }
}

impl<K: Key> Status<K> {
    pub(super) fn write(&self) -> Vec<u8> {
        let mut bytes = Vec::new();
        let violation = self.violation.as_ref();
        let invariant = violation.and_then(|violation| violation.invariant);
        let place = invariant.and_then(|it| Invariant::ALL.iter().position(|other| *other == it));
        for number in [
            self.found,
            self.left,
            self.waiting,
            self.generated,
            self.bytes,
            self.full.into(),
            // An optional number is written plus one, and 0 means none.
            self.stuck.map_or(0, |stuck| stuck + 1),
            violation.map_or(0, |violation| violation.parent as u64 + 1),
            place.map_or(0, |place| place as u64 + 1),
            self.in_received.into(),
        ] {
            put(&mut bytes, number);
        }
        put_key(
            &mut bytes,
            violation.map_or(K::default(), |violation| violation.state),
        );
        bytes
    }

    pub(super) fn read(mut bytes: &[u8]) -> Self {
        let mut next = || take(&mut bytes);
        let [found, left, waiting, generated, all_bytes] = [(); 5].map(|()| next());
        let (full, stuck, parent, place, in_received) = (next(), next(), next(), next(), next());
        let state = take_key(&mut bytes);
        Self {
            found,
            left,
            waiting,
            generated,
            bytes: all_bytes,
            full: full == 1,
            stuck: stuck.checked_sub(1),
            violation: parent.checked_sub(1).map(|parent| Violation {
                invariant: place
                    .checked_sub(1)
                    .and_then(|place| Invariant::ALL.get(place as usize).copied()),
                parent: parent as usize,
                state,
            }),
            in_received: in_received == 1,
        }
    }
}

/// Returns the number of bytes in an encoded successor.
const fn size<K: Key>() -> usize {
    K::BITS as usize / 8 + 4
}

/// Encodes successors, each with its parent's number. `most` is an upper bound on their count.
pub(super) fn put_successors<K: Key>(
    found: impl Iterator<Item = Successor<K>>,
    most: usize,
) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(most * size::<K>());
    for (state, parent) in found {
        bytes.extend_from_slice(&parent.to_le_bytes());
        put_key(&mut bytes, state);
    }
    bytes
}

/// Decodes the successors that [`put_successors`] wrote.
pub(super) fn take_successors<K: Key>(bytes: &[u8]) -> Vec<Successor<K>> {
    let each = bytes.chunks_exact(size::<K>());
    let read = |bytes: &[u8]| {
        let (parent, mut state) = bytes.split_first_chunk()?;
        Some((take_key(&mut state), u32::from_le_bytes(*parent)))
    };
    each.filter_map(read).collect()
}

pub(super) fn put(bytes: &mut Vec<u8>, number: u64) {
    bytes.extend_from_slice(&number.to_le_bytes());
}

pub(super) fn put_key<K: Key>(bytes: &mut Vec<u8>, key: K) {
    for offset in (0..K::BITS).step_by(64) {
        put(bytes, key.field(offset, 64));
    }
}

/// Reads the next `u64`, or returns 0 if the input ends too early.
pub(super) fn take(bytes: &mut &[u8]) -> u64 {
    match bytes.split_first_chunk() {
        Some((first, rest)) => {
            *bytes = rest;
            u64::from_le_bytes(*first)
        }
        None => {
            *bytes = &[];
            0
        }
    }
}

pub(super) fn take_key<K: Key>(bytes: &mut &[u8]) -> K {
    let offsets = (0..K::BITS).step_by(64);
    offsets.fold(K::default(), |key, offset| key.with(offset, take(bytes)))
}
