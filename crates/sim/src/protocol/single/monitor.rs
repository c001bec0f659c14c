//! The monitor: it watches a run and says which step broke which invariant.
//!
//! It sees everything that happens, which nobody in the cluster does, and remembers just enough
//! to judge the next step. A step costs about the same however long the run is: the votes of a
//! ballot are looked at again only until nothing can be chosen in it any more, and each acceptor
//! leaves a ballot behind once.

use super::{Acceptor, Invariant, InvariantSet, Learner};
use crate::base::{Ballot, ProcessId, ProcessSet, Quorums, Value, Vote};

/// How many Accepts that nobody voted for are kept in mind at most, the highest ones: a run without
/// end takes no more memory than a long one. Lower ones matter only once a promise has fallen.
const UNVOTED: usize = 1_024;

/// Watches the invariants. It is told of every step right after it was taken, together with
/// `votes`, the [`Learner`] that hears of each vote at the instant at which it is cast.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Monitor {
    /// By number: whether somebody was asked to propose this value.
    proposed: Vec<bool>,
    /// How many values somebody was asked to propose.
    proposals: u32,
    acceptors: Vec<Seen>,
    /// What may yet be chosen: what was sent in an `Accept` or voted for, by ballot and value,
    /// that a quorum could still vote for.
    open: Vec<Open>,
    /// The Accepts that were sent and that nobody has voted for, by ballot and value. Of those
    /// below every ballot that is undecided, only the highest for each value: who could vote for a
    /// lower one could for that one too.
    unvoted: Vec<(Ballot, Value)>,
    /// The highest `Accept`, and the highest one for another value than that.
    highest: Option<Vote>,
    highest_rival: Option<Vote>,
    /// How many entries of `open` there are for each value.
    open_values: Vec<(Value, u32)>,
    /// The values that were chosen, each with the lowest ballot known to have chosen it.
    chosen: Vec<Vote>,
    /// How many votes of earlier ballots were looked at again, since somebody asked.
    looks: usize,
}

/// The ballots in which an `Accept` for any value may still be sent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Undecided {
    /// The highest of them below the ballot in question.
    pub below: Option<Ballot>,
    /// The lowest of all.
    pub lowest: Option<Ballot>,
}

/// What was last seen of an acceptor.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Seen {
    promised: Option<Ballot>,
    /// The highest ballot in which it ever voted, whatever it remembers of it.
    voted: Option<Ballot>,
}

/// A value that was proposed in a ballot in which it is not chosen, and still may be.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Open {
    vote: Vote,
    voted_by: ProcessSet,
    /// Who has voted for it or could: they promised nothing higher.
    could: ProcessSet,
}

impl Monitor {
    /// A monitor for a run that begins now.
    pub fn new() -> Self {
        Self::default()
    }

    /// How many Accepts it keeps in mind because they may yet be voted for.
    pub fn remembered(&self) -> usize {
        self.open.len() + self.unvoted.len()
    }

    /// How many votes of earlier ballots had to be looked at again since this was asked last: what
    /// a step costs beside its fixed share.
    pub fn take_looks(&mut self) -> usize {
        std::mem::take(&mut self.looks)
    }

    /// Somebody was asked to propose this value.
    pub fn saw_proposal(&mut self, value: Value) {
        let index = value.0 as usize;
        if index >= self.proposed.len() {
            self.proposed.resize(index + 1, false);
        }
        let known = std::mem::replace(&mut self.proposed[index], true);
        self.proposals += u32::from(!known);
    }

    /// An acceptor sent this promise.
    pub fn saw_promise(
        &mut self,
        from: ProcessId,
        ballot: Ballot,
        reported: Option<Vote>,
        votes: &Learner,
    ) -> InvariantSet {
        // Lamport's invariant asks two things of what a 1b message reports. First, that the vote
        // was cast; to report none claims nothing.
        let cast = reported.is_none_or(|vote| {
            let tally = votes.tally(vote);
            tally.is_some_and(|tally| tally.voted_by.contains(from))
        });
        // Second, that it is complete: there was no later vote below the promised ballot. While an
        // acceptor keeps its promises, all its votes are below, and the last one is known.
        let last = match self.seen(from).voted {
            // Only a broken rule or lost storage gets here, so this may take its time.
            Some(last) if last >= ballot => self.last_below(ballot, from, votes),
            last => last,
        };
        let complete = last <= reported.map(|vote| vote.ballot);
        InvariantSet::unless(cast && complete, Invariant::ReportedVotesWereCast)
    }

