//! The quorums that form, as an onlooker sees them, and where two of them meet.

use crate::base::{Ballot, ProcessId, ProcessSet, Value};
use crate::simulation::Cluster;

pub use crate::view::protocols::single::quorums::{in_both, partial_quorums};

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

    /// How many are missing.
    pub fn missing(&self) -> usize {
        usize::from(self.need.saturating_sub(self.have))
    }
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
