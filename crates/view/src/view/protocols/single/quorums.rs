//! Finds the quorums that are forming in single-decree Paxos, and the votes that proposers adopt.

use crate::base::{Ballot, ProcessId, ProcessSet, Value, Vote};
use crate::protocol::single::Phase;
use crate::protocol::{AnyObserver, Kind};
use crate::scenario::About;
use crate::simulation::Cluster;
use crate::view::partial_quorums::{PartialQuorum, QuorumKind};

/// Returns the quorums that have chosen a value, followed by the promises or votes of each ballot that a proposer is
/// still working on.
pub fn partial_quorums(cluster: &Cluster) -> Vec<PartialQuorum> {
    let mut votes = cluster.votes_cast().iter();
    if votes.any(|tally| tally.vote.ballot.is_none()) {
        return without_ballots(cluster);
    }
    let mut all = chosen(cluster);
    for (_, process) in cluster.processes() {
        let phase = process.node.proposer().map(|proposer| proposer.phase());
        let quorum = match phase {
            // A promise counts once it has arrived.
            Some(Phase::Preparing {
                ballot,
                promised_by,
                ..
            }) => PartialQuorum::of(cluster, QuorumKind::Promise, *ballot, promised_by),
            // Until the first vote is cast, show the ballot's promises.
            Some(&Phase::Accepting { ballot, .. }) if voters(cluster, ballot).is_empty() => {
                match promises(cluster, ballot) {
                    quorum if quorum.missing() == 0 => quorum,
                    // An acceptor has since replaced or lost its promise, so the promises no longer add up to a quorum.
                    // Show nothing, because the proposer is not waiting for more.
                    _ => continue,
                }
            }
            Some(&Phase::Accepting { ballot, .. }) => {
                PartialQuorum::of(cluster, QuorumKind::Vote, ballot, &voters(cluster, ballot))
            }
            _ => continue,
        };
        // Skip a ballot that is already listed: it may have chosen a value while its proposer still waits for the
        // votes.
        let known = all.iter().any(|other| other.ballot == quorum.ballot);
        if !quorum.members.is_empty() && !known {
            all.push(quorum);
        }
    }
    all
}

/// Like [`partial_quorums`], but if `ballot` has chosen the same value again, its quorum replaces the quorum that first
/// chose that value.
pub fn around(cluster: &Cluster, ballot: Option<Ballot>) -> Vec<PartialQuorum> {
    let mut all = partial_quorums(cluster);
    if let Some(first) = all.first_mut().filter(|it| it.chosen)
        && let Some(tally) = cluster
            .votes_cast()
            .iter()
            .find(|it| (Some(it.vote.ballot), Some(it.vote.value)) == (ballot, first.value))
        && cluster.quorums().votes().is_filled_by(&tally.voted_by)
    {
        *first = chosen_by(cluster, tally.vote, &tally.voted_by);
    }
    all
}

/// Returns the one quorum to outline. `subject` lists what the current caption is about. If it is not empty, a quorum
/// is a candidate only if all its members are in that list.
///
/// The first preference is the quorum of `key_ballot`, the ballot of the latest important event, unless agreement is
/// violated. Next is the last quorum that has chosen a value, and then the only candidate, if there is just one.
pub fn marked<'a>(
    all: &'a [PartialQuorum],
    subject: &[About],
    key_ballot: Option<Ballot>,
) -> Option<&'a PartialQuorum> {
    let is_subject = |id: &ProcessId| subject.contains(&About::Process(*id));
    let candidates = || {
        all.iter()
            .filter(|it| subject.is_empty() || it.members.iter().all(is_subject))
    };
    let chosen = candidates().rfind(|it| it.chosen);
    let is_violated = candidates().filter(|it| it.chosen).count() > 1;
    let current = candidates().find(|it| Some(it.ballot) == key_ballot && !it.ballot.is_none());
    let only = candidates().next().filter(|_| candidates().count() == 1);
    current.filter(|_| !is_violated).or(chosen).or(only)
}

/// Returns a chosen value other than the first, which violates agreement.
pub fn rival(cluster: &Cluster) -> Option<Value> {
    chosen(cluster).get(1)?.value
}

/// Returns the acceptors whose promise for a ballot has reached its proposer.
fn promises(cluster: &Cluster, ballot: Ballot) -> PartialQuorum {
    let members = promised(cluster, ballot).into_iter();
    let members = members.filter(|id| !is_promise_in_flight(cluster, *id, ballot.proposer));
    PartialQuorum::of(cluster, QuorumKind::Promise, ballot, &members.collect())
}

/// Returns whether an acceptor's promise has yet to reach the proposer. Duplicates do not count.
fn is_promise_in_flight(cluster: &Cluster, from: ProcessId, to: ProcessId) -> bool {
    cluster.under_way().any(|its| {
        (its.from, its.to) == (from, to) && !its.copy && its.message.kind() == Kind::Promise
    })
}

/// Returns the acceptors that have voted in a ballot.
fn voters(cluster: &Cluster, ballot: Ballot) -> ProcessSet {
    let tallies = cluster.votes_cast().iter();
    tallies
        .filter(|tally| tally.vote.ballot == ballot)
        .flat_map(|tally| tally.voted_by.iter())
        .collect()
}

fn chosen_by(cluster: &Cluster, vote: Vote, voted_by: &ProcessSet) -> PartialQuorum {
    PartialQuorum {
        value: Some(vote.value),
        chosen: true,
        ..PartialQuorum::of(cluster, QuorumKind::Vote, vote.ballot, voted_by)
    }
}

