//! The pictures of a run among which an author can choose.

use crate::base::{named_enum, t};
use crate::protocol::ProtocolName;

struct Row {
    name: &'static str,
}

named_enum! {
    /// A picture of a run. Links rely on the order.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum View: Row {
        /// The animated cluster, or in a still picture the timed diagram.
        Cluster = Row { name: "cluster" },
        /// A sequence diagram.
        Sequence = Row { name: "sequence" },
        /// What each acceptor did, in order.
        Lanes = Row { name: "lanes" },
        /// The votes in each slot of a replicated log.
        Log = Row { name: "log" },
    }
}

impl View {
    /// Returns whether this is a diagram in the order of events.
    pub fn is_diagram(self) -> bool {
        self != Self::Cluster
    }

    /// Returns the view of a built-in protocol's votes.
    pub fn of_votes(protocol: ProtocolName) -> Self {
        if protocol.has_log() {
            Self::Log
        } else {
            Self::Lanes
        }
    }

    /// Returns whether this view can show a run whose view of votes is `own`.
    pub fn suits(self, own: Option<Self>) -> bool {
        matches!(self, Self::Cluster | Self::Sequence) || own == Some(self)
    }

    /// Explains which runs this view is for, after [`View::suits`] has failed.
    pub fn requirement(self) -> &'static str {
        match self {
            Self::Log => {
                t!(
                    "the view log needs a replicated log; use sequence, or lanes for single-decree Paxos"
                )
            }
            _ => {
                t!(
                    "the view lanes needs single-decree Paxos; use sequence, or log for a replicated log"
                )
            }
        }
    }
}
