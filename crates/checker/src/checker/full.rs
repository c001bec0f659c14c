//! The full states: every variable of Lamport's specification, for any broken rule and any
//! property.
//!
//! `maxBal`, `maxVBal` and `maxVal` of each acceptor, and the set of messages, each with all that
//! it says. What an acceptor does with a message is asked of `protocol`'s own [`Acceptor`].

mod invariants;
mod moves;
mod numbers;
mod symmetry;

use crate::base::Amnesia;
use crate::protocol::single::Acceptor;
use crate::protocol::{Invariant, InvariantSet, Mutation, Mutations};

use super::action::Action;
use super::key::{Key, each_bit, ones};
use super::messages::Choice;
use super::model::{ACCEPTOR_LIMIT, Model, ModelError, bits_for};
use super::space::Space;
use super::wanted::{Tells, Wanted};

use moves::{Answer, Move};
pub(super) use numbers::{alike, orders};
use numbers::{ballot, index, report, vote};

/// The model with states of this kind: a block of bits for each acceptor, then the messages of
/// the proposers.
pub(super) struct Full<K> {
    model: Model,
    choice: Choice,
    crashes: Vec<Amnesia>,
    /// The invariants of the property.
    asked: InvariantSet,
    promise_width: u32,
    vote_width: u32,
    /// Within a block, by ballot: the set of promises given, and the set of values voted for.
    promises: Vec<Part>,
    votes: Vec<Part>,
    /// How often it has forgotten; no bits unless that is limited.
    forgotten: Part,
    block: u32,
    /// Which acceptors may stand for each other: those that may forget as often.
    alike: Vec<Vec<u32>>,
    /// After the blocks.
    prepared: u32,
    values: u32,
    orders: Vec<Vec<u32>>,
    /// What an acceptor can do, by the bits of its promise and its vote.
    moves: Vec<Vec<PackedMove>>,
    /// The values that some proposer wants, as bits.
    wanted: u64,
    key: std::marker::PhantomData<K>,
}

/// A [`Move`] in terms of a packed state.
struct PackedMove {
    ballot: u32,
    answer: Answer,
    /// The bit of the message that it answers.
    needs: u32,
    /// The bit of its answer, within the acceptor's block.
    sends: u32,
    /// The acceptor's promise and vote afterward.
    after: u64,
    broken: InvariantSet,
}

#[derive(Clone, Copy)]
struct Part {
    at: u32,
    width: u32,
}

impl<K: Key> Full<K> {
    pub(super) fn new(model: &Model) -> Result<Self, ModelError> {
        let Model {
            acceptors,
            values,
            ballots,
            mutations,
            ..
        } = *model;
        let promise_width = bits_for(ballots + 1);
        let vote_width = bits_for(ballots * values + 1);
        // An acceptor's bits stand together, so that two acceptors trade places by trading blocks.
        let mut block = promise_width + vote_width;
        let mut part = |width| {
            let at = block;
            block += width;
            Part { at, width }
        };
        // A vote in the promised ballot or above it, which a promise can then report, takes a mutation.
        let above = [
            Mutation::AcceptKeepsPromise,
            Mutation::KeepsHighestVote,
            Mutation::AnswersAnyPrepare,
        ];
        let above = above.iter().any(|&mutation| mutations.has(mutation));
        let equal = u32::from(mutations.has(Mutation::AnswersEqualPrepare));
        let reported = |ballot: u32| if above { ballots } else { ballot + equal };
        let promises: Vec<Part> = (0..ballots)
            .map(|ballot| part(1 + reported(ballot) * values))
            .collect();
        let votes: Vec<Part> = (0..ballots).map(|_| part(values)).collect();
        let most = model.forgets.iter().flatten().max();
        let forgotten = part(most.map_or(0, |&most| bits_for(most + 1)));
        let prepared = block * acceptors;
        let bits = prepared + ballots + ballots * values;
        // A field is at most one word.
        let widest = promises.iter().map(|part| part.width).max().unwrap_or(0);
        if bits > K::BITS || widest > 64 {
            return Err(ModelError::TooWide { bits });
        }
        let orders = match model.values_are_alike() {
            true => orders(values),
            false => Vec::new(),
        };
        let mut full = Self {
            moves: Vec::new(),
            wanted: (0..ballots).fold(0, |all, ballot| all | model.free_values(ballot)),
            choice: Choice::of(model),
            crashes: model.crashes(),
            asked: InvariantSet::of(Invariant::ALL.into_iter().filter(|it| model.asks(*it))),
            model: model.clone(),
            promise_width,
            vote_width,
            promises,
            votes,
            forgotten,
            block,
            alike: alike(model),
            prepared,
            values: prepared + ballots,
            orders,
            key: std::marker::PhantomData,
        };
        full.moves = (0..1 << (promise_width + vote_width))
            .map(|bits| full.packed_moves(bits))
            .collect();
        Ok(full)
    }

