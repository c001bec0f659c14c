//! What the parts of a search say to each other, as bytes: numbers one after the other.

use super::key::Key;
use super::search::Violation;
use super::share::Found;
use crate::protocol::Invariant;

/// What the leader has all parts do.
pub(super) enum Order {
    /// Take in what the others found, begin the next level if need be, and expand so many states.
    Expand { next_level: bool, states: u64 },
    /// Say which state has this number, and from which it was found: whose it is.
    Name { number: u64 },
}

/// How far a part is.
pub(super) struct Told<K> {
    /// States that it owns, and those of them that are still to be expanded: all, and of this level.
    pub(super) found: u64,
    pub(super) left: u64,
    pub(super) waiting: u64,
    /// Steps that it took.
    pub(super) generated: u64,
    pub(super) bytes: u64,
    /// Whether it has no room for more.
    pub(super) full: bool,
    /// The first state without a step and without a choice.
    pub(super) stuck: Option<u64>,
    /// What it found broken, or the state that is looked for.
    pub(super) violation: Option<Violation<K>>,
    /// Whether that is in what it took in, and so of the round before.
    pub(super) earlier: bool,
}

impl Order {
    pub(super) fn write(&self) -> Vec<u8> {
        let (what, number) = match *self {
            Order::Expand { next_level, states } => (u64::from(next_level), states),
            Order::Name { number } => (2, number),
        };
        let mut bytes = Vec::with_capacity(16);
        put(&mut bytes, what);
        put(&mut bytes, number);
        bytes
    }

    pub(super) fn read(mut bytes: &[u8]) -> Self {
        let (what, number) = (take(&mut bytes), take(&mut bytes));
        match what {
            2 => Order::Name { number },
            _ => Order::Expand {
                next_level: what == 1,
                states: number,
            },
        }
    }
}

impl<K: Key> Told<K> {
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
            // One more than the number, since 0 is nothing.
            self.stuck.map_or(0, |stuck| stuck + 1),
            violation.map_or(0, |violation| violation.parent as u64 + 1),
            place.map_or(0, |place| place as u64 + 1),
            self.earlier.into(),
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
        let (full, stuck, parent, place, earlier) = (next(), next(), next(), next(), next());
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
            earlier: earlier == 1,
        }
    }
}

/// How many bytes a successor takes.
const fn size<K: Key>() -> usize {
    K::BITS as usize / 8 + 4
}

/// Writes successors, each with the number of the state that it comes from.
pub(super) fn put_found<K: Key>(found: impl Iterator<Item = Found<K>>, most: usize) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(most * size::<K>());
    for (state, parent) in found {
        bytes.extend_from_slice(&parent.to_le_bytes());
        put_key(&mut bytes, state);
    }
    bytes
}

/// Reads them.
pub(super) fn take_found<K: Key>(bytes: &[u8]) -> Vec<Found<K>> {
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

/// The next number; 0 where a text ends too early.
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
