//! Why nothing can be chosen, in the terms that all protocols share.

use std::fmt;

use super::nodes::Nodes;

/// Why nothing can be chosen as things stand.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// Nobody votes.
    NoAcceptor,
    /// Nobody proposes.
    NoProposer,
    /// Every proposer is down.
    NoProposerUp,
    /// Too few acceptors are up for a quorum.
    TooFewAcceptors {
        /// How many are up.
        up: u16,
        /// How many a ballot needs, in the phase that needs more.
        need: u16,
        /// How many there are.
        of: u16,
    },
    /// Every acceptor that is up has voted, and the votes that are left to cast are too few for any value:
    /// only a protocol without ballots gets here.
    SplitVote {
        /// How many votes a value has at most, once everybody has voted.
        most: u16,
        /// How many it takes.
        need: u16,
    },
}

impl Obstacle {
    /// That nobody is there to propose, if so.
    pub(in crate::protocol) fn of_proposers<Node>(
        nodes: &dyn Nodes<Node>,
        proposes: impl Fn(&Node) -> bool,
    ) -> Option<Self> {
        let proposers = || {
            nodes
                .all()
                // Somebody who is to join later may never do so, and is no way out now.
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
        match *self {
            Obstacle::NoAcceptor => write!(f, "there is no acceptor to vote"),
            Obstacle::NoProposer => write!(f, "there is no proposer"),
            Obstacle::NoProposerUp => write!(f, "every proposer is down"),
            Obstacle::TooFewAcceptors { up, need, of } => write!(
                f,
                "{up} of {of} acceptors {} up, but a quorum needs {need}",
                if up == 1 { "is" } else { "are" }
            ),
            Obstacle::SplitVote { most, need } => write!(
                f,
                "the vote is split: no value can get more than {most} of the {need} votes needed"
            ),
        }
    }
}
