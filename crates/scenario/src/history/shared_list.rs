//! A list whose clones share memory, and [`Events`], a borrowed view of a run's events in such a list.

use std::fmt;
use std::ops::{Index, Range};
use std::sync::Arc;

use litemap::LiteMap;

use crate::protocol::{Any, Protocol};
use crate::simulation::Event;

/// The number of entries per chunk. Cloning a list copies one pointer per chunk.
const CHUNK_LEN: usize = 64;

/// A list that grows and shrinks at its end, stored in reference-counted chunks. All chunks but the last are full.
///
/// A new branch of a run starts as a truncated clone of its parent's list, so their common past is stored once. Cloning
/// a hundred thousand entries takes microseconds, so the UI can afford to clone a whole session.
#[derive(Clone, Debug)]
pub(super) struct SharedList<T> {
    chunks: Vec<Arc<Vec<T>>>,
    len: usize,
}

impl<T> Default for SharedList<T> {
    fn default() -> Self {
        Self {
            chunks: Vec::new(),
            len: 0,
        }
    }
}

impl<T: Clone> SharedList<T> {
    pub(super) fn len(&self) -> usize {
        self.len
    }

    pub(super) fn get(&self, index: usize) -> Option<&T> {
        self.chunks.get(index / CHUNK_LEN)?.get(index % CHUNK_LEN)
    }

    pub(super) fn push(&mut self, entry: T) {
        // Start a new chunk only when the last is full, so that an entry's chunk can be computed from its index.
        if self.len.is_multiple_of(CHUNK_LEN) {
            self.chunks.push(Arc::new(Vec::with_capacity(CHUNK_LEN)));
        }
        let chunk = self.chunks.last_mut().expect("a chunk with room was added");
        // Copy on write: if a clone of the list shares this chunk, copy the chunk first.
        Arc::make_mut(chunk).push(entry);
        self.len += 1;
    }

    /// Keeps only the first `len` entries.
    pub(super) fn truncate(&mut self, len: usize) {
        if len >= self.len {
            return;
        }
        self.len = len;
        self.chunks.truncate(len.div_ceil(CHUNK_LEN));
        let rest = len % CHUNK_LEN;
        let Some(last) = self.chunks.last_mut().filter(|_| rest > 0) else {
            return;
        };
        // If a clone shares the last chunk, it still needs the entries that are cut off, so copy instead of truncating.
        match Arc::get_mut(last) {
            Some(chunk) => chunk.truncate(rest),
            None => *last = Arc::new(last[..rest].to_vec()),
        }
    }

    /// Returns the first `len` entries as a new list.
    pub(super) fn prefix(&self, len: usize) -> Self {
        let mut prefix = self.clone();
        prefix.truncate(len);
        prefix
    }

    pub(super) fn range(&self, range: Range<usize>) -> impl DoubleEndedIterator<Item = &T> {
        range.filter_map(|index| self.get(index))
    }

    /// Like [`slice::partition_point`] on the first `len` entries: returns the index of the first entry for which
    /// `predicate` is false.
    pub(super) fn partition_point(&self, len: usize, predicate: impl Fn(&T) -> bool) -> usize {
        let (mut low, mut high) = (0, len.min(self.len));
        while low < high {
            let middle = low + (high - low) / 2;
            if self.get(middle).is_some_and(&predicate) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        low
    }

    /// Returns the length of the longest common prefix of two lists.
    pub(super) fn common_prefix_len(&self, other: &Self, same: impl Fn(&T, &T) -> bool) -> usize {
        let pairs = self.chunks.iter().zip(&other.chunks);
        // Chunks at the same address are equal, so skip them.
        let shared = pairs.take_while(|(a, b)| Arc::ptr_eq(a, b)).count();
        let from = (shared * CHUNK_LEN).min(self.len).min(other.len);
        let rest = (from..self.len).map_while(|index| self.get(index).zip(other.get(index)));
        from + rest.take_while(|(a, b)| same(a, b)).count()
    }

    /// Returns the estimated size of the chunks whose addresses are not in `seen` yet, and adds them to it. `heap_size`
    /// returns the heap size of an entry.
    pub(super) fn bytes(
        &self,
        seen: &mut LiteMap<usize, ()>,
        heap_size: impl Fn(&T) -> usize,
    ) -> usize {
        // A chunk that several lists share is counted once. Each chunk also gets four words of overhead.
        let is_unseen = |chunk: &&Arc<Vec<T>>| seen.insert(Arc::as_ptr(chunk).addr(), ()).is_none();
        let chunks = self.chunks.iter().filter(is_unseen).map(|chunk| {
            let heap_size: usize = chunk.iter().map(&heap_size).sum();
            size_of::<Vec<T>>()
                + 4 * size_of::<usize>()
                + size_of::<T>() * chunk.capacity()
                + heap_size
        });
        chunks.sum::<usize>() + self.chunks.capacity() * size_of::<usize>()
    }
}

/// A borrowed range of a run's events, in order. Like a slice, it is cheap to copy, index and subdivide.
pub struct Events<'a, P: Protocol = Any> {
    list: &'a SharedList<Event<P>>,
    start: usize,
    end: usize,
}

impl<P: Protocol> Clone for Events<'_, P> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<P: Protocol> Copy for Events<'_, P> {}

