//! The states of the naive ways: who was asked to vote for what, and who has.
//!
//! A proposal of the model is a value and who asks for it. What an acceptor does with it is asked of
//! `protocol::naive` itself.

use crate::base::{Amnesia, Value};
use crate::protocol::naive::{Step, on_suggest};
use crate::protocol::{Invariant, InvariantSet};

use super::action::Action;
use super::full::alike;
use super::key::{Key, each_bit};
use super::model::{Model, ModelError, bits_for};
use super::space::Space;
use super::wanted::Wanted;

/// The model with states of this kind: a block of bits for each acceptor, then one for each proposal:
/// whether somebody has asked for it.
pub(super) struct Votes<K> {
    model: Model,
    /// The value of each proposal.
    proposals: Vec<u32>,
    /// In a block after the values that it ever voted for, as bits: the vote that it has now.
    vote_width: u32,
    /// And after that how often it has forgotten; no bits unless that is limited.
    forgotten_width: u32,
    /// Which acceptors may stand for each other.
    alike: Vec<Vec<u32>>,
    forgets: bool,
    key: std::marker::PhantomData<K>,
}

impl<K: Key> Votes<K> {
    pub(super) fn new(model: &Model) -> Result<Self, ModelError> {
        let most = model.forgets.iter().flatten().max();
        let any_value = || (0..model.values).collect();
        let space = Self {
            proposals: model.own_values.clone().unwrap_or_else(any_value),
            vote_width: bits_for(model.values + 1),
            forgotten_width: most.map_or(0, |&most| bits_for(most + 1)),
            alike: alike(model),
            forgets: model.mutations.amnesia().vote,
            model: model.clone(),
            key: std::marker::PhantomData,
        };
        let bits = space.asked_at() + space.proposals.len() as u32;
        match bits <= K::BITS {
            true => Ok(space),
            false => Err(ModelError::TooWide { bits }),
        }
    }

    fn block(&self) -> u32 {
        self.model.values + self.vote_width + self.forgotten_width
    }

    /// Where the bits of the proposals begin.
    fn asked_at(&self) -> u32 {
        self.block() * self.model.acceptors
    }

    /// The values that an acceptor ever voted for, as bits.
    fn votes(&self, state: K, acceptor: u32) -> u64 {
        state.field(acceptor * self.block(), self.model.values)
    }

    /// The vote that it has now.
    fn vote(&self, state: K, acceptor: u32) -> Option<Value> {
        let at = acceptor * self.block() + self.model.values;
        let number = state.field(at, self.vote_width) as u32;
        number.checked_sub(1).map(Value)
    }

    fn with_vote(&self, state: K, acceptor: u32, vote: Option<Value>) -> K {
        let at = acceptor * self.block();
        let number = vote.map_or(0, |value| value.0 + 1);
        let state = state.put(at + self.model.values, self.vote_width, number.into());
        vote.map_or(state, |value| state.with(at, 1 << value.0))
    }

    /// The state in which this acceptor has forgotten once more, if it may.
    fn forgetting(&self, state: K, acceptor: u32) -> Option<K> {
        let at = acceptor * self.block() + self.model.values + self.vote_width;
        let times = state.field(at, self.forgotten_width);
        let may = self.forgets && self.model.may_forget(acceptor, times as u32);
        let counted = match self.forgotten_width {
            0 => state,
            width => state.put(at, width, times + 1),
        };
        // The values that it ever voted for stay, since they decide what is chosen.
        may.then(|| self.with_vote(counted, acceptor, None))
    }

    /// The values that are chosen, as bits.
    fn chosen(&self, state: K) -> u64 {
        let is_chosen = |value: &u32| {
            let acceptors = 0..self.model.acceptors;
            // Whoever ever voted counts, also if it has forgotten: a choice is not taken back.
            let voted = acceptors.filter(|&who| self.votes(state, who) >> value & 1 == 1);
            self.model.chooses(voted.fold(0, |all, who| all | 1 << who))
        };
        let chosen = (0..self.model.values).filter(is_chosen);
        chosen.fold(0, |all, value| all | 1 << value)
    }
}

impl<K: Key> Space for Votes<K> {
    type Key = K;
    type Action = Action;

    /// Each step is a question or a vote that there was not, but for crashes that forget.
    fn is_graded(&self) -> bool {
        !self.forgets
    }

    fn steps(&self, state: K, mut each: impl FnMut(Action, K, InvariantSet)) {
        let asked = state.field(self.asked_at(), self.proposals.len() as u32);
        for (proposal, &value) in (0..).zip(&self.proposals) {
            if asked >> proposal & 1 == 0 {
                let next = state.with(self.asked_at() + proposal, 1);
                each(
                    Action::Suggest { proposal, value },
                    next,
                    InvariantSet::EMPTY,
                );
            }
        }
        // Every proposal that somebody has asked for may reach any acceptor next, or never.
        for acceptor in 0..self.model.acceptors {
            let before = self.vote(state, acceptor);
            for proposal in each_bit(asked) {
                let value = self.proposals[proposal as usize];
                let mut vote = before;
                if let Step::Voted { .. } = on_suggest(&mut vote, Value(value)) {
                    let action = Action::Vote {
                        acceptor,
                        proposal,
                        value,
                    };
                    let next = self.with_vote(state, acceptor, vote);
                    each(action, next, InvariantSet::EMPTY);
                }
            }
            // Who has no vote loses nothing by a crash, and does not use one up.
            if before.is_some()
                && let Some(next) = self.forgetting(state, acceptor)
            {
                let lost = Amnesia::VOTE;
                each(Action::Forget { acceptor, lost }, next, InvariantSet::EMPTY);
            }
        }
    }

    fn broken(&self, state: K) -> InvariantSet {
        // Acceptors vote for nothing but what they are asked for, and learners hear of nothing but votes.
        let agree = || self.chosen(state).count_ones() <= 1;
        self.model.property.unless(Invariant::Agreement, agree)
    }

    fn has_choice(&self, state: K) -> bool {
        self.chosen(state) != 0
    }

    fn wants_rest(&self) -> bool {
        matches!(self.model.wanted, Some(Wanted::Rest(_)))
    }

    fn may_stop(&self, action: &Action) -> bool {
        let wanted = self.model.wanted.as_ref();
        wanted.is_some_and(|wanted| !wanted.goes_on(action))
    }

    fn is_symmetric(&self) -> bool {
        self.model.symmetry.acceptors
    }

    fn canonical(&self, mut state: K) -> K {
        if !self.is_symmetric() {
            return state;
        }
        let width = self.block();
        for group in &self.alike {
            // All that concerns an acceptor is in its block, so two that may stand for each other
            // trade blocks.
            let blocks = group.iter().map(|who| state.field(who * width, width));
            let mut blocks: Vec<u64> = blocks.collect();
            blocks.sort_unstable();
            for (who, block) in group.iter().zip(blocks) {
                state = state.put(who * width, width, block);
            }
        }
        state
    }
}
