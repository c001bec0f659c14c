//! The monitor, which checks the invariants of single-decree Paxos after every step of a run.
//!
//! Unlike any process, the monitor sees every promise and vote. Most of its work is for [`Invariant::AcceptIsSafe`],
//! which needs to know whether a lower ballot can still choose a different value. For that it tracks the *open*
//! proposals: each ballot and value that is not chosen, but for which a quorum has voted or still could.
//!
//! In correct Paxos, a step usually costs about the same however long the run is. A proposal is dropped once it is
//! *closed*, which means that it can no longer get a quorum, and each acceptor's promise passes a ballot only once.
//! That changes only under a *mutation*: a rule that is broken on purpose or replaced with a variant.

use super::{Acceptor, Invariant, InvariantSet, Learner};
use crate::base::{Ballot, ProcessId, ProcessSet, Quorums, Value, Vote};

/// The most `Accept`s without votes that the monitor retains, so that an endless run uses bounded memory. The lowest
/// are dropped first, because they matter only after a promise has decreased.
const MAX_UNVOTED: usize = 1_024;

/// Checks the invariants of single-decree Paxos, one step at a time.
///
/// Call the matching `saw_` method right after each step. It returns the invariants that the step violates. The `votes`
/// parameter is a [`Learner`] that has counted every vote at the instant it was cast.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Monitor {
    /// Whether each value was proposed, indexed by value.
    proposed: Vec<bool>,
    /// The number of distinct values that were proposed.
    proposals: u32,
    /// The record of each acceptor, indexed by process id.
    acceptors: Vec<AcceptorRecord>,
    /// The proposals that are not chosen but still can be, sorted by ballot and value.
    open: Vec<OpenProposal>,
    /// The `Accept`s that have no vote, sorted by ballot and value. Below the lowest ballot that may still send an
    /// `Accept`, only the highest for each value is retained: an acceptor that could vote for a lower one could vote
    /// for the highest too.
    unvoted: Vec<(Ballot, Value)>,
    /// The `Accept` with the highest ballot.
    highest: Option<Vote>,
    /// The highest `Accept` for a different value than that of `highest`.
    highest_rival: Option<Vote>,
    /// The number of entries in `open` for each value.
    open_values: Vec<(Value, u32)>,
    /// The chosen values, each with the lowest ballot that is known to have chosen it.
    chosen: Vec<Vote>,
    /// The number of old votes that were examined again since the last call of `take_looks`.
    looks: usize,
}

/// Bounds on the *undecided* ballots, in which an `Accept` for any value may still be sent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Undecided {
    /// The highest undecided ballot below the `Accept` that is being checked.
    pub below: Option<Ballot>,
    /// The lowest undecided ballot.
    pub lowest: Option<Ballot>,
}

/// The monitor's record of one acceptor.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct AcceptorRecord {
    promised: Option<Ballot>,
    /// The highest ballot in which the acceptor has ever voted, even if it has since lost that vote.
    voted: Option<Ballot>,
}

/// A proposal that is not chosen, but still can be.
#[derive(Clone, Debug, PartialEq, Eq)]
struct OpenProposal {
    vote: Vote,
    voted_by: ProcessSet,
    /// The acceptors that have voted for it, or still could because they have promised no higher ballot.
    possible_voters: ProcessSet,
}

impl Monitor {
    /// Creates a monitor for a new run.
    pub fn new() -> Self {
        Self::default()
    }

    /// Returns the number of proposals that the monitor retains because they may still get votes.
    pub fn remembered(&self) -> usize {
        self.open.len() + self.unvoted.len()
    }

    /// Returns and resets the number of old votes that the monitor had to examine again. The simulator adds this to its
    /// estimate of how long a run takes to replay.
    pub fn take_looks(&mut self) -> usize {
        std::mem::take(&mut self.looks)
    }

    /// Records that a value was proposed.
    pub fn saw_proposal(&mut self, value: Value) {
        let index = value.0 as usize;
        if index >= self.proposed.len() {
            self.proposed.resize(index + 1, false);
        }
        let known = std::mem::replace(&mut self.proposed[index], true);
        self.proposals += u32::from(!known);
    }

