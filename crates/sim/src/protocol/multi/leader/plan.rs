//! Decides what a new leader proposes in each slot, given the votes that its promises report.
//!
//! This is the rule that makes Multi-Paxos safe (*Paxos Made Simple*, §3). A slot with reported votes gets the value of
//! the highest one. A gap below such a slot gets a no-op. The waiting commands follow. Every other branch here
//! implements a *broken rule*: a deliberate bug that can be switched on, to show why the rule is needed.

use std::sync::Arc;

use crate::base::{ProcessId, Value, Vote};

use super::super::{Mutation, Mutations, NOOP, SlotVote};

/// A leader's proposal for one slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The command, or `None` if a broken rule leaves the slot open.
    pub value: Option<Value>,
    /// The reason for this command.
    pub source: Source,
}

/// The reason why a leader proposes a command in a slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// No vote was reported in this slot or a later one, so the slot gets the next waiting command.
    Own,
    /// This is the reported vote with the highest ballot in this slot.
    Reported(Vote),
    /// No vote was reported in this slot, but one was in a later slot.
    Gap,
    /// A broken rule made the leader ignore this reported vote.
    InsteadOf(Vote),
    /// A no-op after a chosen membership change. A change takes effect only a fixed number of slots later, so the
    /// leader fills the slots in between.
    Padding,
}

impl Entry {
    pub(super) const PADDING: Self = Self {
        value: Some(NOOP),
        source: Source::Padding,
    };

    /// Creates the entry for a waiting command.
    pub(super) fn own(command: Value) -> Self {
        Self {
            value: Some(command),
            source: Source::Own,
        }
    }
}

/// The promises of a quorum, each with its sender and the votes that it reports.
type Promises = [(ProcessId, Arc<[SlotVote]>)];

/// Returns the last slot with a reported vote (at least `from - 1`), and the proposal for each slot starting at `from`.
/// `log` holds the entries that were already proposed, which stay as they are.
pub(super) fn plan(
    from: u32,
    mut log: Vec<Entry>,
    promises: &Promises,
    waiting: &[Value],
    mutations: Mutations,
) -> (u32, Vec<Entry>) {
    let reports = || promises.iter().flat_map(|(_, votes)| votes.iter().copied());
    let reported = reports().map(|report| report.slot).max().unwrap_or(0);
    let highest = |slot: u32| {
        let votes = reports().filter(|report| report.slot == slot);
        votes.map(|report| report.vote).reduce(higher)
    };
    // The next waiting command that is not in the log yet.
    let next = |log: &[Entry]| {
        let is_new = |command: &&Value| !log.iter().any(|entry| entry.value == Some(**command));
        waiting.iter().find(is_new).copied()
    };
    let adopted: Vec<Option<Vote>> = (from..=reported)
        .map(|slot| adopted_vote(slot, from, promises, mutations))
        .collect();
    // The number of slots up to the last one with an adopted vote. Only those can be gaps.
    let constrained = adopted
        .iter()
        .rposition(Option::is_some)
        .map_or(0, |last| last + 1);
    let slots = (from..).zip(adopted.into_iter().take(constrained));
    for (slot, adopted_vote) in slots.skip(log.len()) {
        log.push(match (adopted_vote, highest(slot)) {
            (Some(vote), Some(highest)) if vote.value != highest.value => Entry {
                value: Some(vote.value),
                source: Source::InsteadOf(highest),
            },
            (Some(vote), _) => Entry {
                value: Some(vote.value),
                source: Source::Reported(vote),
            },
            // A broken rule makes the leader ignore the reported vote.
            (None, Some(highest)) => Entry {
                value: next(&log).or(Some(NOOP)),
                source: Source::InsteadOf(highest),
            },
            (None, None) => Entry {
                value: if mutations.has(Mutation::GapLeftOpen) {
                    None
                } else if mutations.has(Mutation::GapGetsCommand) {
                    next(&log).or(Some(NOOP))
                } else {
                    Some(NOOP)
                },
                source: Source::Gap,
            },
        });
    }
    while let Some(command) = next(&log) {
        // These slots have a reported vote only if a broken rule made the leader overlook it. Record such a vote in the
        // source.
        let overlooked = highest(from + log.len() as u32);
        log.push(Entry {
            value: Some(command),
            source: overlooked.map_or(Source::Own, Source::InsteadOf),
        });
    }
    (reported.max(from.saturating_sub(1)), log)
}

/// Returns the reported vote that the leader adopts in a slot: the highest one, unless a rule is broken.
fn adopted_vote(slot: u32, from: u32, promises: &Promises, mutations: Mutations) -> Option<Vote> {
    let in_slot = |votes: &Arc<[SlotVote]>| {
        let report = votes.iter().find(|report| report.slot == slot);
        report.map(|report| report.vote)
    };
    let votes = promises.iter().filter_map(|(_, votes)| in_slot(votes));
    if mutations.has(Mutation::OwnValueAlways)
        || mutations.has(Mutation::LeaderReadsOneSlot) && slot != from
    {
        None
    } else if mutations.has(Mutation::TakesOneWholeLog) {
        let highest = |votes: &Arc<[SlotVote]>| votes.iter().map(|it| it.vote.ballot).max();
        let best_promise = promises.iter().max_by_key(|(_, votes)| highest(votes));
        best_promise.and_then(|(_, votes)| in_slot(votes))
    } else if mutations.has(Mutation::LowestVote) {
        votes.min_by_key(|vote| vote.ballot)
    } else if mutations.has(Mutation::AnyVote) {
        // The vote that was reported last.
        votes.reduce(|_, last| last)
    } else {
        votes.reduce(higher)
    }
}

/// Returns the vote with the higher ballot, or `known` in a tie.
fn higher(known: Vote, reported: Vote) -> Vote {
    match reported.ballot > known.ballot {
        true => reported,
        false => known,
    }
}
