//! The reasons for having no answer.

use std::fmt;

use crate::base::t;

/// The most processes for which there is an answer.
pub const MAX_PROCESSES: usize = 100;
/// The most messages in flight for which there is an answer.
pub const MAX_MESSAGES: usize = 1_000;

/// Why there is no answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CannotTell {
    /// The protocol is not single-decree Paxos.
    OtherProtocol,
    /// The cluster lacks a proposer or an acceptor.
    Incomplete,
    /// A rule is broken, or replaced with a variant.
    ChangedRules,
    /// Two quorums can miss each other.
    DisjointQuorums,
    /// An acceptor has lost a promise or a vote.
    LostState,
    /// The answer depends on a proposer that overtakes its own acceptor, which this run's manual delivery cannot show.
    Loopback,
    /// The cluster exceeds [`MAX_PROCESSES`] or [`MAX_MESSAGES`].
    TooMany,
}

impl fmt::Display for CannotTell {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::OtherProtocol => t!("Cannot tell: the answer covers only single-decree Paxos."),
            Self::Incomplete => t!("Cannot tell: the cluster needs a proposer and an acceptor."),
            Self::ChangedRules => t!("Cannot tell: the answer needs the unchanged rules of Paxos."),
            Self::DisjointQuorums => t!("Cannot tell: two quorums might not overlap."),
            Self::LostState => t!("Cannot tell: an acceptor has lost a promise or a vote."),
            Self::Loopback => t!(
                "Cannot tell: the answer depends on delaying a process’s message to itself, which this run cannot do."
            ),
            Self::TooMany => {
                return f.write_str(&t!(
                    "There are too many possibilities: the limit is {processes} processes and {messages} messages in flight.",
                    processes = MAX_PROCESSES,
                    messages = MAX_MESSAGES
                ));
            }
        })
    }
}
