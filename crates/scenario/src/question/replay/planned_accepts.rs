//! Works out how a simulated proposer can be made to send each `Accept` of a trace, the list of actions that the model
//! checker found.
//!
//! A trace says only that an `Accept` with some value is sent. A simulated proposer derives that value from its own
//! value and the promises that it receives, so both have to be reconstructed. [`Choice`] is the rule by which the
//! proposer picks among the reported votes: the highest, unless a rule is broken.

use crate::base::{Ballot, ProcessId, Round, Value, Vote};
use crate::protocol::single::{Acceptor, AcceptorStep};

use crate::checker::Choice;
use crate::checker::{Action, Model};

/// The inputs that make a ballot's proposer send an `Accept` for the value `sent`: its own value and the promises
/// to deliver.
pub(in crate::question) struct PlannedAccept {
    pub(in crate::question) ballot: u32,
    pub(in crate::question) sent: u32,
    pub(in crate::question) own_value: u32,
    /// The promises, in order of delivery.
    pub(in crate::question) promises: Vec<SentPromise>,
}

/// A promise that an acceptor sends in the trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::question) struct SentPromise {
    pub(in crate::question) acceptor: u32,
    pub(in crate::question) ballot: u32,
    /// The vote that the promise reports.
    pub(in crate::question) vote: Option<Vote>,
}

/// Plans each `Accept` of the trace, using only promises that were sent before it.
pub(in crate::question) fn planned_accepts(model: &Model, trace: &[Action]) -> Vec<PlannedAccept> {
    let number = |ballot| Ballot {
        round: Round(ballot),
        proposer: ProcessId(0),
    };
    // The trace does not say which vote a promise reports, so recompute that with the real acceptor code.
    let mut acceptors = vec![Acceptor::default(); model.acceptors as usize];
    let mut promises: Vec<SentPromise> = Vec::new();
    let mut planned_accepts = Vec::new();
    for action in trace {
        match *action {
            Action::Phase1a { .. } => {}
            Action::Phase1b { acceptor, ballot } => {
                let step = acceptors[acceptor as usize].on_prepare(number(ballot), model.mutations);
                if let AcceptorStep::Promised { report, .. }
                | AcceptorStep::PromisedAgain { report, .. } = step
                {
                    promises.push(SentPromise {
                        acceptor,
                        ballot,
                        vote: report.vote,
                    });
                }
            }
            Action::Phase2a { ballot, value } => {
                // `has_one_proposer` means that a broken rule lets the proposer count promises for its own older
                // ballots too.
                let counts = |given: &&SentPromise| match model.has_one_proposer() {
                    true => given.ballot <= ballot,
                    false => given.ballot == ballot,
                };
                let given: Vec<SentPromise> = promises.iter().filter(counts).copied().collect();
                planned_accepts.extend(planned(model, ballot, value, &given));
            }
            Action::Phase2b {
                acceptor,
                ballot,
                value,
            } => {
                let acceptor = &mut acceptors[acceptor as usize];
                acceptor.on_accept(number(ballot), Value(value), model.mutations);
            }
            Action::Suggest { .. } | Action::Vote { .. } => {}
            Action::Forget { acceptor, lost } => acceptors[acceptor as usize].forget(lost),
        }
    }
    planned_accepts
}

/// Returns the number of different promises that a proposer needs. A proposer that counts messages instead of senders
/// can count the same promise repeatedly.
fn distinct_promises(model: &Model) -> usize {
    match model.counts_messages() {
        true => 1,
        false => model.phase1 as usize,
    }
}

/// Cuts a list of promises down to one quorum, if it contains one.
fn one_quorum(model: &Model, given: &[SentPromise]) -> Option<Vec<SentPromise>> {
    if model.promise_sets.is_empty() || model.counts_messages() {
        return Some(given.get(..distinct_promises(model))?.to_vec());
    }
    let who = given
        .iter()
        .fold(0, |all: u64, its| all | 1 << its.acceptor);
    let set = model.promise_sets.contained_in(who)?;
    let members = given.iter().filter(|its| set >> its.acceptor & 1 == 1);
    Some(members.copied().collect())
}