    /// Checks the vote that an acceptor reported in a promise.
    pub fn saw_promise(
        &mut self,
        from: ProcessId,
        ballot: Ballot,
        reported: Option<Vote>,
        votes: &Learner,
    ) -> InvariantSet {
        // Lamport's invariant has two conditions for a promise (his 1b message). First, the reported vote, if any, was
        // really cast.
        let cast = reported.is_none_or(|vote| {
            let tally = votes.tally(vote);
            tally.is_some_and(|tally| tally.voted_by.contains(from))
        });
        // Second, the acceptor cast no later vote below the promised ballot. Normally all of its votes are below that
        // ballot, so its highest vote is the one to compare.
        let last = match self.record(from).voted {
            // Only a mutation or lost storage gets here, so a slow search is acceptable.
            Some(last) if last >= ballot => self.last_below(ballot, from, votes),
            last => last,
        };
        let complete = last <= reported.map(|vote| vote.ballot);
        InvariantSet::unless(cast && complete, Invariant::ReportedVotesWereCast)
    }

    /// Records that a proposer sent `Accept(ballot, value)`, and checks [`Invariant::AcceptIsSafe`] and validity.
    pub fn saw_accept(
        &mut self,
        ballot: Ballot,
        value: Value,
        undecided: Undecided,
        votes: &Learner,
        quorums: &Quorums,
    ) -> InvariantSet {
        let vote = Vote { ballot, value };
        let tally = votes.tally(vote);
        // Until the `Accept` gets a vote, only `unvoted` records it. That record is needed if a promise decreases and
        // reopens the ballot.
        if tally.is_none()
            && let Err(index) = self.unvoted.binary_search(&(ballot, value))
        {
            self.unvoted.insert(index, (ballot, value));
            self.forget_unvoted(undecided.lowest);
            if self.unvoted.len() > MAX_UNVOTED {
                self.unvoted.remove(0);
            }
        }
        // There can already be votes only if the ballot is used twice.
        let voted_by = tally.map_or_else(ProcessSet::new, |tally| tally.voted_by.clone());
        let may_be_chosen = self.may_be_chosen(vote, voted_by, quorums);
        // The `Accept` is unsafe if an undecided lower ballot could choose another value, if a lower `Accept` for
        // another value is or can be chosen, or if this one can be chosen although a higher `Accept` has another value.
        let safe = self.undecided_allows(undecided.below, value, quorums)
            && self.decided_ballots_allow(ballot, value)
            && !(may_be_chosen && self.contradicts_higher(vote));
        // This comes last, so that the `Accept` is not compared with itself.
        self.note_highest(vote);
        InvariantSet::unless(safe, Invariant::AcceptIsSafe).union(InvariantSet::unless(
            self.is_proposed(value),
            Invariant::Validity,
        ))
    }

    /// Records and checks a vote, which `votes` must already have counted.
    pub fn saw_vote(
        &mut self,
        from: ProcessId,
        vote: Vote,
        votes: &Learner,
        quorums: &Quorums,
    ) -> InvariantSet {
        // The monitor keeps its own record, because an acceptor with broken storage may lose the vote.
        let seen = self.record_mut(from);
        seen.voted = seen.voted.max(Some(vote.ballot));
        // A proposer sends one value per ballot, so two values mean that the ballot was used twice.
        let rival = votes.has_rival(vote);
        let one_value = InvariantSet::unless(!rival, Invariant::OneValuePerBallot);
        let Some(tally) = votes.tally(vote) else {
            return one_value;
        };
        if let Ok(index) = self.unvoted.binary_search(&(vote.ballot, vote.value)) {
            self.unvoted.remove(index);
        }
        let place = self.index_in_open(vote);
        // If this vote completes a phase-2 quorum, the proposal is chosen and no longer open.
        if quorums.votes().is_filled_by(&tally.voted_by) {
            if let Ok(index) = place {
                self.open.remove(index);
                self.count_open(vote.value, -1);
            }
            return one_value.union(self.saw_chosen(vote));
        }
        match place {
            Ok(index) => {
                let open = &mut self.open[index];
                open.voted_by.insert(from);
                // Under a broken rule, an acceptor can vote although its higher promise had removed it from the
                // possible voters, so add it back.
                open.possible_voters.insert(from);
            }
            Err(_) => {
                self.may_be_chosen(vote, tally.voted_by.clone(), quorums);
            }
        }
        one_value
    }

