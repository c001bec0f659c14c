//! What is to hold, asked of the full states: of a state, or of a step into it.

use crate::base::Vote;
use crate::protocol::{Invariant, InvariantSet, Mutation};

use super::Full;
use super::numbers::index;
use crate::checker::key::{Key, each_bit};

impl<K: Key> Full<K> {
    /// What of the property does not hold in a state: the other invariants are about steps.
    pub(super) fn state_breaks(&self, state: K) -> InvariantSet {
        use Invariant::{Agreement, LearnedImpliesChosen};
        // Both need it, and it takes long.
        let asks_choice =
            self.asked.contains(Agreement) || self.asked.contains(LearnedImpliesChosen);
        let chosen = if asks_choice { self.chosen(state) } else { 0 };
        self.unless(Agreement, || chosen.count_ones() <= 1)
            .union(self.unless(Invariant::Validity, || self.is_valid(state)))
            .union(self.unless(LearnedImpliesChosen, || {
                self.learnable(state, chosen) & !chosen == 0
            }))
    }

    pub(super) fn unless(
        &self,
        invariant: Invariant,
        holds: impl FnOnce() -> bool,
    ) -> InvariantSet {
        InvariantSet::unless(!self.asked.contains(invariant) || holds(), invariant)
    }

    /// Whether a promise tells the truth, and all of it.
    pub(super) fn reports_truly(
        &self,
        state: K,
        acceptor: u32,
        of: u32,
        reported: Option<Vote>,
    ) -> bool {
        let names = reported.is_none_or(|vote| {
            let votes = self.votes(state, acceptor, index(vote.ballot));
            votes & 1 << vote.value.0 != 0
        });
        // A promise speaks for all ballots below it, so the last vote among them is the one to
        // report.
        let mut below = (0..of).rev();
        let last = below.find(|&ballot| self.votes(state, acceptor, ballot) != 0);
        names && last <= reported.map(|vote| index(vote.ballot))
    }

    /// Whether `Accept(at, value)` is safe, as [`Invariant::AcceptIsSafe`] says.
    pub(super) fn is_safe(&self, state: K, at: u32, value: u32) -> bool {
        let others = !(1 << value);
        let shared = self.mutations().reuses_ballots();
        for ballot in (0..self.model.ballots).filter(|&ballot| ballot != at) {
            let sent = self.proposed(state, ballot);
            if ballot > at {
                if sent & others != 0 && self.could_choose(state, at, value) {
                    return false;
                }
                continue;
            }
            // In a model nobody gives up a ballot: whatever has no value yet may still get any that is wanted.
            // One proposer that sends in this ballot has left all lower ones behind.
            let is_open = (sent == 0 || shared) && !self.model.has_one_proposer();
            let may_send = match is_open {
                true => self.wanted,
                false => 0,
            };
            let values = (sent | may_send) & others;
            for other in 0..self.model.values {
                if values >> other & 1 == 1 && self.could_choose(state, ballot, other) {
                    return false;
                }
            }
        }
        true
    }

    /// Whether as many as phase 2 needs voted for it or have promised no more.
    fn could_choose(&self, state: K, ballot: u32, value: u32) -> bool {
        let mut could = 0_u64;
        for acceptor in 0..self.model.acceptors {
            // Promises are numbered from 1.
            let promised = state.field(acceptor * self.block, self.promise_width);
            let voted = self.votes(state, acceptor, ballot) & 1 << value != 0;
            // Its vote may still come: a promise of this ballot or a lower one does not forbid it.
            let may = promised <= u64::from(ballot) + 1;
            could |= u64::from(voted || may) << acceptor;
        }
        self.model.chooses(could)
    }

    pub(super) fn one_value(&self, state: K, ballot: u32) -> bool {
        let mut voted = 0;
        for acceptor in 0..self.model.acceptors {
            voted |= self.votes(state, acceptor, ballot);
        }
        voted & voted.wrapping_sub(1) == 0
    }

    /// The values that are chosen in some ballot, as bits.
    pub(super) fn chosen(&self, state: K) -> u64 {
        // In one ballot, and not in several together: votes of different ballots never add up.
        let mut chosen = 0;
        for ballot in 0..self.model.ballots {
            chosen |= self.chosen_in_ballot(state, ballot);
        }
        chosen
    }

