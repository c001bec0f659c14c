//! The small states: nothing but the set of sent messages.
//!
//! While acceptors keep their rules, the messages say everything. An acceptor promises ever higher
//! ballots, so one bit says whether it promised a ballot; a ballot has one value, so one bit says
//! whether it voted there. Its promise is the highest ballot of the two kinds; its vote the
//! highest ballot in which it voted, with that ballot's value; and what a promise reports is the
//! highest vote below it, since no vote below a promise comes later.
//!
//! These are rules of their own, written for speed. That they are the rules of `protocol` is not
//! believed but tested, over whole state spaces, step by step.

use crate::protocol::{Invariant, InvariantSet, Mutation};

use super::action::Action;
use super::key::{Key, each_bit, ones};
use super::model::{Model, ModelError, bits_for};
use super::quorums::Sets;
use super::space::Space;
use super::wanted::{Tells, Wanted};

/// The model with states of this kind. One group of bits for each ballot, the lowest ballot
/// first: whether it was prepared, its value (0 is none), who promised, who voted.
pub(super) struct Messages<K> {
    acceptors: u32,
    ballots: u32,
    values: u32,
    phase1: u32,
    phase2: u32,
    promise_sets: Sets,
    vote_sets: Sets,
    choice: Choice,
    /// The values that each ballot may propose if it is free, as bits.
    free: Vec<u64>,
    value_width: u32,
    group: u32,
    all: u64,
    symmetric_acceptors: bool,
    symmetric_values: bool,
    wanted: Option<Wanted>,
    /// Whether it is asked if two values can be chosen.
    agrees: bool,
    key: std::marker::PhantomData<K>,
}

/// Which reported vote binds a proposer.
#[derive(Clone, Copy, PartialEq, Eq)]
#[doc(hidden)]
pub enum Choice {
    Highest,
    Lowest,
    Any,
    /// The one whose value is reported most often.
    Most,
    /// None does.
    Own,
}

#[doc(hidden)]
impl Choice {
    pub fn of(model: &Model) -> Self {
        let mutations = model.mutations;
        if mutations.has(Mutation::OwnValueAlways) {
            Choice::Own
        } else if mutations.has(Mutation::AnyVote) {
            Choice::Any
        } else if mutations.has(Mutation::LowestVote) {
            Choice::Lowest
        } else if mutations.has(Mutation::MostVotes) {
            Choice::Most
        } else {
            Choice::Highest
        }
    }
}

impl<K: Key> Messages<K> {
    pub(super) fn new(model: &Model) -> Result<Self, ModelError> {
        let value_width = bits_for(model.values + 1);
        // One bit for the `Prepare`, the value and one, and two bits for each acceptor. Three acceptors,
        // two values and four ballots take 36 bits: a state is one machine word.
        let group = 1 + value_width + 2 * model.acceptors;
        let bits = group * model.ballots;
        if bits > K::BITS {
            return Err(ModelError::TooWide { bits });
        }
        // If promises report nothing, no proposer is bound: the same as if none cared.
        let hides = model.mutations.has(Mutation::PromiseHidesVote);
        Ok(Self {
            acceptors: model.acceptors,
            ballots: model.ballots,
            values: model.values,
            // A promise can be received again and again, so that one is enough where they are counted.
            phase1: if model.counts_messages() {
                1
            } else {
                model.phase1
            },
            phase2: model.phase2,
            agrees: model.property.asks(Invariant::Agreement),
            promise_sets: match model.counts_messages() {
                true => Sets::default(),
                false => model.promise_sets.clone(),
            },
            vote_sets: model.vote_sets.clone(),
            choice: if hides {
                Choice::Own
            } else {
                Choice::of(model)
            },
            free: (0..model.ballots).map(|b| model.free_values(b)).collect(),
            value_width,
            group,
            all: ones(model.acceptors),
            symmetric_acceptors: model.symmetry.acceptors,
            symmetric_values: model.values_are_alike(),
            wanted: model.wanted.clone(),
            key: std::marker::PhantomData,
        })
    }

    #[inline(always)]
    fn may_propose(&self, promised: u64) -> bool {
        self.promise_sets.has(self.phase1, promised)
    }

    #[inline(always)]
    fn chooses(&self, voted: u64) -> bool {
        self.vote_sets.has(self.phase2, voted)
    }

    fn value_at(&self, ballot: u32) -> u32 {
        ballot * self.group + 1
    }

