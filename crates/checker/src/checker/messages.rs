//! The message encoding of single-decree Paxos: a small, fast state that stores only which messages were sent.
//!
//! While acceptors follow the rules, everything else can be derived from the messages:
//!
//! - An acceptor promises each ballot at most once, so one bit records its promise. A ballot has one value, so one bit
//!   records its vote.
//! - The acceptor's current promise is the highest ballot in which it promised or voted.
//! - Its last vote is in the highest ballot in which it voted, for that ballot's value.
//! - A promise reports the acceptor's highest vote below the promised ballot, because it cannot cast such a vote later.
//!
//! A state is packed into one integer, the *key*. It has one group of bits per ballot, lowest ballot first: whether
//! `Prepare` was sent, the value of the `Accept` plus one (0 for none), the acceptors that promised, and the acceptors
//! that voted.
//!
//! This file restates the rules of Paxos for speed. Tests compare it step by step, over whole state spaces, with the
//! simulator's handlers and with the encoding in `full`, which covers the mutations (deliberately broken rules and safe
//! variants) that this one cannot.

use crate::protocol::{Invariant, InvariantSet, Mutation};

use super::action::Action;
use super::key::{Key, each_bit, ones};
use super::model::{Model, ModelError, bits_for};
use super::quorums::Sets;
use super::space::Space;
use super::wanted::{StateQueries, Wanted};

/// The state space of a [`Model`] in the message encoding, with keys of type `K`.
pub(super) struct Messages<K> {
    acceptors: u32,
    ballots: u32,
    values: u32,
    phase1: u32,
    phase2: u32,
    promise_sets: Sets,
    vote_sets: Sets,
    choice: Choice,
    /// For each ballot, the bit set of the values that it may propose if no vote is reported.
    free: Vec<u64>,
    value_width: u32,
    /// The width of one ballot's group of bits.
    group: u32,
    /// Bit set of all acceptors.
    all: u64,
    symmetric_acceptors: bool,
    symmetric_values: bool,
    /// The target of the search, if it looks for a state instead of a violation.
    wanted: Option<Wanted>,
    /// Whether agreement is checked.
    checks_agreement: bool,
    key: std::marker::PhantomData<K>,
}

