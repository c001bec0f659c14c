//! Checks the acceptor's rules in a trace. They need only that acceptor's own lines.
//!
//! A promise of ballot *p* that reports a vote (an accepted proposal) in ballot *c* claims that the acceptor cast that
//! vote, and never votes between *c* and *p*. Safety rests on that claim alone, so only the claim is checked. Any
//! variant of Paxos that keeps the claim is safe, in any combination with others.
//!
//! An *entry* is one step of the trace. It is passed by its index, usually called `at`, which is also the last column
//! (`row[3]`) of the [`Index`]'s tables of steps. A *decision* is one slot of one independent run (*instance*) of the
//! protocol. A *finding* is a step that the trace does not justify, and it is *certain* if no missing line could
//! explain it. The last argument of `findings.add` says whether it is.

use std::ops::Range;

use crate::base::{Ballot, ProcessId, Vote};
use crate::protocol::multi::SlotVote;

use super::finding::{Findings, Reason};
use super::index::Index;
use super::promises::allows;
use crate::conform::reading::tables::NONE;
use crate::conform::reading::trace::{Entry, Step, highest, rank};
use crate::conform::reading::variant::Variant;

/// Checks every promise and vote.
pub fn check(index: &Index, findings: &mut Findings) {
    let lowest = Lowest::of(index);
    let (mut raising, mut covering) = (Vec::new(), Vec::new());
    for participant in 0..index.trace.participants.len() as u32 {
        let Some(by) = index.trace.acceptor(participant) else {
            continue;
        };
        raising.clear();
        covering.clear();
        let (raising, covering) = (&mut raising, &mut covering);
        let mut acceptor = Acceptor {
            index,
            lowest: &lowest,
            findings,
            by,
            raising,
            covering,
            voted: None,
            crashed: 0,
        };
        for &at in index.entries_of(participant) {
            let entry = index.trace.entry(at);
            match entry.step {
                // Skip a retransmitted promise, which the index marks with a `group` of `NONE`.
                Step::Promise { ballot, .. } if index.group[at as usize] != NONE => {
                    acceptor.promise(at, entry, ballot)
                }
                Step::Accept { vote } => acceptor.vote(at, entry, vote),
                Step::Crash | Step::Restart => acceptor.crashed = at,
                _ => {}
            }
        }
    }
}

/// The state of the check of one acceptor in one instance of the protocol.
struct Acceptor<'a, 'b> {
    index: &'a Index<'a>,
    lowest: &'a Lowest,
    findings: &'b mut Findings,
    by: ProcessId,
    /// The ballot and entry of each promise that was the acceptor's highest at the time.
    raising: &'b mut Vec<(Ballot, u32)>,
    /// The promises in `raising` that are still the highest for some slot. A promise covers its own slot and all later
    /// ones, and these are ordered by that first slot.
    covering: &'b mut Vec<(Ballot, u32)>,
    /// The highest ballot in which the acceptor has voted.
    voted: Option<Ballot>,
    /// The entry of the acceptor's last crash or restart, or 0.
    crashed: u32,
}

impl Acceptor<'_, '_> {
    fn promised(&self) -> Option<Ballot> {
        self.raising.last().map(|(ballot, _)| *ballot)
    }