impl<'a, P: Protocol> Events<'a, P> {
    pub(super) fn of(list: &'a SharedList<Event<P>>, end: usize) -> Self {
        let start = 0;
        Self { list, start, end }
    }

    /// Returns the number of events.
    pub fn len(&self) -> usize {
        self.end - self.start
    }

    /// Returns whether there are no events.
    pub fn is_empty(&self) -> bool {
        self.start == self.end
    }

    /// Returns the event at this index.
    pub fn get(&self, index: usize) -> Option<&'a Event<P>> {
        let index = self.start.checked_add(index)?;
        self.list.get(index).filter(|_| index < self.end)
    }

    /// Returns the latest event.
    pub fn last(&self) -> Option<&'a Event<P>> {
        self.len().checked_sub(1).and_then(|last| self.get(last))
    }

    /// Returns the events in a range of indices. The part of the range that is out of bounds is ignored.
    pub fn range(&self, range: Range<usize>) -> Events<'a, P> {
        let end = self.start.saturating_add(range.end).min(self.end);
        Events {
            list: self.list,
            start: self.start.saturating_add(range.start).min(end),
            end,
        }
    }

    /// Returns a double-ended iterator over the events.
    pub fn iter(&self) -> EventsIter<'a, P> {
        EventsIter(*self)
    }

    /// Copies the events into a vector.
    pub fn to_vec(&self) -> Vec<Event<P>> {
        self.iter().cloned().collect()
    }
}

impl<P: Protocol> Index<usize> for Events<'_, P> {
    type Output = Event<P>;

    /// Panics if the index is out of bounds.
    fn index(&self, index: usize) -> &Event<P> {
        let event = self.get(index);
        event.expect("the index is less than the number of events")
    }
}

impl<'a, P: Protocol> IntoIterator for Events<'a, P> {
    type Item = &'a Event<P>;
    type IntoIter = EventsIter<'a, P>;

    fn into_iter(self) -> EventsIter<'a, P> {
        self.iter()
    }
}

impl<P: Protocol> PartialEq for Events<'_, P> {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other.iter())
    }
}

impl<P: Protocol, T: AsRef<[Event<P>]> + ?Sized> PartialEq<T> for Events<'_, P> {
    fn eq(&self, other: &T) -> bool {
        self.iter().eq(other.as_ref())
    }
}

impl<P: Protocol> fmt::Debug for Events<'_, P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}

/// The iterator that [`Events::iter`] returns.
#[derive(Clone, Debug)]
pub struct EventsIter<'a, P: Protocol = Any>(Events<'a, P>);

impl<'a, P: Protocol> Iterator for EventsIter<'a, P> {
    type Item = &'a Event<P>;

    fn next(&mut self) -> Option<&'a Event<P>> {
        let event = self.0.get(0)?;
        self.0.start += 1;
        Some(event)
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        (self.0.len(), Some(self.0.len()))
    }

    fn nth(&mut self, n: usize) -> Option<&'a Event<P>> {
        // Skip in constant time. The default implementation visits every skipped event.
        self.0 = self.0.range(n..usize::MAX);
        self.next()
    }
}

impl<'a, P: Protocol> DoubleEndedIterator for EventsIter<'a, P> {
    fn next_back(&mut self) -> Option<&'a Event<P>> {
        let event = self.0.last()?;
        self.0.end -= 1;
        Some(event)
    }
}

impl<P: Protocol> ExactSizeIterator for EventsIter<'_, P> {}

#[cfg(test)]
mod tests {
    use super::*;

    fn list(numbers: Range<usize>) -> SharedList<usize> {
        let mut list = SharedList::default();
        numbers.for_each(|number| list.push(number));
        list
    }

    fn all(list: &SharedList<usize>) -> Vec<usize> {
        list.range(0..list.len()).copied().collect()
    }

    #[test]
    fn pushing_to_a_prefix_leaves_the_original_unchanged() {
        for len in [0, 1, CHUNK_LEN - 1, CHUNK_LEN, CHUNK_LEN + 1, 3 * CHUNK_LEN] {
            let old = list(0..4 * CHUNK_LEN);
            let mut new = old.prefix(len);
            assert_eq!(all(&new), (0..len).collect::<Vec<_>>());
            new.push(7_000);
            assert_eq!(new.get(len), Some(&7_000));
            assert_eq!(new.len(), len + 1);
            assert_eq!(
                all(&old),
                (0..4 * CHUNK_LEN).collect::<Vec<_>>(),
                "untouched"
            );
            assert_eq!(new.common_prefix_len(&old, |a, b| a == b), len);
            assert_eq!(old.common_prefix_len(&new, |a, b| a == b), len);
        }
    }

    #[test]
    fn an_unshared_list_is_truncated_in_place() {
        let mut list = list(0..100);
        list.truncate(70);
        list.truncate(200);
        assert_eq!(list.len(), 70);
        list.push(5);
        assert_eq!(list.get(70), Some(&5));
        list.truncate(0);
        assert_eq!((list.len(), list.get(0)), (0, None));
    }

    #[test]
    fn partition_point_searches_only_the_given_prefix() {
        let list = list(0..200);
        assert_eq!(list.partition_point(200, |&n| n < 130), 130);
        assert_eq!(list.partition_point(100, |&n| n < 130), 100);
        assert_eq!(list.partition_point(0, |_| true), 0);
    }
}