/// The rule by which a proposer picks the reported vote whose value it adopts.
#[derive(Clone, Copy, PartialEq, Eq)]
#[doc(hidden)]
pub enum Choice {
    Highest,
    Lowest,
    Any,
    /// The proposer adopts the value that is reported most often.
    Most,
    /// The proposer ignores the reports and proposes its own value.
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
        // One bit for `Prepare`, the value plus one, and two bits per acceptor. Three acceptors, two values and four
        // ballots take 36 bits, so such a state is one machine word.
        let group = 1 + value_width + 2 * model.acceptors;
        let bits = group * model.ballots;
        if bits > K::BITS {
            return Err(ModelError::TooWide { bits });
        }
        // Promises that hide their votes have the same effect as proposers that ignore them.
        let hides = model.mutations.has(Mutation::PromiseHidesVote);
        Ok(Self {
            acceptors: model.acceptors,
            ballots: model.ballots,
            values: model.values,
            // If the proposer counts messages instead of senders, duplicates of one promise make a quorum.
            phase1: if model.counts_messages() {
                1
            } else {
                model.phase1
            },
            phase2: model.phase2,
            checks_agreement: model.property.asks(Invariant::Agreement),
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
            symmetric_values: model.values_are_symmetric(),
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

    /// Returns a ballot's value plus one, or 0 if no `Accept` was sent.
    pub(super) fn value(&self, state: K, ballot: u32) -> u64 {
        state.field(self.value_at(ballot), self.value_width)
    }

    pub(super) fn promises(&self, state: K, ballot: u32) -> u64 {
        state.field(self.promises_at(ballot), self.acceptors)
    }

    pub(super) fn votes(&self, state: K, ballot: u32) -> u64 {
        state.field(self.votes_at(ballot), self.acceptors)
    }

    /// Returns the bit set of the values that `Phase2a` may send in a ballot: those that *some* phase-1 quorum among
    /// the promising acceptors allows.
    fn allowed(&self, state: K, ballot: u32, promised: u64) -> u64 {
        // Any quorum could have answered first, but there is no need to enumerate them. A reported value is allowed if
        // a quorum remains after leaving out the acceptors that report a vote that the proposer would prefer.
        if !self.may_propose(promised) {
            return 0;
        }
        let free = self.free[ballot as usize];
        if self.choice == Choice::Own {
            return free;
        }
        let mut allowed = 0;
        // Go through the lower ballots from the highest down.
        let mut left = promised;
        let mut above = 0;
        for lower in (0..ballot).rev() {
            // `left` has the acceptors that report a vote in ballot `lower`, an earlier vote or none. `here` has those
            // that report a vote in `lower`.
            let here = left & self.votes(state, lower);
            if here == 0 {
                continue;
            }
            // The promising acceptors, without those that report a vote that the proposer would prefer to a vote in
            // `lower`.
            let eligible = match self.choice {
                Choice::Highest => left,
                Choice::Lowest => promised & !(left & !here & self.voted_below(state, lower)),
                Choice::Any | Choice::Most | Choice::Own => promised,
            };
            if self.may_propose(eligible) {
                allowed |= 1 << (self.value(state, lower) - 1);
            }
            left &= !here;
            above |= here;
        }
        // If a quorum reports no vote at all, the proposer may propose its own value.
        if self.may_propose(promised & !above) {
            allowed |= free;
        }
        allowed
    }

    fn voted_below(&self, state: K, ballot: u32) -> u64 {
        (0..ballot).fold(0, |voted, lower| voted | self.votes(state, lower))
    }
}

impl<K: Key> StateQueries<K> for Messages<K> {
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

    fn adopted_value_in(&self, state: K, ballot: u32) -> bool {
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

    /// Returns `true`: all paths to a state are equally long, because each step sends one new message.
    fn is_graded(&self) -> bool {
        true
    }

    #[inline(always)]
    fn steps(&self, state: K, mut each: impl FnMut(Action, K, InvariantSet)) {
        // The acceptors that promised or voted in a ballot above the loop's current one, and so ignore the current one.
        let mut moved_on = 0;
        for ballot in (0..self.ballots).rev() {
            let promised = self.promises(state, ballot);
            let voted = self.votes(state, ballot);
            if self.is_prepared(state, ballot) {
                let at = self.promises_at(ballot);
                // A vote in this ballot implies a promise, so a voter does not promise it again.
                for acceptor in each_bit(self.all & !(moved_on | promised | voted)) {
                    let action = Action::Phase1b { acceptor, ballot };
                    each(action, state.with(at, 1 << acceptor), InvariantSet::EMPTY);
                }
            } else {
                let next = state.with(ballot * self.group, 1);
                each(Action::Phase1a { ballot }, next, InvariantSet::EMPTY);
            }
            let value = self.value(state, ballot);
            if value != 0 {
                // A ballot gets only one `Accept`, so the remaining steps are votes.
                let (at, value) = (self.votes_at(ballot), value as u32 - 1);
                // An acceptor may vote without having promised this ballot, as long as it has promised no higher one.
                for acceptor in each_bit(self.all & !(moved_on | voted)) {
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
            // The loop goes down the ballots, so `moved_on` accumulates the acceptors of all higher ballots.
            moved_on |= promised | voted;
        }
    }

    #[inline(always)]
    fn broken(&self, state: K) -> InvariantSet {
        if !self.checks_agreement {
            return InvariantSet::EMPTY;
        }
        // The bit set of the chosen values, each plus one. Bit 0 stays clear, because a ballot without a value has no
        // votes.
        let mut chosen = 0_u64;
        for ballot in 0..self.ballots {
            if self.chooses(self.votes(state, ballot)) {
                chosen |= 1 << self.value(state, ballot);
            }
        }
        // Agreement holds if at most one bit is set.
        InvariantSet::unless(chosen & chosen.wrapping_sub(1) == 0, Invariant::Agreement)
    }

    fn has_chosen_value(&self, state: K) -> bool {
        let mut ballots = 0..self.ballots;
        ballots.any(|ballot| self.chooses(self.votes(state, ballot)))
    }

    fn wants_terminal_state(&self) -> bool {
        matches!(self.wanted, Some(Wanted::Rest(_)))
    }

    fn is_optional(&self, action: &Action) -> bool {
        let wanted = self.wanted.as_ref();
        wanted.is_some_and(|wanted| !wanted.is_required(action))
    }

    #[inline(always)]
    fn is_wanted(&self, state: K) -> bool {
        self.wanted
            .as_ref()
            .is_some_and(|it| it.is_satisfied(self, state))
    }

    fn is_symmetric(&self) -> bool {
        self.symmetric_acceptors || self.symmetric_values
    }

    fn canonical(&self, mut state: K) -> K {
        if self.symmetric_values {
            // Renumber the values in the order in which the ballots first use them. There are at most 16 values,
            // numbered from 1.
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
            // View the promises and votes as a matrix with one column per acceptor, and sort the columns.
            let mut columns = [0_u32; super::model::ACCEPTOR_LIMIT as usize];
            let columns = &mut columns[..self.acceptors as usize];
            for ballot in 0..self.ballots {
                let (promised, voted) = (self.promises(state, ballot), self.votes(state, ballot));
                for (acceptor, column) in columns.iter_mut().enumerate() {
                    let two = (promised >> acceptor & 1) << 1 | voted >> acceptor & 1;
                    // With two bits for each of at most 16 ballots, a column fits in a `u32`.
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
