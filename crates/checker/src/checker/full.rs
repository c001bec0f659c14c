//! The full state encoding of single-decree Paxos, which supports every mutation (a broken rule or safe variant) and
//! every invariant.
//!
//! A state stores all variables of Lamport's specification: each acceptor's `maxBal`, `maxVBal` and `maxVal`, and the
//! set of sent messages with their contents. They are packed into one integer, the *key*. From the lowest bit up, it
//! holds:
//!
//! 1. One *block* per acceptor: its promise, its last vote, the promises and votes that it has sent in each ballot, and
//!    how often it has lost its storage.
//! 2. One bit per ballot: whether `Prepare` was sent.
//! 3. One bit per ballot and value: whether that `Accept` was sent.
//!
//! A promise carries a *report*: the acceptor's last vote, if any. The acceptors' steps come from a table that is built
//! by calling the simulator's own [`Acceptor`]. See `messages` for the smaller, faster encoding.
//!
//! *Symmetry reduction* treats states that differ only in the names of acceptors or values as one *canonical* state.

mod invariants;
mod moves;
mod numbers;
mod symmetry;

use crate::base::Amnesia;
use crate::protocol::rule::Rule;
use crate::protocol::single::Acceptor;
use crate::protocol::{Invariant, InvariantSet, Mutation, Mutations};

use super::action::Action;
use super::key::{Key, each_bit, ones};
use super::messages::Choice;
use super::model::{ACCEPTOR_LIMIT, Model, ModelError, bits_for};
use super::space::Space;
use super::wanted::{StateQueries, Wanted};

use moves::{Answer, Move};
pub(super) use numbers::{acceptor_groups, permutations};
use numbers::{ballot, index, report, vote};

/// The state space of a [`Model`] in the full encoding, with keys of type `K`.
pub(super) struct Full<K> {
    model: Model,
    /// The rule by which a proposer picks among the reported votes.
    choice: Choice,
    /// Each kind of storage loss that a crash can cause.
    crash_losses: Vec<Amnesia>,
    /// The invariants to check.
    checked: InvariantSet,
    promise_width: u32,
    vote_width: u32,
    /// For each ballot, the field of a block with the set of reports that the acceptor has sent in promises.
    promises: Vec<Field>,
    /// For each ballot, the field of a block with the set of values that the acceptor has voted for.
    votes: Vec<Field>,
    /// The field that counts the acceptor's storage losses. Its width is 0 unless they are limited.
    forgotten: Field,
    /// The width of one acceptor's block.
    block: u32,
    /// The groups of interchangeable acceptors: those with the same limit on storage losses.
    acceptor_groups: Vec<Vec<u32>>,
    /// The offset of the `Prepare` bits, which follow the blocks.
    prepared: u32,
    /// The offset of the `Accept` bits, which follow the `Prepare` bits.
    accepts: u32,
    /// All renamings of the values. Empty without symmetry reduction of values.
    permutations: Vec<Vec<u32>>,
    /// The possible moves of an acceptor, indexed by the bits of its promise and last vote.
    moves: Vec<Vec<PackedMove>>,
    /// Bit set of the values that some proposer wants to propose.
    own_values: u64,
    key: std::marker::PhantomData<K>,
}

/// A [`Move`] (an acceptor's answer to one message) in terms of a packed state.
struct PackedMove {
    ballot: u32,
    answer: Answer,
    /// The offset of the bit that says whether the message to be answered was sent.
    needs: u32,
    /// The offset of the bit of the answer, within the acceptor's block.
    sends: u32,
    /// The bits of the acceptor's promise and last vote after the move.
    after: u64,
    broken: InvariantSet,
}

