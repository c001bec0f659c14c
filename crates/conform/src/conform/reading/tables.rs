//! Compact tables for interning and sorting. A trace can have a million different values, ballots and keys.

use std::cmp::Ordering;
use std::hash::{BuildHasher, Hash};
use std::ops::Range;

use hashbrown::{DefaultHashBuilder, HashTable};
use siphasher::sip128::SipHasher13;

/// A sentinel for "no index".
pub const NONE: u32 = u32::MAX;

/// An interner, which gives each distinct item a number.
///
/// An item that is greater than all earlier ones must be new, so the hash table is filled only when a lookup needs it.
/// Ascending input, such as counters, thus avoids a cache miss per item.
#[derive(Debug)]
pub struct Numbered<T> {
    items: Vec<T>,
    /// The hash table for a prefix of `items`. The remaining items are in ascending order.
    numbers: HashTable<u32>,
    hasher: DefaultHashBuilder,
    /// The number of the greatest item.
    greatest: u32,
}

impl<T> Default for Numbered<T> {
    fn default() -> Self {
        Self {
            items: Vec::new(),
            numbers: HashTable::new(),
            hasher: DefaultHashBuilder::default(),
            greatest: 0,
        }
    }
}

impl<T: Ord + Hash> Numbered<T> {
    pub fn find(&self, item: &T) -> Option<u32> {
        let is_it = |&number: &u32| self.items[number as usize] == *item;
        let found = self.numbers.find(self.hasher.hash_one(item), is_it);
        let hashed = self.numbers.len();
        let later = || Some((hashed + self.items[hashed..].binary_search(item).ok()?) as u32);
        found.copied().or_else(later)
    }

    /// Returns the item's number, adding the item if it is new.
    pub fn number(&mut self, item: T) -> u32 {
        let next = self.items.len() as u32;
        match self
            .items
            .get(self.greatest as usize)
            .map(|greatest| item.cmp(greatest))
        {
            Some(Ordering::Equal) => return self.greatest,
            Some(Ordering::Less) => {
                self.hash_all();
                if let Some(number) = self.find(&item) {
                    return number;
                }
            }
            _ => self.greatest = next,
        }
        self.items.push(item);
        next
    }

    fn hash_all(&mut self) {
        // Rebuild the table instead of letting it grow, which would read the items in random order and hold two tables
        // at once.
        if self.numbers.capacity() < self.items.len() {
            self.numbers = HashTable::new();
            self.numbers = HashTable::with_capacity(self.items.len());
        }
        let hash = |&number: &u32| self.hasher.hash_one(&self.items[number as usize]);
        for number in self.numbers.len() as u32..self.items.len() as u32 {
            self.numbers.insert_unique(hash(&number), number, hash);
        }
    }

    pub fn items(&self) -> &[T] {
        &self.items
    }

    pub fn into_items(self) -> Vec<T> {
        self.items
    }
}

/// A list of strings, stored in one buffer.
#[derive(Debug, Default)]
pub struct TextList {
    bytes: String,
    /// Where each string ends in `bytes`.
    ends: Vec<u32>,
}

impl TextList {
    pub fn get(&self, number: u32) -> &str {
        let start = number
            .checked_sub(1)
            .map_or(0, |before| self.ends[before as usize]);
        &self.bytes[start as usize..self.ends[number as usize] as usize]
    }

    pub fn len(&self) -> u32 {
        self.ends.len() as u32
    }
}

/// An interner for strings. They are compared by a 127-bit hash, so long ones need not be stored whole.
#[derive(Debug, Default)]
pub struct Texts {
    hashes: Numbered<(u64, u64)>,
    list: TextList,
}

/// Once a table holds this many bytes, [`Texts::abridged`] keeps only the first [`ABRIDGED`] bytes of each new string.
const ABRIDGE_AFTER: usize = 8_000_000;
const ABRIDGED: usize = 20;

/// Returns a 128-bit key for a string. A short string is its own key, prefixed with its length so that the keys of
/// counters ascend.
fn hash(text: &str) -> (u64, u64) {
    if text.len() >= 16 {
        let (high, low) = SipHasher13::new().hash(text.as_bytes()).as_u64();
        // The top bit keeps a hash distinct from every short string's key.
        return (high | 1 << 63, low);
    }
    let mut bytes = [0; 16];
    bytes[0] = text.len() as u8;
    bytes[1..=text.len()].copy_from_slice(text.as_bytes());
    let all = u128::from_be_bytes(bytes);
    ((all >> 64) as u64, all as u64)
}

impl Texts {
    pub fn find(&self, text: &str) -> Option<u32> {
        self.hashes.find(&hash(text))
    }

    /// Interns a string, and stores all of it.
    pub fn whole(&mut self, text: &str) -> u32 {
        self.add(text, text.len())
    }

