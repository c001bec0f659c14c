//! What the observer of a Multi-Paxos run knows. A run of another protocol has none of it.

use crate::base::{Ballot, ProcessId, Quorums, Value};
use crate::protocol::AnyObserver;
use crate::protocol::multi::{Observer, Operation};

use super::Cluster;

impl Cluster {
    fn log_observer(&self) -> Option<&Observer> {
        match &self.observer {
            AnyObserver::Multi(observer) => Some(observer),
            AnyObserver::Single(_) | AnyObserver::Naive(_) => None,
        }
    }

    /// When a command was first proposed directly to a server, on the clock of [`Operation::asked`]; 0 if never.
    pub(crate) fn issued_at(&self, command: Value) -> u32 {
        self.log_observer()
            .map_or(0, |observer| observer.issued_at(command))
    }

    /// Returns the highest slot in which an acceptor has voted.
    pub(crate) fn voted_slots(&self) -> u32 {
        self.log_observer().map_or(0, Observer::slots)
    }

    /// What the clients of a log have asked for, and what they were told.
    pub fn operations(&self) -> &[Operation] {
        self.log_observer().map_or(&[], Observer::operations)
    }

    /// Those operations, and then the answered commands that were proposed directly to a server.
    #[doc(hidden)]
    pub fn all_operations(&self) -> impl Iterator<Item = &Operation> {
        let direct = self
            .log_observer()
            .map_or(&[][..], Observer::direct_operations);
        self.operations().iter().chain(direct)
    }

    /// The result in a server's reply, if it has one: a number, or none for a key that is not set.
    pub(crate) fn result(&self, by: ProcessId, command: Value, after: u32) -> Option<Option<i64>> {
        self.log_observer()?
            .result(by, command, after, self.extensions().lease.is_some())
    }

    /// Whether a value is a command of the store, and so has a result.
    pub(crate) fn is_request(&self, command: Value) -> bool {
        self.log_observer()
            .is_some_and(|observer| observer.is_request(command))
    }

    /// The acceptors whose votes decide a slot in a ballot. Under a broken rule, they may not be the slot's own.
    pub(crate) fn voters_in(&self, slot: u32, ballot: Ballot) -> &Quorums {
        let stray = self
            .log_observer()
            .and_then(|observer| observer.stray_voters(slot, ballot));
        stray.unwrap_or_else(|| self.quorums_in(slot))
    }

    /// Whether two different commands are chosen in a slot.
    #[doc(hidden)]
    pub fn has_conflict_in(&self, slot: u32) -> bool {
        self.conflict_in(slot).is_some()
    }

    /// The first two choices of different commands in a slot, if there are two.
    #[doc(hidden)]
    pub fn conflict_in(&self, slot: u32) -> Option<[crate::base::Vote; 2]> {
        self.log_observer()?.conflict(slot)
    }
}