    fn promises_at(&self, ballot: u32) -> u32 {
        self.value_at(ballot) + self.value_width
    }

    fn votes_at(&self, ballot: u32) -> u32 {
        self.promises_at(ballot) + self.acceptors
    }

    pub(super) fn is_prepared(&self, state: K, ballot: u32) -> bool {
        state.field(ballot * self.group, 1) != 0
    }

    /// The value of a ballot and 1, or 0 if it has none yet.
    pub(super) fn value(&self, state: K, ballot: u32) -> u64 {
        state.field(self.value_at(ballot), self.value_width)
    }

    pub(super) fn promises(&self, state: K, ballot: u32) -> u64 {
        state.field(self.promises_at(ballot), self.acceptors)
    }

    pub(super) fn votes(&self, state: K, ballot: u32) -> u64 {
        state.field(self.votes_at(ballot), self.acceptors)
    }

    /// The values that `Phase2a` of a ballot may send, as bits: those for which *some* phase-1
    /// quorum of the acceptors that promised allows it.
    fn allowed(&self, state: K, ballot: u32, promised: u64) -> u64 {
        // A search must try every quorum that could have answered first. It need not go through them: a
        // value is allowed if enough acceptors are left that report nothing which would outrank it.
        if !self.may_propose(promised) {
            return 0;
        }
        let free = self.free[ballot as usize];
        if self.choice == Choice::Own {
            return free;
        }
        let mut allowed = 0;
        // From the highest vote down: `left` are those that report none, or one this low.
        let mut left = promised;
        let mut above = 0;
        for lower in (0..ballot).rev() {
            // `left` reports this ballot or a lower one: whoever voted in a higher ballot was taken out.
            let here = left & self.votes(state, lower);
            if here == 0 {
                continue;
            }
            let quorum_of = match self.choice {
                Choice::Highest => left,
                Choice::Lowest => promised & !(left & !here & self.voted_below(state, lower)),
                Choice::Any | Choice::Most | Choice::Own => promised,
            };
            if self.may_propose(quorum_of) {
                allowed |= 1 << (self.value(state, lower) - 1);
            }
            left &= !here;
            above |= here;
        }
        // A quorum in which nobody has voted at all leaves the proposer free.
        if self.may_propose(promised & !above) {
            allowed |= free;
        }
        allowed
    }

    fn voted_below(&self, state: K, ballot: u32) -> u64 {
        (0..ballot).fold(0, |voted, lower| voted | self.votes(state, lower))
    }
}

impl<K: Key> Tells<K> for Messages<K> {
    fn vote_of(&self, state: K, acceptor: u32) -> Option<(u32, u32)> {
        let mut voted = (0..self.ballots).rev();
        let last = voted.find(|&ballot| self.votes(state, ballot) >> acceptor & 1 == 1)?;
        Some((last, self.value(state, last) as u32 - 1))
    }

    fn promise_of(&self, state: K, acceptor: u32) -> Option<u32> {
        let took_part = |ballot| self.promises(state, ballot) | self.votes(state, ballot);
        let mut ballots = (0..self.ballots).rev();
        ballots.find(|&ballot| took_part(ballot) >> acceptor & 1 == 1)
    }

    fn chosen_in(&self, state: K, ballot: u32) -> u64 {
        match self.chooses(self.votes(state, ballot)) {
            true => 1 << (self.value(state, ballot) - 1),
            false => 0,
        }
    }

    fn gave_way_in(&self, state: K, ballot: u32) -> bool {
        let value = self.value(state, ballot).checked_sub(1);
        value.is_some_and(|value| self.free[ballot as usize] >> value & 1 == 0)
    }

    fn ballots(&self) -> u32 {
        self.ballots
    }
}

impl<K: Key> Space for Messages<K> {
    type Key = K;
    type Action = Action;

    /// Each step sets bits and none clears any.
    fn is_graded(&self) -> bool {
        true
    }