    #[cold]
    fn packed_moves(&self, bits: u32) -> Vec<PackedMove> {
        let Model {
            ballots, values, ..
        } = self.model;
        let (promised, voted) = (
            bits & ones(self.promise_width) as u32,
            bits >> self.promise_width,
        );
        if promised > ballots || voted > ballots * values {
            return Vec::new();
        }
        let pack = |Move {
                        ballot,
                        answer,
                        before,
                        after,
                    }| {
            let (needs, sends) = match answer {
                Answer::Promise(vote) => (
                    self.prepared + ballot,
                    self.promises[ballot as usize].at + report(vote, values),
                ),
                Answer::Vote(value) => (
                    self.values + ballot * values + value,
                    self.votes[ballot as usize].at + value,
                ),
            };
            PackedMove {
                ballot,
                answer,
                needs,
                sends,
                after: self
                    .with_acceptor(K::default(), 0, &after)
                    .field(0, self.promise_width + self.vote_width),
                broken: self.acceptor_breaks(&before, &after),
            }
        };
        moves::moves(&self.model, promised, voted)
            .into_iter()
            .map(pack)
            .collect()
    }

    fn mutations(&self) -> Mutations {
        self.model.mutations
    }

    pub(super) fn acceptor(&self, state: K, acceptor: u32) -> Acceptor {
        let at = acceptor * self.block;
        let promised = state.field(at, self.promise_width) as u32;
        let voted = state.field(at + self.promise_width, self.vote_width) as u32;
        let vote = vote(voted, self.model.values);
        // Counted from 1, so that the initial state is all zeros.
        Acceptor::stored(promised.checked_sub(1).map(ballot), vote)
    }

    fn with_acceptor(&self, state: K, acceptor: u32, now: &Acceptor) -> K {
        let at = acceptor * self.block;
        let promised = now.promised().map_or(0, |ballot| 1 + index(ballot));
        let voted = report(now.vote(), self.model.values);
        state.put(at, self.promise_width, promised.into()).put(
            at + self.promise_width,
            self.vote_width,
            voted.into(),
        )
    }

    /// The promises that an acceptor gave in a ballot: a set of reports, as bits.
    pub(super) fn promises(&self, state: K, acceptor: u32, ballot: u32) -> u64 {
        let Part { at, width } = self.promises[ballot as usize];
        state.field(acceptor * self.block + at, width)
    }

    /// The values that an acceptor voted for in a ballot, as bits.
    pub(super) fn votes(&self, state: K, acceptor: u32, ballot: u32) -> u64 {
        let Part { at, width } = self.votes[ballot as usize];
        state.field(acceptor * self.block + at, width)
    }

    pub(super) fn is_prepared(&self, state: K, ballot: u32) -> bool {
        state.field(self.prepared + ballot, 1) != 0
    }

    /// The values that were proposed in a ballot, as bits.
    pub(super) fn proposed(&self, state: K, ballot: u32) -> u64 {
        let width = self.model.values;
        state.field(self.values + ballot * width, width)
    }

    /// The promises that count for a ballot, of this acceptor.
    fn counted(&self, state: K, acceptor: u32, ballot: u32) -> u64 {
        // Where older ones count too, reports have the same numbers in all of them.
        let lowest = if self.model.has_one_proposer() {
            0
        } else {
            ballot
        };
        let of = lowest..=ballot;
        of.fold(0, |all, of| all | self.promises(state, acceptor, of))
    }

    /// The values that `Phase2a` of a ballot may send, as bits: those for which *some* phase-1
    /// quorum of the acceptors that promised allows it.
    fn allowed(&self, state: K, ballot: u32) -> u64 {
        let (model, values) = (&self.model, self.model.values);
        // A mutation can have an acceptor promise twice with different reports, so each has a set of them
        // here, and a quorum may have got any one.
        let mut sets = [0; ACCEPTOR_LIMIT as usize];
        let sets = &mut sets[..model.acceptors as usize];
        for (acceptor, set) in (0..).zip(sets.iter_mut()) {
            *set = self.counted(state, acceptor, ballot);
        }
        // Those who promised and report only what passes.
        let who = |passes: &dyn Fn(u64) -> bool| {
            let promised = (0..)
                .zip(&*sets)
                .filter(|(_, set)| **set != 0 && passes(**set));
            promised.fold(0, |all: u64, (acceptor, _)| all | 1 << acceptor)
        };
        let promised = who(&|_| true);
        if !model.may_propose(promised) {
            return 0;
        }
        let free = model.free_values(ballot);
        if self.choice == Choice::Own {
            return free;
        }
        if self.choice == Choice::Most {
            return self.most_reported(promised, sets, free);
        }
        let mut allowed = 0;
        // Bit 0 is the report of no vote.
        if model.may_propose(who(&|set| set == 1)) {
            allowed |= free;
        }
        let mut reported = sets.iter().fold(0, |all, set| all | set) & !1;
        while reported != 0 {
            // The votes of one ballot, lowest first.
            let of = vote(reported.trailing_zeros(), values).map_or(0, |vote| index(vote.ballot));
            let first = 1 + of * values;
            let here = ones(values) << first;
            let (lower, higher) = (ones(first) & !1, !ones(first) & !here);
            // Whoever reports one that would come before it cannot be in the quorum.
            let excluding = match self.choice {
                Choice::Highest => higher,
                Choice::Lowest => lower,
                Choice::Any | Choice::Most | Choice::Own => 0,
            };
            // The others are a quorum that may have answered first, if they are enough.
            let quorum = who(&|set| set & excluding == 0);
            if model.may_propose(quorum) {
                let votes = each_bit(quorum).fold(0, |all, who| all | sets[who as usize] & here);
                allowed |= votes >> first;
            }
            reported &= !here;
        }
        allowed
    }

