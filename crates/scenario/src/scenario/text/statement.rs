//! What a line of a text script can say.

use crate::base::Roles;
use crate::protocol::{AnyMutation, Invariant, Kind, ProtocolName};

use super::label::Label;

/// The roles of a single-decree server. It is not a learner, so that a vote goes only to its proposer, as in most
/// textbooks.
pub const SERVER: Roles = Roles {
    proposer: true,
    ..Roles::ACCEPTOR
};

/// Returns the keywords that declare processes, with their roles. A server with a log learns every slot.
pub(super) fn declarations(protocol: ProtocolName) -> [(&'static str, Roles); 4] {
    let learner = protocol.has_log();
    [
        ("servers", Roles { learner, ..SERVER }),
        ("proposers", Roles::PROPOSER),
        ("acceptors", Roles::ACCEPTOR),
        ("learners", Roles::LEARNER),
    ]
}

pub(super) enum Statement {
    Title(String),
    Note(String),
    Setting(Setting),
    Action(Action),
    Expect(Expectation),
    /// A valid line that does not affect the run.
    Nothing,
}

impl Statement {
    /// Returns the value that the statement proposes.
    pub fn proposal(&self) -> Option<&str> {
        match self {
            Self::Action(Action::Start { value, .. }) => value.as_deref(),
            _ => None,
        }
    }

    /// Returns the processes that the statement refers to.
    pub fn names(&self) -> Vec<&String> {
        match self {
            Self::Action(Action::Deliver(arrow)) => arrow
                .senders
                .iter()
                .chain(&arrow.receivers)
                .flatten()
                .collect(),
            Self::Action(Action::Partition(sides)) => sides.iter().flatten().collect(),
            Self::Action(Action::Crash(names) | Action::Restart(names))
            | Self::Expect(Expectation::Acceptors(names, _)) => names.iter().collect(),
            _ => Vec::new(),
        }
    }
}

pub(super) enum Setting {
    Protocol(ProtocolName),
    Processes { roles: Roles, names: Vec<String> },
    Quorums([u16; 2]),
    Break(Vec<AnyMutation>),
}

pub(super) enum Action {
    /// Proposes a value, or retries without one.
    Start {
        proposer: String,
        value: Option<String>,
        label: Option<Label>,
    },
    Deliver(Arrow),
    Crash(Vec<String>),
    Restart(Vec<String>),
    /// Partitions the network. A single side is cut off from all other processes.
    Partition(Vec<Vec<String>>),
    Heal,
}

/// The messages that a line delivers. A list of `None` stands for `all`.
pub(super) struct Arrow {
    pub senders: Option<Vec<String>>,
    pub kind: Kind,
    pub label: Option<Label>,
    pub slot: Option<u32>,
    pub receivers: Option<Vec<String>>,
    pub fault: Option<Fault>,
    pub has_replies: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fault {
    Lost,
    /// A waiting message arrives twice, and any other arrives once more.
    Twice,
}

/// A value in an expectation.
pub(super) struct ExpectedValue {
    pub text: String,
    /// The other values that it may mean, because punctuation at the end of a value is not always a part of it.
    pub alternatives: Vec<String>,
}

impl ExpectedValue {
    pub fn matches(&self, text: &str) -> bool {
        self.text == text || self.alternatives.iter().any(|other| other == text)
    }
}

/// A claim about the run so far. A value or ballot of `None` stands for `nothing`.
pub(super) enum Expectation {
    Chosen {
        slot: Option<u32>,
        value: Option<ExpectedValue>,
    },
    /// A comma such as `、` without a space can be a part of a command or separate two, so either reading may hold.
    Log {
        whole: Vec<Option<ExpectedValue>>,
        split: Vec<Option<ExpectedValue>>,
    },
    Violation(Option<Invariant>),
    /// A claim about each of these acceptors.
    Acceptors(Vec<String>, Claim),
}

pub(super) enum Claim {
    Promised(Option<Label>),
    Voted {
        slot: Option<u32>,
        value: Option<ExpectedValue>,
        label: Option<Label>,
    },
    Rejected(Option<Label>),
}
