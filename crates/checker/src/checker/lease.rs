//! A model of a leader lease, which lets a leader answer reads without contacting the acceptors.
//!
//! # The problem
//!
//! A leader that answers reads from its own state may have been replaced without knowing it, and then returns stale
//! data. A *lease* prevents that: for a limited time, a majority of acceptors refuse to promise any other leader's
//! ballot (proposal number). See the master leases in Chandra, Griesemer and Redstone, *Paxos Made Live*.
//!
//! # The model
//!
//! The *holder* is the current leader and runs on acceptor 0. A *rival* leads a higher ballot and may commit one write,
//! which the holder never hears of. Time passes in ticks. All clocks tick together, except that the holder's may miss
//! up to `clock_error` ticks.
//!
//! 1. The holder requests a lease and starts its countdown at once. It counts `lease` ticks minus a *guard*, which is
//!    the largest clock error.
//! 2. An acceptor that has not promised the rival grants the lease, and starts its own countdown of `lease` ticks.
//!    Until that expires, it neither promises nor votes for the rival.
//! 3. The holder may answer reads while it has grants from a majority, its countdown is running, and acceptor 0 has not
//!    promised the rival.
//! 4. The rival needs a majority of promises, and then of votes, before it acknowledges its write.
//!
//! # Why it is safe
//!
//! The holder's countdown starts no later than any acceptor's, and the guard makes up for its missed ticks, so it
//! expires no later than any grant. The rival's majority includes an acceptor from the holder's majority, which
//! promises only after its grant has expired. An acceptor that promised earlier does not grant at all. An
//! [`ExtensionRule`] is a deliberate bug, and each one that this model supports breaks one part of this argument.
//!
//! # Not modeled
//!
//! There is no replicated log, the lease is never renewed, and states that differ only in the names of acceptors are
//! not merged. The model mirrors `crates/view/src/export/tla/Lease.tla` rather than the simulator's handlers.

use crate::base::named_enum;
use crate::protocol::{ExtensionRule, ExtensionRules, InvariantSet};

use super::error::ModelError;
use super::key::{Key, ones};
use super::model::bits_for;
use super::space::Space;

/// The largest number of acceptors.
const MAX_ACCEPTORS: u32 = 8;
/// The longest lease, in ticks.
const MAX_TICKS: u32 = 63;

struct Row {
    name: &'static str,
    meaning: &'static str,
}

named_enum! {
    /// What a lease guarantees.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    #[non_exhaustive]
    pub enum LeaseProperty: Row {
        /// The guarantee that clients rely on: no read is stale.
        #[default]
        FreshReads = Row {
            name: "fresh-reads",
            meaning: "A read sees every write that was acknowledged before it.",
        },
        /// The reason why reads are fresh: the lease has expired before another leader acknowledges a write.
        LeaseExcludes = Row {
            name: "lease-excludes",
            meaning: "No leader holds a lease once another leader has acknowledged a write.",
        },
    }
}

impl LeaseProperty {
    /// Returns a one-sentence description of the property.
    pub fn meaning(self) -> &'static str {
        self.row().meaning
    }
}

/// A bounded model of a leader lease, with one lease, one rival leader and one write.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LeaseModel {
    /// The number of acceptors.
    pub acceptors: u32,
    /// How many ticks a grant lasts.
    pub lease: u32,
    /// How many ticks the holder's clock may miss.
    pub clock_error: u32,
    /// The broken rules.
    pub broken: ExtensionRules,
    /// The property to check.
    pub property: LeaseProperty,
}

impl LeaseModel {
    /// Creates a model in which no rule is broken.
    pub fn new(acceptors: u32, lease: u32, clock_error: u32) -> Self {
        Self {
            acceptors,
            lease,
            clock_error,
            broken: ExtensionRules::default(),
            property: LeaseProperty::default(),
        }
    }

    /// Returns how many ticks the holder subtracts from its lease to allow for clock error.
    pub fn guard(&self) -> u32 {
        match self.breaks(ExtensionRule::NoGuard) {
            true => 0,
            false => self.clock_error,
        }
    }

    /// Returns whether this rule is broken.
    pub fn breaks(&self, rule: ExtensionRule) -> bool {
        self.broken.has(rule)
    }

