//! An append-only list that is stored in fixed-size chunks. Unlike a `Vec`, it grows without copying its contents, so
//! it never needs twice its size in memory.

/// The base-2 logarithm of the number of entries in a chunk.
const CHUNK_BITS: u32 = 15;
const CHUNK_LEN: usize = 1 << CHUNK_BITS;

/// An append-only list in chunks.
#[derive(Debug)]
pub(super) struct ChunkedList<T> {
    chunks: Vec<Vec<T>>,
    len: usize,
}

impl<T: Copy> ChunkedList<T> {
    pub(super) fn new() -> Self {
        Self {
            chunks: Vec::new(),
            len: 0,
        }
    }

    pub(super) fn len(&self) -> usize {
        self.len
    }

    pub(super) fn get(&self, index: usize) -> T {
        self.chunks[index >> CHUNK_BITS][index & (CHUNK_LEN - 1)]
    }

    /// Appends an entry. Returns `false` if the allocation fails.
    pub(super) fn push(&mut self, entry: T) -> bool {
        if self.len & (CHUNK_LEN - 1) == 0 && !self.add_chunk() {
            return false;
        }
        match self.chunks.last_mut() {
            Some(chunk) => chunk.push(entry),
            None => return false,
        }
        self.len += 1;
        true
    }

    fn add_chunk(&mut self) -> bool {
        let mut chunk = Vec::new();
        // The first chunk starts small and grows, because most models are small.
        let room = if self.chunks.is_empty() {
            64
        } else {
            CHUNK_LEN
        };
        let allocated = chunk.try_reserve_exact(room).is_ok() && self.chunks.try_reserve(1).is_ok();
        if allocated {
            self.chunks.push(chunk);
        }
        allocated
    }

    /// Returns the number of allocated bytes.
    pub(super) fn bytes(&self) -> usize {
        let first = self.chunks.first().map_or(0, Vec::capacity);
        let others = self.chunks.len().saturating_sub(1) * CHUNK_LEN;
        (first + others) * size_of::<T>()
    }

    /// Returns an upper bound on the extra bytes needed to append `more` entries.
    pub(super) fn growth(&self, more: usize) -> usize {
        let wanted = self.len + more;
        let chunks = wanted
            .div_ceil(CHUNK_LEN)
            .saturating_sub(self.chunks.len().max(1));
        let first = self.chunks.first().map_or(0, Vec::capacity);
        // While the first chunk is reallocated, its old and new buffers both exist.
        let grown = match wanted.min(CHUNK_LEN) {
            wanted if wanted > first => wanted.next_power_of_two().max(64),
            _ => 0,
        };
        (chunks * CHUNK_LEN + grown) * size_of::<T>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_keep_their_indices_across_chunks() {
        let mut store = ChunkedList::new();
        for entry in 0..3 * CHUNK_LEN + 5 {
            assert!(store.push(entry));
        }
        assert_eq!(store.len(), 3 * CHUNK_LEN + 5);
        assert!((0..store.len()).all(|index| store.get(index) == index));
        assert!(store.bytes() >= store.len() * size_of::<usize>());
    }

    #[test]
    fn growth_bounds_the_memory_of_a_push() {
        let mut store = ChunkedList::new();
        for _ in 0..3 * CHUNK_LEN {
            let (before, growth) = (store.bytes(), store.growth(1));
            assert!(store.push(7_u64));
            assert!(store.bytes() <= before + growth);
            let chunks = store.chunks.iter().map(|chunk| chunk.capacity());
            assert_eq!(store.bytes(), chunks.sum::<usize>() * 8);
        }
        assert_eq!(store.growth(0), 0);
        assert_eq!(store.growth(CHUNK_LEN + 1), 2 * CHUNK_LEN * 8, "two chunks");
    }
}
