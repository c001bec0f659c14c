//! A list that only grows at its end, and whose copies share what they have in common.

use std::collections::BTreeSet;
use std::fmt;
use std::ops::{Index, Range};
use std::sync::Arc;

use crate::protocol::{Any, Protocol};
use crate::simulation::Event;

/// How many entries lie in one piece. The last piece of a list is its own; all others may be
/// shared, so a copy of any list costs one pointer for each piece.
const PIECE: usize = 64;

/// A list in shared pieces, of which all but the last are full.
///
/// A branch is a copy of the line that it leaves, cut short: the past exists once however many
/// futures it has. A list of a hundred thousand entries is copied in microseconds, which lets a
/// page keep whole sessions as values.
#[derive(Clone, Debug)]
pub(super) struct Log<T> {
    pieces: Vec<Arc<Vec<T>>>,
    len: usize,
}

impl<T> Default for Log<T> {
    fn default() -> Self {
        Self {
            pieces: Vec::new(),
            len: 0,
        }
    }
}

impl<T: Clone> Log<T> {
    pub(super) fn len(&self) -> usize {
        self.len
    }

    pub(super) fn get(&self, index: usize) -> Option<&T> {
        self.pieces.get(index / PIECE)?.get(index % PIECE)
    }

    pub(super) fn push(&mut self, entry: T) {
        // All pieces but the last are full, so the place of an entry can be computed.
        if self.len.is_multiple_of(PIECE) {
            self.pieces.push(Arc::new(Vec::with_capacity(PIECE)));
        }
        let piece = self.pieces.last_mut().expect("a piece with room was added");
        // If a copy of the list has this piece too, the entry goes into a piece of its own.
        Arc::make_mut(piece).push(entry);
        self.len += 1;
    }

    /// Keeps only the first entries.
    pub(super) fn truncate(&mut self, len: usize) {
        if len >= self.len {
            return;
        }
        self.len = len;
        self.pieces.truncate(len.div_ceil(PIECE));
        let rest = len % PIECE;
        let Some(last) = self.pieces.last_mut().filter(|_| rest > 0) else {
            return;
        };
        // Others may still need what is cut off here.
        match Arc::get_mut(last) {
            Some(own) => own.truncate(rest),
            None => *last = Arc::new(last[..rest].to_vec()),
        }
    }

    /// Returns the first entries as a list of their own.
    pub(super) fn prefix(&self, len: usize) -> Self {
        let mut prefix = self.clone();
        prefix.truncate(len);
        prefix
    }

    pub(super) fn range(&self, range: Range<usize>) -> impl DoubleEndedIterator<Item = &T> {
        range.filter_map(|index| self.get(index))
    }

    /// Returns how many of the first `len` entries come before the first for which `is` does not
    /// hold; it must hold for a beginning of the list and for nothing after.
    pub(super) fn partition_point(&self, len: usize, is: impl Fn(&T) -> bool) -> usize {
        let (mut low, mut high) = (0, len.min(self.len));
        while low < high {
            let middle = low + (high - low) / 2;
            if self.get(middle).is_some_and(&is) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        low
    }

    /// Returns how many entries two lists have in common at their beginnings.
    pub(super) fn common(&self, other: &Self, same: impl Fn(&T, &T) -> bool) -> usize {
        let pairs = self.pieces.iter().zip(&other.pieces);
        // What two lists share lies at the same address, and need not be compared.
        let shared = pairs.take_while(|(a, b)| Arc::ptr_eq(a, b)).count();
        let from = (shared * PIECE).min(self.len).min(other.len);
        let rest = (from..self.len).map_while(|index| self.get(index).zip(other.get(index)));
        from + rest.take_while(|(a, b)| same(a, b)).count()
    }

    /// Returns the bytes of the pieces that were not `seen` yet, with what `beside` says that their
    /// entries point to.
    pub(super) fn bytes(&self, seen: &mut BTreeSet<usize>, beside: impl Fn(&T) -> usize) -> usize {
        // A piece that several lists share takes its bytes once.
        let own = |piece: &&Arc<Vec<T>>| seen.insert(Arc::as_ptr(piece).addr());
        let pieces = self.pieces.iter().filter(own).map(|piece| {
            let beside: usize = piece.iter().map(&beside).sum();
            size_of::<Vec<T>>()
                + 4 * size_of::<usize>()
                + size_of::<T>() * piece.capacity()
                + beside
        });
        pieces.sum::<usize>() + self.pieces.capacity() * size_of::<usize>()
    }
}

/// The first events of a line, in their order: cheap to pass around, to index and to cut.
pub struct Events<'a, P: Protocol = Any> {
    log: &'a Log<Event<P>>,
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
    pub(super) fn of(log: &'a Log<Event<P>>, end: usize) -> Self {
        let start = 0;
        Self { log, start, end }
    }