    /// Checks the sizes.
    ///
    /// # Errors
    /// Fails if a size is out of range, the clock error is at least as long as the lease, or a state needs more than 64
    /// bits.
    #[cold]
    pub fn validate(&self) -> Result<(), ModelError> {
        ModelError::unless_within("acceptors", self.acceptors, MAX_ACCEPTORS)?;
        ModelError::unless_within("lease", self.lease, MAX_TICKS)?;
        let (lease, error) = (self.lease, self.clock_error);
        if error >= lease {
            return Err(ModelError::Quorums {
                field: "clock-error",
                why: format!(
                    "{error} must be less than the lease of {lease}, or the holder could never rely on it"
                ),
            });
        }
        if Lease::new(self).missed_ticks + bits_for(error + 1) > u64::BITS {
            return Err(ModelError::Quorums {
                field: "lease",
                why: format!(
                    "{lease} ticks are too many for {} acceptors: use a shorter lease or fewer acceptors",
                    self.acceptors
                ),
            });
        }
        Ok(())
    }
}

/// A step of a [`LeaseModel`]. A `u32` is the number of an acceptor, from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaseAction {
    /// The holder asks for a lease.
    Request,
    /// An acceptor grants the lease.
    Grant(u32),
    /// An acceptor's grant reaches the holder.
    Answer(u32),
    /// All clocks tick.
    Tick,
    /// All clocks tick but the holder's.
    SlowTick,
    /// An acceptor restarts and forgets its grant.
    Restart(u32),
    /// An acceptor promises the rival's ballot.
    Promise(u32),
    /// An acceptor votes for the rival's write.
    Vote(u32),
    /// The rival acknowledges the write.
    Acknowledge,
    /// The holder answers a read that misses the rival's acknowledged write. Other reads change no state, so they are
    /// not steps.
    Read,
}

/// The flag in a state that the holder has requested a lease.
const ASKED: u64 = 1;
/// The flag that the rival has acknowledged its write.
const ACKNOWLEDGED: u64 = 2;
/// The flag that the holder has answered a stale read.
const STALE: u64 = 4;
/// The number of flags, which are the lowest bits of a state.
const FLAGS: u32 = 3;

/// The four bit sets of acceptors in a state, which follow the flags in this order. They hold the acceptors that have
/// promised the rival, that have voted for its write, that have granted the lease, and whose grant has reached the
/// holder.
#[derive(Clone, Copy)]
enum Set {
    Promised,
    Voted,
    Granted,
    Heard,
}

/// The state space of a [`LeaseModel`], with the offsets of its fields in a state, which is packed into a `u64`.
pub(super) struct Lease {
    model: LeaseModel,
    /// The width of a countdown.
    width: u32,
    /// The offset of the acceptors' countdowns.
    grants: u32,
    /// The offset of the holder's countdown.
    holder_countdown: u32,
    /// The offset of the last field, which counts the ticks that the holder's clock has missed.
    missed_ticks: u32,
}

impl Lease {
    pub(super) fn new(model: &LeaseModel) -> Self {
        let width = bits_for(model.lease + 1);
        let grants = FLAGS + 4 * model.acceptors;
        let holder_countdown = grants + width * model.acceptors;
        Self {
            model: model.clone(),
            width,
            grants,
            holder_countdown,
            missed_ticks: holder_countdown + width,
        }
    }

    fn members(&self, state: u64, set: Set) -> u64 {
        let acceptors = self.model.acceptors;
        state.field(FLAGS + set as u32 * acceptors, acceptors)
    }

    fn add(&self, state: u64, set: Set, acceptor: u32) -> u64 {
        state.with(FLAGS + set as u32 * self.model.acceptors + acceptor, 1)
    }

    fn is_majority(&self, state: u64, set: Set) -> bool {
        2 * self.members(state, set).count_ones() > self.model.acceptors
    }

    fn has_lease(&self, state: u64) -> bool {
        state.field(self.holder_countdown, self.width) > 0 && self.is_majority(state, Set::Heard)
    }

    fn start_countdown(&self, state: u64) -> u64 {
        let ticks = self.model.lease - self.model.guard();
        state.put(self.holder_countdown, self.width, ticks.into())
    }

    /// Subtracts one from the countdown at the offset `at`, unless it is already 0.
    fn count_down(&self, state: u64, at: u32) -> u64 {
        state - (u64::from(state >> at & ones(self.width) > 0) << at)
    }

    fn grant_at(&self, acceptor: u32) -> u32 {
        self.grants + acceptor * self.width
    }

