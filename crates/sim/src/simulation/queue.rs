//! A queue of scheduled commands that is cheap to clone.

use std::sync::Arc;

use super::transit::Due;
use super::{Command, Millis};

/// A queue that is consumed from the front. Clones share its storage, so cloning a cluster does not copy a long list of
/// commands.
#[derive(Clone, Debug)]
pub(super) struct SharedQueue<T> {
    all: Arc<Vec<T>>,
    /// The number of items that were consumed.
    consumed: usize,
}

/// A scheduled command, with its due time and its order within that instant.
pub(super) type Scheduled = (Due, Command);

/// A command that a user gave during a run, with the exact moment at which to replay it.
///
/// The time alone is not enough, because several things can happen in one millisecond. So the moment also has a count
/// of events, the unit that saved files use. In contrast, `history::Position` in the scenario crate counts simulator
/// steps, each of which can produce several events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Asked {
    /// The time at which the command was given.
    pub at: Millis,
    /// The number of events before the command.
    pub after: u64,
    /// The command.
    pub command: Command,
}

impl<T> Default for SharedQueue<T> {
    fn default() -> Self {
        let all = Arc::default();
        Self { all, consumed: 0 }
    }
}

/// Two queues are equal if their remaining items are.
impl<T: PartialEq> PartialEq for SharedQueue<T> {
    fn eq(&self, other: &Self) -> bool {
        self.remaining() == other.remaining()
    }
}

impl<T: Eq> Eq for SharedQueue<T> {}

impl<T> SharedQueue<T> {
    /// Returns the remaining items, in order.
    pub(super) fn remaining(&self) -> &[T] {
        &self.all[self.consumed..]
    }

    /// Returns the next item.
    pub(super) fn first(&self) -> Option<&T> {
        self.all.get(self.consumed)
    }

    /// Returns the last remaining item.
    pub(super) fn last(&self) -> Option<&T> {
        self.remaining().last()
    }
}

impl<T: Clone> SharedQueue<T> {
    /// Removes and returns the next item.
    pub(super) fn pop_first(&mut self) -> Option<T> {
        let first = self.first().cloned();
        // Advance the index instead of removing the item, so that clones keep sharing the list.
        self.consumed += usize::from(first.is_some());
        first
    }

    /// Returns the remaining items for modification.
    pub(super) fn remaining_mut(&mut self) -> &mut Vec<T> {
        let all = Arc::make_mut(&mut self.all);
        // Consumed items are dropped only here, where a shared list has to be copied anyway.
        all.drain(..std::mem::take(&mut self.consumed));
        all
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clones_share_storage_but_advance_independently() {
        let mut queue = SharedQueue::default();
        queue.remaining_mut().extend([1, 2, 3]);
        let mut copy = queue.clone();
        assert_eq!(queue.pop_first(), Some(1));
        assert!(Arc::ptr_eq(&queue.all, &copy.all));
        assert_ne!(queue, copy);
        assert_eq!(copy.pop_first(), Some(1));
        assert_eq!(queue, copy);
        copy.remaining_mut().push(4);
        assert_eq!(
            (queue.remaining(), copy.remaining()),
            (&[2, 3][..], &[2, 3, 4][..])
        );
        assert_eq!((queue.last(), copy.last()), (Some(&3), Some(&4)));
        let all = std::iter::from_fn(|| copy.pop_first());
        assert_eq!(all.collect::<Vec<_>>(), [2, 3, 4]);
        assert_eq!(copy.first(), None);
        assert_eq!(copy.pop_first(), None);
    }
}
