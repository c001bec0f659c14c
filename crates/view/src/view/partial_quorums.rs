//! The quorums that form, as an onlooker sees them, and where two of them meet.

use crate::base::{Ballot, ProcessId, ProcessSet, Value, Vote};
use crate::protocol::Kind;
use crate::protocol::single::Phase;
use crate::simulation::Cluster;

/// What the members of a quorum do for its ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuorumKind {
    /// They have promised it.
    Promise,
    /// They have voted in it.
    Vote,
}

/// Acceptors that gather around a ballot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartialQuorum {
    /// The ballot.
    pub ballot: Ballot,
    /// The value that it made chosen; where there are no ballots, the one that tells it from others.
    pub value: Option<Value>,
    /// What they did.
    pub kind: QuorumKind,
    /// Who, in the order of their ids.
    pub members: Vec<ProcessId>,
    /// How much of a quorum they are, and how much it takes: acceptors, or what they weigh.
    pub have: u16,
    /// See there.
    pub need: u16,
    /// Whether this is what made the value chosen.
    pub chosen: bool,
}

impl PartialQuorum {
    /// Whether the two share a member. Their outlines can overlap even if they do not.
    pub fn meets(&self, other: &Self) -> bool {
        self.members
            .iter()
            .any(|member| other.members.contains(member))
    }

    /// These have done so in a ballot that has not chosen yet.
    fn of(cluster: &Cluster, kind: QuorumKind, ballot: Ballot, members: &ProcessSet) -> Self {
        let quorums = cluster.quorums();
        let (have, need) = match kind {
            QuorumKind::Promise => quorums.promises().count(members),
            QuorumKind::Vote => quorums.votes().count(members),
        };
        Self {
            ballot,
            value: None,
            kind,
            members: members.iter().collect(),
            have,
            need,
            chosen: false,
        }
    }

    /// How many are missing.
    pub fn missing(&self) -> usize {
        usize::from(self.need.saturating_sub(self.have))
    }
}

/// The quorum that chose first, if there is one, and those that gather around the ballots that
/// proposers work on.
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
            // Until there is a vote, the promises are what it has.
            Some(&Phase::Accepting { ballot, .. }) if voters(cluster, ballot).is_empty() => {
                promises(cluster, ballot)
            }
            Some(&Phase::Accepting { ballot, .. }) => {
                PartialQuorum::of(cluster, QuorumKind::Vote, ballot, &voters(cluster, ballot))
            }
            _ => continue,
        };
        // A ballot may have chosen already, while its proposer still waits to hear of the votes.
        let known = all.iter().any(|other| other.ballot == quorum.ballot);
        if !quorum.members.is_empty() && !known {
            all.push(quorum);
        }
    }
    all
}

/// Who has promised a ballot, as long as they are asked for votes by nobody.
fn promises(cluster: &Cluster, ballot: Ballot) -> PartialQuorum {
    let members = promised(cluster, ballot).into_iter();
    let members = members.filter(|id| !is_promise_in_flight(cluster, *id, ballot.proposer));
    PartialQuorum::of(cluster, QuorumKind::Promise, ballot, &members.collect())
}

/// Whether an acceptor's promise has yet to reach the proposer. A duplicate tells it nothing new.
pub(super) fn is_promise_in_flight(cluster: &Cluster, from: ProcessId, to: ProcessId) -> bool {
    cluster.under_way().any(|its| {
        (its.from, its.to) == (from, to) && !its.copy && its.message.kind() == Kind::Promise
    })
}

/// Who has voted in a ballot.
fn voters(cluster: &Cluster, ballot: Ballot) -> ProcessSet {
    let tallies = cluster.votes_cast().iter();
    tallies
        .filter(|tally| tally.vote.ballot == ballot)
        .flat_map(|tally| tally.voted_by.iter())
        .collect()
}

/// The quorums that have chosen a value.
fn chosen(cluster: &Cluster) -> Vec<PartialQuorum> {
    let quorums = cluster.quorums();
    let of = |vote: Vote, voted_by: &ProcessSet| PartialQuorum {
        value: Some(vote.value),
        chosen: true,
        ..PartialQuorum::of(cluster, QuorumKind::Vote, vote.ballot, voted_by)
    };
    let chosen = cluster.chosen();
    let chosen = chosen.map(|vote| of(vote, &voters(cluster, vote.ballot)));
    // Where agreement is broken, what was chosen beside it.
    let first = cluster.chosen().map(|vote| vote.value);
    let others = cluster.votes_cast().iter().filter(|tally| {
        quorums.votes().is_filled_by(&tally.voted_by) && Some(tally.vote.value) != first
    });
    let others = others.map(|tally| of(tally.vote, &tally.voted_by));
    chosen.into_iter().chain(others).collect()
}