    /// The same where the value counts that most of a quorum's promises report: all quorums are gone
    /// through.
    fn most_reported(&self, promised: u64, sets: &[u64], free: u64) -> u64 {
        let values = self.model.values;
        // Where sizes decide, a proposer goes on as soon as there are so many.
        let sized = self.model.promise_sets.is_empty();
        let need = if self.model.counts_messages() {
            1
        } else {
            self.model.phase1
        };
        let is_quorum = |set: &u64| match sized {
            true => set.count_ones() == need,
            false => self.model.may_propose(*set),
        };
        let mut allowed = 0;
        let all = (1..=promised).filter(|set| set & !promised == 0);
        for quorum in all.filter(is_quorum) {
            let mut reports = vec![0_u32; values as usize];
            for who in each_bit(quorum) {
                for number in each_bit(sets[who as usize] & !1) {
                    reports[((number - 1) % values) as usize] += 1;
                }
            }
            let most = reports.iter().copied().max().unwrap_or(0);
            allowed |= match most {
                0 => free,
                most => (0..values)
                    .filter(|&value| reports[value as usize] == most)
                    .fold(0, |all, value| all | 1 << value),
            };
        }
        allowed
    }

    /// The state in which this acceptor has forgotten once more, if it may.
    fn forgetting(&self, state: K, acceptor: u32) -> Option<K> {
        let Part { at, width } = self.forgotten;
        if width == 0 {
            // Without a limit; with one of 0 for all there is nothing to count either.
            return self.model.may_forget(acceptor, 0).then_some(state);
        }
        let at = acceptor * self.block + at;
        let times = state.field(at, width);
        let may = self.model.may_forget(acceptor, times as u32);
        may.then(|| state.put(at, width, times + 1))
    }
}

/// What can happen next. All of it is inlined: it is the innermost loop of a search.
impl<K: Key> Full<K> {
    /// A ballot has one proposer, which prepares it and sends one value in it.
    #[inline(always)]
    fn proposer_steps(
        &self,
        state: K,
        ballot: u32,
        step: &mut impl FnMut(Action, K, InvariantSet),
    ) {
        // One proposer for all ballots does not go back to a lower one.
        let higher = ballot + 1..self.model.ballots;
        if self.model.has_one_proposer() && higher.clone().any(|it| self.is_prepared(state, it)) {
            return;
        }
        let next = state.with(self.prepared + ballot, 1);
        // Where it is prepared already this changes nothing, and is left out with all such steps.
        step(Action::Phase1a { ballot }, next, InvariantSet::EMPTY);
        // Those that share a ballot do not know what the others have sent in it, nor does who forgot.
        if self.proposed(state, ballot) != 0 && !self.mutations().reuses_ballots() {
            return;
        }
        // Promises of older ballots may be there before this one has begun.
        if self.model.has_one_proposer() && !self.is_prepared(state, ballot) {
            return;
        }
        for value in each_bit(self.allowed(state, ballot)) {
            let next = state.with(self.values + ballot * self.model.values, 1 << value);
            let safe = || self.is_safe(state, ballot, value);
            let broken = self.unless(Invariant::AcceptIsSafe, safe);
            step(Action::Phase2a { ballot, value }, next, broken);
        }
    }

