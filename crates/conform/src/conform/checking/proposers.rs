//! Checks the proposer's rules in a trace: one value per ballot, a quorum of promises, and the value of the highest
//! reported vote.
//!
//! A *proposal* is a value that a ballot carries in one *decision* (one slot of one independent run, or *instance*, of
//! the protocol), as seen in `propose` and `accept` lines. Its *author* is the step (*entry*) to blame for it. A
//! *finding* is a step that the trace does not justify. It is *certain* if no missing line could explain it, which the
//! last argument of `findings.add` says.

use std::collections::HashSet;

use crate::base::{ProcessSet, Quorums};

use super::finding::{Findings, Reason};
use super::index::{Index, Proposal};
use super::promises::{Obstacle, Promise, allows};
use crate::conform::reading::header::Basis;
use crate::conform::reading::tables::NONE;
use crate::conform::reading::trace::rank;
use crate::conform::reading::variant::Variant;

/// The status of a proposal during validation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// The proposal has not been examined yet.
    Unexamined,
    /// The promises in the trace allow the proposal, but too few of them are in the *causal order* yet. That order puts
    /// each step after the steps that justify it.
    Allowed,
    /// The proposal is justified at this point of the causal order.
    Sent,
    /// The proposal is not justified.
    Refused,
}

/// The proposals of a trace, each with its status.
#[derive(Debug)]
pub struct Proposers {
    pub status: Vec<Status>,
    /// For each proposal, whether no other value appears in its decision. Then any quorum of promises allows it.
    pub is_unopposed: Vec<bool>,
    /// For each proposal, whether a proposal in a lower ballot rules its value out.
    overwrites: Vec<bool>,
    /// The earliest entry that was reported for having too few promises, which may just be missing from the trace.
    first_with_too_few_promises: u32,
    /// For each instance, its lowest ballot.
    lowest: Vec<u32>,
    /// The instances and ballots for which missing promises were assumed. It is `None` unless the option `--partial`
    /// allows that.
    assumed: Option<HashSet<(u32, u32)>>,
}

impl Proposers {
    /// Runs the checks that compare proposals with each other.
    pub fn new(index: &Index, findings: &mut Findings, is_partial: bool) -> Self {
        let (trace, count) = (index.trace, index.proposals() as usize);
        let mut this = Self {
            status: vec![Status::Unexamined; count],
            is_unopposed: vec![false; count],
            overwrites: vec![false; count],
            first_with_too_few_promises: NONE,
            lowest: vec![NONE; trace.instances.len()],
            assumed: is_partial.then(HashSet::new),
        };
        for entry in &trace.entries {
            let lowest = &mut this.lowest[trace.participant(entry).instance as usize];
            *lowest = entry.step.ballot().map_or(NONE, rank).min(*lowest);
        }
        // If a promise reports a vote that is not in the trace, there may be values that no proposal shows, so no
        // proposal counts as unopposed.
        let reports_others = findings
            .all
            .iter()
            .any(|finding| matches!(finding.why, Reason::NeverCast(_)));
        let mut start = 0;
        while start < index.proposals() {
            let (decision, first) = index.proposal(start);
            let end = (start..index.proposals())
                .find(|&next| index.proposal(next).0 != decision)
                .unwrap_or(index.proposals());
            match (start..end).all(|proposal| index.proposal(proposal).1.value == first.value) {
                true => this.is_unopposed[start as usize..end as usize].fill(!reports_others),
                false => this.compare(index, findings, start..end),
            }
            start = end;
        }
        this
    }

    /// Adds findings for the proposals of one decision that give a ballot a second value, or that overwrite a value
    /// which phase 1 must have found.
    fn compare(
        &mut self,
        index: &Index,
        findings: &mut Findings,
        proposals: std::ops::Range<Proposal>,
    ) {
        let quorums = index.trace.quorums(index.proposal(proposals.start).0);
        // `holder` is the first proposal of the current ballot. `binding` is the lowest proposal that every phase 1
        // quorum has to report, because the acceptors that did not vote for it are not a quorum.
        let (mut holder, mut binding) = (proposals.start, None::<Proposal>);
        for proposal in proposals {
            let vote = index.proposal(proposal).1;
            if proposal != holder && index.proposal(holder).1.ballot == vote.ballot {
                let is_earlier = index.entries(proposal).next() < index.entries(holder).next();
                let (first, second) = if is_earlier {
                    (proposal, holder)
                } else {
                    (holder, proposal)
                };
                findings.add(
                    index.author(second),
                    Reason::BallotHasOtherValue(first),
                    true,
                );
                self.status[second as usize] = Status::Refused;
                holder = first;
            } else {
                holder = proposal;
            }
            match binding.map(|lower| (lower, index.proposal(lower).1)) {
                Some((lower, bound)) if bound.value != vote.value && bound.ballot < vote.ballot => {
                    self.overwrites[proposal as usize] = true;
                    findings.add(index.author(proposal), Reason::Overwrites(lower), true);
                }
                Some(_) => {}
                None => {
                    let mut non_voters = quorums.acceptors().clone();
                    non_voters.remove_all(&index.voters(proposal));
                    binding = (!quorums.promises().is_filled_by(&non_voters)).then_some(proposal);
                }
            }
        }
    }

