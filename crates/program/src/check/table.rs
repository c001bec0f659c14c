//! Interns rows of integers, so that a search compares and stores only their ids.

use hashbrown::HashTable;

/// A set of rows, with ids in the order in which they were added.
#[derive(Default)]
pub struct Table {
    /// All rows, each preceded by its id and its length, so that a lookup reads one contiguous range.
    cells: Vec<u32>,
    /// The offset of each row in `cells`, by id.
    starts: Vec<usize>,
    /// The same offsets, by the hash of the row.
    index: HashTable<usize>,
}

/// Returns the row at offset `start`, without the id and the length that precede it.
#[inline]
fn row_at(cells: &[u32], start: usize) -> &[u32] {
    &cells[start + 2..][..cells[start + 1] as usize]
}

/// Hashes a row. For a few small integers, this is several times faster than hashing their bytes.
#[inline]
fn hash(row: &[u32]) -> u64 {
    // The multiplier is 2^64 divided by the golden ratio. Rotating brings its well-mixed high bits down.
    let mix = |hash: u64, cell: &u32| {
        (hash ^ u64::from(*cell))
            .wrapping_mul(0x9e37_79b9_7f4a_7c15)
            .rotate_left(26)
    };
    row.iter()
        .fold(1, mix)
        .wrapping_mul(0x9e37_79b9_7f4a_7c15)
        .rotate_left(32)
}

impl Table {
    pub fn len(&self) -> usize {
        self.starts.len()
    }

    pub fn row(&self, id: u32) -> &[u32] {
        row_at(&self.cells, self.starts[id as usize])
    }

    #[inline]
    pub fn find(&self, row: &[u32]) -> Option<u32> {
        let start = self.index.find(hash(row), |&start| {
            row_at(&self.cells, start).iter().eq(row)
        });
        start.map(|&start| self.cells[start])
    }

    /// Adds a row, and returns its id and whether it is new.
    pub fn add(&mut self, row: &[u32]) -> (u32, bool) {
        if let Some(id) = self.find(row) {
            return (id, false);
        }
        let (id, start) = (self.starts.len() as u32, self.cells.len());
        self.starts.push(start);
        self.cells.extend([id, row.len() as u32]);
        self.cells.extend_from_slice(row);
        self.index
            .insert_unique(hash(row), start, |&start| hash(row_at(&self.cells, start)));
        (id, true)
    }

    /// Returns the memory in use, counted the same way on every platform.
    pub fn bytes(&self) -> u64 {
        // Allow 20 bytes per row for `starts` and `index`.
        4 * self.cells.len() as u64 + 20 * self.len() as u64
    }
}