    /// Returns how many there are.
    pub fn len(&self) -> usize {
        self.end - self.start
    }

    /// Returns whether there are none.
    pub fn is_empty(&self) -> bool {
        self.start == self.end
    }

    /// Returns the event at this index.
    pub fn get(&self, index: usize) -> Option<&'a Event<P>> {
        let index = self.start.checked_add(index)?;
        self.log.get(index).filter(|_| index < self.end)
    }

    /// Returns the latest event.
    pub fn last(&self) -> Option<&'a Event<P>> {
        self.len().checked_sub(1).and_then(|last| self.get(last))
    }

    /// Returns those from one index up to another, which is not included. What is not there is left
    /// out.
    pub fn range(&self, range: Range<usize>) -> Events<'a, P> {
        let end = self.start.saturating_add(range.end).min(self.end);
        Events {
            log: self.log,
            start: self.start.saturating_add(range.start).min(end),
            end,
        }
    }

    /// One after another, from either end.
    pub fn iter(&self) -> EventsIter<'a, P> {
        EventsIter(*self)
    }

    /// A copy that does not depend on the run.
    pub fn to_vec(&self) -> Vec<Event<P>> {
        self.iter().cloned().collect()
    }
}

impl<P: Protocol> Index<usize> for Events<'_, P> {
    type Output = Event<P>;

    /// Panics if there is no such event, as indexing a slice does.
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

/// What [`Events::iter`] gives.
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
        // At once: the usual way looks at every event that is skipped.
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

    fn log(numbers: Range<usize>) -> Log<usize> {
        let mut log = Log::default();
        numbers.for_each(|number| log.push(number));
        log
    }

    fn all(log: &Log<usize>) -> Vec<usize> {
        log.range(0..log.len()).copied().collect()
    }

    #[test]
    fn a_copy_shares_the_past_and_goes_its_own_way() {
        for len in [0, 1, PIECE - 1, PIECE, PIECE + 1, 3 * PIECE] {
            let old = log(0..4 * PIECE);
            let mut new = old.prefix(len);
            assert_eq!(all(&new), (0..len).collect::<Vec<_>>());
            new.push(7_000);
            assert_eq!(new.get(len), Some(&7_000));
            assert_eq!(new.len(), len + 1);
            assert_eq!(all(&old), (0..4 * PIECE).collect::<Vec<_>>(), "untouched");
            assert_eq!(new.common(&old, |a, b| a == b), len);
            assert_eq!(old.common(&new, |a, b| a == b), len);
        }
    }

    #[test]
    fn a_list_that_nobody_shares_is_cut_in_place() {
        let mut list = log(0..100);
        list.truncate(70);
        list.truncate(200);
        assert_eq!(list.len(), 70);
        list.push(5);
        assert_eq!(list.get(70), Some(&5));
        list.truncate(0);
        assert_eq!((list.len(), list.get(0)), (0, None));
    }

    #[test]
    fn searching_stays_within_the_part_that_is_asked_for() {
        let list = log(0..200);
        assert_eq!(list.partition_point(200, |&n| n < 130), 130);
        assert_eq!(list.partition_point(100, |&n| n < 130), 100);
        assert_eq!(list.partition_point(0, |_| true), 0);
    }
}