    /// Interns a string that is only compared and shown, and so may be stored abridged.
    pub fn abridged(&mut self, text: &str) -> u32 {
        self.add(
            text,
            if self.list.bytes.len() < ABRIDGE_AFTER {
                text.len()
            } else {
                ABRIDGED
            },
        )
    }

    /// Interns a string, and stores at most `most` bytes of it, cut at a character boundary.
    fn add(&mut self, text: &str, most: usize) -> u32 {
        let number = self.hashes.number(hash(text));
        if number == self.list.len() {
            let stored = (0..=most)
                .rev()
                .find_map(|end| text.get(..end))
                .unwrap_or("");
            self.list.bytes.push_str(stored);
            if stored.len() < text.len() {
                self.list.bytes.push('…');
            }
            self.list.ends.push(self.list.bytes.len() as u32);
        }
        number
    }

    pub fn list(&self) -> &TextList {
        &self.list
    }

    pub fn into_list(self) -> TextList {
        self.list
    }
}

/// Four numbers that sort from left to right.
pub type Row = [u32; 4];

/// A sorted table that is searched by the leading columns of its rows.
#[derive(Debug, Default)]
pub struct Rows(Vec<u128>);

fn pack(row: Row) -> u128 {
    row.into_iter()
        .fold(0, |all, part| all << 32 | u128::from(part))
}

fn unpack(row: u128) -> Row {
    [96, 64, 32, 0].map(|shift| (row >> shift) as u32)
}

impl Rows {
    /// Adds a row. [`Rows::sort`] must follow before a search.
    pub fn push(&mut self, row: Row) {
        self.0.push(pack(row));
    }

    pub fn sort(&mut self) {
        self.0.sort_unstable();
    }

    pub fn retain(&mut self, mut keep: impl FnMut(Row) -> bool) {
        self.0.retain(|&row| keep(unpack(row)));
    }

    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn get(&self, at: usize) -> Row {
        unpack(self.0[at])
    }

    pub fn iter(&self, range: Range<usize>) -> impl DoubleEndedIterator<Item = Row> + Clone + '_ {
        self.0[range].iter().map(|&row| unpack(row))
    }

    /// Returns the position of the first row that is not below these leading columns.
    pub fn start(&self, prefix: &[u32]) -> usize {
        let low = padded(prefix, 0);
        self.0.partition_point(|&row| row < low)
    }

    /// Returns the positions of the rows with these leading columns.
    pub fn range(&self, prefix: &[u32]) -> Range<usize> {
        let (start, high) = (self.start(prefix), padded(prefix, u32::MAX));
        // Most ranges are short, so search only the next 16 rows if the range ends among them. A full search would miss
        // the cache at every step.
        let rest = &self.0[start..];
        let near = rest
            .get(..16)
            .filter(|near| near[15] > high)
            .unwrap_or(rest);
        start..start + near.partition_point(|&row| row <= high)
    }

    /// Returns the rows with these leading columns.
    pub fn with(&self, prefix: &[u32]) -> impl DoubleEndedIterator<Item = Row> + Clone + '_ {
        self.iter(self.range(prefix))
    }

    /// Returns the partition point within `range`: the position of the first row that fails `test`.
    pub fn partition(&self, range: Range<usize>, test: impl Fn(Row) -> bool) -> usize {
        range.start + self.0[range].partition_point(|&row| test(unpack(row)))
    }
}

fn padded(prefix: &[u32], with: u32) -> u128 {
    let mut row = [with; 4];
    row[..prefix.len()].copy_from_slice(prefix);
    pack(row)
}

/// Returns the indices `0..count`, sorted by `order`.
pub fn sorted(count: usize, order: &dyn Fn(usize, usize) -> Ordering) -> Vec<u32> {
    let mut numbers: Vec<u32> = (0..count as u32).collect();
    numbers.sort_unstable_by(|&one, &other| order(one as usize, other as usize));
    numbers
}

/// Returns the position of each number in a permutation.
pub fn ranks(permutation: &[u32]) -> Vec<u32> {
    let mut ranks = vec![0; permutation.len()];
    for (rank, &number) in (0..).zip(permutation) {
        ranks[number as usize] = rank;
    }
    ranks
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strings_are_numbered_by_first_appearance_in_any_order() {
        for stride in [1, 7, 299] {
            let (mut texts, mut seen) = (Texts::default(), Vec::new());
            for at in (0..600).chain(0..900) {
                let text = (at * stride % 300 + at / 300 * 200)
                    .to_string()
                    .repeat(1 + at / 600 * 5);
                let known = seen.iter().position(|other| *other == text);
                assert_eq!(texts.find(&text), known.map(|number| number as u32));
                assert_eq!(texts.whole(&text) as usize, known.unwrap_or(seen.len()));
                seen.extend(known.is_none().then_some(text));
            }
        }
    }
}