    /// Records and checks an acceptor's state after a step or a crash.
    pub fn saw_acceptor(
        &mut self,
        id: ProcessId,
        acceptor: &Acceptor,
        votes: &Learner,
        quorums: &Quorums,
    ) -> InvariantSet {
        let now = acceptor.promised();
        let before = std::mem::replace(&mut self.record_mut(id).promised, now);
        // A higher promise can close proposals below it. A lower promise can reopen them, which never happens in
        // correct Paxos.
        if now > before {
            self.close_passed_ballots(id, before, now, quorums);
        } else if now < before {
            self.recompute_open(now, before, votes, quorums);
        }
        let vote = acceptor.vote().map(|vote| vote.ballot);
        InvariantSet::unless(now >= before, Invariant::PromiseNeverFalls).union(
            InvariantSet::unless(now >= vote, Invariant::PromiseAtLeastVote),
        )
    }

    /// Checks that a value that a process has learned is proposed and chosen.
    pub fn saw_learned(&self, value: Value) -> InvariantSet {
        let chosen = self.chosen.iter().any(|chosen| chosen.value == value);
        InvariantSet::unless(chosen, Invariant::LearnedImpliesChosen).union(InvariantSet::unless(
            self.is_proposed(value),
            Invariant::Validity,
        ))
    }

    /// Records a chosen proposal, and checks agreement and validity.
    fn saw_chosen(&mut self, vote: Vote) -> InvariantSet {
        match self.chosen.iter_mut().find(|old| old.value == vote.value) {
            // Keep the lowest ballot, because the choice constrains every `Accept` above it.
            Some(old) => old.ballot = old.ballot.min(vote.ballot),
            None => self.chosen.push(vote),
        }
        // There is one entry for each value, however many ballots have chosen it.
        let agreed = self.chosen.len() == 1;
        InvariantSet::unless(agreed, Invariant::Agreement).union(InvariantSet::unless(
            self.is_proposed(vote.value),
            Invariant::Validity,
        ))
    }

    fn is_proposed(&self, value: Value) -> bool {
        self.proposed.get(value.0 as usize).is_some_and(|&yes| yes)
    }

    /// Removes each entry of `unvoted` that is redundant because of a higher one for the same value. `lowest` is the
    /// lowest undecided ballot.
    fn forget_unvoted(&mut self, lowest: Option<Ballot>) {
        // Ballots from `lowest` up may still be checked individually. Below that, an acceptor that can vote for a lower
        // `Accept` can also vote for a higher one, so the highest for each value is enough.
        let mut index = match lowest {
            Some(lowest) => self.unvoted.partition_point(|&(ballot, _)| ballot < lowest),
            None => self.unvoted.len(),
        };
        let mut seen: Vec<Value> = Vec::new();
        // Iterate from the top, so that the highest entry for each value stays.
        while let Some(next) = index.checked_sub(1) {
            index = next;
            let value = self.unvoted[index].1;
            if seen.contains(&value) {
                self.unvoted.remove(index);
            } else {
                seen.push(value);
            }
        }
    }

    /// Returns the index of a proposal in `open`, or the index at which to insert it.
    fn index_in_open(&self, vote: Vote) -> Result<usize, usize> {
        let key = (vote.ballot, vote.value);
        self.open
            .binary_search_by_key(&key, |open| (open.vote.ballot, open.vote.value))
    }

    /// Returns whether no undecided lower ballot can choose a value other than `value`. It is enough to check the
    /// highest of them, because an acceptor that can vote in a lower ballot can also vote in that one.
    fn undecided_allows(&self, undecided: Option<Ballot>, value: Value, quorums: &Quorums) -> bool {
        let has_other_values = self.proposals > u32::from(self.is_proposed(value));
        // A ballot is closed if the acceptors that have promised nothing higher do not form a quorum.
        let closed = |ballot| {
            let acceptors = quorums.acceptors().iter();
            let possible_voters = acceptors.filter(|&id| self.record(id).promised <= Some(ballot));
            !quorums.votes().is_filled_by(&possible_voters.collect())
        };
        // If no other value was proposed, no ballot can choose one.
        !has_other_values || undecided.is_none_or(closed)
    }

