//! The state space of the naive (first-vote) protocol, which has no ballots: each acceptor votes for the first proposal
//! that it receives.
//!
//! A *proposal* is one proposer's request to vote for its value. The acceptors' steps come from the simulator's own
//! handler in `protocol::naive`. A value is chosen once a quorum has voted for it. With majorities that is safe, but
//! the votes can split so that nothing is ever chosen.

use crate::base::{Amnesia, Value};
use crate::protocol::naive::{Step, on_suggest};
use crate::protocol::{Invariant, InvariantSet};

use super::action::Action;
use super::full::acceptor_groups;
use super::key::{Key, each_bit};
use super::model::{Model, ModelError, bits_for};
use super::space::Space;
use super::wanted::Wanted;

/// The state space of the naive protocol, with keys of type `K`.
///
/// A *key* is a packed state. It has one block of bits per acceptor, followed by one bit per proposal that says whether
/// it was sent. A block has the bit set of all values that the acceptor ever voted for, its current vote, and its
/// number of storage losses.
pub(super) struct Naive<K> {
    model: Model,
    /// The value of each proposal.
    proposals: Vec<u32>,
    /// The width of the current vote, which is stored as the value plus one.
    vote_width: u32,
    /// The width of the number of storage losses, which is 0 unless they are limited.
    forgotten_width: u32,
    /// The groups of interchangeable acceptors.
    acceptor_groups: Vec<Vec<u32>>,
    /// Whether a crash can erase an acceptor's vote.
    forgets: bool,
    key: std::marker::PhantomData<K>,
}

impl<K: Key> Naive<K> {
    pub(super) fn new(model: &Model) -> Result<Self, ModelError> {
        let most = model.forgets.iter().flatten().max();
        let any_value = || (0..model.values).collect();
        let space = Self {
            proposals: model.own_values.clone().unwrap_or_else(any_value),
            vote_width: bits_for(model.values + 1),
            forgotten_width: most.map_or(0, |&most| bits_for(most + 1)),
            acceptor_groups: acceptor_groups(model),
            forgets: model.mutations.amnesia().vote,
            model: model.clone(),
            key: std::marker::PhantomData,
        };
        let bits = space.proposals_at() + space.proposals.len() as u32;
        match bits <= K::BITS {
            true => Ok(space),
            false => Err(ModelError::TooWide { bits }),
        }
    }

    /// Returns the width of one acceptor's block.
    fn block(&self) -> u32 {
        self.model.values + self.vote_width + self.forgotten_width
    }

    /// Returns the offset of the proposals' bits.
    fn proposals_at(&self) -> u32 {
        self.block() * self.model.acceptors
    }

    /// Returns the bit set of the values that an acceptor has ever voted for.
    fn votes(&self, state: K, acceptor: u32) -> u64 {
        state.field(acceptor * self.block(), self.model.values)
    }

    /// Returns an acceptor's current vote.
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

    /// Returns the state after an acceptor loses its vote, or `None` if it may not.
    fn after_storage_loss(&self, state: K, acceptor: u32) -> Option<K> {
        let at = acceptor * self.block() + self.model.values + self.vote_width;
        let times = state.field(at, self.forgotten_width);
        let may = self.forgets && self.model.may_forget(acceptor, times as u32);
        let counted = match self.forgotten_width {
            0 => state,
            width => state.put(at, width, times + 1),
        };
        // Keep the set of all the acceptor's past votes, because that determines what is chosen.
        may.then(|| self.with_vote(counted, acceptor, None))
    }

    /// Returns the bit set of the chosen values.
    fn chosen(&self, state: K) -> u64 {
        let is_chosen = |value: &u32| {
            let acceptors = 0..self.model.acceptors;
            // Forgotten votes count too: a chosen value stays chosen.
            let voted = acceptors.filter(|&who| self.votes(state, who) >> value & 1 == 1);
            self.model.chooses(voted.fold(0, |all, who| all | 1 << who))
        };
        let chosen = (0..self.model.values).filter(is_chosen);
        chosen.fold(0, |all, value| all | 1 << value)
    }
}

impl<K: Key> Space for Naive<K> {
    type Key = K;
    type Action = Action;

    /// Returns whether all paths to a state are known to be equally long. They are unless crashes can lose votes,
    /// because every other step sends a new proposal or vote.
    fn is_graded(&self) -> bool {
        !self.forgets
    }

    fn steps(&self, state: K, mut each: impl FnMut(Action, K, InvariantSet)) {
        let sent = state.field(self.proposals_at(), self.proposals.len() as u32);
        for (proposal, &value) in (0..).zip(&self.proposals) {
            if sent >> proposal & 1 == 0 {
                let next = state.with(self.proposals_at() + proposal, 1);
                each(
                    Action::Suggest { proposal, value },
                    next,
                    InvariantSet::EMPTY,
                );
            }
        }
        // Each proposal that was sent may reach any acceptor next, or never.
        for acceptor in 0..self.model.acceptors {
            let before = self.vote(state, acceptor);
            for proposal in each_bit(sent) {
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
            // A crash of an acceptor without a vote loses nothing, and does not count toward its limit.
            if before.is_some()
                && let Some(next) = self.after_storage_loss(state, acceptor)
            {
                let lost = Amnesia::VOTE;
                each(Action::Forget { acceptor, lost }, next, InvariantSet::EMPTY);
            }
        }
    }

    fn broken(&self, state: K) -> InvariantSet {
        // Only agreement can fail: acceptors vote only for proposed values, and learners only count votes.
        let agree = || self.chosen(state).count_ones() <= 1;
        self.model
            .property
            .violated_unless(Invariant::Agreement, agree)
    }

    fn has_chosen_value(&self, state: K) -> bool {
        self.chosen(state) != 0
    }

    fn wants_terminal_state(&self) -> bool {
        matches!(self.model.wanted, Some(Wanted::Rest(_)))
    }

    fn is_optional(&self, action: &Action) -> bool {
        let wanted = self.model.wanted.as_ref();
        wanted.is_some_and(|wanted| !wanted.is_required(action))
    }

    fn is_symmetric(&self) -> bool {
        self.model.symmetry.acceptors
    }

    fn canonical(&self, mut state: K) -> K {
        if !self.is_symmetric() {
            return state;
        }
        let width = self.block();
        for group in &self.acceptor_groups {
            // A block holds everything about one acceptor, so sorting the blocks sorts the acceptors.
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