    /// Decides the status of an unexamined proposal from all promises in the trace, regardless of when they were given.
    pub fn examine(&mut self, index: &Index, findings: &mut Findings, proposal: Proposal) {
        if self.status[proposal as usize] != Status::Unexamined {
            return;
        }
        let (author, header) = (index.author(proposal), &index.trace.header);
        let (promises, vote) = (index.promises_for(author), index.vote(author));
        let Err(obstacle) = allows(
            &promises,
            vote.value,
            index.trace.quorums_at(author).promises(),
        ) else {
            self.status[proposal as usize] = Status::Allowed;
            return;
        };
        let instance = index.trace.participant(index.trace.entry(author)).instance;
        // As a safe variant, the lowest possible ballot may skip phase 1. The lowest ballot in the trace is known to be
        // the lowest possible only if its round is 0 or the variant is declared.
        let is_first = promises.is_empty()
            && self.lowest[instance as usize] == rank(vote.ballot)
            && !index.has_old_promises(author);
        let is_lowest_possible = index.trace.label(vote.ballot).is_zero()
            || header.allowed.contains(&Variant::FirstBallotSkipsPhase1);
        let overwrites = self.overwrites[proposal as usize];
        self.status[proposal as usize] =
            if !overwrites && self.assume(index, findings, author, &promises) {
                Status::Sent
            } else if is_first && is_lowest_possible {
                findings.variant(Variant::FirstBallotSkipsPhase1, author);
                Status::Sent
            } else {
                let is_certain = match obstacle {
                    Obstacle::TooFew { .. } => {
                        header.is_complete()
                            && header.basis == Basis::Declared
                            && !is_first
                            && index.promises.len() > 0
                    }
                    Obstacle::Bound(..) => {
                        overwrites
                            || header.is_complete()
                            || has_every_answer(index, findings, &promises, author)
                    }
                };
                // In a trace without promises, every ballot has too few. Only the earliest such finding will be
                // reported, so skip the later ones.
                let is_routine = !is_certain && matches!(obstacle, Obstacle::TooFew { .. });
                if !is_routine || author < self.first_with_too_few_promises {
                    findings.add(author, Reason::Unjustified, is_certain);
                    self.first_with_too_few_promises = if is_routine {
                        author
                    } else {
                        self.first_with_too_few_promises
                    };
                }
                Status::Refused
            };
    }

    /// With `--partial`, assumes that each acceptor without a logged promise did promise, and reported its last vote.
    /// Returns whether that allows the proposal.
    fn assume(
        &mut self,
        index: &Index,
        findings: &mut Findings,
        author: u32,
        promises: &[Promise],
    ) -> bool {
        let Some(assumed) = &mut self.assumed else {
            return false;
        };
        let (entry, vote) = (index.trace.entry(author), index.vote(author));
        let quorums = index.trace.quorums_at(author);
        let quorum = quorums.promises();
        let promise = |by| {
            let last =
                index.vote_below(by, index.trace.decision_of(entry), rank(vote.ballot), NONE);
            Promise {
                by,
                entry: NONE,
                vote: last.map(|last| index.vote(last)),
            }
        };
        let all: Vec<Promise> = promises
            .iter()
            .copied()
            .chain(missing(quorums, promises).iter().map(promise))
            .collect();
        let is_enough = allows(&all, vote.value, quorum).is_ok();
        // Count each ballot's assumed promises once, however many slots need them.
        if is_enough && assumed.insert((index.trace.participant(entry).instance, rank(vote.ballot)))
        {
            let (have, need) = quorum.count(&promises.iter().map(|promise| promise.by).collect());
            findings.assumed += usize::from(need.saturating_sub(have).max(1));
        }
        is_enough
    }
}

/// Returns the first `propose` or `accept` whose timestamp is before the promises that allow its value.
pub fn sent_early(index: &Index) -> Option<u32> {
    let trace = index.trace;
    let time = |at: u32| trace.entry(at).time;
    let early = (0..index.proposals()).filter_map(|proposal| {
        let first = index
            .entries(proposal)
            .filter(|&at| !time(at).is_nan())
            .reduce(|first, at| if time(at) < time(first) { at } else { first })?;
        let (vote, quorum) = (index.vote(first), trace.quorums_at(first).promises());
        let mut rows = index.promises.with(&[
            trace.participant(trace.entry(first)).instance,
            rank(vote.ballot),
        ]);
        let is_early = rows.any(|[.., promise]| time(promise) > time(first))
            && allows(&index.promises_for(first), vote.value, quorum).is_ok()
            && allows(
                &promises_in_time(index, first, Reason::Premature),
                vote.value,
                quorum,
            )
            .is_err();
        is_early.then_some(first)
    });
    early.min()
}

/// Returns the promises for a `propose` or `accept` entry. If `why` is `Premature`, promises with a later timestamp
/// than the entry are left out.
pub fn promises_in_time(index: &Index, at: u32, why: Reason) -> Vec<Promise> {
    let time = |at: u32| index.trace.entry(at).time;
    let mut promises = index.promises_for(at);
    promises.retain(|promise| !(why == Reason::Premature && time(promise.entry) > time(at)));
    promises
}

/// Returns whether the trace has every acceptor's report for a ballot, so that no missing promise could allow another
/// value. A promise that reports a vote in this ballot or later does not count, because it may repeat a missing
/// promise. The result is `false` if acceptors answer lower ballots, because they may have promised again with a newer
/// vote.
fn has_every_answer(index: &Index, findings: &Findings, promises: &[Promise], author: u32) -> bool {
    let ballot = index.vote(author).ballot;
    let mut first = promises.to_vec();
    first.retain(|promise| {
        index
            .trace
            .reports(index.trace.entry(promise.entry))
            .is_some()
            && promise.vote.is_none_or(|vote| vote.ballot < ballot)
    });
    missing(index.trace.quorums_at(author), &first).is_empty()
        && findings
            .variants
            .iter()
            .all(|(variant, _)| *variant != Variant::AnswersAnyPrepare)
}

/// Returns the acceptors that gave none of these promises.
pub fn missing(quorums: &Quorums, promises: &[Promise]) -> ProcessSet {
    let mut missing = quorums.acceptors().clone();
    for promise in promises {
        missing.remove(promise.by);
    }
    missing
}