    /// The values that are chosen in this one. Validity checks that no vote is for a value that was not proposed.
    #[inline(always)]
    pub(super) fn chosen_in_ballot(&self, state: K, ballot: u32) -> u64 {
        let mut chosen = 0;
        for value in each_bit(self.proposed(state, ballot)) {
            let at = self.votes[ballot as usize].at + value;
            let mut voters = 0;
            for who in 0..self.model.acceptors {
                voters |= state.field(who * self.block + at, 1) << who;
            }
            chosen |= u64::from(self.model.chooses(voters)) << value;
        }
        chosen
    }

    /// The values that a learner can believe to be chosen, as bits, where these are.
    fn learnable(&self, state: K, chosen: u64) -> u64 {
        let (adds, believes) = (
            self.mutations().has(Mutation::LearnerAddsBallots),
            self.mutations().has(Mutation::OneVoteLearns),
        );
        if !adds && !believes {
            return chosen;
        }
        let is_learnable = |value: u32| {
            let acceptors = 0..self.model.acceptors;
            let voted = acceptors.filter(|&who| {
                (0..self.model.ballots)
                    .any(|ballot| self.votes(state, who, ballot) & 1 << value != 0)
            });
            let voted = voted.fold(0, |all, who| all | 1 << who);
            if believes {
                voted != 0
            } else {
                self.model.chooses(voted)
            }
        };
        let values = (0..self.model.values).filter(|&value| is_learnable(value));
        values.fold(0, |all, value| all | 1 << value)
    }

    /// Whether all votes are for values that were proposed in their ballots, and those are values
    /// that some ballot's proposer wants.
    fn is_valid(&self, state: K) -> bool {
        // A model whose votes take more than a word does not fit the widest key.
        let width = self.model.ballots * self.model.values;
        let mut voted = 0;
        for acceptor in 0..self.model.acceptors {
            voted |= state.field(acceptor * self.block + self.votes[0].at, width);
        }
        let mut ballots = 0..self.model.ballots;
        voted & !state.field(self.values, width) == 0
            && ballots.all(|ballot| self.proposed(state, ballot) & !self.wanted == 0)
    }
}

#[cfg(test)]
mod tests {
    use super::super::numbers::vote;
    use super::*;
    use crate::checker::Model;

    /// No rule that can be broken leads to such a state, so no search would miss this check.
    #[test]
    fn a_value_that_nobody_wants_or_that_was_not_proposed_is_not_valid() {
        let model = Model {
            own_values: Some(vec![0, 0]),
            ..Model::new(3, 2, 2)
        };
        let full = Full::<u64>::new(&model).expect("it is small");
        let proposed = |ballot: u32, value: u32| 0.with(full.values + 2 * ballot, 1 << value);
        let voted = |state: u64, acceptor: u32, ballot: usize, value: u32| {
            state.with(acceptor * full.block + full.votes[ballot].at, 1 << value)
        };
        assert!(full.is_valid(0));
        assert!(full.is_valid(proposed(1, 0)));
        assert!(!full.is_valid(proposed(1, 1)));
        assert!(full.is_valid(voted(proposed(1, 0), 2, 1, 0)));
        assert!(!full.is_valid(voted(proposed(1, 0), 2, 0, 0)));
        assert!(!full.is_valid(voted(proposed(1, 0), 2, 1, 1)));
    }

    #[test]
    fn a_promise_that_reports_a_vote_never_cast_or_hides_one_is_not_true() {
        let full = Full::<u128>::new(&Model::new(3, 2, 3)).expect("it is small");
        let state = 0.with(2 * full.block + full.votes[0].at, 1 << 1);
        let reports = |number| full.reports_truly(state, 2, 2, vote(number, 2));
        let number = |at: u32, value: u32| 1 + 2 * at + value;
        assert!(reports(number(0, 1)));
        assert!(!reports(number(0, 0)));
        assert!(!reports(number(1, 1)));
        assert!(!reports(0));
        assert!(full.reports_truly(state, 1, 2, None));
    }
}