    /// Returns whether no lower ballot with an `Accept` has chosen or can still choose another value.
    fn decided_ballots_allow(&self, ballot: Ballot, value: Value) -> bool {
        let contradicts = |vote: Vote| vote.ballot < ballot && vote.value != value;
        if self.chosen.iter().any(|&chosen| contradicts(chosen)) {
            return false;
        }
        // Usually no other value has an open proposal, and then the scan of `open` is skipped.
        let mut others = self.open_values.iter().filter(|entry| entry.0 != value);
        others.next().is_none() || !self.open.iter().any(|open| contradicts(open.vote))
    }

    /// Returns whether an `Accept` for another value was sent in a higher ballot.
    fn contradicts_higher(&self, vote: Vote) -> bool {
        let higher = |other: Vote| other.ballot > vote.ballot && other.value != vote.value;
        self.highest.is_some_and(higher) || self.highest_rival.is_some_and(higher)
    }

    /// Updates `highest` and `highest_rival` with a new `Accept`.
    fn note_highest(&mut self, vote: Vote) {
        let Some(highest) = self.highest else {
            self.highest = Some(vote);
            return;
        };
        // Two entries are enough: for any value, one of them is the highest `Accept` for a different value.
        if vote.value == highest.value {
            let higher = highest.ballot.max(vote.ballot);
            self.highest = Some(Vote {
                ballot: higher,
                ..vote
            });
        } else if vote.ballot > highest.ballot {
            self.highest_rival = self.highest.replace(vote);
        } else if self.highest_rival.map(|rival| rival.ballot) < Some(vote.ballot) {
            self.highest_rival = Some(vote);
        }
    }

    /// Returns the acceptors that have voted for a proposal, or have promised no higher ballot.
    fn could_vote(&self, vote: Vote, voted_by: &ProcessSet, quorums: &Quorums) -> ProcessSet {
        let possible_voters = quorums
            .acceptors()
            .iter()
            .filter(|&id| voted_by.contains(id) || self.record(id).promised <= Some(vote.ballot));
        possible_voters.collect()
    }

    /// Handles a promise that rises from `from` to `to`. The acceptor will never vote in the ballots between them,
    /// which may close their proposals.
    fn close_passed_ballots(
        &mut self,
        id: ProcessId,
        from: Option<Ballot>,
        to: Option<Ballot>,
        quorums: &Quorums,
    ) {
        // Only the ballots between the two promises change, and each acceptor passes a ballot once. This keeps the cost
        // of a step independent of the run's length.
        let first = self.open.partition_point(|o| Some(o.vote.ballot) < from);
        let passed = self.open[first..].iter();
        let passed = passed.take_while(|o| Some(o.vote.ballot) < to).count();
        if passed == 0 {
            return;
        }
        let closes = |open: &mut OpenProposal| {
            // A vote that was already cast still counts, so remove only an acceptor that has not voted.
            if !open.voted_by.contains(id) {
                open.possible_voters.remove(id);
            }
            !quorums.votes().is_filled_by(&open.possible_voters)
        };
        let closed = self.open.extract_if(first..first + passed, closes);
        for OpenProposal { vote, .. } in closed.collect::<Vec<_>>() {
            self.count_open(vote.value, -1);
        }
    }

