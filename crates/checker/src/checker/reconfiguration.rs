//! A model of reconfiguration: a replicated log that changes its own set of acceptors.
//!
//! # The problem
//!
//! A *configuration* is the set of acceptors that decides a slot of the log. Paxos is safe because quorums intersect,
//! but majorities of two different configurations need not. If two leaders disagree about a slot's configuration, each
//! can get a different value chosen there.
//!
//! # The protocol
//!
//! The change is itself a command in the log (Lamport, *Paxos Made Simple*, section 3):
//!
//! 1. If the change is *decided* (known to be chosen) in slot `s`, the new configuration governs the slots from `s +
//!    alpha` on. `alpha` is called the *window*.
//! 2. A leader uses slot `s` only once all slots up to `s - alpha` are decided, so it knows the configuration of `s`.
//! 3. Both the promises and the votes for a slot must come from a majority of that slot's configuration.
//!
//! By induction over the slots, all leaders use the same configuration for a slot, which makes it an ordinary instance
//! of Paxos. Each [`ExtensionRule`] that concerns reconfiguration breaks one of these three rules on purpose.
//!
//! # The model
//!
//! The model mirrors `crates/view/src/export/tla/Reconfig.tla` rather than the simulator's handlers. Every sent message
//! can be received at any time, any number of times, or never. A state holds only the messages and the decided values,
//! because each acceptor's promise and votes follow from what it sent. The property is agreement: no slot is decided
//! twice with different values.
//!
//! There is only one possible change, and all leaders see a decision at once. Replicas, no-ops and lost storage are not
//! modeled, and states that differ only in the names of acceptors are not merged.

use crate::protocol::{ExtensionRule, ExtensionRules, Invariant, InvariantSet};

use super::error::ModelError;
use super::key::{Key, each_bit, ones};
use super::log::LOG_LIMIT;
use super::model::bits_for;
use super::space::Space;

/// The largest number of acceptors in both configurations together.
pub const RECONFIGURATION_ACCEPTORS: u32 = 10;

/// A bounded model of a replicated log with one possible change of its acceptors. Quorums are majorities, and the
/// property is agreement.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ReconfigurationModel {
    /// Bit set of the acceptors before the change.
    pub old: u32,
    /// Bit set of the acceptors after the change.
    pub new: u32,
    /// The number of ordinary commands, which are the values from 0 up. The value with the number `commands` is the
    /// membership change.
    pub commands: u32,
    /// The number of slots.
    pub slots: u32,
    /// The number of ballots.
    pub ballots: u32,
    /// The window: a change that is decided in slot `s` takes effect in slot `s + alpha`.
    pub alpha: u32,
    /// The broken rules.
    pub broken: ExtensionRules,
}

impl ReconfigurationModel {
    /// Creates a model with two commands, two slots, two ballots, a window of one slot and no broken rule.
    pub fn new(old: u32, new: u32) -> Self {
        Self {
            old,
            new,
            commands: 2,
            slots: 2,
            ballots: 2,
            alpha: 1,
            broken: ExtensionRules::default(),
        }
    }

    /// Returns the number of acceptors, which is one more than the highest acceptor in either configuration.
    pub fn acceptors(&self) -> u32 {
        u32::BITS - (self.old | self.new).leading_zeros()
    }

    fn breaks(&self, rule: ExtensionRule) -> bool {
        self.broken.has(rule)
    }

    /// Checks the sizes and the rules.
    ///
    /// # Errors
    /// Fails if a configuration is empty, a size is out of range, two broken rules replace the same rule, or a state
    /// needs more than 128 bits.
    #[cold]
    pub fn validate(&self) -> Result<(), ModelError> {
        for (field, members) in [("old", self.old), ("new", self.new)] {
            if members == 0 {
                let why = "a configuration needs at least one acceptor".into();
                return Err(ModelError::Quorums { field, why });
            }
        }
        ModelError::unless_within("acceptors", self.acceptors(), RECONFIGURATION_ACCEPTORS)?;
        for (field, size) in [
            ("values", self.commands),
            ("slots", self.slots),
            ("ballots", self.ballots),
            ("alpha", self.alpha),
        ] {
            ModelError::unless_within(field, size, LOG_LIMIT)?;
        }
        let mut replacing = ExtensionRule::ALL
            .into_iter()
            .filter(|rule| *rule != ExtensionRule::Phase1InOldConfig && self.breaks(*rule));
        if let (Some(one), Some(other)) = (replacing.next(), replacing.next()) {
            let why = format!(
                "{} and {} cannot be combined, because each says which configuration governs a slot",
                one.name(),
                other.name()
            );
            return Err(ModelError::Quorums {
                field: "break",
                why,
            });
        }
        // The offset after the last slot's field is the width of a whole state.
        match Reconfiguration::new(self).decided_at(self.slots) {
            bits if bits > u128::BITS => Err(ModelError::TooWide { bits }),
            _ => Ok(()),
        }
    }
}

