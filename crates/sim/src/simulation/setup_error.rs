//! Why no cluster can be made of a setup.

use std::fmt;
use std::sync::Arc;

use crate::base::QuorumError;
use crate::protocol::{ExtensionRule, LeaseTerms, NoSuchRule};

use super::Millis;

/// The most processes of one cluster.
pub const PROCESS_LIMIT: usize = 1_000;
/// The longest name of a process, in characters.
pub const NAME_LIMIT: usize = 40;
/// The largest window of a membership change, in slots.
pub const WINDOW_LIMIT: u32 = 100;

/// Why a setup cannot be run. Each names the field, as a scenario file spells it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SetupError {
    /// More than [`PROCESS_LIMIT`].
    TooManyProcesses {
        /// How many there are.
        count: usize,
    },
    /// What is no name, and, where it is newly given, not one by [`is_name`](super::is_name).
    Name {
        /// The position in the list.
        index: usize,
    },
    /// Two processes have the same name.
    DoubleName {
        /// The position of the second one.
        index: usize,
        /// The name.
        name: Arc<str>,
    },
    /// A process without a role.
    NoRole {
        /// The position in the list.
        index: usize,
    },
    /// A client of a protocol that has none: they are asked for a value, and not for a log.
    NoClients {
        /// The position in the list.
        index: usize,
    },
    /// A client with another role: it is no server.
    ClientAndServer {
        /// The position in the list.
        index: usize,
    },
    /// An acceptor that is to join later: the acceptors are the configuration of a run.
    LateAcceptor {
        /// The position in the list.
        index: usize,
    },
    /// A rule is broken that the protocol does not have.
    NoSuchRule(NoSuchRule),
    /// A quorum that the acceptors cannot fill.
    Quorum(QuorumError),
    /// A retry after no time at all would never let time pass.
    RetryTimeout,
    /// Heartbeats of leaders in a protocol that has none.
    NoLeaders,
    /// A rule of Multi-Paxos in another protocol.
    LogRule(crate::protocol::multi::Mutation),
    /// A workload without a pause, or in a protocol that has no clients.
    Workload,
    /// The settings for membership changes or leases are unusable.
    Extension(ExtensionError),
    /// Heartbeats without any time between them, or so rare that others lose patience.
    Heartbeat {
        /// The time between them.
        every: Millis,
        /// How long others wait.
        timeout: Millis,
    },
    /// The shortest delay is longer than the longest.
    DelayRange {
        /// In milliseconds.
        shortest: u32,
        /// In milliseconds.
        longest: u32,
    },
}

impl fmt::Display for SetupError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            SetupError::TooManyProcesses { count } => write!(
                f,
                "processes has {count} entries; the limit is {PROCESS_LIMIT}"
            ),
            SetupError::Name { index } => write!(
                f,
                "processes[{index}].id must have 1 to {NAME_LIMIT} characters, at least one visible, and no control, invisible or bidirectional formatting characters"
            ),
            SetupError::DoubleName { index, name } => {
                write!(
                    f,
                    "processes[{index}].id is \"{name}\", which is already in use"
                )
            }
            SetupError::NoRole { index } => write!(
                f,
                "processes[{index}].roles must name a proposer, acceptor, learner or client"
            ),
            SetupError::NoClients { index } => write!(
                f,
                "processes[{index}].roles includes client, which requires multi-paxos"
            ),
            SetupError::ClientAndServer { index } => write!(
                f,
                "processes[{index}].roles cannot combine client with another role"
            ),
            SetupError::LateAcceptor { index } => write!(
                f,
                "processes[{index}].late is true, but an acceptor can join later only in multi-paxos with a window"
            ),
            SetupError::NoSuchRule(why) => why.fmt(f),
            SetupError::Quorum(error) => error.fmt(f),
            SetupError::RetryTimeout => {
                write!(f, "retry.timeout is 0 but must be at least 1 ms")
            }
            SetupError::Workload => write!(
                f,
                "workload requires multi-paxos and a pause of at least 1 ms"
            ),
            SetupError::LogRule(rule) => write!(f, "the rule {} requires multi-paxos", rule.name()),
            SetupError::Extension(why) => why.fmt(f),
            SetupError::NoLeaders => write!(f, "heartbeat requires multi-paxos"),
            SetupError::Heartbeat { every, timeout } => write!(
                f,
                "heartbeat is {every} but must be at least 1 and less than retry.timeout ({timeout})"
            ),
            SetupError::DelayRange { shortest, longest } => write!(
                f,
                "network.delay is [{shortest}, {longest}], but the minimum must not exceed the maximum"
            ),
        }
    }
}

impl std::error::Error for SetupError {}

/// Why the settings for membership changes or leases are unusable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ExtensionError {
    /// The protocol has no log.
    Protocol,
    /// The window is 0 or above [`WINDOW_LIMIT`].
    Window(u32),
    /// Custom quorums would not fit the next configuration.
    Quorums,
    /// The clock error is as long as the lease.
    ClockError(LeaseTerms),
    /// Nothing would renew the lease.
    NoHeartbeat,
    /// Under manual delivery, no lease would expire.
    NoClocks,
    /// A rule is broken whose extension is off.
    Rule(ExtensionRule),
}

impl fmt::Display for ExtensionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Protocol => f.write_str("window and lease require multi-paxos"),
            Self::Window(window) => {
                write!(f, "window is {window} but must be from 1 to {WINDOW_LIMIT}")
            }
            Self::Quorums => {
                f.write_str("window requires majority quorums, because the acceptors can change")
            }
            Self::ClockError(LeaseTerms {
                duration,
                clock_error,
            }) => write!(
                f,
                "a clock error of {clock_error} ms would use up the whole lease of {duration} ms"
            ),
            Self::NoHeartbeat => f.write_str("lease requires heartbeat, which renews it"),
            Self::NoClocks => {
                f.write_str("leases need running clocks, which manual delivery does not have")
            }
            Self::Rule(rule) => {
                let needs = if rule.is_of_lease() {
                    "leases"
                } else {
                    "membership changes (a window)"
                };
                write!(f, "the rule {} requires {needs}", rule.name())
            }
        }
    }
}