    /// Checks a promise: it must report the acceptor's highest vote below its ballot, and no vote that was never cast.
    fn promise(&mut self, at: u32, entry: &Entry, ballot: Ballot) {
        let (trace, promised) = (self.index.trace, self.promised());
        if Some(ballot) <= promised.max(self.voted) {
            // Promising a ballot that is not the highest so far is a safe variant. Under `KeepsHighestVote`, a vote
            // does not raise the promise, so only earlier promises count.
            let keeps = trace.header.allowed.contains(&Variant::KeepsHighestVote);
            let floor = if keeps {
                promised
            } else {
                promised.max(self.voted)
            };
            let variant = match Some(ballot).cmp(&floor) {
                std::cmp::Ordering::Greater => Variant::KeepsHighestVote,
                std::cmp::Ordering::Equal => Variant::AnswersEqualPrepare,
                std::cmp::Ordering::Less => Variant::AnswersAnyPrepare,
            };
            self.findings.variant(variant, at);
        }
        if Some(ballot) >= promised {
            // This promise replaces the earlier ones that begin at its slot or later.
            while self
                .covering
                .pop_if(|(_, other)| trace.entry(*other).slot >= entry.slot)
                .is_some()
            {}
            self.covering.push((ballot, at));
            self.raising.push((ballot, at));
        }
        if let Some(reports) = trace.reports(entry) {
            let hidden = self.hidden(entry, ballot, reports);
            if let Some(vote) = hidden {
                self.blame_hidden(at, reports, vote);
            }
            // Of the reported votes that were not cast, blame the first that is certainly a violation, or else the
            // first.
            let mut uncast = (0..)
                .zip(reports)
                .filter_map(|(place, report)| Some((place, self.uncast(at, entry, *report)?)));
            let first = uncast.next();
            let certain = first
                .into_iter()
                .chain(uncast)
                .find(|(_, is_certain)| *is_certain);
            if let Some((place, is_certain)) = certain.or(first) {
                self.findings.add(at, Reason::NeverCast(place), is_certain);
            }
        }
    }

    /// Returns the entry of a vote that a promise should have reported but does not.
    fn hidden(&self, entry: &Entry, ballot: Ballot, reports: &[SlotVote]) -> Option<u32> {
        let (index, by) = (self.index, u32::from(self.by.0));
        let instance = index.trace.participant(entry).instance;
        let row_of = |slot: u32| {
            index
                .votes
                .start(&[by, index.trace.decision(instance, slot)])
        };
        // Given the rows of slots with no reported vote, returns a vote among them that is below the promised ballot.
        let unreported = |rows: Range<usize>| {
            let [_, decision, lowest, _] = index.votes.get(self.lowest.within(index, rows)?);
            index
                .vote_below(self.by, decision, rank(ballot), NONE)
                .filter(|_| lowest < rank(ballot))
        };
        // For each reported slot, check the unreported slots before it, and then whether its report is the highest
        // vote. `next` is the first slot that is not checked yet. A limit of `NONE` admits votes on any line.
        let mut next = entry.slot;
        for same in reports
            .chunk_by(|one, other| one.slot == other.slot)
            .filter(|same| same[0].slot >= entry.slot)
        {
            let SlotVote { slot, vote } = same[same.len() - 1];
            let skipped = (next < slot)
                .then(|| unreported(row_of(next)..row_of(slot)))
                .flatten();
            let last = index.vote_below(
                self.by,
                index.trace.decision(instance, slot),
                rank(ballot),
                NONE,
            );
            if let Some(hidden) =
                skipped.or(last.filter(|&last| index.vote(last).ballot > vote.ballot))
            {
                return Some(hidden);
            }
            next = slot + 1;
        }
        // Check the slots after the last reported one.
        let end = index.trace.decisions_of(instance).len() as u32 + 1;
        (next < end)
            .then(|| unreported(row_of(next)..row_of(end)))
            .flatten()
    }

    /// Adds a finding for whichever comes later of a promise and a vote that contradict each other.
    fn blame_hidden(&mut self, at: u32, reports: &[SlotVote], hidden: u32) {
        let (index, trace) = (self.index, self.index.trace);
        let (vote, promise) = (trace.entry(hidden), trace.entry(at));
        let reported = highest(reports, vote.slot).map(|vote| vote.ballot);
        // If no unreported vote precedes the promise, the vote came later and is at fault.
        let earlier = index.vote_below(
            self.by,
            trace.decision_of(vote),
            promise.step.ballot().map_or(0, rank),
            at,
        );
        let Some(hidden) = earlier.filter(|&earlier| Some(index.vote(earlier).ballot) > reported)
        else {
            return self.findings.add(hidden, Reason::BelowPromise(at), true);
        };
        // A server may discard the votes of slots that it knows to be chosen, which is safe if it tells the leader. So
        // the finding is uncertain if the server may have discarded this vote.
        let mut learns = index
            .learns
            .with(&[trace.decision_of(vote), trace.participant(vote).node]);
        let may_be_compacted = trace.is_multi()
            && reported.is_none()
            && self.crashed < hidden
            && learns.any(|row| row[3] < at);
        self.findings
            .add(at, Reason::HidesVote(hidden), !may_be_compacted);
    }

