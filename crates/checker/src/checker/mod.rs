//! A model checker: it visits every reachable state of a bounded protocol and checks a property in each.
//!
//! A simulation runs one schedule of messages, so it can miss a bug that needs a rare ordering. The model checker tries
//! all schedules within the model's bounds. Unless it reaches a [limit](Limits) first, it either shows that the
//! property holds within those bounds, or returns a shortest counterexample. Call [`check`] to run a search to its end,
//! or [`search`] to drive one in slices.
//!
//! # The model
//!
//! [`Model`] is Leslie Lamport's TLA+ module `Paxos` (in the repository tlaplus/Examples), with a fixed number of
//! acceptors, values and ballots. A *ballot* is a proposal number, and a *vote* is an accepted proposal. A state
//! consists of each acceptor's promise and last vote, and the set of all messages sent so far. A step is an [`Action`].
//!
//! Messages are never removed from the set, so each can be received at any time, any number of times, or never. That
//! covers loss, delay, reordering and duplication at once. A crashed acceptor is one that takes no steps for a while.
//! Only a crash that loses storage needs a step of its own.
//!
//! A *mutation* breaks one rule of the protocol on purpose, or replaces it with a safe variant.
//!
//! # The search
//!
//! The search is breadth-first. A *level* is the set of states at one distance from the initial state. The search
//! *expands* each state of a level, which means that it generates the state's successors, before it starts the next
//! level. The first violation that it finds therefore has the fewest steps. It stores each state and its parent, and
//! reconstructs the steps only for a counterexample.
//!
//! # State encodings
//!
//! A state is packed into a [`Key`] of 64, 128 or 256 bits. Single-decree Paxos has two encodings, and [`search`] picks
//! the smallest encoding and key that can represent the model and its property:
//!
//! - The *message encoding* (`messages`) stores only which messages were sent, and derives the acceptors' state from
//!   them. It is small and fast, but supports only a few mutations, and no invariant other than agreement.
//! - The *full encoding* (`full`) stores every variable of the specification and tabulates the simulator's real
//!   acceptor, so it supports every mutation and invariant of single-decree Paxos.
//!
//! # Symmetry reduction
//!
//! Paxos treats all acceptors alike, and all values. Two states that differ only by a renaming of those have equivalent
//! successors and violate the same invariants. With [`Symmetry`], the search replaces each state by one *canonical*
//! representative of its renamings, which shrinks the state space. This is unsound when a name matters, as with
//! explicit quorum sets. For a [`Model`], the caller must rule that out with [`Symmetry::within`].
//!
//! # What a result means
//!
//! [`Verdict::Holds`] means that no schedule within the bounds violates the property. It says nothing about larger
//! bounds: some bugs need three ballots. [`Vacuous`] explains when a check could not have failed.
//!
//! With correct acceptors, every step sends a new message, so a run that keeps taking steps reaches a *terminal state*,
//! which has no further step. If nothing is chosen there, the run is *stuck*, at least with this number of ballots. The
//! search reports a shortest such run in [`Outcome::stuck`], in addition to the verdict. A check of liveness also
//! counts a state as terminal if only processes that are allowed to stop have steps left; see [`Fair`].
//!
//! # Other models
//!
//! The same search runs on anything that implements the private trait `Space`: the naive protocol in which each
//! acceptor votes only once, Multi-Paxos ([`LogModel`]), leases ([`LeaseModel`]) and reconfiguration
//! ([`ReconfigurationModel`]). Livelock needs unbounded ballots and a search for cycles, so [`duel()`] has its own
//! search.
//!
//! # Speed and parallel search
//!
//! The search is limited by memory latency, so it expands 64 states at a time and reads all their hash table slots
//! before it inserts any key. In the message encoding, each step adds one message, so only states of the same level can
//! be equal. The table is then emptied after each level and stays small. A state costs its key, its parent's index, and
//! a share of the table.
//!
//! A parallel search divides the states by hash, either among native threads (`threads`) or among browser workers that
//! share no memory (each a [`Part`], coordinated by a [`Lead`]).