/// The offset and width of some bits within a block.
#[derive(Clone, Copy)]
struct Field {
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
        // Each acceptor's bits are contiguous, so that symmetry reduction can swap acceptors by swapping blocks.
        let mut block = promise_width + vote_width;
        let mut field = |width| {
            let at = block;
            block += width;
            Field { at, width }
        };
        // Only a rule that lets a promise report a higher vote needs report bits for all ballots.
        let above = mutations.rules().any(Rule::reports_higher_votes);
        let equal = u32::from(mutations.has(Mutation::AnswersEqualPrepare));
        // The number of ballots whose votes a promise for `ballot` can report. The promise's field has one bit for each
        // of those ballots and each value, and one more bit for reporting no vote.
        let reported = |ballot: u32| if above { ballots } else { ballot + equal };
        let promises: Vec<Field> = (0..ballots)
            .map(|ballot| field(1 + reported(ballot) * values))
            .collect();
        let votes: Vec<Field> = (0..ballots).map(|_| field(values)).collect();
        let most = model.forgets.iter().flatten().max();
        let forgotten = field(most.map_or(0, |&most| bits_for(most + 1)));
        let prepared = block * acceptors;
        let bits = prepared + ballots + ballots * values;
        // A field is read as a `u64`, so reject a model that needs a wider one.
        let widest = promises.iter().map(|field| field.width).max().unwrap_or(0);
        if bits > K::BITS || widest > 64 {
            return Err(ModelError::TooWide { bits });
        }
        let permutations = match model.values_are_symmetric() {
            true => permutations(values),
            false => Vec::new(),
        };
        let mut full = Self {
            moves: Vec::new(),
            own_values: (0..ballots).fold(0, |all, ballot| all | model.free_values(ballot)),
            choice: Choice::of(model),
            crash_losses: model.crash_losses(),
            checked: InvariantSet::of(Invariant::ALL.into_iter().filter(|it| model.checks(*it))),
            model: model.clone(),
            promise_width,
            vote_width,
            promises,
            votes,
            forgotten,
            block,
            acceptor_groups: acceptor_groups(model),
            prepared,
            accepts: prepared + ballots,
            permutations,
            key: std::marker::PhantomData,
        };
        full.moves = (0..1 << (promise_width + vote_width))
            .map(|bits| full.packed_moves(bits))
            .collect();
        Ok(full)
    }

    /// Returns the moves of an acceptor whose promise and last vote are packed in `bits`. Unused bit patterns have
    /// none.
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
                    self.accepts + ballot * values + value,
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
        // Ballots are stored plus one, so that the initial state is all zeros.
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

    /// Returns the bit set of the reports that an acceptor has sent in its promises for a ballot.
    pub(super) fn promises(&self, state: K, acceptor: u32, ballot: u32) -> u64 {
        let Field { at, width } = self.promises[ballot as usize];
        state.field(acceptor * self.block + at, width)
    }

    /// Returns the bit set of the values that an acceptor has voted for in a ballot.
    pub(super) fn votes(&self, state: K, acceptor: u32, ballot: u32) -> u64 {
        let Field { at, width } = self.votes[ballot as usize];
        state.field(acceptor * self.block + at, width)
    }

    pub(super) fn is_prepared(&self, state: K, ballot: u32) -> bool {
        state.field(self.prepared + ballot, 1) != 0
    }

    /// Returns the bit set of the values for which `Accept` was sent in a ballot.
    pub(super) fn proposed(&self, state: K, ballot: u32) -> u64 {
        let width = self.model.values;
        state.field(self.accepts + ballot * width, width)
    }

    /// Returns the bit set of an acceptor's reports that the proposer counts toward a ballot.
    fn counted(&self, state: K, acceptor: u32, ballot: u32) -> u64 {
        // Under the broken rule `stale-promise`, one proposer owns all ballots and counts its promises for lower
        // ballots too. A given report has the same bit index in every ballot's set, so the sets can be merged with a
        // bitwise OR.
        let lowest = if self.model.has_one_proposer() {
            0
        } else {
            ballot
        };
        let ballots = lowest..=ballot;
        ballots.fold(0, |all, ballot| {
            all | self.promises(state, acceptor, ballot)
        })
    }

    /// Returns the bit set of the values that `Phase2a` may send in a ballot: those that *some* phase-1 quorum among
    /// the promising acceptors allows.
    fn allowed(&self, state: K, ballot: u32) -> u64 {
        let (model, values) = (&self.model, self.model.values);
        // A mutation can make an acceptor promise twice with different reports, so each acceptor has a set of reports.
        let mut sets = [0; ACCEPTOR_LIMIT as usize];
        let sets = &mut sets[..model.acceptors as usize];
        for (acceptor, set) in (0..).zip(sets.iter_mut()) {
            *set = self.counted(state, acceptor, ballot);
        }
        // Returns the acceptors that have promised and whose set of reports satisfies `passes`.
        let promisers_where = |passes: &dyn Fn(u64) -> bool| {
            let promised = (0..)
                .zip(&*sets)
                .filter(|(_, set)| **set != 0 && passes(**set));
            promised.fold(0, |all: u64, (acceptor, _)| all | 1 << acceptor)
        };
        let promised = promisers_where(&|_| true);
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
        // Bit 0 stands for a promise that reports no vote. If a quorum sent only such promises, the proposer may use
        // its own value.
        if model.may_propose(promisers_where(&|set| set == 1)) {
            allowed |= free;
        }
        let mut reported = sets.iter().fold(0, |all, set| all | set) & !1;
        while reported != 0 {
            // Take the reported votes one ballot at a time, lowest ballot first.
            let reported_ballot =
                vote(reported.trailing_zeros(), values).map_or(0, |vote| index(vote.ballot));
            // `here` masks the report bits of this ballot, `lower` those of the lower ballots, and `higher` those of
            // the higher ones.
            let first = 1 + reported_ballot * values;
            let here = ones(values) << first;
            let (lower, higher) = (ones(first) & !1, !ones(first) & !here);
            // For the proposer to adopt a vote of this ballot, its quorum must leave out every acceptor that reports a
            // vote that it would prefer.
            let excluding = match self.choice {
                Choice::Highest => higher,
                Choice::Lowest => lower,
                Choice::Any | Choice::Most | Choice::Own => 0,
            };
            // If the remaining acceptors are a quorum, their promises may have arrived first. So allow the values that
            // they report for this ballot.
            let quorum = promisers_where(&|set| set & excluding == 0);
            if model.may_propose(quorum) {
                let votes = each_bit(quorum).fold(0, |all, who| all | sets[who as usize] & here);
                allowed |= votes >> first;
            }
            reported &= !here;
        }
        allowed
    }

    /// Returns the allowed values if the proposer adopts the most frequently reported value. Enumerates all quorums.
    fn most_reported(&self, promised: u64, sets: &[u64], free: u64) -> u64 {
        let values = self.model.values;
        // If quorums are defined by their size, a proposer proceeds as soon as it has `need` promises, so only sets of
        // exactly that size count. One acceptor is enough for a proposer that counts messages instead of senders,
        // because a promise can be duplicated.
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

    /// Counts one more storage loss of an acceptor. Returns `None` if the acceptor has reached its limit.
    fn count_storage_loss(&self, state: K, acceptor: u32) -> Option<K> {
        let Field { at, width } = self.forgotten;
        if width == 0 {
            // There is no counter if the losses are unlimited, or if every limit is 0.
            return self.model.may_forget(acceptor, 0).then_some(state);
        }
        let at = acceptor * self.block + at;
        let times = state.field(at, width);
        let may = self.model.may_forget(acceptor, times as u32);
        may.then(|| state.put(at, width, times + 1))
    }
}

