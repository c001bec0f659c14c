//! The reasons why a model cannot be checked, and their messages.
//!
//! A *scenario* is a file that describes a simulated cluster, from which a model can be derived. A *broken rule* is a
//! deliberate bug that can be switched on, to show why the rule is needed.

use std::fmt;

use crate::protocol::{NoSuchRule, ProtocolName};

/// The largest number of acceptors in a single-decree model.
pub const ACCEPTOR_LIMIT: u32 = 32;

/// The reason why a model cannot be checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ModelError {
    /// A number is out of range.
    OutOfRange {
        /// The name of the field, which is also its command-line option.
        field: &'static str,
        /// The value that was given.
        value: u64,
        /// The maximum. The minimum is 1.
        most: u32,
    },
    /// A state needs more bits than the widest integer that the search packs states into.
    TooWide {
        /// The number of bits that a state needs.
        bits: u32,
    },
    /// An option was given together with a scenario, which sets that field itself.
    Given {
        /// The option.
        field: &'static str,
    },
    /// A scenario has more acceptors than can be checked, or none.
    Acceptors {
        /// The scenario's number of acceptors.
        acceptors: u32,
    },
    /// An option concerns ballots, but the protocol has none.
    NoBallots {
        /// The option.
        field: &'static str,
        /// The protocol.
        protocol: ProtocolName,
    },
    /// A broken rule does not belong to the protocol.
    NoSuchRule(NoSuchRule),
    /// The option `forgets`, which limits how often acceptors lose their storage, was given although no storage rule is
    /// broken.
    NobodyForgets,
    /// The model cannot represent the quorums or another setting. The lease and reconfiguration models report their
    /// invalid settings this way too.
    Quorums {
        /// The command-line option, or the field of the scenario file.
        field: &'static str,
        /// The reason, as part of the error message.
        why: String,
    },
    /// The `--reach` condition is invalid.
    Reach {
        /// The reason, which names the invalid term.
        why: String,
    },
    /// `--fair` names something that is not an acceptor, a proposer or a ballot.
    Fair {
        /// The unknown name.
        name: String,
    },
    /// The liveness property `decides` is checked in terminal states, which have no further step. It cannot be checked
    /// here, because a broken rule lets a run loop forever without reaching such a state.
    NeverRests {
        /// The name of that rule.
        mutation: &'static str,
    },
    /// The protocol has no rule, variant or property of this name.
    Unknown {
        /// The option.
        field: &'static str,
        /// The name that was given.
        name: String,
        /// The names that the protocol has.
        known: Vec<&'static str>,
        /// Another protocol that has this name.
        elsewhere: Option<ProtocolName>,
    },
    /// The option is for another protocol.
    Inapplicable {
        /// The option.
        field: &'static str,
        /// The protocol that is checked.
        protocol: ProtocolName,
    },
    /// The scenario uses a different protocol from the one that was named.
    OtherProtocol {
        /// The protocol that was named.
        named: ProtocolName,
        /// The scenario's protocol.
        own: ProtocolName,
    },
    /// The scenario uses Multi-Paxos, but the model is single-decree.
    OfALog,
    /// `forgets` names a process that is not an acceptor.
    NoSuchAcceptor {
        /// The unknown name.
        name: String,
    },
}

impl ModelError {
    /// Returns an error unless `value` is from 1 to `most`.
    pub(super) fn unless_within(field: &'static str, value: u32, most: u32) -> Result<(), Self> {
        match (1..=most).contains(&value) {
            true => Ok(()),
            false => Err(Self::OutOfRange {
                field,
                value: value.into(),
                most,
            }),
        }
    }

    /// Returns whether the error message begins with the name of the offending command-line option.
    pub fn names_an_option(&self) -> bool {
        match self {
            // `quorum` and `processes` are fields of the scenario file, not options.
            ModelError::Quorums { field, .. } => !matches!(*field, "quorum" | "processes"),
            ModelError::OutOfRange { .. }
            | ModelError::Given { .. }
            | ModelError::NoBallots { .. }
            | ModelError::NobodyForgets
            | ModelError::Unknown { .. }
            | ModelError::Inapplicable { .. }
            | ModelError::OtherProtocol { .. }
            | ModelError::Reach { .. }
            | ModelError::Fair { .. }
            | ModelError::NoSuchAcceptor { .. } => true,
            ModelError::TooWide { .. }
            | ModelError::Acceptors { .. }
            | ModelError::NeverRests { .. }
            | ModelError::OfALog
            | ModelError::NoSuchRule(_) => false,
        }
    }
}

impl fmt::Display for ModelError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ModelError::OutOfRange { field, value, most } => {
                write!(f, "{field} is {value}, but must be from 1 to {most}")
            }
            ModelError::TooWide { bits } => write!(
                f,
                "a state of this model needs {bits} bits, which is too many: use fewer ballots, values, slots or acceptors"
            ),
            ModelError::Given { field } => {
                write!(
                    f,
                    "{field} cannot be combined with a scenario, which sets its own"
                )
            }
            ModelError::Acceptors { acceptors } => write!(
                f,
                "processes: {acceptors} acceptors, but the model checker supports 1 to {ACCEPTOR_LIMIT}"
            ),
            ModelError::NoBallots { field, protocol } => write!(
                f,
                "{field} does not apply: the protocol {} has no ballots",
                protocol.name()
            ),
            ModelError::Unknown { field, name, elsewhere: Some(protocol), .. } => {
                write!(f, "{field} is {name:?}, which belongs to another protocol: set protocol to {}", protocol.name())
            }
            ModelError::Unknown { field, name, known, .. } => {
                write!(f, "{field} is {name:?}, but must be one of {}", known.join(", "))
            }
            ModelError::Inapplicable { field, protocol } => {
                write!(f, "{field} does not apply to the protocol {}", protocol.name())
            }
            ModelError::OtherProtocol { named, own } => {
                write!(f, "protocol is {}, but the scenario uses {}", named.name(), own.name())
            }
            ModelError::NoSuchRule(why) => why.fmt(f),
            ModelError::NobodyForgets => f.write_str(
                "forgets requires a broken storage rule: break amnesia, amnesia-promise or amnesia-vote",
            ),
            ModelError::Quorums { field, why } => write!(f, "{field}: {why}"),
            ModelError::Reach { why } => write!(f, "reach: {why}"),
            ModelError::Fair { name } => write!(
                f,
                "fair names {name:?}, which is not an acceptor, a proposer or a ballot; write a ballot as 2 or 1.Q, \
                 or as 2:starts if its proposer may stop after phase 1"
            ),
            ModelError::NeverRests { mutation } => write!(
                f,
                "decides is checked in terminal states, but with {} a run can loop forever",
                mutation
            ),
            ModelError::OfALog => f.write_str(
                "this is a Multi-Paxos scenario, but the model is single-decree; use `paxos check --protocol \
                 multi-paxos`",
            ),
            ModelError::NoSuchAcceptor { name } => {
                write!(f, "forgets names {name:?}, which is not an acceptor")
            }
        }
    }
}

impl std::error::Error for ModelError {}