    /// Checks that a reported vote was cast. Returns `None` if the trace justifies the report, and otherwise whether
    /// the violation is certain.
    fn uncast(
        &mut self,
        at: u32,
        entry: &Entry,
        SlotVote { slot, vote }: SlotVote,
    ) -> Option<bool> {
        let (index, trace) = (self.index, self.index.trace);
        let participant = trace.participant(entry);
        let decision = trace.decision(participant.instance, slot);
        // The vote may be logged after the promise, as a retransmission or because both were flushed together. The
        // report still counts as true, unless the vote's value is justified only by reports of that same ballot, which
        // would be circular.
        let may_follow = |cast: u32| {
            Some(vote.ballot) < entry.step.ballot() || {
                let mut promises = index.promises_for(cast);
                promises.retain(|promise| promise.vote.is_none_or(|its| its.ballot != vote.ballot));
                allows(&promises, vote.value, trace.quorums(decision).promises()).is_ok()
            }
        };
        let cast = index.cast(self.by, decision, vote);
        if cast.is_some_and(|cast| cast < at || may_follow(cast)) {
            return None;
        }
        // Reporting a value that the acceptor has already learned is a safe variant.
        if index
            .learns
            .with(&[decision, participant.node, vote.value.0])
            .next()
            .is_some_and(|row| row[3] < at)
        {
            self.findings.variant(Variant::ReportsLearned, at);
            return None;
        }
        // No missing line could hold the reported vote if its ballot carries another value, or if a ballot up to that
        // one chose another value. The exception is a reported value that is chosen too.
        let is_choice = index
            .choices
            .with(&[decision, vote.value.0, rank(vote.ballot)])
            .next()
            .is_some();
        let mut rivals = index.proposals_of(&[decision, rank(vote.ballot)]).take(2);
        let is_taken = rivals.any(|other| index.proposal(other).1 != vote);
        let chosen = index
            .other_choice(decision, vote.value)
            .filter(|_| trace.can_rely_on_choices(participant.instance));
        let is_too_late =
            chosen.is_some_and(|chosen| index.proposal(chosen).1.ballot <= vote.ballot);
        let is_impossible =
            (is_taken || is_too_late) && index.choice_of(decision, vote.value).is_none();
        // An acceptor that does not log what it learns may be reporting the chosen value as that safe variant does, so
        // even a complete trace leaves the finding uncertain.
        let may_be_learned = is_choice
            && index
                .learns
                .with(&[decision, participant.node])
                .next()
                .is_none();
        Some(is_impossible || trace.header.is_complete() && !may_be_learned)
    }

    /// Checks a vote. A vote below the acceptor's highest ballot is a retransmission, a safe variant or a broken
    /// promise.
    fn vote(&mut self, at: u32, entry: &Entry, vote: Vote) {
        let (index, trace) = (self.index, self.index.trace);
        let highest = self.promised().max(self.voted);
        let voted = self.voted;
        self.voted = voted.max(Some(vote.ballot));
        if Some(vote.ballot) >= highest {
            return;
        }
        // A vote that the acceptor has logged before is a retransmission.
        let mut same = index.votes.with(&[
            self.by.0.into(),
            trace.decision_of(entry),
            rank(vote.ballot),
        ]);
        if same.next().is_some_and(|row| row[3] < at) {
            return;
        }
        // Keep the promises that cover the vote's slot. The last of them is the highest.
        let covering = &self.covering[..self
            .covering
            .partition_point(|(_, promise)| trace.entry(*promise).slot <= entry.slot)];
        match covering.last().filter(|(ballot, _)| *ballot > vote.ballot) {
            Some(&(_, promise)) => self.below_promise(at, entry, vote, promise),
            None if Some(vote.ballot) < self.promised() => {
                self.findings.variant(Variant::PromiseFromSlot, at)
            }
            None if Some(vote.ballot) < voted => {
                self.findings.variant(Variant::KeepsHighestVote, at)
            }
            None => {}
        }
    }