/// The same of a protocol without ballots: who has voted for each value.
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

/// Whose last promise is this ballot.
fn promised(cluster: &Cluster, ballot: Ballot) -> Vec<ProcessId> {
    let acceptors = cluster
        .processes()
        .filter_map(|(id, process)| Some((id, process.node.acceptor()?)));
    acceptors
        .filter(|(_, acceptor)| acceptor.promised() == Some(ballot))
        .map(|(id, _)| id)
        .collect()
}

/// Who has voted in one of these ballots and is in the quorum of a higher one: through them the
/// higher one learns of the vote, which is why Paxos works.
pub fn in_both(cluster: &Cluster, partial_quorums: &[PartialQuorum]) -> Vec<ProcessId> {
    let voted = |id: ProcessId, below: Ballot| {
        partial_quorums.iter().any(|other| {
            other.kind == QuorumKind::Vote && other.ballot < below && other.members.contains(&id)
        })
    };
    let mut both = Vec::new();
    for quorum in partial_quorums {
        // Also a quorum whose ballot has gone on to its second phase.
        let members = promised(cluster, quorum.ballot);
        for id in quorum.members.iter().copied().chain(members) {
            if voted(id, quorum.ballot) && !both.contains(&id) {
                both.push(id);
            }
        }
    }
    both
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::built_in;
    use crate::simulation::Cluster;

    /// What gathers, who is in it, how many are missing; and who is in both.
    type Moment = (Vec<(QuorumKind, String, usize)>, String);

    /// The gatherings after each step of a built-in scenario, with names.
    fn story(id: &str) -> Vec<Moment> {
        let scenario = built_in(id).unwrap();
        let name = |id: &ProcessId| scenario.setup.spec(*id).name.to_string();
        let mut told = Vec::new();
        let mut look = |cluster: &Cluster| {
            let all = partial_quorums(cluster);
            let both: String = in_both(cluster, &all).iter().map(name).collect();
            let all = all.iter().map(|quorum| {
                let members: String = quorum.members.iter().map(name).collect();
                (quorum.kind, members, quorum.missing())
            });
            let now = (all.collect(), both);
            if told.last() != Some(&now) {
                told.push(now);
            }
        };
        scenario.play(|cluster, _| look(cluster)).unwrap();
        told
    }

    #[test]
    fn a_quorum_of_promises_forms_and_then_one_of_votes() {
        let told = story("hello");
        let promises: Vec<usize> = told
            .iter()
            .filter_map(|(all, _)| all.first())
            .filter(|(kind, ..)| *kind == QuorumKind::Promise)
            .map(|(_, _, missing)| *missing)
            .collect();
        assert_eq!(promises.first(), Some(&1), "one promise of two: {told:?}");
        assert!(promises.contains(&0));
        let (end, both) = told.last().unwrap();
        assert_eq!(end.len(), 1, "only the one that chose is left: {end:?}");
        assert_eq!((end[0].0, end[0].2), (QuorumKind::Vote, 0));
        assert_eq!(both, "");
    }

    #[test]
    fn without_ballots_each_value_gathers_its_own_votes() {
        let told = story("first-vote-wins");
        let (end, both) = told.last().unwrap();
        let one = |who: &str| (QuorumKind::Vote, String::from(who), 1);
        assert_eq!(*end, [one("A"), one("B"), one("C")]);
        assert_eq!(both, "");
        let (end, _) = story("one-boss").pop().unwrap();
        assert_eq!(end, [(QuorumKind::Vote, String::from("Boss"), 0)]);
    }

    #[test]
    fn the_acceptors_in_both_quorums_are_found() {
        let told = story("late-proposer");
        assert!(told.iter().any(|(_, both)| !both.is_empty()), "{told:?}");
        let met = told.iter().find(|(_, both)| !both.is_empty()).unwrap();
        assert!(met.0.len() >= 2, "two quorums are drawn where they meet");
    }
}
