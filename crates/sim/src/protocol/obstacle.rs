//! The reasons why a cluster currently cannot choose a value, in terms that all protocols share.

use std::fmt;

use crate::base::t;

use super::nodes::Nodes;

/// The reason why a cluster currently cannot choose a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// The cluster has no acceptor.
    NoAcceptor,
    /// The cluster has no proposer.
    NoProposer,
    /// Every proposer is down.
    NoProposerUp,
    /// Too few acceptors are up for a quorum.
    TooFewAcceptors {
        /// The number of acceptors that are up.
        up: u16,
        /// The number that a quorum needs. For single-decree Paxos, this is the larger of the two phases' quorums.
        need: u16,
        /// The total number of acceptors.
        of: u16,
    },
    /// The votes are split so that no value can reach a quorum. This happens only in a protocol without ballots, where
    /// an acceptor votes only once.
    SplitVote {
        /// The most votes that any value can still reach.
        most: u16,
        /// The number of votes that a quorum needs.
        need: u16,
    },
}

impl Obstacle {
    /// Returns the obstacle if there is no proposer, or none is up.
    pub(in crate::protocol) fn of_proposers<Node>(
        nodes: &dyn Nodes<Node>,
        proposes: impl Fn(&Node) -> bool,
    ) -> Option<Self> {
        // A proposer that has not joined may never do so, so it does not count.
        let proposers = || {
            nodes
                .all()
                .filter(|(_, one)| one.joined && proposes(one.node))
        };
        if proposers().next().is_none() {
            return Some(Obstacle::NoProposer);
        }
        let up = proposers().any(|(_, one)| one.up);
        (!up).then_some(Obstacle::NoProposerUp)
    }
}

impl fmt::Display for Obstacle {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&match *self {
            Obstacle::NoAcceptor => t!("there is no acceptor to vote").into(),
            Obstacle::NoProposer => t!("there is no proposer").into(),
            Obstacle::NoProposerUp => t!("every proposer is down").into(),
            Obstacle::TooFewAcceptors {
                up: count,
                need,
                of: all,
            } => t!(
                "{count} of {all} acceptors is up, but a quorum needs {need}"
                    | "{count} of {all} acceptors are up, but a quorum needs {need}"
            ),
            Obstacle::SplitVote { most, need } => t!(
                "the vote is split: no value can get more than {most} of the {need} votes needed"
            ),
        })
    }
}