mod action;
mod bounded;
mod chunked_list;
mod coordinator;
mod describe;
mod duel;
mod error;
mod estimate;
mod full;
mod key;
mod lease;
mod log;
mod messages;
mod model;
mod naive;
mod names;
mod quorums;
mod reconfiguration;
mod search;
mod shard;
mod space;
#[cfg(test)]
mod tests;
#[cfg(not(target_arch = "wasm32"))]
mod threads;
mod vacuous;
mod visited;
mod wanted;
mod wire;
mod worker;

pub use action::Action;
pub use bounded::Bounded;
pub use coordinator::Lead;
pub use duel::{DUEL_ACCEPTORS, Duel, DuelStep, Patience, duel};
pub use key::{Key, Wide};
pub use lease::{LeaseAction, LeaseModel, LeaseProperty};
pub use log::{LOG_LIMIT, LogAction, LogModel};
#[doc(hidden)]
pub use messages::Choice;
pub use model::{
    ACCEPTOR_LIMIT, BALLOT_LIMIT, FORGET_LIMIT, Model, ModelError, Property, SYMMETRIC_VALUE_LIMIT,
    Symmetry, VALUE_LIMIT,
};
pub use names::ModelNames;
#[doc(hidden)]
pub use names::first_free;
pub use quorums::{Sets, WEIGHED_LIMIT};
pub use reconfiguration::{
    Configuration, RECONFIGURATION_ACCEPTORS, ReconfigurationAction, ReconfigurationModel,
    SlotProposal,
};
pub use search::{Limits, Outcome, Progress, Search, Stop, Verdict};
#[doc(hidden)]
pub use vacuous::Vacuity;
pub use vacuous::Vacuous;
pub use wanted::{Fair, Term, Wanted};
pub use worker::Part;

/// Creates a single-threaded search of the model. [`Search::advance`] runs it.
///
/// # Errors
/// Fails if a size of the model is out of range, or a state does not fit the widest key.
pub fn search<M: Bounded>(
    model: &M,
    limits: Limits,
) -> Result<Box<dyn Search<M::Action>>, ModelError> {
    model.search(1, limits)
}

/// Creates a search on `threads` threads. Unless it stops early, it finds the same states as [`search`]. Its
/// counterexamples are equally short.
///
/// # Errors
/// Fails in the same cases as [`search`].
#[cfg(not(target_arch = "wasm32"))]
pub fn search_on<M: Bounded>(
    threads: usize,
    model: &M,
    limits: Limits,
) -> Result<Box<dyn Search<M::Action>>, ModelError> {
    model.search(threads, limits)
}

/// Creates worker number `me`, counted from 0, of a search that is split among `parts` workers without shared memory.
///
/// # Errors
/// Fails in the same cases as [`search`].
pub fn part<M: Bounded>(
    model: &M,
    limits: Limits,
    me: usize,
    parts: usize,
) -> Result<Box<dyn Part>, ModelError> {
    model.part(limits, me, parts)
}

/// Creates the coordinator of a search that is split among `parts` workers.
///
/// # Errors
/// Fails in the same cases as [`search`].
pub fn lead<M: Bounded>(
    model: &M,
    limits: Limits,
    parts: usize,
) -> Result<Box<dyn Lead<M::Action>>, ModelError> {
    model.lead(limits, parts)
}

/// Runs a single-threaded search of the model until it has a verdict.
///
/// # Errors
/// Fails in the same cases as [`search`].
pub fn check<M: Bounded>(model: &M, limits: Limits) -> Result<Outcome<M::Action>, ModelError> {
    let mut search = search(model, limits)?;
    loop {
        if let Some(verdict) = search.advance(usize::MAX) {
            return Ok(search.outcome(verdict));
        }
    }
}