    /// An acceptor may get any message that was ever sent. What it does is asked of the protocol's own
    /// acceptor, mutations included: the checker has no rules of its own to get wrong.
    #[inline(always)]
    fn acceptor_steps(
        &self,
        state: K,
        acceptor: u32,
        step: &mut impl FnMut(Action, K, InvariantSet),
    ) {
        let (block, width) = (acceptor * self.block, self.promise_width + self.vote_width);
        // The proposers' messages, which follow the blocks.
        let sent = |at: u32| state.field(at, 1) != 0;
        for packed in &self.moves[state.field(block, width) as usize] {
            if !sent(packed.needs) {
                continue;
            }
            let ballot = packed.ballot;
            let next = state
                .put(block, width, packed.after)
                .with(block + packed.sends, 1);
            let (action, broken) = match packed.answer {
                Answer::Promise(vote) => {
                    let truly = || self.reports_truly(state, acceptor, ballot, vote);
                    (
                        Action::Phase1b { acceptor, ballot },
                        self.unless(Invariant::ReportedVotesWereCast, truly),
                    )
                }
                Answer::Vote(value) => {
                    let one_value = || self.one_value(next, ballot);
                    (
                        Action::Phase2b {
                            acceptor,
                            ballot,
                            value,
                        },
                        self.unless(Invariant::OneValuePerBallot, one_value),
                    )
                }
            };
            step(action, next, broken.union(packed.broken));
        }
    }

    /// What a step of an acceptor breaks by itself.
    fn acceptor_breaks(&self, before: &Acceptor, now: &Acceptor) -> InvariantSet {
        let voted = now.vote().map(|vote| vote.ballot);
        self.unless(Invariant::PromiseNeverFalls, || {
            now.promised() >= before.promised()
        })
        .union(self.unless(Invariant::PromiseAtLeastVote, || now.promised() >= voted))
    }

    /// The crashes that lose something. One that loses nothing is no step: the acceptor only does nothing
    /// for a while, which it may do anyway.
    #[inline(always)]
    fn crashes_of(&self, state: K, acceptor: u32, step: &mut impl FnMut(Action, K, InvariantSet)) {
        if self.crashes.is_empty() {
            return;
        }
        let before = self.acceptor(state, acceptor);
        let Some(counted) = self.forgetting(state, acceptor) else {
            return;
        };
        for &lost in &self.crashes {
            let mut now = before;
            // Who has nothing to lose loses nothing, and has not used up a crash.
            now.forget(lost);
            if now == before {
                continue;
            }
            let next = self.with_acceptor(counted, acceptor, &now);
            let broken = self.acceptor_breaks(&before, &now);
            step(Action::Forget { acceptor, lost }, next, broken);
        }
    }
}

impl<K: Key> Tells<K> for Full<K> {
    fn vote_of(&self, state: K, acceptor: u32) -> Option<(u32, u32)> {
        let vote = self.acceptor(state, acceptor).vote()?;
        Some((index(vote.ballot), vote.value.0))
    }

    fn promise_of(&self, state: K, acceptor: u32) -> Option<u32> {
        self.acceptor(state, acceptor).promised().map(index)
    }

    fn chosen_in(&self, state: K, ballot: u32) -> u64 {
        self.chosen_in_ballot(state, ballot)
    }

    fn gave_way_in(&self, state: K, ballot: u32) -> bool {
        self.proposed(state, ballot) & !self.model.free_values(ballot) != 0
    }

    fn ballots(&self) -> u32 {
        self.model.ballots
    }
}

impl<K: Key> Space for Full<K> {
    type Key = K;
    type Action = Action;

    /// Under a rule that changes acceptors, a vote may be cast again after another one, or a crash may send nothing.
    fn is_graded(&self) -> bool {
        self.model.messages_say_all()
    }

    fn steps(&self, state: K, mut each_step: impl FnMut(Action, K, InvariantSet)) {
        let mut step = |action, next: K, broken| {
            // A step that changes nothing is none: it would only lead back to the same state.
            if next != state {
                each_step(action, next, broken);
            }
        };
        for ballot in 0..self.model.ballots {
            self.proposer_steps(state, ballot, &mut step);
        }
        for acceptor in 0..self.model.acceptors {
            self.acceptor_steps(state, acceptor, &mut step);
            self.crashes_of(state, acceptor, &mut step);
        }
    }

    fn broken(&self, state: K) -> InvariantSet {
        self.state_breaks(state)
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

    #[inline(always)]
    fn is_wanted(&self, state: K) -> bool {
        let wanted = self.model.wanted.as_ref();
        wanted.is_some_and(|it| it.is(self, state))
    }

    fn is_symmetric(&self) -> bool {
        self.model.symmetry.acceptors || !self.orders.is_empty()
    }

    fn canonical(&self, state: K) -> K {
        let sorted = |state| match self.model.symmetry.acceptors {
            true => self.sorted(state),
            false => state,
        };
        // Of all states that differ only in names the smallest key stands for all.
        let renamed = self.orders.iter().map(|order| self.renamed(state, order));
        renamed.map(sorted).min().unwrap_or_else(|| sorted(state))
    }
}