/// Successor generation. These methods are inlined because they are the innermost loop of the search.
impl<K: Key> Full<K> {
    /// Generates the steps of a ballot's proposer: sending `Prepare`, and sending `Accept` with an allowed value.
    #[inline(always)]
    fn proposer_steps(
        &self,
        state: K,
        ballot: u32,
        step: &mut impl FnMut(Action, K, InvariantSet),
    ) {
        // A single proposer that owns all ballots never returns to a lower ballot, so it has no step here once it has
        // started a higher one.
        let higher = ballot + 1..self.model.ballots;
        if self.model.has_one_proposer() && higher.clone().any(|it| self.is_prepared(state, it)) {
            return;
        }
        let next = state.with(self.prepared + ballot, 1);
        // If the ballot is already prepared, this step changes nothing and the caller drops it.
        step(Action::Phase1a { ballot }, next, InvariantSet::EMPTY);
        // A ballot gets a second `Accept` only if proposers share it, or its proposer has forgotten the first.
        if self.proposed(state, ballot) != 0 && !self.mutations().reuses_ballots() {
            return;
        }
        // Such a single proposer also counts promises for its lower ballots, which can form a quorum before this ballot
        // has started. It must not send `Accept` until it has sent `Prepare`.
        if self.model.has_one_proposer() && !self.is_prepared(state, ballot) {
            return;
        }
        for value in each_bit(self.allowed(state, ballot)) {
            let next = state.with(self.accepts + ballot * self.model.values, 1 << value);
            let safe = || self.is_safe(state, ballot, value);
            let broken = self.violated_unless(Invariant::AcceptIsSafe, safe);
            step(Action::Phase2a { ballot, value }, next, broken);
        }
    }

