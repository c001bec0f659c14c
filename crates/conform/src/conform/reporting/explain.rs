//! Finds the likely causes of a violation in a trace: the implementation mistakes that would produce the offending
//! step. Most are broken rules (*mutations*) that the simulator can reproduce.
//!
//! `at` is the index of a step (*entry*) in the trace. `add(name, fits)` appends a cause if `fits` is true, so the
//! order of the calls is the order of likelihood.

use crate::base::{ProcessSet, Value};
use crate::protocol::{ExtensionRule, Mutation, multi};

use crate::conform::checking::finding::{Finding, Reason};
use crate::conform::checking::index::{Index, Proposal, last_vote};
use crate::conform::checking::promises::{Promise, allows};
use crate::conform::checking::proposers::promises_in_time;
use crate::conform::reading::trace::{Entry, Step, highest, numbered, rank};

/// A broken rule that would produce the step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Explanation {
    pub name: &'static str,
    /// Whether this cause requires a restart that the trace does not show.
    pub if_restarted: bool,
}

/// A proposer or learner waits for fewer acceptors than a quorum.
const QUORUM_TOO_SMALL: &str = "quorum-too-small";
/// A proposer picks a value again when a promise arrives after its quorum.
const PICKS_VALUE_AGAIN: &str = "picks-value-again";

/// How many earlier promises are searched for one that a proposer may have counted again.
const MAX_OLDER_PROMISES: usize = 200;

/// Returns the broken rules that would produce a finding (a step that the trace does not justify), the likeliest first.
pub fn explain(index: &Index, Finding { entry: at, why, .. }: Finding) -> Vec<Explanation> {
    let (trace, entry) = (index.trace, index.trace.entry(at));
    let mut names: Vec<&'static str> = Vec::new();
    let mut add = |name: &'static str, fits: bool| names.extend(fits.then_some(name));
    // If lost storage could explain the finding: the step that the acceptor seems to have forgotten, and the broken
    // rule under which a crash erases that step.
    let mut lost = None;
    match why {
        Reason::BelowPromise(promise) => {
            add(Mutation::AcceptIgnoresPromise.name(), true);
            add(
                multi::Mutation::PromiseForFirstSlotOnly.name(),
                trace.is_multi() && entry.slot > 1,
            );
            lost = Some((promise, Mutation::AmnesiaPromise));
        }
        Reason::HidesVote(vote) => {
            hidden_vote(index, at, vote, &mut add);
            lost = Some((vote, Mutation::AmnesiaVote));
        }
        Reason::NeverCast(place) => invented_vote(index, at, place, &mut add),
        Reason::BelowVote(_) => {
            add(Mutation::AcceptKeepsPromise.name(), true);
            add(Mutation::OwnValueAlways.name(), true);
        }
        Reason::BallotHasOtherValue(rival) => two_values(index, at, rival, &mut add),
        Reason::Variant(_) => {}
        _ => match entry.step {
            Step::Learn { value } => learner(index, entry, value, &mut add),
            _ => proposer(index, at, entry, why, &mut add),
        },
    }
    let mut found: Vec<Explanation> = names
        .into_iter()
        .map(|name| Explanation {
            name,
            if_restarted: false,
        })
        .collect();
    // Lost storage is the likeliest cause if the acceptor has crashed since the forgotten step, and otherwise the least
    // likely.
    if let Some((since, amnesia)) = lost {
        let mut between = index
            .entries_of(entry.participant)
            .iter()
            .filter(|&&other| since < other && other < at);
        let has_crashed =
            between.any(|&other| matches!(trace.entry(other).step, Step::Crash | Step::Restart));
        let place = if has_crashed { 0 } else { found.len() };
        let rules = [amnesia, Mutation::Amnesia].map(|rule| Explanation {
            name: rule.name(),
            if_restarted: !has_crashed,
        });
        found.splice(place..place, rules);
    }
    found
}

