//! Evaluates the invariants of Paxos in the full state encoding. Some are conditions on a state, and others on a step.
//!
//! The *full encoding* packs every variable of single-decree Paxos into one integer, with one *block* of bits per
//! acceptor. A *broken rule* is a deliberate bug that can be switched on, to show why the rule is needed.

use crate::base::Vote;
use crate::protocol::{Invariant, InvariantSet, Mutation};

use super::Full;
use super::numbers::index;
use crate::checker::key::{Key, each_bit};

impl<K: Key> Full<K> {
    /// Returns the checked invariants that a state violates. Invariants about steps are checked when the step is
    /// generated.
    pub(super) fn state_breaks(&self, state: K) -> InvariantSet {
        use Invariant::{Agreement, LearnedImpliesChosen};
        // Computing the chosen values is slow, so do it at most once for both invariants.
        let needs_chosen =
            self.checked.contains(Agreement) || self.checked.contains(LearnedImpliesChosen);
        let chosen = if needs_chosen { self.chosen(state) } else { 0 };
        self.violated_unless(Agreement, || chosen.count_ones() <= 1)
            .union(self.violated_unless(Invariant::Validity, || self.is_valid(state)))
            .union(self.violated_unless(LearnedImpliesChosen, || {
                self.learnable(state, chosen) & !chosen == 0
            }))
    }

    /// Returns a set with just `invariant` if it is checked and `holds` returns `false`, or else the empty set.
    pub(super) fn violated_unless(
        &self,
        invariant: Invariant,
        holds: impl FnOnce() -> bool,
    ) -> InvariantSet {
        InvariantSet::unless(!self.checked.contains(invariant) || holds(), invariant)
    }

    /// Returns whether a promise for ballot `promised` reports a vote that the acceptor really cast, and hides no later
    /// vote below `promised`.
    pub(super) fn reports_truly(
        &self,
        state: K,
        acceptor: u32,
        promised: u32,
        reported: Option<Vote>,
    ) -> bool {
        let was_cast = reported.is_none_or(|vote| {
            let votes = self.votes(state, acceptor, index(vote.ballot));
            votes & 1 << vote.value.0 != 0
        });
        // A promise covers all lower ballots, so the report must be at least as recent as the last vote among them.
        let mut below = (0..promised).rev();
        let last = below.find(|&ballot| self.votes(state, acceptor, ballot) != 0);
        was_cast && last <= reported.map(|vote| index(vote.ballot))
    }

    /// Returns whether `Accept(at, value)` satisfies [`Invariant::AcceptIsSafe`]: no lower ballot can choose another
    /// value, and this one cannot be chosen if a higher ballot has already sent another.
    pub(super) fn is_safe(&self, state: K, at: u32, value: u32) -> bool {
        let others = !(1 << value);
        let shared = self.mutations().reuses_ballots();
        for ballot in (0..self.model.ballots).filter(|&ballot| ballot != at) {
            let sent = self.proposed(state, ballot);
            // A higher ballot matters only if it has already sent another value, and this `Accept` can still be chosen.
            if ballot > at {
                if sent & others != 0 && self.could_choose(state, at, value) {
                    return false;
                }
                continue;
            }
            // Proposers in the model never abandon a ballot, so a ballot without a value may still get any proposer's
            // value. So may a ballot with a value, if a broken rule lets ballots be reused (`shared`). The exception is
            // a single proposer that owns all ballots: it has abandoned the lower ones.
            let is_open = (sent == 0 || shared) && !self.model.has_one_proposer();
            let may_send = match is_open {
                true => self.own_values,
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

    /// Returns whether a value is or could still be chosen in a ballot: a phase-2 quorum has voted for it or has
    /// promised no higher ballot.
    fn could_choose(&self, state: K, ballot: u32, value: u32) -> bool {
        let mut could = 0_u64;
        for acceptor in 0..self.model.acceptors {
            // The promised ballot is stored plus one.
            let promised = state.field(acceptor * self.block, self.promise_width);
            let voted = self.votes(state, acceptor, ballot) & 1 << value != 0;
            // The acceptor may still vote in this ballot unless it has promised a higher one.
            let may = promised <= u64::from(ballot) + 1;
            could |= u64::from(voted || may) << acceptor;
        }
        self.model.chooses(could)
    }

    /// Returns whether all votes in a ballot are for the same value.
    pub(super) fn one_value(&self, state: K, ballot: u32) -> bool {
        let mut voted = 0;
        for acceptor in 0..self.model.acceptors {
            voted |= self.votes(state, acceptor, ballot);
        }
        // At most one bit is set.
        voted & voted.wrapping_sub(1) == 0
    }

    /// Returns the bit set of the values that are chosen in some ballot.
    pub(super) fn chosen(&self, state: K) -> u64 {
        // Count each ballot separately: votes from different ballots never add up to a quorum.
        let mut chosen = 0;
        for ballot in 0..self.model.ballots {
            chosen |= self.chosen_in_ballot(state, ballot);
        }
        chosen
    }

    /// Returns the bit set of the values that are chosen in a ballot. Only proposed values are considered, because
    /// `is_valid` checks that no other value has a vote.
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

    /// Returns the bit set of the values that a learner could learn. That is the set `chosen`, unless a learner's rule
    /// is broken.
    fn learnable(&self, state: K, chosen: u64) -> u64 {
        let (adds, one_is_enough) = (
            self.mutations().has(Mutation::LearnerAddsBallots),
            self.mutations().has(Mutation::OneVoteLearns),
        );
        if !adds && !one_is_enough {
            return chosen;
        }
        let is_learnable = |value: u32| {
            let acceptors = 0..self.model.acceptors;
            let voted = acceptors.filter(|&who| {
                (0..self.model.ballots)
                    .any(|ballot| self.votes(state, who, ballot) & 1 << value != 0)
            });
            let voted = voted.fold(0, |all, who| all | 1 << who);
            if one_is_enough {
                voted != 0
            } else {
                self.model.chooses(voted)
            }
        };
        let values = (0..self.model.values).filter(|&value| is_learnable(value));
        values.fold(0, |all, value| all | 1 << value)
    }

    /// Returns whether every vote is for a value that was proposed in its ballot, and every proposed value is some
    /// proposer's own value.
    fn is_valid(&self, state: K) -> bool {
        // `field` reads at most 64 bits. That is enough, because a model with a greater `width` would not fit the
        // widest key, which has 256 bits.
        let width = self.model.ballots * self.model.values;
        let mut voted = 0;
        for acceptor in 0..self.model.acceptors {
            voted |= state.field(acceptor * self.block + self.votes[0].at, width);
        }
        let mut ballots = 0..self.model.ballots;
        voted & !state.field(self.accepts, width) == 0
            && ballots.all(|ballot| self.proposed(state, ballot) & !self.own_values == 0)
    }
}

#[cfg(test)]
mod tests {
    use super::super::numbers::vote;
    use super::*;
    use crate::checker::Model;

    /// No broken rule leads to an invalid state, so no search would notice if `is_valid` always returned `true`.
    #[test]
    fn unwanted_or_unproposed_value_violates_validity() {
        let model = Model {
            own_values: Some(vec![0, 0]),
            ..Model::new(3, 2, 2)
        };
        let full = Full::<u64>::new(&model).expect("it is small");
        let proposed = |ballot: u32, value: u32| 0.with(full.accepts + 2 * ballot, 1 << value);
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
    fn promise_that_invents_or_hides_a_vote_is_detected() {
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
