//! Starts a search of a model: picks the smallest state encoding and key type that fit, and hands the resulting state
//! space to a single-threaded search, a multithreaded search, a worker or a coordinator.
//!
//! A *key* is a state packed into an integer. The *message encoding* of a state stores only which messages were sent,
//! and the *full encoding* also stores each acceptor's variables. A worker ([`Part`]) and its coordinator ([`Lead`])
//! run a parallel search without shared memory.

use crate::protocol::Invariant;

use super::full::Full;
use super::key::Wide;
use super::lease::{Lease, LeaseAction, LeaseModel};
use super::log::{Log, LogAction, LogModel};
use super::messages::Messages;
use super::naive::Naive;
use super::reconfiguration::{Reconfiguration, ReconfigurationAction, ReconfigurationModel};
use super::search::{Bfs, Limits};
use super::space::Space;
use super::{Action, Lead, Model, ModelError, Part, Property, Search, coordinator, worker};

/// A model with finitely many states, such as a [`Model`] or a [`LogModel`].
pub trait Bounded {
    /// The type of the model's steps.
    type Action: Copy + Send + 'static;

    /// Starts a search on this many threads; in wasm, always on one.
    #[doc(hidden)]
    fn search(
        &self,
        threads: usize,
        limits: Limits,
    ) -> Result<Box<dyn Search<Self::Action>>, ModelError>;

    /// Starts one of several workers that share no memory.
    #[doc(hidden)]
    fn part(&self, limits: Limits, me: usize, parts: usize) -> Result<Box<dyn Part>, ModelError>;

    /// Starts the coordinator of `parts` workers that share no memory.
    #[doc(hidden)]
    fn lead(&self, limits: Limits, parts: usize)
    -> Result<Box<dyn Lead<Self::Action>>, ModelError>;
}

/// Implements [`Bounded`] for a model. The methods are not generic, so that the searches are compiled in this crate, at
/// its optimization level.
macro_rules! bounded {
    ($model:ty, $action:ty) => {
        impl Bounded for $model {
            type Action = $action;

            #[inline(never)]
            fn search(
                &self,
                threads: usize,
                limits: Limits,
            ) -> Result<Box<dyn Search<$action>>, ModelError> {
                match threads {
                    #[cfg(not(target_arch = "wasm32"))]
                    2.. => self.begin(&ManyThreads(limits, threads)),
                    _ => self.begin(&OneThread(limits)),
                }
            }

            #[inline(never)]
            fn part(
                &self,
                limits: Limits,
                me: usize,
                parts: usize,
            ) -> Result<Box<dyn Part>, ModelError> {
                self.begin(&AsWorker(limits, me, parts))
            }

            #[inline(never)]
            fn lead(
                &self,
                limits: Limits,
                parts: usize,
            ) -> Result<Box<dyn Lead<$action>>, ModelError> {
                self.begin(&AsCoordinator(limits, parts))
            }
        }
    };
}

bounded!(Model, Action);
bounded!(LogModel, LogAction);
bounded!(LeaseModel, LeaseAction);
bounded!(ReconfigurationModel, ReconfigurationAction);

/// A way to search a state space. This is a trait and not a closure because its method is generic over the space.
trait Begin<A> {
    /// The search, worker or coordinator that is created.
    type Searcher;

    /// Creates the searcher for `space`.
    fn begin<S: Space<Action = A> + Send + 'static>(&self, space: S) -> Self::Searcher;
}

struct OneThread(Limits);

impl<A: 'static> Begin<A> for OneThread {
    type Searcher = Box<dyn Search<A>>;

    fn begin<S: Space<Action = A> + Send + 'static>(&self, space: S) -> Self::Searcher {
        Box::new(Bfs::new(space, self.0))
    }
}

#[cfg(not(target_arch = "wasm32"))]
struct ManyThreads(Limits, usize);

#[cfg(not(target_arch = "wasm32"))]
impl<A: 'static> Begin<A> for ManyThreads {
    type Searcher = Box<dyn Search<A>>;

    fn begin<S: Space<Action = A> + Send + 'static>(&self, space: S) -> Self::Searcher {
        Box::new(super::threads::Threads::new(space, self.0, self.1))
    }
}

/// Creates a worker from the limits, its own number and the number of workers.
struct AsWorker(Limits, usize, usize);

impl<A: 'static> Begin<A> for AsWorker {
    type Searcher = Box<dyn Part>;

    fn begin<S: Space<Action = A> + Send + 'static>(&self, space: S) -> Self::Searcher {
        Box::new(worker::Worker::new(space, self.0, self.1, self.2))
    }
}

/// Creates a coordinator from the limits and the number of workers.
struct AsCoordinator(Limits, usize);

impl<A: 'static> Begin<A> for AsCoordinator {
    type Searcher = Box<dyn Lead<A>>;

    fn begin<S: Space<Action = A> + Send + 'static>(&self, space: S) -> Self::Searcher {
        Box::new(coordinator::Coordinator::new(space, self.0, self.1))
    }
}

// Each model tries its key types from the narrowest to the widest, because more small states fit in the CPU caches.

impl Model {
    fn begin<B: Begin<Action>>(&self, how: &B) -> Result<B::Searcher, ModelError> {
        self.validate()?;
        if !self.protocol.has_ballots() {
            return Naive::<u64>::new(self)
                .map(|space| how.begin(space))
                .or_else(|_| Naive::<u128>::new(self).map(|space| how.begin(space)))
                .or_else(|_| Naive::<Wide>::new(self).map(|space| how.begin(space)));
        }
        // The message encoding can check agreement and search for a target state, but it checks no other invariant.
        let fits_message_encoding = matches!(
            self.property,
            Property::One(Invariant::Agreement) | Property::Reach | Property::Decides
        );
        if self.messages_determine_state() && fits_message_encoding {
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

impl LogModel {
    fn begin<B: Begin<LogAction>>(&self, how: &B) -> Result<B::Searcher, ModelError> {
        self.validate()?;
        Log::<u64>::new(self)
            .map(|space| how.begin(space))
            .or_else(|_| Log::<u128>::new(self).map(|space| how.begin(space)))
            .or_else(|_| Log::<Wide>::new(self).map(|space| how.begin(space)))
    }
}

impl LeaseModel {
    fn begin<B: Begin<LeaseAction>>(&self, how: &B) -> Result<B::Searcher, ModelError> {
        self.validate()?;
        Ok(how.begin(Lease::new(self)))
    }
}

impl ReconfigurationModel {
    fn begin<B: Begin<ReconfigurationAction>>(&self, how: &B) -> Result<B::Searcher, ModelError> {
        self.validate()?;
        Ok(how.begin(Reconfiguration::new(self)))
    }
}