    /// Checks a vote in a ballot below an earlier promise. That is allowed if the vote was cast before the promise and
    /// only logged after it, or is a retransmission.
    fn below_promise(&mut self, at: u32, entry: &Entry, vote: Vote, promise: u32) {
        let (index, trace) = (self.index, self.index.trace);
        // Returns `None` if a promise's line says nothing about this slot, and `Some(None)` if it reports no vote.
        let reported = |promise: u32| {
            let promise = trace.entry(promise);
            trace
                .reports(promise)
                .filter(|_| promise.slot <= entry.slot)
                .map(|reports| highest(reports, entry.slot))
        };
        if reported(promise) == Some(Some(vote)) {
            return;
        }
        // `first` is the acceptor's first promise above the vote's ballot. If it or `promise` reports no vote or a
        // lower one, this vote cannot have been cast before that promise, so it is certainly a violation.
        let first = self.raising[self
            .raising
            .partition_point(|(ballot, _)| *ballot <= vote.ballot)]
        .1;
        let denies = |promise: &u32| {
            reported(*promise).is_some_and(|its| its.map(|its| its.ballot) < Some(vote.ballot))
        };
        if let Some(promise) = [first, promise].into_iter().find(denies) {
            return self.findings.add(at, Reason::BelowPromise(promise), true);
        }
        // A promise happens after the vote that it reports. If that reported vote is logged here or later, the lines
        // are out of order, so the vote being checked may have preceded the promise too.
        if [first, promise]
            .into_iter()
            .any(|its| index.late_vote(its, entry.slot) >= Some(at))
        {
            return;
        }
        // This vote could be a retransmission whose original is missing. But a trace that reaches back to the ballot's
        // phase 1 would have the original, so there the vote is taken to be new.
        let has_phase_1 = index
            .promises
            .with(&[trace.participant(entry).instance, rank(vote.ballot)])
            .next()
            .is_some();
        let is_first =
            reported(promise).is_none() && has_phase_1 && trace.header.complete.is_none();
        // The order of two lines is certain only within one file, so lines in different files make the finding
        // uncertain.
        let is_ordered =
            trace.source.file_of(entry.line) == trace.source.file_of(trace.entry(promise).line);
        self.findings.add(
            at,
            Reason::BelowPromise(promise),
            is_ordered && (is_first || trace.header.is_complete()),
        );
    }
}

/// A segment tree that finds the lowest ballot in a range of [`Index::votes`]. A promise makes a claim about every
/// slot, so without the tree the check would take time proportional to promises times slots.
struct Lowest(Vec<u32>);

impl Lowest {
    fn of(index: &Index) -> Self {
        let count = if index.trace.is_multi() {
            index.votes.len()
        } else {
            0
        };
        // The second half of `tree` has a leaf for each row. Node i holds whichever of the rows in nodes 2i and 2i + 1
        // has the lower ballot (column 2).
        let mut tree: Vec<u32> = (0..count).map(|_| 0).chain(0..count as u32).collect();
        for node in (1..count).rev() {
            tree[node] = std::cmp::min_by_key(tree[2 * node], tree[2 * node + 1], |&row| {
                index.votes.get(row as usize)[2]
            });
        }
        Self(tree)
    }

    /// Returns the row with the lowest ballot in a range, unless the range is empty.
    fn within(&self, index: &Index, rows: Range<usize>) -> Option<usize> {
        // Single-decree traces have no tree: their range is one decision, whose first row has the lowest ballot.
        let mut lowest = rows.clone().next()?;
        let count = self.0.len() / 2;
        // Climb from the leaves, and take each node at an edge whose parent would reach outside the range.
        let (mut left, mut right) = (rows.start + count, rows.end + count);
        while count > 0 && left < right {
            for node in [
                (left % 2 == 1).then_some(left),
                (right % 2 == 1).then_some(right - 1),
            ]
            .into_iter()
            .flatten()
            {
                lowest = std::cmp::min_by_key(lowest, self.0[node] as usize, |&row| {
                    index.votes.get(row)[2]
                });
            }
            (left, right) = (left.div_ceil(2), right / 2);
        }
        Some(lowest)
    }
}
