//! Accessors for what the observer of a Multi-Paxos run knows. For other protocols they return nothing.
//!
//! The *observer* sees every step of every process, so it knows which values are chosen and which invariants hold.

use crate::base::{Ballot, ProcessId, Quorums, Value, Vote};
use crate::protocol::multi::{Observer, Operation};
use crate::protocol::{AnyObserver, Protocol};

use super::Cluster;

impl Cluster {
    fn log_observer(&self) -> Option<&Observer> {
        match &self.observer {
            AnyObserver::Multi(observer) => Some(observer),
            AnyObserver::Single(_) | AnyObserver::Naive(_) => None,
        }
    }

    /// Returns the logical time, comparable to [`Operation::asked`], at which a command was first proposed directly to
    /// a server; 0 if it never was.
    pub(crate) fn issued_at(&self, command: Value) -> u32 {
        self.log_observer()
            .map_or(0, |observer| observer.issued_at(command))
    }

    /// Returns the highest slot in which an acceptor has voted.
    pub(crate) fn voted_slots(&self) -> u32 {
        self.log_observer().map_or(0, Observer::slots)
    }

    /// Returns the commands of client processes with their replies, in the order of their first requests.
    pub fn operations(&self) -> &[Operation] {
        self.log_observer().map_or(&[], Observer::operations)
    }

    /// Iterates over [`Cluster::operations`], followed by the answered commands that were proposed directly to a
    /// server.
    #[doc(hidden)]
    pub fn all_operations(&self) -> impl Iterator<Item = &Operation> {
        let direct = self
            .log_observer()
            .map_or(&[][..], Observer::direct_operations);
        self.operations().iter().chain(direct)
    }

    /// Returns the result in a server's reply, if it has one. The inner `None` is a key that is not set.
    pub(crate) fn result(&self, by: ProcessId, command: Value, after: u32) -> Option<Option<i64>> {
        self.log_observer()?
            .result(by, command, after, self.extensions().lease.is_some())
    }

    /// Returns whether a value is a valid command for the key-value store, and so has a result.
    pub(crate) fn is_request(&self, command: Value) -> bool {
        self.log_observer()
            .is_some_and(|observer| observer.is_request(command))
    }

    /// Returns the acceptors whose votes decide a slot in a ballot. They differ from those of [`Cluster::quorums_in`]
    /// only if a rule of membership changes is deliberately broken.
    pub(crate) fn voters_in(&self, slot: u32, ballot: Ballot) -> &Quorums {
        let voter_override = self
            .log_observer()
            .and_then(|observer| observer.overridden_voters(slot, ballot));
        voter_override.unwrap_or_else(|| self.quorums_in(slot))
    }

    /// Returns whether two different commands are chosen in a slot.
    #[doc(hidden)]
    pub fn has_conflict_in(&self, slot: u32) -> bool {
        self.conflict_in(slot).is_some()
    }

    /// Returns the first two different commands that were chosen in a slot, if agreement is violated there.
    #[doc(hidden)]
    pub fn conflict_in(&self, slot: u32) -> Option<[Vote; 2]> {
        self.log_observer()?.conflict(slot)
    }
}

impl<P: Protocol> Cluster<P> {
    /// Returns the proposals, with their slots, that new leaders already knew to be chosen. The list only grows.
    #[doc(hidden)]
    pub fn known_slots(&self) -> &[(u32, Vote)] {
        P::known_slots(&self.observer)
    }
}