    /// Recomputes the open proposals between the new promise `now` and the old, higher promise `before`. Only a broken
    /// rule or lost storage gets here. The cost depends on the number of those ballots, not on the run's length.
    fn recompute_open(
        &mut self,
        now: Option<Ballot>,
        before: Option<Ballot>,
        votes: &Learner,
        quorums: &Quorums,
    ) {
        let between = |ballot: Ballot| (now..before).contains(&Some(ballot));
        let first = self.open.partition_point(|o| Some(o.vote.ballot) < now);
        let count = self.open[first..].iter();
        let count = count.take_while(|open| between(open.vote.ballot)).count();
        // These entries relied on the old promise. Rebuild them from the votes that were cast and the `Accept`s that
        // were sent.
        let gone: Vec<OpenProposal> = self.open.drain(first..first + count).collect();
        for open in gone {
            self.count_open(open.vote.value, -1);
        }
        let voted = votes.tallies();
        let voted = &voted[voted.partition_point(|tally| Some(tally.vote.ballot) < now)..];
        let voted = voted
            .iter()
            .map(|tally| (tally.vote, tally.voted_by.clone()));
        let voted = voted.take_while(|(vote, _)| between(vote.ballot));
        let sent = &self.unvoted;
        let sent = &sent[sent.partition_point(|(ballot, _)| Some(*ballot) < now)..];
        let sent = sent.iter().take_while(|(ballot, _)| between(*ballot));
        let sent = sent.map(|&(ballot, value)| (Vote { ballot, value }, ProcessSet::new()));
        let mut looked = 0;
        let reopened = voted.chain(sent).filter_map(|(vote, voted_by)| {
            looked += usize::from(quorums.acceptors().len());
            let open = self.candidate(vote, voted_by, quorums)?;
            // Leave out a chosen proposal: it stays chosen, even if its voters have since lost their votes.
            (!quorums.votes().is_filled_by(&open.voted_by)).then_some(open)
        });
        let mut reopened: Vec<OpenProposal> = reopened.collect();
        // `reopened` is two sorted lists, one after the other.
        reopened.sort_by_cached_key(|open| {
            let Vote { ballot, value } = open.vote;
            let rank = u64::from(ballot.round.0) << 16 | u64::from(ballot.proposer.0);
            (rank, u64::from(value.0))
        });
        self.looks += looked;
        for open in &reopened {
            self.count_open(open.vote.value, 1);
        }
        self.open.splice(first..first, reopened);
    }

    /// Returns the entry for a proposal with these voters, if it is chosen or still can be.
    fn candidate(
        &self,
        vote: Vote,
        voted_by: ProcessSet,
        quorums: &Quorums,
    ) -> Option<OpenProposal> {
        let possible_voters = self.could_vote(vote, &voted_by, quorums);
        quorums
            .votes()
            .is_filled_by(&possible_voters)
            .then_some(OpenProposal {
                vote,
                voted_by,
                possible_voters,
            })
    }

    /// Returns whether a proposal with these voters is chosen or still can be. In the second case, adds it to `open`.
    fn may_be_chosen(&mut self, vote: Vote, voted_by: ProcessSet, quorums: &Quorums) -> bool {
        let Some(open) = self.candidate(vote, voted_by, quorums) else {
            return false;
        };
        // A chosen proposal belongs in `chosen` instead.
        if !quorums.votes().is_filled_by(&open.voted_by)
            && let Err(index) = self.index_in_open(vote)
        {
            self.open.insert(index, open);
            self.count_open(vote.value, 1);
        }
        true
    }

    /// Returns the highest ballot below `ballot` in which the acceptor `from` voted.
    fn last_below(&mut self, ballot: Ballot, from: ProcessId, votes: &Learner) -> Option<Ballot> {
        let below = votes.tallies();
        let below = &below[..below.partition_point(|tally| tally.vote.ballot < ballot)];
        let mut below = below.iter().rev();
        let before = below.len();
        // Search from the top, because the acceptor has usually voted recently.
        let last = below.find(|tally| tally.voted_by.contains(from));
        self.looks += before - below.len();
        last.map(|tally| tally.vote.ballot)
    }

    /// Adds `change` to the number of open proposals for a value.
    fn count_open(&mut self, value: Value, change: i32) {
        match self.open_values.iter().position(|entry| entry.0 == value) {
            // A count is decremented only after it was incremented, so a missing value means an increment.
            None => self.open_values.push((value, 1)),
            Some(index) => {
                let count = &mut self.open_values[index].1;
                *count = count.saturating_add_signed(change);
                if *count == 0 {
                    self.open_values.swap_remove(index);
                }
            }
        }
    }

    fn record(&self, id: ProcessId) -> AcceptorRecord {
        let seen = self.acceptors.get(usize::from(id.0));
        seen.copied().unwrap_or_default()
    }

    fn record_mut(&mut self, id: ProcessId) -> &mut AcceptorRecord {
        let index = usize::from(id.0);
        if index >= self.acceptors.len() {
            self.acceptors.resize(index + 1, AcceptorRecord::default());
        }
        &mut self.acceptors[index]
    }
}

#[cfg(test)]
mod tests;