/// One of the two configurations of a [`ReconfigurationModel`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Configuration {
    /// The acceptors before the change.
    Old,
    /// The acceptors after the change.
    New,
}

/// A step of a [`ReconfigurationModel`]. Everything is numbered from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReconfigurationAction {
    /// A leader sends `Prepare`.
    Phase1a {
        /// The leader's ballot.
        ballot: u32,
    },
    /// An acceptor promises.
    Phase1b {
        /// The acceptor.
        acceptor: u32,
        /// The ballot.
        ballot: u32,
    },
    /// A leader sends `Accept`, based on the promises of a majority of this configuration.
    Phase2a(SlotProposal, Configuration),
    /// This acceptor votes.
    Phase2b(SlotProposal, u32),
    /// A leader announces a value as chosen, based on the votes of a majority of this configuration.
    Decide(SlotProposal, Configuration),
}

/// A value for a slot in a ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SlotProposal {
    /// The ballot.
    pub ballot: u32,
    /// The slot.
    pub slot: u32,
    /// The value.
    pub value: u32,
}

/// The state space of a [`ReconfigurationModel`], with the widths of its fields.
///
/// A state is packed into a `u128`. It has one block of bits per ballot: whether `Prepare` was sent, the acceptors that
/// have promised, and for each slot the proposed value plus one and the acceptors that have voted. After the blocks
/// comes each slot's bit set of decided values.
pub(super) struct Reconfiguration {
    model: ReconfigurationModel,
    acceptors: u32,
    value_width: u32,
    block: u32,
}

impl Reconfiguration {
    pub(super) fn new(model: &ReconfigurationModel) -> Self {
        let (acceptors, value_width) = (model.acceptors(), bits_for(model.commands + 2));
        Self {
            model: model.clone(),
            acceptors,
            value_width,
            block: 1 + acceptors + model.slots * (value_width + acceptors),
        }
    }

    fn promises_at(&self, ballot: u32) -> u32 {
        ballot * self.block + 1
    }

    fn proposal_at(&self, ballot: u32, slot: u32) -> u32 {
        self.promises_at(ballot) + self.acceptors + slot * (self.value_width + self.acceptors)
    }

    fn votes_at(&self, ballot: u32, slot: u32) -> u32 {
        self.proposal_at(ballot, slot) + self.value_width
    }

    fn decided_at(&self, slot: u32) -> u32 {
        self.model.ballots * self.block + slot * (self.model.commands + 1)
    }

    fn decided(&self, state: u128, slot: u32) -> u64 {
        state.field(self.decided_at(slot), self.model.commands + 1)
    }

    fn proposed(&self, state: u128, ballot: u32, slot: u32) -> Option<u32> {
        let field = state.field(self.proposal_at(ballot, slot), self.value_width);
        (field as u32).checked_sub(1)
    }

    fn has_majority(&self, configuration: Configuration, acceptors: u64) -> bool {
        let members = self.members(configuration);
        2 * (acceptors & members).count_ones() > members.count_ones()
    }

    fn members(&self, configuration: Configuration) -> u64 {
        match configuration {
            Configuration::Old => self.model.old.into(),
            Configuration::New => self.model.new.into(),
        }
    }

