//! Quorums that are forming or complete: the acceptors that have promised or voted in a ballot, as an outside observer
//! sees them.

use crate::base::{Ballot, ProcessId, ProcessSet, Value};
use crate::simulation::Cluster;

pub use crate::view::protocols::single::quorums::{in_both, partial_quorums};

/// The phase that a quorum belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuorumKind {
    /// Its members have promised the ballot.
    Promise,
    /// Its members have voted in the ballot.
    Vote,
}

/// The acceptors that have promised or voted in a ballot. They may be fewer than a quorum.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartialQuorum {
    /// The ballot.
    pub ballot: Ballot,
    /// The value that they have chosen. In a protocol without ballots, the value that they voted for.
    pub value: Option<Value>,
    /// Whether they have promised or voted.
    pub kind: QuorumKind,
    /// The acceptors, sorted by id.
    pub members: Vec<ProcessId>,
    /// The number of members, or their total weight if acceptors are weighted.
    pub have: u16,
    /// The number or weight that a quorum needs.
    pub need: u16,
    /// Whether these votes have chosen the value.
    pub chosen: bool,
}

impl PartialQuorum {
    /// Returns whether two groups share a member.
    pub fn meets(&self, other: &Self) -> bool {
        self.members
            .iter()
            .any(|member| other.members.contains(member))
    }

    /// Creates the group of these members, in a ballot that has not chosen a value yet.
    pub(crate) fn of(
        cluster: &Cluster,
        kind: QuorumKind,
        ballot: Ballot,
        members: &ProcessSet,
    ) -> Self {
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

    /// Returns the number or weight that is still missing for a quorum.
    pub fn missing(&self) -> usize {
        usize::from(self.need.saturating_sub(self.have))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::built_in;
    use crate::simulation::Cluster;

    /// The kind, members and missing count of each quorum, and the acceptors that are in two quorums.
    type Moment = (Vec<(QuorumKind, String, usize)>, String);

    /// Returns the quorums after each step of a built-in scenario that changes them.
    fn quorum_history(id: &str) -> Vec<Moment> {
        let scenario = built_in(id).unwrap();
        let name = |id: &ProcessId| scenario.setup.spec(*id).name.to_string();
        let mut history = Vec::new();
        let mut look = |cluster: &Cluster| {
            let all = partial_quorums(cluster);
            let both: String = in_both(cluster, &all).iter().map(name).collect();
            let all = all.iter().map(|quorum| {
                let members: String = quorum.members.iter().map(name).collect();
                (quorum.kind, members, quorum.missing())
            });
            let now = (all.collect(), both);
            if history.last() != Some(&now) {
                history.push(now);
            }
        };
        scenario.play(|cluster, _| look(cluster)).unwrap();
        history
    }

    #[test]
    fn a_quorum_of_promises_forms_and_then_one_of_votes() {
        let history = quorum_history("hello");
        let promises: Vec<usize> = history
            .iter()
            .filter_map(|(all, _)| all.first())
            .filter(|(kind, ..)| *kind == QuorumKind::Promise)
            .map(|(_, _, missing)| *missing)
            .collect();
        assert_eq!(
            promises.first(),
            Some(&1),
            "one promise of two: {history:?}"
        );
        assert!(promises.contains(&0));
        let (end, both) = history.last().unwrap();
        assert_eq!(end.len(), 1, "only the one that chose is left: {end:?}");
        assert_eq!((end[0].0, end[0].2), (QuorumKind::Vote, 0));
        assert_eq!(both, "");
    }

    #[test]
    fn without_ballots_each_value_gathers_its_own_votes() {
        let history = quorum_history("first-vote-wins");
        let (end, both) = history.last().unwrap();
        let one = |who: &str| (QuorumKind::Vote, String::from(who), 1);
        assert_eq!(*end, [one("A"), one("B"), one("C")]);
        assert_eq!(both, "");
        let (end, _) = quorum_history("one-boss").pop().unwrap();
        assert_eq!(end, [(QuorumKind::Vote, String::from("Boss"), 0)]);
    }

    #[test]
    fn the_acceptors_in_both_quorums_are_found() {
        let history = quorum_history("late-proposer");
        assert!(
            history.iter().any(|(_, both)| !both.is_empty()),
            "{history:?}"
        );
        let met = history.iter().find(|(_, both)| !both.is_empty()).unwrap();
        assert!(met.0.len() >= 2, "two quorums are drawn where they meet");
    }
}
