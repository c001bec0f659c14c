//! What a new leader asks votes for, slot by slot: the heart of Multi-Paxos.

use std::sync::Arc;

use crate::base::{ProcessId, Value, Vote};

use super::super::{Mutation, Mutations, NOOP, SlotVote};

/// What a leader asks votes for in a slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The command; nothing if the slot is left open, which takes a broken rule.
    pub value: Option<Value>,
    /// Why this.
    pub source: Source,
}

/// Why a leader asks for this command in this slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// Nobody has reported anything for it, nor for any slot behind it: it takes the next command.
    Own,
    /// Of the votes that were reported for it, this one has the highest ballot.
    Reported(Vote),
    /// Nobody has reported anything for it, and somebody has for a slot behind it.
    Gap,
    /// By a broken rule, although this was reported.
    InsteadOf(Vote),
    /// A membership change is chosen, and takes effect once the slots of its window are used up.
    Padding,
}

impl Entry {
    pub(super) const PADDING: Self = Self {
        value: Some(NOOP),
        source: Source::Padding,
    };

    /// The next command that somebody waits for.
    pub(super) fn own(command: Value) -> Self {
        Self {
            value: Some(command),
            source: Source::Own,
        }
    }
}

type Promises = [(ProcessId, Arc<[SlotVote]>)];

/// The last slot that was reported, and what to ask for from this slot on: `log` is what it has asked for already.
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
    // What was put into the log once by this leader is not put there again.
    let next = |log: &[Entry]| {
        let is_new = |command: &&Value| !log.iter().any(|entry| entry.value == Some(**command));
        waiting.iter().find(is_new).copied()
    };
    let binds: Vec<Option<Vote>> = (from..=reported)
        .map(|slot| binding(slot, from, promises, mutations))
        .collect();
    // Behind the last vote that binds it nothing is a gap.
    let bound = binds
        .iter()
        .rposition(Option::is_some)
        .map_or(0, |last| last + 1);
    let bound = (from..).zip(binds.into_iter().take(bound));
    for (slot, binding) in bound.skip(log.len()) {
        log.push(match (binding, highest(slot)) {
            (Some(vote), Some(highest)) if vote.value != highest.value => Entry {
                value: Some(vote.value),
                source: Source::InsteadOf(highest),
            },
            (Some(vote), _) => Entry {
                value: Some(vote.value),
                source: Source::Reported(vote),
            },
            // A broken rule has it overlook the vote.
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
        let overlooked = highest(from + log.len() as u32);
        log.push(Entry {
            value: Some(command),
            source: overlooked.map_or(Source::Own, Source::InsteadOf),
        });
    }
    (reported.max(from.saturating_sub(1)), log)
}

/// The vote that binds the leader in a slot.
fn binding(slot: u32, from: u32, promises: &Promises, mutations: Mutations) -> Option<Vote> {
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
        let whole = promises.iter().max_by_key(|(_, votes)| highest(votes));
        whole.and_then(|(_, votes)| in_slot(votes))
    } else if mutations.has(Mutation::LowestVote) {
        votes.min_by_key(|vote| vote.ballot)
    } else if mutations.has(Mutation::AnyVote) {
        // In the order in which they were reported.
        votes.reduce(|_, last| last)
    } else {
        votes.reduce(higher)
    }
}

/// The vote of the higher ballot.
fn higher(known: Vote, reported: Vote) -> Vote {
    match reported.ballot > known.ballot {
        true => reported,
        false => known,
    }
}