    /// Returns the configurations that a leader may use for a slot. With correct rules there is exactly one, or none
    /// while the slot is beyond the window.
    fn configurations(&self, state: u128, slot: u32) -> &'static [Configuration] {
        use Configuration::{New, Old};
        use ExtensionRule::{OldConfigForOneMoreSlot, TakesEffectAtOnce, WindowIgnored};
        let model = &self.model;
        let at_once = model.breaks(TakesEffectAtOnce);
        // The slots whose decided values determine this slot's configuration.
        let mut deciding = match at_once {
            true => 0..model.slots,
            false => 0..(slot + 1).saturating_sub(model.alpha),
        };
        let is_known = deciding.clone().all(|slot| self.decided(state, slot) != 0);
        // The change is the value after the ordinary commands, so it is the highest bit.
        let is_changed = deciding.any(|slot| self.decided(state, slot) >> model.commands != 0);
        let never_waits = at_once || model.breaks(WindowIgnored);
        // Under these broken rules, a leader may still use the old configuration after the change.
        let may_lag = never_waits || slot == model.alpha && model.breaks(OldConfigForOneMoreSlot);
        match (is_known || never_waits, is_changed, may_lag) {
            (false, ..) => &[],
            (true, false, _) => &[Old],
            (true, true, false) => &[New],
            (true, true, true) => &[New, Old],
        }
    }

    /// Returns the bit set of the values that the promises of some majority of `among` let a leader propose.
    fn safe_values(&self, state: u128, ballot: u32, slot: u32, among: Configuration) -> u64 {
        let promised = state.field(self.promises_at(ballot), self.acceptors);
        // `eligible` has the promising acceptors that report no vote above the ballot `earlier`, which the loop lowers.
        // While they are a majority, their highest vote may be adopted. If a majority is left at the end, it reports no
        // vote, so any value is allowed.
        let mut eligible = promised & self.members(among);
        let mut values = 0;
        for earlier in (0..ballot).rev() {
            let voters = eligible & state.field(self.votes_at(earlier, slot), self.acceptors);
            if voters != 0
                && self.has_majority(among, eligible)
                && let Some(value) = self.proposed(state, earlier, slot)
            {
                values |= 1 << value;
            }
            eligible &= !voters;
        }
        match self.has_majority(among, eligible) {
            true => ones(self.model.commands + 1),
            false => values,
        }
    }

    /// Generates the `Accept`s that a ballot's leader may send in a slot.
    fn propose(&self, state: u128, ballot: u32, slot: u32, each: &mut Each) {
        let mut usable = self.configurations(state, slot);
        if !usable.is_empty() && self.model.breaks(ExtensionRule::Phase1InOldConfig) {
            usable = &[Configuration::Old];
        }
        let mut done = 0;
        for &among in usable {
            let values = self.safe_values(state, ballot, slot, among);
            for value in each_bit(values & !done) {
                let next = state.with(self.proposal_at(ballot, slot), u64::from(value) + 1);
                let proposal = SlotProposal {
                    ballot,
                    slot,
                    value,
                };
                each(ReconfigurationAction::Phase2a(proposal, among), next);
            }
            done |= values;
        }
    }

    /// Generates the step that decides a proposal, if `voters` are a majority of a configuration that the leader may
    /// use.
    fn decide(&self, state: u128, proposal: SlotProposal, voters: u64, each: &mut Each) {
        let next = state.with(self.decided_at(proposal.slot) + proposal.value, 1);
        if next == state {
            return;
        }
        let mut usable = self.configurations(state, proposal.slot).iter();
        if let Some(&among) = usable.find(|among| self.has_majority(**among, voters)) {
            each(ReconfigurationAction::Decide(proposal, among), next);
        }
    }

    #[inline(never)]
    fn all_steps(&self, state: u128, each: &mut Each) {
        // The acceptors that have not taken part in a ballot above the loop's current one.
        let mut willing = ones(self.acceptors);
        for ballot in (0..self.model.ballots).rev() {
            let mut taking_part = state.field(self.promises_at(ballot), self.acceptors);
            for slot in 0..self.model.slots {
                let Some(value) = self.proposed(state, ballot, slot) else {
                    self.propose(state, ballot, slot, each);
                    continue;
                };
                let (proposal, votes_at) = (
                    SlotProposal {
                        ballot,
                        slot,
                        value,
                    },
                    self.votes_at(ballot, slot),
                );
                let voters = state.field(votes_at, self.acceptors);
                for acceptor in each_bit(willing & !voters) {
                    let next = state.with(votes_at + acceptor, 1);
                    each(ReconfigurationAction::Phase2b(proposal, acceptor), next);
                }
                self.decide(state, proposal, voters, each);
                taking_part |= voters;
            }
            willing &= !taking_part;
            let prepared = state.with(ballot * self.block, 1);
            if prepared != state {
                each(ReconfigurationAction::Phase1a { ballot }, prepared);
                continue;
            }
            for acceptor in each_bit(willing) {
                let next = state.with(self.promises_at(ballot) + acceptor, 1);
                each(ReconfigurationAction::Phase1b { acceptor, ballot }, next);
            }
        }
    }
}

/// Receives a step and the state that it leads to.
type Each<'a> = dyn FnMut(ReconfigurationAction, u128) + 'a;

impl Space for Reconfiguration {
    type Key = u128;
    type Action = ReconfigurationAction;

    fn is_graded(&self) -> bool {
        true
    }

    fn steps(&self, state: u128, mut each: impl FnMut(ReconfigurationAction, u128, InvariantSet)) {
        self.all_steps(state, &mut |action, next| {
            each(action, next, InvariantSet::default())
        });
    }

    fn broken(&self, state: u128) -> InvariantSet {
        let agree = (0..self.model.slots).all(|slot| self.decided(state, slot).count_ones() <= 1);
        InvariantSet::unless(agree, Invariant::Agreement)
    }

    fn has_chosen_value(&self, state: u128) -> bool {
        self.decided(state, 0) != 0
    }

    fn wants_terminal_state(&self) -> bool {
        false
    }

    fn is_optional(&self, _: &ReconfigurationAction) -> bool {
        false
    }

    fn is_symmetric(&self) -> bool {
        false
    }

    fn canonical(&self, state: u128) -> u128 {
        state
    }
}
