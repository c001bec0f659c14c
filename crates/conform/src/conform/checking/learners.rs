//! Checks the learner's rule in a trace: only a chosen value is learned.
//!
//! A *decision* is one slot of one run of the protocol, and `at` is the index of a step (*entry*) in the trace. The
//! last argument of `findings.add` says whether the step is certainly a violation, even if lines are missing from the
//! trace.

use crate::base::{ProcessId, ProcessSet, Value};

use super::finding::{Findings, Reason};
use super::index::{Index, Proposal};
use crate::conform::reading::header::Basis;
use crate::conform::reading::tables::sorted;

/// Checks every `learn` against the votes and against the other learners.
pub fn check(index: &Index, findings: &mut Findings) {
    let (header, learns) = (&index.trace.header, &index.learns);
    let knows_quorums = index.trace.knows_quorums();
    let mut start = 0;
    while start < learns.len() {
        let decision = learns.get(start)[0];
        let rows = learns
            .iter(start..learns.len())
            .take_while(|row| row[0] == decision);
        // The decision's earliest `learn`. If no value is known to be chosen, the other `learn` steps must agree with
        // this one.
        let [.., first_value, first] = rows.clone().min_by_key(|row| row[3]).unwrap_or_default();
        for [.., value, at] in rows {
            start += 1;
            if knows_quorums && index.choice_of(decision, Value(value)).is_some() {
                continue;
            }
            match index
                .other_choice(decision, Value(value))
                .filter(|_| knows_quorums)
            {
                Some(choice) => findings.add(at, Reason::Disagrees(index.author(choice)), true),
                None if value != first_value => findings.add(at, Reason::Disagrees(first), true),
                None => findings.add(
                    at,
                    Reason::NotChosen,
                    header.is_complete() && header.basis == Basis::Declared,
                ),
            }
        }
    }
}

/// Returns the first `learn` whose timestamp is before its value was chosen, and the vote that chose it.
pub fn learned_early(index: &Index) -> Option<(u32, u32)> {
    let time = |entry: u32| index.trace.entry(entry).time;
    // Caches the vote that chose the most recently seen pair of decision and value. The rows are sorted, so one cached
    // result is enough.
    let mut known: Option<((u32, u32), Option<u32>)> = None;
    let timed = index
        .learns
        .iter(0..index.learns.len())
        .filter(|row| !time(row[3]).is_nan());
    let early = timed.filter_map(|[decision, _, value, at]| {
        known.take_if(|(cached, _)| *cached != (decision, value));
        let deciding = || {
            let votes = index
                .choices
                .with(&[decision, value])
                .map(|row| deciding_vote(index, row[3]));
            // Several ballots may choose the value, so take the earliest deciding vote. If one of the ballots lacks
            // timestamps, the time is unknown and nothing is reported.
            votes.reduce(|one, other| {
                Some(std::cmp::min_by(one?, other?, |&one, &other| {
                    time(one).total_cmp(&time(other))
                }))
            })?
        };
        let vote = known
            .get_or_insert_with(|| ((decision, value), deciding()))
            .1?;
        (time(at) < time(vote)).then_some((at, vote))
    });
    early.min()
}

/// Returns the vote that completes a proposal's quorum, if all its votes have timestamps.
fn deciding_vote(index: &Index, proposal: Proposal) -> Option<u32> {
    let votes: Vec<(ProcessId, u32)> = index.votes_for(proposal).collect();
    let time = |at: usize| index.trace.entry(votes[at].1).time;
    if (0..votes.len()).any(|at| time(at).is_nan()) {
        return None;
    }
    let mut voters = ProcessSet::new();
    let mut in_order = sorted(votes.len(), &|one, other| time(one).total_cmp(&time(other)))
        .into_iter()
        .map(|at| votes[at as usize]);
    let deciding = in_order.find(|(by, _)| {
        voters.insert(*by)
            && index
                .trace
                .quorums(index.proposal(proposal).0)
                .votes()
                .is_filled_by(&voters)
    });
    deciding.map(|(_, entry)| entry)
}