/// Returns the quorums that have chosen a value.
fn chosen(cluster: &Cluster) -> Vec<PartialQuorum> {
    let quorums = cluster.quorums();
    let of = |vote, voted_by: &ProcessSet| chosen_by(cluster, vote, voted_by);
    let chosen = cluster.chosen();
    let chosen = chosen.map(|vote| of(vote, &voters(cluster, vote.ballot)));
    // If agreement is violated, add the quorums that chose other values.
    let first = cluster.chosen().map(|vote| vote.value);
    let others = cluster.votes_cast().iter().filter(|tally| {
        quorums.votes().is_filled_by(&tally.voted_by) && Some(tally.vote.value) != first
    });
    let others = others.map(|tally| of(tally.vote, &tally.voted_by));
    chosen.into_iter().chain(others).collect()
}

/// Returns the voters of each value, for a protocol without ballots.
fn without_ballots(cluster: &Cluster) -> Vec<PartialQuorum> {
    let votes = cluster.votes_cast().iter();
    let votes = votes.map(|tally| PartialQuorum {
        value: Some(tally.vote.value),
        chosen: cluster.quorums().votes().is_filled_by(&tally.voted_by),
        ..PartialQuorum::of(
            cluster,
            QuorumKind::Vote,
            tally.vote.ballot,
            &tally.voted_by,
        )
    });
    votes.collect()
}

/// Returns the acceptors whose latest promise is for this ballot.
fn promised(cluster: &Cluster, ballot: Ballot) -> Vec<ProcessId> {
    let acceptors = cluster
        .processes()
        .filter_map(|(id, process)| Some((id, process.node.acceptor()?)));
    acceptors
        .filter(|(_, acceptor)| acceptor.promised() == Some(ballot))
        .map(|(id, _)| id)
        .collect()
}

/// Returns the acceptors that have voted in one of these ballots and belong to the quorum of a higher ballot. The
/// higher ballot's proposer learns of the earlier vote through them, which is why Paxos is safe.
pub fn in_both(cluster: &Cluster, partial_quorums: &[PartialQuorum]) -> Vec<ProcessId> {
    let voted = |id: ProcessId, below: Ballot| {
        partial_quorums.iter().any(|other| {
            other.kind == QuorumKind::Vote && other.ballot < below && other.members.contains(&id)
        })
    };
    let mut both = Vec::new();
    for quorum in partial_quorums {
        // Also include the acceptors that promised a ballot that has since moved on to phase 2.
        let members = promised(cluster, quorum.ballot);
        for id in quorum.members.iter().copied().chain(members) {
            if voted(id, quorum.ballot) && !both.contains(&id) {
                both.push(id);
            }
        }
    }
    both
}

/// A proposer that adopts a value other than its own ("gives way"), and the vote that it adopts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct GivesWay {
    /// The proposer.
    pub proposer: ProcessId,
    /// The acceptor that reported the vote.
    pub acceptor: ProcessId,
    /// The reported vote.
    pub vote: Vote,
}

/// Returns the proposers that have adopted a value other than their own, and in whose ballot no acceptor has voted yet.
pub fn gives_way(cluster: &Cluster) -> Vec<GivesWay> {
    let AnyObserver::Single(observer) = cluster.observer() else {
        return Vec::new();
    };
    let found = cluster.processes().filter_map(|(proposer, process)| {
        let role = process.node.proposer()?;
        let Phase::Accepting { ballot, value, .. } = role.phase() else {
            return None;
        };
        if role.own_value()? == *value {
            return None;
        }
        if !voters(cluster, *ballot).is_empty() {
            return None;
        }
        // Among the acceptors that have promised, the vote with the highest ballot decides.
        let votes = cluster.processes().filter_map(|(acceptor, process)| {
            let role = process.node.acceptor()?;
            let vote = role.vote().filter(|vote| vote.value == *value)?;
            // A promise that is still in flight or came after the quorum cannot have influenced the proposer.
            let heard = role.promised() == Some(*ballot) && observer.has_counted(*ballot, acceptor);
            heard.then_some(GivesWay {
                proposer,
                acceptor,
                vote,
            })
        });
        votes.reduce(|best, next| match next.vote.ballot > best.vote.ballot {
            true => next,
            false => best,
        })
    });
    found.collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::built_in;

    #[test]
    fn a_ballot_in_its_second_phase_awaits_no_promise() {
        for id in ["duel", "why-promise", "amnesia"] {
            let look = |cluster: &Cluster, _: &[_]| {
                for quorum in partial_quorums(cluster) {
                    let proposer = cluster.process(quorum.ballot.proposer).unwrap();
                    let is_preparing = matches!(
                        proposer.node.proposer().unwrap().phase(),
                        Phase::Preparing { .. }
                    );
                    let awaits = quorum.kind == QuorumKind::Promise && quorum.missing() > 0;
                    assert!(is_preparing || !awaits, "{id}: {quorum:?}");
                }
            };
            built_in(id).unwrap().play(look).unwrap();
        }
    }

    #[test]
    fn a_ballot_that_chooses_the_value_again_has_the_outline() {
        let cluster = built_in("late-proposer").unwrap().play(|_, _| {}).unwrap();
        let ballots = Vec::from_iter(cluster.votes_cast().iter().map(|it| it.vote.ballot));
        assert_eq!(ballots.len(), 2);
        for ballot in ballots {
            let all = around(&cluster, Some(ballot));
            let marked = marked(&all, &[], Some(ballot)).unwrap();
            assert_eq!((marked.ballot, marked.chosen), (ballot, true));
            assert_eq!(
                marked.members,
                Vec::from_iter(voters(&cluster, ballot).iter())
            );
        }
    }
}