    /// Generates an acceptor's responses to every message that was ever sent. They come from the table of the real
    /// acceptor's moves, mutations included, so this encoding has no acceptor rules of its own to get wrong.
    #[inline(always)]
    fn acceptor_steps(
        &self,
        state: K,
        acceptor: u32,
        step: &mut impl FnMut(Action, K, InvariantSet),
    ) {
        let (block, width) = (acceptor * self.block, self.promise_width + self.vote_width);
        // Tests the bit of a `Prepare` or `Accept` message.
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
                        self.violated_unless(Invariant::ReportedVotesWereCast, truly),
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
                        self.violated_unless(Invariant::OneValuePerBallot, one_value),
                    )
                }
            };
            step(action, next, broken.union(packed.broken));
        }
    }

    /// Returns the invariants that an acceptor violates by changing from `before` to `now`.
    fn acceptor_breaks(&self, before: &Acceptor, now: &Acceptor) -> InvariantSet {
        let voted = now.vote().map(|vote| vote.ballot);
        self.violated_unless(Invariant::PromiseNeverFalls, || {
            now.promised() >= before.promised()
        })
        .union(self.violated_unless(Invariant::PromiseAtLeastVote, || now.promised() >= voted))
    }

    /// Generates an acceptor's crashes that lose state. Other crashes need no step, because an acceptor may pause at
    /// any time anyway.
    #[inline(always)]
    fn crashes_of(&self, state: K, acceptor: u32, step: &mut impl FnMut(Action, K, InvariantSet)) {
        if self.crash_losses.is_empty() {
            return;
        }
        let before = self.acceptor(state, acceptor);
        let Some(counted) = self.count_storage_loss(state, acceptor) else {
            return;
        };
        for &lost in &self.crash_losses {
            let mut now = before;
            // A crash that loses nothing is not a step, and does not count toward the limit.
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

impl<K: Key> StateQueries<K> for Full<K> {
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

    fn adopted_value_in(&self, state: K, ballot: u32) -> bool {
        self.proposed(state, ballot) & !self.model.free_values(ballot) != 0
    }

    fn ballots(&self) -> u32 {
        self.model.ballots
    }
}

impl<K: Key> Space for Full<K> {
    type Key = K;
    type Action = Action;

    /// Returns `true` if all paths to a state are known to be equally long. They may not be under a mutation that
    /// affects acceptors, where a step may send no new message: it may repeat an earlier vote, or be a crash.
    fn is_graded(&self) -> bool {
        self.model.messages_determine_state()
    }

    fn steps(&self, state: K, mut each_step: impl FnMut(Action, K, InvariantSet)) {
        let mut step = |action, next: K, broken| {
            // Drop the steps that leave the state unchanged.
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

    fn has_chosen_value(&self, state: K) -> bool {
        self.chosen(state) != 0
    }

    fn wants_terminal_state(&self) -> bool {
        // `Rest` asks for a state in which nothing is chosen and every remaining step is optional.
        matches!(self.model.wanted, Some(Wanted::Rest(_)))
    }

    /// Returns whether a run may end without this step, because it is a crash or its process is allowed to stop.
    fn is_optional(&self, action: &Action) -> bool {
        let wanted = self.model.wanted.as_ref();
        wanted.is_some_and(|wanted| !wanted.is_required(action))
    }

    #[inline(always)]
    fn is_wanted(&self, state: K) -> bool {
        let wanted = self.model.wanted.as_ref();
        wanted.is_some_and(|it| it.is_satisfied(self, state))
    }

    fn is_symmetric(&self) -> bool {
        self.model.symmetry.acceptors || !self.permutations.is_empty()
    }

    fn canonical(&self, state: K) -> K {
        let sorted = |state| match self.model.symmetry.acceptors {
            true => self.sorted(state),
            false => state,
        };
        // The canonical state is the smallest key among all renamings of the values, each with its acceptors sorted.
        let renamed = self
            .permutations
            .iter()
            .map(|order| self.renamed(state, order));
        renamed.map(sorted).min().unwrap_or_else(|| sorted(state))
    }
}
