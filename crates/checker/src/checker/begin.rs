//! From a model to a search: the smallest states that do, and who walks them.

use crate::protocol::{Invariant, ProtocolName};

use super::full::Full;
use super::key::Wide;
use super::log::{Log, LogAction, LogModel};
use super::messages::Messages;
use super::search::{Bfs, Limits};
use super::space::Space;
use super::votes::Votes;
use super::{Action, Lead, Model, ModelError, Part, Property, Search, lead, part};

/// A model with bounds, so that all its states can be visited: a [`Model`] of one decision, or a [`LogModel`].
pub trait Bounded {
    /// What a step of it is called.
    type Action: Copy + Send + 'static;

    /// Has somebody begin a search of it.
    ///
    /// # Errors
    /// If the model is out of range or its states are too wide.
    fn begin<B: Begin<Self::Action>>(&self, how: &B) -> Result<B::Searcher, ModelError>;
}

/// How a search of some space begins.
pub trait Begin<A> {
    /// What searches.
    type Searcher;

    /// Begins it.
    fn begin<S: Space<Action = A> + Send + 'static>(&self, space: S) -> Self::Searcher;
}

pub(super) struct OneThread(pub(super) Limits);

impl<A: 'static> Begin<A> for OneThread {
    type Searcher = Box<dyn Search<A>>;

    fn begin<S: Space<Action = A> + Send + 'static>(&self, space: S) -> Self::Searcher {
        Box::new(Bfs::new(space, self.0))
    }
}

#[cfg(not(target_arch = "wasm32"))]
pub(super) struct ManyThreads(pub(super) Limits, pub(super) usize);

#[cfg(not(target_arch = "wasm32"))]
impl<A: 'static> Begin<A> for ManyThreads {
    type Searcher = Box<dyn Search<A>>;

    fn begin<S: Space<Action = A> + Send + 'static>(&self, space: S) -> Self::Searcher {
        Box::new(super::threads::Threads::new(space, self.0, self.1))
    }
}

pub(super) struct OnePart(pub(super) Limits, pub(super) usize, pub(super) usize);

impl<A: 'static> Begin<A> for OnePart {
    type Searcher = Box<dyn Part>;

    fn begin<S: Space<Action = A> + Send + 'static>(&self, space: S) -> Self::Searcher {
        Box::new(part::Searcher::new(space, self.0, self.1, self.2))
    }
}

pub(super) struct TheLead(pub(super) Limits, pub(super) usize);

impl<A: 'static> Begin<A> for TheLead {
    type Searcher = Box<dyn Lead<A>>;

    fn begin<S: Space<Action = A> + Send + 'static>(&self, space: S) -> Self::Searcher {
        Box::new(lead::Leader::new(space, self.0, self.1))
    }
}

// From the narrowest key to the widest: the smaller a state, the more of them fit the caches.

impl Bounded for Model {
    type Action = Action;

    fn begin<B: Begin<Action>>(&self, how: &B) -> Result<B::Searcher, ModelError> {
        self.validate()?;
        if self.protocol == ProtocolName::FirstVote {
            return Votes::<u64>::new(self)
                .map(|space| how.begin(space))
                .or_else(|_| Votes::<u128>::new(self).map(|space| how.begin(space)))
                .or_else(|_| Votes::<Wide>::new(self).map(|space| how.begin(space)));
        }
        // The small states leave no room for the other invariants to fail.
        let asks_little = matches!(
            self.property,
            Property::One(Invariant::Agreement) | Property::Reach | Property::Decides
        );
        if self.messages_say_all() && asks_little {
            return Messages::<u64>::new(self)
                .map(|space| how.begin(space))
                .or_else(|_| Messages::<u128>::new(self).map(|space| how.begin(space)))
                .or_else(|_| Messages::<Wide>::new(self).map(|space| how.begin(space)));
        }
        Full::<u64>::new(self)
            .map(|space| how.begin(space))
            .or_else(|_| Full::<u128>::new(self).map(|space| how.begin(space)))
            .or_else(|_| Full::<Wide>::new(self).map(|space| how.begin(space)))
    }
}

impl Bounded for LogModel {
    type Action = LogAction;

    fn begin<B: Begin<LogAction>>(&self, how: &B) -> Result<B::Searcher, ModelError> {
        self.validate()?;
        let middle = |how: &B| Log::<u128>::new(self).map(|space| how.begin(space));
        // A page would have to load a searcher for each size. States that are larger are also far too many for a tab.
        if cfg!(target_arch = "wasm32") {
            return middle(how);
        }
        Log::<u64>::new(self)
            .map(|space| how.begin(space))
            .or_else(|_| middle(how))
            .or_else(|_| Log::<Wide>::new(self).map(|space| how.begin(space)))
    }
}