    /// Generates the steps of the clocks and the two leaders. Some may leave the state unchanged.
    fn leader_steps(&self, state: u64, each: &mut dyn FnMut(LeaseAction, u64)) {
        let model = &self.model;
        if state & ASKED == 0 {
            let counting = match model.breaks(ExtensionRule::CountsFromTheAnswer) {
                true => state,
                false => self.start_countdown(state),
            };
            each(LeaseAction::Request, counting | ASKED);
        }
        let ticked = (0..model.acceptors).fold(state, |state, acceptor| {
            self.count_down(state, self.grant_at(acceptor))
        });
        each(
            LeaseAction::Tick,
            self.count_down(ticked, self.holder_countdown),
        );
        if model.clock_error > 0 && state >> self.missed_ticks < model.clock_error.into() {
            each(LeaseAction::SlowTick, ticked + (1 << self.missed_ticks));
        }
        if self.is_majority(state, Set::Voted) {
            each(LeaseAction::Acknowledge, state | ACKNOWLEDGED);
        }
        // The holder runs on acceptor 0, so it stops answering reads once that acceptor has promised the rival.
        let still_leads = self.members(state, Set::Promised) & 1 == 0;
        let may_read = self.has_lease(state) || model.breaks(ExtensionRule::ReadsWithoutLease);
        if still_leads && may_read && state & ACKNOWLEDGED != 0 {
            each(LeaseAction::Read, state | STALE);
        }
    }

    /// Generates the steps of one acceptor. Some may leave the state unchanged.
    fn acceptor_steps(&self, state: u64, acceptor: u32, each: &mut dyn FnMut(LeaseAction, u64)) {
        let model = &self.model;
        let is_in = |set| self.members(state, set) >> acceptor & 1 == 1;
        let grant = self.grant_at(acceptor);
        if is_in(Set::Granted) {
            let mut next = self.add(state, Set::Heard, acceptor);
            let completes =
                self.is_majority(next, Set::Heard) && !self.is_majority(state, Set::Heard);
            if completes && model.breaks(ExtensionRule::CountsFromTheAnswer) {
                next = self.start_countdown(next);
            }
            each(LeaseAction::Answer(acceptor), next);
        } else if state & ASKED != 0 && !is_in(Set::Promised) {
            let next = state.put(grant, self.width, model.lease.into());
            each(
                LeaseAction::Grant(acceptor),
                self.add(next, Set::Granted, acceptor),
            );
        }
        if model.breaks(ExtensionRule::RestartForgetsGrant) {
            each(
                LeaseAction::Restart(acceptor),
                state.put(grant, self.width, 0),
            );
        }
        let is_bound = state.field(grant, self.width) > 0 && !is_in(Set::Promised);
        if !is_bound || model.breaks(ExtensionRule::PromiseIgnoresLease) {
            let promised = self.add(state, Set::Promised, acceptor);
            each(LeaseAction::Promise(acceptor), promised);
            if self.is_majority(state, Set::Promised) {
                each(
                    LeaseAction::Vote(acceptor),
                    self.add(promised, Set::Voted, acceptor),
                );
            }
        }
    }
}

impl Space for Lease {
    type Key = u64;
    type Action = LeaseAction;

    fn is_graded(&self) -> bool {
        false
    }

    fn steps(&self, state: u64, mut each: impl FnMut(LeaseAction, u64, InvariantSet)) {
        let mut changing = |action, next| {
            if next != state {
                each(action, next, InvariantSet::default());
            }
        };
        self.leader_steps(state, &mut changing);
        for acceptor in 0..self.model.acceptors {
            self.acceptor_steps(state, acceptor, &mut changing);
        }
    }

    // A `LeaseProperty` is not an `Invariant` of the simulator, so this reports nothing. Instead, `is_wanted` makes a
    // violating state the target of the search.
    fn broken(&self, _: u64) -> InvariantSet {
        InvariantSet::default()
    }

    fn is_wanted(&self, state: u64) -> bool {
        match self.model.property {
            LeaseProperty::FreshReads => state & STALE != 0,
            LeaseProperty::LeaseExcludes => state & ACKNOWLEDGED != 0 && self.has_lease(state),
        }
    }

    fn has_chosen_value(&self, state: u64) -> bool {
        self.is_majority(state, Set::Voted)
    }

    fn wants_terminal_state(&self) -> bool {
        false
    }

    fn is_optional(&self, _: &LeaseAction) -> bool {
        false
    }

    fn is_symmetric(&self) -> bool {
        false
    }

    fn canonical(&self, state: u64) -> u64 {
        state
    }
}
