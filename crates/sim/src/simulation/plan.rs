//! Lists of what is to be done to a cluster later.

use std::sync::Arc;

use super::transit::Due;
use super::{Command, Millis};

/// A list that is followed from its beginning. Copies of a cluster share it: a script of ten
/// thousand commands costs a copy nothing.
#[derive(Clone, Debug)]
pub(super) struct Plan<T> {
    all: Arc<Vec<T>>,
    done: usize,
}

/// A command of a script.
pub(super) type Scheduled = (Due, Command);

/// A command that was given at a moment of a run. The time does not say which moment that is: several
/// things may happen in the same millisecond.
///
/// It counts events, since these are what files and their readers know of a run. A place in its history
/// (`history::Position`) counts steps, each of which may bring several events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Asked {
    /// The instant at which it was given.
    pub at: Millis,
    /// How many events there had been.
    pub after: u64,
    /// The command itself.
    pub command: Command,
}

impl<T> Default for Plan<T> {
    fn default() -> Self {
        let all = Arc::default();
        Self { all, done: 0 }
    }
}

/// Equal if the same is left.
impl<T: PartialEq> PartialEq for Plan<T> {
    fn eq(&self, other: &Self) -> bool {
        self.left() == other.left()
    }
}

impl<T: Eq> Eq for Plan<T> {}

impl<T> Plan<T> {
    /// What is still to come, in that order.
    pub(super) fn left(&self) -> &[T] {
        &self.all[self.done..]
    }

    /// What comes next.
    pub(super) fn first(&self) -> Option<&T> {
        self.all.get(self.done)
    }

    /// What comes last.
    pub(super) fn last(&self) -> Option<&T> {
        self.left().last()
    }
}

impl<T: Clone> Plan<T> {
    /// Takes what comes next.
    pub(super) fn pop_first(&mut self) -> Option<T> {
        let first = self.first().cloned();
        // Counted and not removed, so that copies of the cluster go on sharing the list.
        self.done += usize::from(first.is_some());
        first
    }

    /// What is still to come, to be changed.
    pub(super) fn rest_mut(&mut self) -> &mut Vec<T> {
        let all = Arc::make_mut(&mut self.all);
        // What is done is dropped only here, where the list is copied anyway if others share it.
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