    #[inline(always)]
    fn steps(&self, state: K, mut each: impl FnMut(Action, K, InvariantSet)) {
        // Who promised or voted in a higher ballot, and so takes no part in this one.
        let mut gone = 0;
        for ballot in (0..self.ballots).rev() {
            let promised = self.promises(state, ballot);
            let voted = self.votes(state, ballot);
            if self.is_prepared(state, ballot) {
                let at = self.promises_at(ballot);
                // An acceptor that voted in this ballot without a promise has promised it by that.
                for acceptor in each_bit(self.all & !(gone | promised | voted)) {
                    let action = Action::Phase1b { acceptor, ballot };
                    each(action, state.with(at, 1 << acceptor), InvariantSet::EMPTY);
                }
            } else {
                let next = state.with(ballot * self.group, 1);
                each(Action::Phase1a { ballot }, next, InvariantSet::EMPTY);
            }
            let value = self.value(state, ballot);
            if value != 0 {
                // A ballot with a value sends no other: the next thing that can happen to it is a vote.
                let (at, value) = (self.votes_at(ballot), value as u32 - 1);
                // No promise of this ballot is needed to vote in it, only none of a higher one.
                for acceptor in each_bit(self.all & !(gone | voted)) {
                    let action = Action::Phase2b {
                        acceptor,
                        ballot,
                        value,
                    };
                    each(action, state.with(at, 1 << acceptor), InvariantSet::EMPTY);
                }
            } else {
                for value in each_bit(self.allowed(state, ballot, promised)) {
                    let next = state.with(self.value_at(ballot), u64::from(value) + 1);
                    each(Action::Phase2a { ballot, value }, next, InvariantSet::EMPTY);
                }
            }
            // Going down, so that one mask says who is bound by a higher ballot.
            gone |= promised | voted;
        }
    }

    #[inline(always)]
    fn broken(&self, state: K) -> InvariantSet {
        if !self.agrees {
            return InvariantSet::EMPTY;
        }
        // Bit 0 stays unused: no ballot without a value has votes.
        let mut chosen = 0_u64;
        for ballot in 0..self.ballots {
            if self.chooses(self.votes(state, ballot)) {
                chosen |= 1 << self.value(state, ballot);
            }
        }
        // More than one bit is more than one chosen value.
        InvariantSet::unless(chosen & chosen.wrapping_sub(1) == 0, Invariant::Agreement)
    }

    fn has_choice(&self, state: K) -> bool {
        let mut ballots = 0..self.ballots;
        ballots.any(|ballot| self.chooses(self.votes(state, ballot)))
    }

    fn wants_rest(&self) -> bool {
        matches!(self.wanted, Some(Wanted::Rest(_)))
    }

    fn may_stop(&self, action: &Action) -> bool {
        let wanted = self.wanted.as_ref();
        wanted.is_some_and(|wanted| !wanted.goes_on(action))
    }

    #[inline(always)]
    fn is_wanted(&self, state: K) -> bool {
        self.wanted.as_ref().is_some_and(|it| it.is(self, state))
    }

    fn is_symmetric(&self) -> bool {
        self.symmetric_acceptors || self.symmetric_values
    }

    fn canonical(&self, mut state: K) -> K {
        if self.symmetric_values {
            // Values are numbered in the order of the ballots that have them.
            // There are at most 16 values, and they are counted from 1.
            let mut names = [0_u64; 1 << 5];
            let mut next = 1;
            for ballot in 0..self.ballots {
                let value = self.value(state, ballot);
                if value == 0 {
                    continue;
                }
                let name = &mut names[value as usize];
                if *name == 0 {
                    *name = next;
                    next += 1;
                }
                state = state.put(self.value_at(ballot), self.value_width, *name);
            }
            debug_assert!(next <= u64::from(self.values) + 1);
        }
        if self.symmetric_acceptors {
            // What concerns one acceptor is a column; the columns are sorted.
            let mut columns = [0_u32; super::model::ACCEPTOR_LIMIT as usize];
            let columns = &mut columns[..self.acceptors as usize];
            for ballot in 0..self.ballots {
                let (promised, voted) = (self.promises(state, ballot), self.votes(state, ballot));
                for (acceptor, column) in columns.iter_mut().enumerate() {
                    let two = (promised >> acceptor & 1) << 1 | voted >> acceptor & 1;
                    // Two bits for each of at most 16 ballots: a column is one number, which can be
                    // compared.
                    *column = *column << 2 | two as u32;
                }
            }
            columns.sort_unstable();
            for ballot in 0..self.ballots {
                let shift = 2 * (self.ballots - 1 - ballot);
                let mut rows = (0, 0);
                for (acceptor, column) in columns.iter().enumerate() {
                    rows.0 |= u64::from(column >> shift >> 1 & 1) << acceptor;
                    rows.1 |= u64::from(column >> shift & 1) << acceptor;
                }
                state = state.put(self.promises_at(ballot), self.acceptors, rows.0);
                state = state.put(self.votes_at(ballot), self.acceptors, rows.1);
            }
        }
        state
    }
}
