//! All schedules instead of one: an exhaustive search of everything that can happen.
//!
//! # The model
//!
//! Lamport's TLA+ module `Paxos`, bounded in acceptors, values and ballots ([`Model`]). Every
//! message that was ever sent can be received at any time, any number of times, or never: so
//! loss, delay, reordering and duplication are all covered at once. An acceptor that has crashed
//! is one that does nothing for a while; a crash that forgets is a step of its own.
//!
//! # The search
//!
//! Breadth-first, so that the first violation found is one of the fewest steps. A state is packed
//! into a key of 64, 128 or 256 bits. There are two packings: `messages`, small and fast, for
//! acceptors that keep their rules, and `full`, which has every variable of the specification and
//! asks `protocol` what an acceptor does. [`search`] picks the smallest that does.
//!
//! # What a result means
//!
//! [`Verdict::Holds`]: no schedule of so many acceptors, values and ballots breaks the property.
//! It says nothing of larger bounds: some mistakes take three ballots to show.
//!
//! Every step sends a message that there was not, or raises a promise, so a run comes to rest. One that
//! does so with nothing chosen is stuck for ever; the search notes the shortest way there
//! ([`Outcome::stuck`]), beside the verdict.
//!
//! # Other protocols
//!
//! The search walks any `Space`. The naive ways have one of their own, `votes`; what is a ballot for
//! Paxos is a proposal there: a value, and who asks for it.
//!
//! `log` is the space of Multi-Paxos, `lease` and `reconfiguration` are those of its extensions, and `duel` is that of
//! two proposers without a last ballot.
//!
//! # Speed
//!
//! The search is limited by memory latency, so it expands 64 states at a time and reads all their hash table slots before
//! it inserts any key. In the `messages` packing, each step sets a bit and none clears one. Only states of the same level
//! can then be equal, so the table is emptied after each level and stays small. A state costs its key, its parent's
//! number, and a share of the table.
//!
//! Native threads (`threads`, `share`) and browser workers (`part`, `wire`, `lead`) divide the states by hash. Workers
//! exchange them as bytes after each level, and `lead` joins their counts and traces.

mod action;
mod begin;
mod describe;
mod duel;
mod error;
mod estimate;
mod full;
mod key;
mod lead;
mod lease;
mod log;
mod messages;
mod model;
mod names;
mod part;
mod quorums;
mod reconfiguration;
mod search;
mod share;
mod space;
mod store;
#[cfg(test)]
mod tests;
#[cfg(not(target_arch = "wasm32"))]
mod threads;
mod vacuous;
mod visited;
mod votes;
mod wanted;
mod wire;

pub use action::Action;
pub use begin::Bounded;
pub use duel::{DUEL_ACCEPTORS, Duel, DuelStep, Patience, duel};
pub use key::{Key, Wide};
pub use lead::Lead;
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
pub use part::Part;
pub use quorums::{Sets, WEIGHED_LIMIT};
pub use reconfiguration::{
    Configuration, RECONFIGURATION_ACCEPTORS, ReconfigurationAction, ReconfigurationModel,
    SlotProposal,
};
pub use search::{Limits, Outcome, Progress, Search, Stop, Verdict};
pub use vacuous::Vacuous;
pub use wanted::{Fair, Term, Wanted};

/// A search of this model that has not begun, on one thread.
///
/// # Errors
/// If the model is out of range or its states are too wide.
pub fn search<M: Bounded>(
    model: &M,
    limits: Limits,
) -> Result<Box<dyn Search<M::Action>>, ModelError> {
    model.search(1, limits)
}

/// The same on so many threads, which finds the same states and violations of as few steps.
///
/// # Errors
/// As [`search`].
#[cfg(not(target_arch = "wasm32"))]
pub fn search_on<M: Bounded>(
    threads: usize,
    model: &M,
    limits: Limits,
) -> Result<Box<dyn Search<M::Action>>, ModelError> {
    model.search(threads, limits)
}

/// One of so many searchers of this model that share no memory, by its place from 0.
///
/// # Errors
/// As [`search`].
pub fn part<M: Bounded>(
    model: &M,
    limits: Limits,
    me: usize,
    parts: usize,
) -> Result<Box<dyn Part>, ModelError> {
    model.part(limits, me, parts)
}

/// Who leads so many parts.
///
/// # Errors
/// As [`search`].
pub fn lead<M: Bounded>(
    model: &M,
    limits: Limits,
    parts: usize,
) -> Result<Box<dyn Lead<M::Action>>, ModelError> {
    model.lead(limits, parts)
}

/// Searches this model to the end.
///
/// # Errors
/// As [`search`].
pub fn check<M: Bounded>(model: &M, limits: Limits) -> Result<Outcome<M::Action>, ModelError> {
    let mut search = search(model, limits)?;
    loop {
        if let Some(verdict) = search.advance(usize::MAX) {
            return Ok(search.outcome(verdict));
        }
    }
}