/// Finds a quorum among the promises `given`, and an own value, that make the proposer send `sent`.
fn planned(model: &Model, ballot: u32, sent: u32, given: &[SentPromise]) -> Option<PlannedAccept> {
    let need = distinct_promises(model);
    let promises_of = |acceptor| given.iter().filter(move |its| its.acceptor == acceptor);
    let planned = |own_value, mut promises: Vec<SentPromise>| {
        // If the proposer counts messages instead of senders, repeat one promise until the count is reached.
        let last = promises.last().copied();
        let missing = if model.counts_messages() {
            model.phase1 as usize - need
        } else {
            0
        };
        promises.extend(last.into_iter().cycle().take(missing));
        PlannedAccept {
            ballot,
            sent,
            own_value,
            promises,
        }
    };
    // Picks one promise from each acceptor whose reported votes all pass the filter.
    let quorum = |pass: &dyn Fn(Option<Vote>) -> bool| {
        let acceptors = (0..model.acceptors).filter(|&acceptor| {
            promises_of(acceptor).next().is_some()
                && promises_of(acceptor).all(|its| pass(its.vote))
        });
        // If an acceptor has promised twice and reported different votes, both must pass, because the cluster decides
        // which promise arrives.
        let first = acceptors.filter_map(|acceptor| promises_of(acceptor).next().copied());
        first.collect::<Vec<_>>()
    };
    let choice = Choice::of(model);
    let free = quorum(&|vote| choice == Choice::Own || vote.is_none());
    // The simple case: no reported vote constrains the proposer, so `sent` can be its own value. `free_values` is the
    // bit set of values that the ballot may have as its own.
    if model.free_values(ballot) & 1 << sent != 0
        && let Some(free) = one_quorum(model, &free)
    {
        return Some(planned(sent, free));
    }
    if choice == Choice::Most {
        let promises = most_reported(need, sent, &quorum(&|_| true))?;
        return Some(planned(other_own_value(model, ballot, sent), promises));
    }
    // Otherwise the proposer must adopt `sent`. Try each reported vote for it, with a quorum in which no other vote
    // takes priority.
    let votes = given.iter().filter_map(|&its| Some((its, its.vote?)));
    for (promise, vote) in votes.filter(|(_, vote)| vote.value.0 == sent) {
        let mut quorum = quorum(&|other| {
            other.is_none_or(|other| match choice {
                Choice::Highest => other.ballot <= vote.ballot,
                Choice::Lowest => other.ballot >= vote.ballot,
                Choice::Any | Choice::Most | Choice::Own => true,
            })
        });
        let same = |its: &SentPromise| its.acceptor == promise.acceptor;
        let Some(place) = quorum.iter().position(same) else {
            continue;
        };
        // Move the deciding promise to the front, so that it stays when the list is cut down to a quorum.
        quorum[..=place].rotate_right(1);
        let Some(mut quorum) = one_quorum(model, &quorum) else {
            continue;
        };
        quorum.retain(|its| !same(its));
        // A proposer keeps the first of equally ranked votes, so deliver the deciding promise first. With `Choice::Any`
        // it keeps the last vote instead, so deliver that promise last.
        match choice {
            Choice::Any => quorum.push(promise),
            _ => quorum.insert(0, promise),
        }
        // Give the proposer a different own value if possible, so that the adoption is visible.
        return Some(planned(other_own_value(model, ballot, sent), quorum));
    }
    None
}

/// Finds `need` promises among which `value` is reported most often. Promises that report it come first, because a
/// proposer breaks a tie by arrival order.
fn most_reported(need: usize, value: u32, promises: &[SentPromise]) -> Option<Vec<SentPromise>> {
    let reports = |its: &SentPromise| its.vote.map(|vote| vote.value.0);
    // Enumerate the subsets of this size as bit sets.
    let sets = (0..1_u64 << promises.len()).filter(|set| set.count_ones() as usize == need);
    let mut quorums = sets.map(|set| {
        let members = promises.iter().enumerate();
        let members = members.filter(|(place, _)| set >> place & 1 == 1);
        members.map(|(_, its)| *its).collect::<Vec<SentPromise>>()
    });
    let mut quorum = quorums.find(|quorum| {
        let count = |value| {
            quorum
                .iter()
                .filter(|its| reports(its) == Some(value))
                .count()
        };
        let others = quorum.iter().filter_map(reports);
        count(value) > 0 && others.map(count).max() == Some(count(value))
    })?;
    quorum.sort_by_key(|its| reports(its) != Some(value));
    Some(quorum)
}

/// Returns a value other than `value` that the ballot may have as its own, or `value` itself if there is none.
fn other_own_value(model: &Model, ballot: u32, value: u32) -> u32 {
    let free = model.free_values(ballot);
    let mut others = (0..model.values).filter(|&other| free & 1 << other != 0 && other != value);
    others.next_back().unwrap_or(value)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::{Mutation, Mutations};

    #[test]
    fn other_own_value_is_one_that_the_ballot_may_propose() {
        let model = Model::new(3, 3, 2);
        let other = |model: &Model, value| other_own_value(model, 0, value);
        assert_eq!([0, 1, 2].map(|value| other(&model, value)), [2, 2, 1]);
        assert_eq!(other(&Model::new(3, 1, 2), 0), 0, "there is no other one");
        let owned = Model {
            own_values: Some(vec![1, 0]),
            ..model
        };
        assert_eq!([0, 1, 2].map(|value| other(&owned, value)), [1, 1, 1]);
    }

    #[test]
    fn a_plan_has_exactly_one_quorum_of_promises() {
        let vote = |ballot, value| {
            Some(Vote {
                ballot: Ballot {
                    round: Round(ballot),
                    proposer: ProcessId(0),
                },
                value: Value(value),
            })
        };
        let mut model = Model::new(5, 2, 4);
        let given = [
            (0, vote(1, 0)),
            (1, None),
            (2, vote(2, 1)),
            (3, None),
            (4, vote(1, 0)),
        ]
        .map(|(acceptor, vote)| SentPromise {
            acceptor,
            ballot: 3,
            vote,
        });
        let plan_for = |model: &Model, sent| {
            let planned = planned(model, 3, sent, &given)?;
            let from = planned.promises.iter().map(|its| its.acceptor);
            Some((planned.own_value, from.collect::<Vec<_>>()))
        };
        // The deciding promise comes first. The highest vote is for value 1.
        assert_eq!(plan_for(&model, 1), Some((0, vec![2, 0, 1])));
        assert_eq!(plan_for(&model, 0), Some((1, vec![0, 1, 3])));
        model.mutations = Mutations::of([Mutation::LowestVote]);
        assert_eq!(plan_for(&model, 1), Some((0, vec![2, 1, 3])));
        // With `AnyVote` the proposer adopts the last reported vote, so the deciding promise comes last.
        model.mutations = Mutations::of([Mutation::AnyVote]);
        assert_eq!(plan_for(&model, 1), Some((0, vec![0, 1, 2])));
        // Two of the three promises report value 0.
        model.mutations = Mutations::of([Mutation::MostVotes]);
        assert_eq!(plan_for(&model, 0), Some((1, vec![0, 1, 2])));
        // With a quorum of two, the two promises without a vote suffice.
        model.phase1 = 2;
        model.mutations = Mutations::NONE;
        assert_eq!(plan_for(&model, 0), Some((0, vec![1, 3])));
    }
}