    /// A proposer sent `Accept(ballot, value)`, which has to be safe
    /// ([`Invariant::AcceptIsSafe`]).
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
        // Until somebody votes for it, only this list knows that it was sent. It is needed if a promise
        // falls and the ballot opens again.
        if tally.is_none()
            && let Err(index) = self.unvoted.binary_search(&(ballot, value))
        {
            self.unvoted.insert(index, (ballot, value));
            self.forget_unvoted(undecided.lowest);
            if self.unvoted.len() > UNVOTED {
                self.unvoted.remove(0);
            }
        }
        // There are votes for it already only if another proposer shares the ballot.
        let voted_by = tally.map_or_else(ProcessSet::new, |tally| tally.voted_by.clone());
        let may_be_chosen = self.may_be_chosen(vote, voted_by, quorums);
        // Three ways in which another value could be or become chosen: in a lower ballot that has no value
        // yet, in a lower one that has another, and in this one under the eyes of a higher one.
        let safe = self.undecided_allows(undecided.below, value, quorums)
            && self.decided_ballots_allow(ballot, value)
            && !(may_be_chosen && self.contradicts_higher(vote));
        // Only now, so that it is not judged by itself.
        self.note_highest(vote);
        InvariantSet::unless(safe, Invariant::AcceptIsSafe).union(InvariantSet::unless(
            self.is_proposed(value),
            Invariant::Validity,
        ))
    }

    /// A vote was cast, and `votes` has counted it.
    pub fn saw_vote(
        &mut self,
        from: ProcessId,
        vote: Vote,
        votes: &Learner,
        quorums: &Quorums,
    ) -> InvariantSet {
        // Remembered here and not asked of the acceptor: a broken one may have forgotten it.
        let seen = self.seen_mut(from);
        seen.voted = seen.voted.max(Some(vote.ballot));
        // One proposer for a ballot and one value for a proposer's ballot: two values in it mean that two
        // proposers shared it.
        let rival = votes.has_rival(vote);
        let one_value = InvariantSet::unless(!rival, Invariant::OneValuePerBallot);
        let Some(tally) = votes.tally(vote) else {
            return one_value;
        };
        if let Ok(index) = self.unvoted.binary_search(&(vote.ballot, vote.value)) {
            self.unvoted.remove(index);
        }
        let place = self.place_of(vote);
        // The instant at which a value is chosen: the vote that completes a phase-2 quorum. It is open no
        // longer, it is a fact.
        if quorums.votes().is_filled_by(&tally.voted_by) {
            if let Ok(index) = place {
                self.open.remove(index);
                self.count(vote.value, -1);
            }
            return one_value.union(self.saw_chosen(vote));
        }
        match place {
            Ok(index) => {
                let open = &mut self.open[index];
                open.voted_by.insert(from);
                // It may have been taken out because its promise was higher, and has voted all the same.
                open.could.insert(from);
            }
            Err(_) => {
                self.may_be_chosen(vote, tally.voted_by.clone(), quorums);
            }
        }
        one_value
    }

    /// An acceptor is in this state now: after a step, or after a crash.
    pub fn saw_acceptor(
        &mut self,
        id: ProcessId,
        acceptor: &Acceptor,
        votes: &Learner,
        quorums: &Quorums,
    ) -> InvariantSet {
        let now = acceptor.promised();
        let before = std::mem::replace(&mut self.seen_mut(id).promised, now);
        // A promise only ever shrinks what can be chosen below it. If it falls, that grows again, which no
        // acceptor of Paxos does.
        if now > before {
            self.pass(id, before, now, quorums);
        } else if now < before {
            self.look_again(now, before, votes, quorums);
        }
        let vote = acceptor.vote().map(|vote| vote.ballot);
        InvariantSet::unless(now >= before, Invariant::PromiseNeverFalls).union(
            InvariantSet::unless(now >= vote, Invariant::PromiseAtLeastVote),
        )
    }

    /// A process believes this value to be chosen.
    pub fn saw_learned(&self, value: Value) -> InvariantSet {
        let chosen = self.chosen.iter().any(|chosen| chosen.value == value);
        InvariantSet::unless(chosen, Invariant::LearnedImpliesChosen).union(InvariantSet::unless(
            self.is_proposed(value),
            Invariant::Validity,
        ))
    }

    fn saw_chosen(&mut self, vote: Vote) -> InvariantSet {
        match self.chosen.iter_mut().find(|old| old.value == vote.value) {
            // The lowest ballot matters: every `Accept` above it is bound by this choice.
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

    /// Forgets the Accepts without votes that a higher one stands for in whatever is still to be
    /// judged.
    fn forget_unvoted(&mut self, lowest: Option<Ballot>) {
        // Ballots from `lowest` up may still be asked about one by one. Below, whoever can vote for a lower
        // `Accept` can vote for a higher one of the same value, so the highest says it for all.
        let mut index = match lowest {
            Some(lowest) => self.unvoted.partition_point(|&(of, _)| of < lowest),
            None => self.unvoted.len(),
        };
        let mut seen: Vec<Value> = Vec::new();
        // From the highest down, so the first that is met of a value is the one that stays.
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

    /// Where a vote stands among those that may yet be chosen, or would.
    fn place_of(&self, vote: Vote) -> Result<usize, usize> {
        let key = (vote.ballot, vote.value);
        self.open
            .binary_search_by_key(&key, |open| (open.vote.ballot, open.vote.value))
    }

    /// Whether the ballots in which any value may still be proposed can choose no other one:
    /// nobody wants another, or too few could vote in the highest of them. For a lower one there
    /// are not more, since whoever has not promised above it has not promised above a higher one.
    fn undecided_allows(&self, undecided: Option<Ballot>, value: Value, quorums: &Quorums) -> bool {
        let others = self.proposals > u32::from(self.is_proposed(value));
        // Whoever has promised more will not vote there, and without a quorum that could nothing can
        // be chosen in it.
        let closed = |ballot| {
            let acceptors = quorums.acceptors().iter();
            let could = acceptors.filter(|&id| self.seen(id).promised <= Some(ballot));
            !quorums.votes().is_filled_by(&could.collect())
        };
        // If nobody wants another value, no free ballot can bring one.
        !others || undecided.is_none_or(closed)
    }

    /// Whether no lower ballot in which an `Accept` was sent has chosen another value, or still
    /// may.
    fn decided_ballots_allow(&self, ballot: Ballot, value: Value) -> bool {
        let contradicts = |vote: Vote| vote.ballot < ballot && vote.value != value;
        if self.chosen.iter().any(|&chosen| contradicts(chosen)) {
            return false;
        }
        // Nearly always there is only one value about, and the list need not be gone through.
        let mut others = self.open_values.iter().filter(|entry| entry.0 != value);
        others.next().is_none() || !self.open.iter().any(|open| contradicts(open.vote))
    }

    /// Whether an `Accept` of a higher ballot was sent for another value.
    fn contradicts_higher(&self, vote: Vote) -> bool {
        let higher = |other: Vote| other.ballot > vote.ballot && other.value != vote.value;
        self.highest.is_some_and(higher) || self.highest_rival.is_some_and(higher)
    }

    fn note_highest(&mut self, vote: Vote) {
        let Some(highest) = self.highest else {
            self.highest = Some(vote);
            return;
        };
        // The two highest `Accept`s of different values are enough: for any value, one of them is the
        // highest for another one.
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

    /// Who has voted for this or could: all but those who promised a higher ballot.
    fn could_vote(&self, vote: Vote, voted_by: &ProcessSet, quorums: &Quorums) -> ProcessSet {
        let could = quorums
            .acceptors()
            .iter()
            .filter(|&id| voted_by.contains(id) || self.seen(id).promised <= Some(vote.ballot));
        could.collect()
    }

    /// An acceptor's promise rises: it will never vote in the ballots that it leaves behind.
    fn pass(&mut self, id: ProcessId, from: Option<Ballot>, to: Option<Ballot>, quorums: &Quorums) {
        // Only ballots between the old promise and the new one change, and each is left behind once: this
        // is why a step costs the same however long the run is.
        let first = self.open.partition_point(|o| Some(o.vote.ballot) < from);
        let behind = self.open[first..].iter();
        let behind = behind.take_while(|o| Some(o.vote.ballot) < to).count();
        if behind == 0 {
            return;
        }
        let closes = |open: &mut Open| {
            // Who has voted stays counted: a vote cannot be taken back.
            if !open.voted_by.contains(id) {
                open.could.remove(id);
            }
            !quorums.votes().is_filled_by(&open.could)
        };
        let closed = self.open.extract_if(first..first + behind, closes);
        for Open { vote, .. } in closed.collect::<Vec<_>>() {
            self.count(vote.value, -1);
        }
    }

    /// A promise fell, so ballots that were closed may be open again: those from what is promised
    /// now up to what was. Only a broken rule or lost storage gets here, and then the number of
    /// those ballots counts, not the length of the run.
    fn look_again(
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
        // What was known of these ballots rests on the promise that fell. They are judged anew, from the
        // votes that were cast and the Accepts that were sent.
        let gone: Vec<Open> = self.open.drain(first..first + count).collect();
        for open in gone {
            self.count(open.vote.value, -1);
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
        let again = voted.chain(sent).filter_map(|(vote, voted_by)| {
            looked += usize::from(quorums.acceptors().len());
            let open = self.candidate(vote, voted_by, quorums)?;
            // What was chosen stays chosen, whatever its voters have forgotten since.
            (!quorums.votes().is_filled_by(&open.voted_by)).then_some(open)
        });
        let mut again: Vec<Open> = again.collect();
        // Votes and unanswered Accepts are each in order, but came one after the other.
        again.sort_by_cached_key(|open| {
            let Vote { ballot, value } = open.vote;
            (
                u64::from(ballot.round.0) << 16 | u64::from(ballot.proposer.0),
                u64::from(value.0),
            )
        });
        self.looks += looked;
        for open in &again {
            self.count(open.vote.value, 1);
        }
        self.open.splice(first..first, again);
    }

    /// This, for which these have voted, if it is chosen or still can be.
    fn candidate(&self, vote: Vote, voted_by: ProcessSet, quorums: &Quorums) -> Option<Open> {
        let could = self.could_vote(vote, &voted_by, quorums);
        quorums.votes().is_filled_by(&could).then_some(Open {
            vote,
            voted_by,
            could,
        })
    }

    /// Whether this, for which these have voted, is chosen or still can be. If it only can be, it
    /// is kept in mind.
    fn may_be_chosen(&mut self, vote: Vote, voted_by: ProcessSet, quorums: &Quorums) -> bool {
        let Some(open) = self.candidate(vote, voted_by, quorums) else {
            return false;
        };
        // What is chosen already is in `chosen`.
        if !quorums.votes().is_filled_by(&open.voted_by)
            && let Err(index) = self.place_of(vote)
        {
            self.open.insert(index, open);
            self.count(vote.value, 1);
        }
        true
    }

    /// The last ballot below this one in which an acceptor voted.
    fn last_below(&mut self, ballot: Ballot, from: ProcessId, votes: &Learner) -> Option<Ballot> {
        let below = votes.tallies();
        let below = &below[..below.partition_point(|tally| tally.vote.ballot < ballot)];
        let mut below = below.iter().rev();
        let before = below.len();
        // Mostly the latest ballots are the ones that it voted in, so the search begins there.
        let last = below.find(|tally| tally.voted_by.contains(from));
        self.looks += before - below.len();
        last.map(|tally| tally.vote.ballot)
    }

    fn count(&mut self, value: Value, change: i32) {
        match self.open_values.iter().position(|entry| entry.0 == value) {
            // Only what was counted in is ever counted out, so a value that is new here comes in.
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

    fn seen(&self, id: ProcessId) -> Seen {
        let seen = self.acceptors.get(usize::from(id.0));
        seen.copied().unwrap_or_default()
    }

    fn seen_mut(&mut self, id: ProcessId) -> &mut Seen {
        let index = usize::from(id.0);
        if index >= self.acceptors.len() {
            self.acceptors.resize(index + 1, Seen::default());
        }
        &mut self.acceptors[index]
    }
}

#[cfg(test)]
mod tests;
