//! The registry of protocols, and what each of them has: rules, invariants, ballots, messages.
//!
//! Other code never compares a [`ProtocolName`] with a constant. It asks one of the questions here, or reaches the
//! protocol's implementation of a trait through [`with_protocol`](crate::with_protocol).

use std::fmt;

use super::{
    AnyMutation, ExtensionRule, Invariant, InvariantSet, Kind, Mutation, Mutations, multi,
};

/// The name of a protocol.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ProtocolName {
    /// [`single`](super::single).
    #[default]
    Paxos,
    /// [`naive`](super::naive).
    FirstVote,
    /// [`multi`](super::multi).
    MultiPaxos,
}

/// The invariants about who executes a log.
const LOG: [Invariant; 4] = [
    Invariant::PrefixConsistency,
    Invariant::ExactlyOnce,
    Invariant::AckedIsChosen,
    Invariant::RealTimeOrder,
];

impl ProtocolName {
    /// All of them.
    pub const ALL: [ProtocolName; 3] = [
        ProtocolName::Paxos,
        ProtocolName::FirstVote,
        ProtocolName::MultiPaxos,
    ];

    /// The name in scenario files.
    pub fn name(self) -> &'static str {
        match self {
            ProtocolName::Paxos => "paxos",
            ProtocolName::FirstVote => "first-vote",
            ProtocolName::MultiPaxos => "multi-paxos",
        }
    }

    /// Looks up a protocol by its name in scenario files.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|known| known.name() == name)
    }

    /// What it is, in one sentence.
    pub fn meaning(self) -> &'static str {
        match self {
            ProtocolName::Paxos => "Single-decree Paxos.",
            ProtocolName::FirstVote => "Each acceptor votes once, for the first value it receives.",
            ProtocolName::MultiPaxos => {
                "Multi-Paxos: a replicated log, with one phase 1 for all slots."
            }
        }
    }

    /// The table that its rules come from, in the order that links rely on. See [`ProtocolName::has`].
    pub fn mutations(self) -> Vec<AnyMutation> {
        match self {
            ProtocolName::Paxos | ProtocolName::FirstVote => {
                Mutation::ALL.map(AnyMutation::Single).into()
            }
            ProtocolName::MultiPaxos => multi::Mutation::ALL.map(AnyMutation::Multi).into(),
        }
    }

    /// [`ProtocolName::mutations`], followed by the rules of its [extensions](super::Extensions).
    pub fn all_rules(self) -> Vec<AnyMutation> {
        let mut rules = self.mutations();
        if self.has_log() {
            rules.extend(ExtensionRule::ALL.map(AnyMutation::Extension));
        }
        rules
    }

    /// Looks up one of its broken rules or variants by name.
    pub fn rule_named(self, name: &str) -> Option<AnyMutation> {
        let mut rules = self.all_rules().into_iter();
        rules.find(|rule| rule.name() == name && self.has(*rule))
    }

    /// Whether it has this broken rule or variant.
    pub fn has(self, mutation: AnyMutation) -> bool {
        match mutation {
            AnyMutation::Single(mutation) => self.has_rule_of(mutation),
            AnyMutation::Multi(_) | AnyMutation::Extension(_) => self == ProtocolName::MultiPaxos,
        }
    }

    /// Whether it has the rule that a mutation breaks. A vote can be lost wherever there are votes.
    pub fn has_rule_of(self, mutation: Mutation) -> bool {
        match self {
            ProtocolName::Paxos => true,
            ProtocolName::FirstVote => Mutations::of([mutation]).amnesia().vote,
            // Its rules are `multi::Mutation`s.
            ProtocolName::MultiPaxos => false,
        }
    }

    /// Whether it has all rules that are to be broken.
    ///
    /// # Errors
    /// The first that it does not have.
    pub fn check(self, mutations: Mutations) -> Result<(), NoSuchRule> {
        let foreign = |mutation: &Mutation| !self.has_rule_of(*mutation);
        match mutations.iter().find(foreign) {
            Some(mutation) => Err(NoSuchRule {
                mutation,
                protocol: self,
            }),
            None => Ok(()),
        }
    }

    /// The invariants that say something about it.
    pub fn invariants(self) -> InvariantSet {
        match self {
            ProtocolName::Paxos => InvariantSet::ALL
                .without(InvariantSet::of(LOG))
                .without(InvariantSet::of([Invariant::FreshReads])),
            // The others are about ballots and promises.
            ProtocolName::FirstVote => InvariantSet::of([
                Invariant::Agreement,
                Invariant::Validity,
                Invariant::LearnedImpliesChosen,
            ]),
            ProtocolName::MultiPaxos => {
                InvariantSet::of(LOG).union(InvariantSet::of([Invariant::Agreement]))
            }
        }
    }

    /// Whether attempts have numbers. Without them acceptors promise nothing, and nobody tries again.
    pub fn has_ballots(self) -> bool {
        match self {
            ProtocolName::Paxos | ProtocolName::MultiPaxos => true,
            ProtocolName::FirstVote => false,
        }
    }

    /// Whether it decides a replicated log instead of a single value. A log has slots, clients and a leader that can send
    /// heartbeats.
    pub fn has_log(self) -> bool {
        match self {
            ProtocolName::MultiPaxos => true,
            ProtocolName::Paxos | ProtocolName::FirstVote => false,
        }
    }

    /// The kinds of its messages.
    pub fn kinds(self) -> &'static [Kind] {
        match self {
            ProtocolName::Paxos => &[
                Kind::Prepare,
                Kind::Promise,
                Kind::Accept,
                Kind::Accepted,
                Kind::Nack,
            ],
            ProtocolName::FirstVote => &[Kind::Suggest, Kind::Voted],
            ProtocolName::MultiPaxos => &[
                Kind::Prepare,
                Kind::Promise,
                Kind::Accept,
                Kind::Accepted,
                Kind::Nack,
                Kind::Ask,
                Kind::Tell,
                Kind::Request,
                Kind::Reply,
                Kind::Heartbeat,
                Kind::Grant,
            ],
        }
    }
}

/// A rule is to be broken that the protocol does not have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NoSuchRule {
    /// What breaks it.
    pub mutation: Mutation,
    /// The protocol.
    pub protocol: ProtocolName,
}

impl fmt::Display for NoSuchRule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "rules.break names {}, but the protocol {} has no such rule",
            self.mutation.name(),
            self.protocol.name()
        )
    }
}
