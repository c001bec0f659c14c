//! The hash set of the states that the search has already visited. Each is packed into an integer, its *key*.

use super::key::Key;

/// A set of nonzero keys: a flat hash table with linear probing, in which zero marks an empty slot.
#[derive(Debug)]
pub(super) struct Visited<K> {
    slots: Vec<K>,
    /// The number of bits by which a hash is shifted right to give a slot.
    shift: u32,
    len: usize,
}

/// The error when the table cannot grow, because of the memory limit or a failed allocation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct OutOfMemory;

/// The base-2 logarithm of the initial number of slots.
const FIRST_BITS: u32 = 10;

impl<K: Key> Visited<K> {
    pub(super) fn new() -> Self {
        Self {
            slots: vec![K::default(); 1 << FIRST_BITS],
            shift: 64 - FIRST_BITS,
            len: 0,
        }
    }

    /// Returns the slot at which probing for a key starts.
    pub(super) fn slot(&self, key: K) -> usize {
        (key.hash() >> self.shift) as usize
    }

    /// Stores each key's first slot in `slots`, and reads those slots so that they are cached for [`Visited::insert`].
    /// The cache misses of independent reads overlap, whereas those of consecutive inserts would not.
    pub(super) fn prefetch(&self, keys: impl Iterator<Item = K>, slots: &mut Vec<u32>) {
        let mut free = 0_usize;
        slots.clear();
        for key in keys {
            let slot = self.slot(key);
            free += usize::from(self.slots[slot] == K::default());
            slots.push(slot as u32);
        }
        // Keep the compiler from removing the reads, although the count is unused.
        std::hint::black_box(free);
    }

    /// Inserts a key, probing from `slot`. Returns `false` if the key was already present.
    pub(super) fn insert(&mut self, key: K, mut slot: usize) -> bool {
        let mask = self.slots.len() - 1;
        loop {
            let found = &mut self.slots[slot & mask];
            if *found == key {
                return false;
            }
            // An empty slot shows that the key is absent, because keys are never removed one at a time.
            if *found == K::default() {
                *found = key;
                self.len += 1;
                return true;
            }
            slot += 1;
        }
    }

    /// Makes room for `more` additional keys, using at most `limit` bytes while the table grows.
    pub(super) fn reserve(&mut self, more: usize, limit: usize) -> Result<(), OutOfMemory> {
        // Keep the table at most three quarters full, so that probe sequences stay short.
        let wanted = (self.len + more).max(1) * 4 / 3 + 1;
        if wanted <= self.slots.len() {
            return Ok(());
        }
        // The size is a power of two, so that the high bits of a hash are a slot.
        let size = wanted.next_power_of_two();
        // The old and the new table both exist while the keys are moved.
        if (size + self.slots.len()) * size_of::<K>() > limit {
            return Err(OutOfMemory);
        }
        let mut slots = Vec::new();
        slots.try_reserve_exact(size).map_err(|_| OutOfMemory)?;
        slots.resize(size, K::default());
        let old = std::mem::replace(&mut self.slots, slots);
        self.shift = 64 - size.trailing_zeros();
        self.len = 0;
        for key in old {
            if key != K::default() {
                self.insert(key, self.slot(key));
            }
        }
        Ok(())
    }

    /// Removes all keys, and keeps the allocation.
    pub(super) fn clear(&mut self) {
        self.slots.fill(K::default());
        self.len = 0;
    }

    /// Returns the size of the table in bytes.
    pub(super) fn bytes(&self) -> usize {
        self.slots.len() * size_of::<K>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_key_is_stored_once_as_the_table_grows() {
        let mut set = Visited::<u64>::new();
        let keys = (1..50_000_u64).map(|n| n * n);
        for key in keys.clone() {
            set.reserve(1, usize::MAX).unwrap();
            assert!(set.insert(key, set.slot(key)));
        }
        for key in keys.clone() {
            assert!(!set.insert(key, set.slot(key)), "{key}");
        }
        assert_eq!(set.len, keys.count());
        assert!(set.insert(2, set.slot(2)), "2 is not a square");
        set.clear();
        assert!(set.insert(4, set.slot(4)));
    }

    #[test]
    fn a_table_beyond_the_limit_is_refused_and_nothing_is_lost() {
        let mut set = Visited::<u64>::new();
        set.insert(7, set.slot(7));
        assert_eq!(set.reserve(5_000, 20_000), Err(OutOfMemory));
        assert!(!set.insert(7, set.slot(7)));
    }

    #[test]
    fn table_grows_at_three_quarters_and_counts_both_allocations() {
        let mut set = Visited::<u64>::new();
        assert_eq!(set.bytes(), 1_024 * 8);
        set.reserve(767, 0).unwrap();
        assert_eq!(set.bytes(), 1_024 * 8, "they fit");
        let room = (2_048 + 1_024) * 8;
        assert!(set.reserve(768, room - 1).is_err());
        assert_eq!(set.bytes(), 1_024 * 8, "nothing has changed");
        set.reserve(768, room).unwrap();
        assert_eq!(set.bytes(), 2_048 * 8);
    }
}