/// Adds the mistakes under which the promise `at` would fail to report `vote`.
fn hidden_vote(index: &Index, at: u32, vote: u32, add: &mut dyn FnMut(&'static str, bool)) {
    let (trace, entry) = (index.trace, index.trace.entry(at));
    let (reports, slot) = (
        trace.reports(entry).unwrap_or_default(),
        trace.entry(vote).slot,
    );
    let reported = highest(reports, slot);
    add(
        multi::Mutation::PromiseReportsLastSlot.name(),
        matches!(reports, [only] if only.slot > slot),
    );
    add(Mutation::PromiseHidesVote.name(), reported.is_none());
    // If the promise reports the acceptor's most recent vote, that lower vote has overwritten the higher one. The lower
    // vote was itself forbidden if a higher promise preceded it.
    let last = last_vote(index, at, slot).filter(|&last| Some(index.vote(last)) == reported);
    let forbids = |other: &Entry| matches!(other.step, Step::Promise { ballot, .. } if Some(ballot) > reported.map(|vote| vote.ballot));
    let was_forbidden = index
        .entries_of(entry.participant)
        .iter()
        .any(|&other| Some(other) < last && forbids(trace.entry(other)));
    add(Mutation::AcceptIgnoresPromise.name(), was_forbidden);
    add(Mutation::AcceptKeepsPromise.name(), last.is_some());
    add(
        Mutation::AcceptIgnoresPromise.name(),
        last.is_some() && !was_forbidden,
    );
}

/// Adds the mistakes under which the promise `at` would report, at position `place`, a vote that was never cast.
fn invented_vote(index: &Index, at: u32, place: u32, add: &mut dyn FnMut(&'static str, bool)) {
    let (trace, entry) = (index.trace, index.trace.entry(at));
    let reports = trace.reports(entry).unwrap_or_default();
    let report = reports[place as usize];
    // Whether the promise reports the acceptor's real value under a higher ballot.
    let is_promoted = last_vote(index, at, report.slot)
        .map(|last| index.vote(last))
        .is_some_and(|own| own.value == report.vote.value && own.ballot < report.vote.ballot);
    add(Mutation::PromiseAsVoteBallot.name(), is_promoted);
    let is_uniform = reports.len() > 1
        && reports
            .iter()
            .all(|other| other.vote.ballot == report.vote.ballot);
    add(
        multi::Mutation::OneVoteBallotForAll.name(),
        is_promoted && is_uniform,
    );
}

/// Adds the mistakes that put a second value into a ballot.
fn two_values(index: &Index, at: u32, rival: Proposal, add: &mut dyn FnMut(&'static str, bool)) {
    let (trace, vote) = (index.trace, index.vote(at));
    let values = [vote.value, index.proposal(rival).1.value];
    let is_reported = index.promises_for(at).iter().any(|promise| {
        promise
            .vote
            .is_some_and(|its| its.ballot < vote.ballot && values.contains(&its.value))
    });
    // The ballot's sole proposer, if there is one: the ballot must name it, and no other node may have logged a
    // proposal in the ballot.
    let owner = trace.proposer(vote.ballot).filter(|owner| {
        let is_shared = |entry: &Entry| {
            matches!(entry.step, Step::Propose { .. })
                && entry.step.ballot() == Some(vote.ballot)
                && trace.node(entry) != *owner
        };
        !trace.entries.iter().any(is_shared)
    });
    let has_restarted = trace.entries.iter().any(|entry| {
        matches!(entry.step, Step::Crash | Step::Restart)
            && owner.is_none_or(|owner| owner == trace.node(entry))
    });
    add(PICKS_VALUE_AGAIN, is_reported && !has_restarted);
    add(Mutation::SharedBallots.name(), owner.is_none());
    add(Mutation::ForgetfulProposer.name(), true);
    add(PICKS_VALUE_AGAIN, is_reported && has_restarted);
    add(Mutation::SharedBallots.name(), owner.is_some());
}

/// Adds the mistakes under which a learner could have learned this value.
fn learner(index: &Index, entry: &Entry, value: Value, add: &mut dyn FnMut(&'static str, bool)) {
    let decision = index.trace.decision_of(entry);
    let mut proposals = index
        .proposals_of(&[decision])
        .filter(|&its| index.proposal(its).1.value == value);
    let voters: ProcessSet = proposals
        .clone()
        .flat_map(|its| index.votes_for(its))
        .map(|(by, _)| by)
        .collect();
    add(Mutation::OneVoteLearns.name(), !voters.is_empty());
    add(
        Mutation::LearnerAddsBallots.name(),
        index.trace.quorums(decision).votes().is_filled_by(&voters),
    );
    add(
        QUORUM_TOO_SMALL,
        proposals.any(|its| !index.voters(its).is_empty()),
    );
}

/// Adds the rules under which a proposer could have sent this value with these promises.
fn proposer(
    index: &Index,
    at: u32,
    entry: &Entry,
    why: Reason,
    add: &mut dyn FnMut(&'static str, bool),
) {
    let (trace, vote, promises) = (
        index.trace,
        index.vote(at),
        promises_in_time(index, at, why),
    );
    let quorum = trace.quorums_at(at).promises();
    let is_quorum = |counts: &dyn Fn(&&Promise) -> bool| {
        quorum.is_filled_by(&promises.iter().filter(counts).map(|its| its.by).collect())
    };
    let has_quorum = is_quorum(&|_| true) && why != Reason::Circular;
    let mut same = promises
        .iter()
        .filter_map(|promise| promise.vote)
        .filter(|its| its.value == vote.value);
    let is_reported = has_quorum && same.clone().next().is_some();
    // Whether some quorum reports this value as its lowest vote.
    let is_lowest = has_quorum
        && same.any(|own| {
            is_quorum(&|promise| promise.vote.is_none_or(|its| its.ballot >= own.ballot))
        });
    add(Mutation::LowestVote.name(), is_lowest);
    add(Mutation::AnyVote.name(), is_reported);
    add(Mutation::OwnValueAlways.name(), has_quorum);
    // If a promise's line does not say what it reports, the acceptor may have hidden its vote from the proposer.
    let may_hide = |promise: &Promise| {
        trace.reports(trace.entry(promise.entry)).is_none()
            && promise.vote.is_some_and(|its| its.value != vote.value)
    };
    add(
        Mutation::PromiseHidesVote.name(),
        has_quorum && promises.iter().any(may_hide),
    );
    // Whether at least one promise would allow the value by itself.
    let has_support = promises
        .iter()
        .any(|promise| promise.vote.is_none_or(|its| its.value == vote.value));
    if !has_quorum && index.has_old_promises(at) {
        // The promises are from the acceptors before a membership change. If a new acceptor has voted in this ballot,
        // the leader knew of the change, which rules out `WindowIgnored`.
        let is_new = |voter| {
            trace
                .quorums_before(at)
                .is_some_and(|old| !old.is_acceptor(voter))
        };
        let mut proposals = index.proposals_of(&[trace.decision_of(entry), rank(vote.ballot)]);
        let knows = proposals.any(|its| index.voters(its).iter().any(is_new));
        add(ExtensionRule::WindowIgnored.name(), !knows);
        return add(ExtensionRule::Phase1InOldConfig.name(), true);
    }
    if trace.is_multi() {
        add(multi::Mutation::LeaderReadsOneSlot.name(), has_quorum);
        add(multi::Mutation::TakesOneWholeLog.name(), has_quorum);
        add(Mutation::CountsMessages.name(), has_support && !has_quorum);
        add(QUORUM_TOO_SMALL, has_support && !has_quorum);
        return add(multi::Mutation::NoPhase1.name(), !has_quorum);
    }
    add(
        Mutation::StalePromise.name(),
        stale_promises_allow(index, at),
    );
    add(Mutation::CountsMessages.name(), has_support);
    add(QUORUM_TOO_SMALL, has_support && !has_quorum);
    add(Mutation::MostVotes.name(), is_reported);
}

/// Returns whether the proposal of entry `at` is allowed if promises for its proposer's lower ballots count too.
fn stale_promises_allow(index: &Index, at: u32) -> bool {
    let (trace, entry, vote) = (index.trace, index.trace.entry(at), index.vote(at));
    let instance = trace.participant(entry).instance;
    let rows =
        index.promises.start(&[instance])..index.promises.start(&[instance, rank(vote.ballot) + 1]);
    let mut ballots: Vec<u32> = index
        .promises
        .iter(rows)
        .rev()
        .take(MAX_OLDER_PROMISES)
        .map(|row| row[1])
        .collect();
    ballots.dedup();
    let own = ballots
        .into_iter()
        .map(numbered)
        .filter(|&ballot| trace.proposer(ballot) == trace.proposer(vote.ballot));
    let older: Vec<Promise> = own
        .flat_map(|ballot| index.promises(instance, ballot, entry.slot, |_| true))
        .collect();
    let quorum = trace.quorums_at(at).promises();
    older.len() > index.promises_for(at).len() && allows(&older, vote.value, quorum).is_ok()
}
