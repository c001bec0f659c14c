//! An append-only list that is stored in fixed-size chunks. Unlike a `Vec`, it grows without copying its contents, so
//! it never needs twice its size in memory.

/// The base-2 logarithm of the number of entries in a chunk.
const PIECE: u32 = 15;
const SIZE: usize = 1 << PIECE;

/// An append-only list in chunks.
#[derive(Debug)]
pub(super) struct Store<T> {
    pieces: Vec<Vec<T>>,
    len: usize,
}

impl<T: Copy> Store<T> {
    pub(super) fn new() -> Self {
        Self {
            pieces: Vec::new(),
            len: 0,
        }
    }

    pub(super) fn len(&self) -> usize {
        self.len
    }

    pub(super) fn get(&self, index: usize) -> T {
        self.pieces[index >> PIECE][index & (SIZE - 1)]
    }

    /// Appends an entry. Returns `false` if the allocation fails.
    pub(super) fn push(&mut self, entry: T) -> bool {
        if self.len & (SIZE - 1) == 0 && !self.add_piece() {
            return false;
        }
        match self.pieces.last_mut() {
            Some(piece) => piece.push(entry),
            None => return false,
        }
        self.len += 1;
        true
    }

    fn add_piece(&mut self) -> bool {
        let mut piece = Vec::new();
        // The first chunk starts small and grows, because most models are small.
        let room = if self.pieces.is_empty() { 64 } else { SIZE };
        let there = piece.try_reserve_exact(room).is_ok() && self.pieces.try_reserve(1).is_ok();
        if there {
            self.pieces.push(piece);
        }
        there
    }

    /// Returns the number of allocated bytes.
    pub(super) fn bytes(&self) -> usize {
        let first = self.pieces.first().map_or(0, Vec::capacity);
        let others = self.pieces.len().saturating_sub(1) * SIZE;
        (first + others) * size_of::<T>()
    }

    /// Returns an upper bound on the extra bytes needed to append `more` entries.
    pub(super) fn growth(&self, more: usize) -> usize {
        let wanted = self.len + more;
        let pieces = wanted
            .div_ceil(SIZE)
            .saturating_sub(self.pieces.len().max(1));
        let first = self.pieces.first().map_or(0, Vec::capacity);
        // While the first chunk is reallocated, its old and new buffers both exist.
        let grown = match wanted.min(SIZE) {
            wanted if wanted > first => wanted.next_power_of_two().max(64),
            _ => 0,
        };
        (pieces * SIZE + grown) * size_of::<T>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_stay_where_they_were_put() {
        let mut store = Store::new();
        for entry in 0..3 * SIZE + 5 {
            assert!(store.push(entry));
        }
        assert_eq!(store.len(), 3 * SIZE + 5);
        assert!((0..store.len()).all(|index| store.get(index) == index));
        assert!(store.bytes() >= store.len() * size_of::<usize>());
    }

    #[test]
    fn what_it_will_take_is_known_before_it_is_taken() {
        let mut store = Store::new();
        for _ in 0..3 * SIZE {
            let (before, growth) = (store.bytes(), store.growth(1));
            assert!(store.push(7_u64));
            assert!(store.bytes() <= before + growth);
            let pieces = store.pieces.iter().map(|piece| piece.capacity());
            assert_eq!(store.bytes(), pieces.sum::<usize>() * 8);
        }
        assert_eq!(store.growth(0), 0);
        assert_eq!(store.growth(SIZE + 1), 2 * SIZE * 8, "two pieces");
    }
}
