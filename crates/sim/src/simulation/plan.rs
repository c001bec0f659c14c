//! A queue of scheduled commands that is cheap to clone.

use std::sync::Arc;

use super::transit::Due;
use super::{Command, Millis};

/// A queue that is consumed from the front. Clones share its storage, so cloning a cluster does not copy a long script.
#[derive(Clone, Debug)]
pub(super) struct Plan<T> {
    all: Arc<Vec<T>>,
    /// The number of items that were consumed.
    done: usize,
}

/// A script entry: a command and when it is due.
pub(super) type Scheduled = (Due, Command);

/// A command that a user gave during a run, with the exact moment at which to replay it.
///
/// The time alone is not enough, because several things can happen in one millisecond. The moment is a count of events,
/// because files and their readers see events. In contrast, `history::Position` counts steps, each of which can produce
/// several events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Asked {
    /// The time at which the command was given.
    pub at: Millis,
    /// The number of events before the command.
    pub after: u64,
    /// The command.
    pub command: Command,
}

impl<T> Default for Plan<T> {
    fn default() -> Self {
        let all = Arc::default();
        Self { all, done: 0 }
    }
}

/// Two queues are equal if their remaining items are.
impl<T: PartialEq> PartialEq for Plan<T> {
    fn eq(&self, other: &Self) -> bool {
        self.left() == other.left()
    }
}

impl<T: Eq> Eq for Plan<T> {}

impl<T> Plan<T> {
    /// Returns the remaining items, in order.
    pub(super) fn left(&self) -> &[T] {
        &self.all[self.done..]
    }

    /// Returns the next item.
    pub(super) fn first(&self) -> Option<&T> {
        self.all.get(self.done)
    }

    /// Returns the last remaining item.
    pub(super) fn last(&self) -> Option<&T> {
        self.left().last()
    }
}

impl<T: Clone> Plan<T> {
    /// Removes and returns the next item.
    pub(super) fn pop_first(&mut self) -> Option<T> {
        let first = self.first().cloned();
        // Advance the index instead of removing the item, so that clones keep sharing the list.
        self.done += usize::from(first.is_some());
        first
    }

    /// Returns the remaining items for modification.
    pub(super) fn rest_mut(&mut self) -> &mut Vec<T> {
        let all = Arc::make_mut(&mut self.all);
        // Consumed items are dropped only here, where a shared list has to be copied anyway.
        all.drain(..std::mem::take(&mut self.done));
        all
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_copy_goes_its_own_way_through_the_same_list() {
        let mut plan = Plan::default();
        plan.rest_mut().extend([1, 2, 3]);
        let mut copy = plan.clone();
        assert_eq!(plan.pop_first(), Some(1));
        assert!(Arc::ptr_eq(&plan.all, &copy.all));
        assert_ne!(plan, copy);
        assert_eq!(copy.pop_first(), Some(1));
        assert_eq!(plan, copy);
        copy.rest_mut().push(4);
        assert_eq!((plan.left(), copy.left()), (&[2, 3][..], &[2, 3, 4][..]));
        assert_eq!((plan.last(), copy.last()), (Some(&3), Some(&4)));
        let all = std::iter::from_fn(|| copy.pop_first());
        assert_eq!(all.collect::<Vec<_>>(), [2, 3, 4]);
        assert_eq!(copy.first(), None);
        assert_eq!(copy.pop_first(), None);
    }
}
