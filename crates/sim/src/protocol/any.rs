//! One of the protocols, decided when a run begins.
//!
//! What belongs to two protocols never meets in one run. Where the types cannot say so, a node takes no
//! part in what is not its own.

use crate::base::{
    Amnesia, Ballot, Durable, Phrase, ProcessId, Roles, Token, Value, Vocabulary, Vote,
};

use super::multi::{self, Multi};
use super::naive::{self, Naive};
use super::single::{self, Acceptor, Learner, Single};
use super::{
    Attempt, CannotTry, HasKind, InvariantSet, Kind, Milestone, Nodes, Obstacle, One, Parameters,
    Protocol, ProtocolName, Pulse, Received, Seen, Sent, StepSummary, Tally, Timing, Tried,
    Unfinished,
};

/// Whichever protocol the setup of a run names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Any;

/// The configuration of a run of some protocol.
#[derive(Debug, PartialEq, Eq)]
pub enum AnyConfig {
    /// Of Paxos.
    Single(single::Config),
    /// Of the naive ways.
    Naive(naive::Config),
    /// Of a log.
    Multi(multi::Config),
}

/// A process of some protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AnyNode {
    /// Of Paxos.
    Single(single::Node),
    /// Of the naive ways.
    Naive(naive::Node),
    /// Of a log.
    Multi(multi::Node),
}

/// A message of some protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AnyMessage {
    /// Of Paxos.
    Single(single::Message),
    /// Of the naive ways.
    Naive(naive::Message),
    /// Of a log.
    Multi(multi::Message),
}

/// A step of some protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AnyStep {
    /// Of Paxos.
    Single(single::Step),
    /// Of the naive ways.
    Naive(naive::Step),
    /// Of a log.
    Multi(multi::Step),
}

/// The observer of a run of some protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AnyObserver {
    /// Of Paxos.
    Single(single::Observer),
    /// Of the naive ways.
    Naive(naive::Observer),
    /// Of a log.
    Multi(multi::Observer),
}

impl AnyNode {
    /// The roles of Paxos, if it is that.
    pub fn single(&self) -> Option<&single::Node> {
        match self {
            AnyNode::Single(node) => Some(node),
            AnyNode::Naive(_) | AnyNode::Multi(_) => None,
        }
    }

    /// Its proposer of Paxos, if it is one.
    pub fn proposer(&self) -> Option<&single::Proposer> {
        self.single()?.proposer.as_ref()
    }

    /// What its acceptor has stored, whatever protocol that follows, if it is one.
    pub fn acceptor(&self) -> Option<Durable> {
        match self {
            AnyNode::Single(node) => node.acceptor.as_ref().map(Acceptor::durable),
            AnyNode::Naive(node) => node.stored(),
            AnyNode::Multi(node) => node.stored(),
        }
    }

    /// Its learner, whatever protocol that follows, if it is one.
    pub fn learner(&self) -> Option<&Learner> {
        Any::learner(self)
    }

    /// What it has learned; for a Multi-Paxos replica, in slot 1. The outer `None` means that it is neither a learner
    /// nor a replica.
    pub fn learned(&self) -> Option<Option<Vote>> {
        match self.multi() {
            Some(node) => Some(
                node.replica
                    .as_ref()?
                    .slots()
                    .first()
                    .and_then(multi::Slot::learned),
            ),
            None => self.learner().map(Learner::learned),
        }
    }

    /// How far it is with getting a value chosen, if it may try.
    pub fn attempt(&self) -> Option<Attempt<'_>> {
        Any::attempt(self)
    }

    /// The roles of the naive ways, if it is that.
    pub fn naive(&self) -> Option<&naive::Node> {
        match self {
            AnyNode::Naive(node) => Some(node),
            AnyNode::Single(_) | AnyNode::Multi(_) => None,
        }
    }

    /// The roles of Multi-Paxos, if it is that.
    pub fn multi(&self) -> Option<&multi::Node> {
        match self {
            AnyNode::Multi(node) => Some(node),
            AnyNode::Single(_) | AnyNode::Naive(_) => None,
        }
    }
}

impl AnyStep {
    /// What it is about.
    pub fn summary(&self) -> StepSummary<'_> {
        Any::summary(self)
    }

    /// What it means, if it is more than a step on the way.
    pub fn milestone(&self) -> Option<Milestone> {
        self.summary().milestone
    }

    /// The role in which a process makes it.
    pub fn role(&self) -> &'static str {
        self.summary().role
    }
}

impl AnyMessage {
    /// The message of Paxos, if it is that.
    pub fn single(&self) -> Option<&single::Message> {
        match self {
            AnyMessage::Single(message) => Some(message),
            AnyMessage::Naive(_) | AnyMessage::Multi(_) => None,
        }
    }

    /// Its kind.
    pub fn kind(&self) -> Kind {
        match self {
            AnyMessage::Single(message) => message.kind(),
            AnyMessage::Naive(message) => message.kind(),
            AnyMessage::Multi(message) => message.kind(),
        }
    }

    /// The ballot that it is about, if its protocol has ballots.
    pub fn ballot(&self) -> Option<Ballot> {
        match self {
            AnyMessage::Single(message) => Some(message.ballot()),
            AnyMessage::Naive(_) => None,
            AnyMessage::Multi(message) => message.ballot(),
        }
    }

    /// The slot that it is about, if it is about one of a log.
    pub fn slot(&self) -> Option<u32> {
        match self {
            AnyMessage::Multi(message) => message.slot(),
            AnyMessage::Single(_) | AnyMessage::Naive(_) => None,
        }
    }

    /// The value that it bears, if it bears one: a promise that of the vote that it reports.
    pub fn value(&self) -> Option<Value> {
        match self {
            AnyMessage::Single(message) => message.value(),
            AnyMessage::Naive(
                naive::Message::Suggest { value } | naive::Message::Voted { value },
            ) => Some(*value),
            AnyMessage::Multi(message) => message.value(),
        }
    }

    /// The vote that it reports, if it is a promise that reports one.
    pub fn reported(&self) -> Option<Vote> {
        match self.single()? {
            single::Message::Promise { vote, .. } => *vote,
            _ => None,
        }
    }

    /// The higher ballot that was promised, if it is a refusal.
    pub fn promised(&self) -> Option<Ballot> {
        match self {
            AnyMessage::Single(single::Message::Nack { promised, .. })
            | AnyMessage::Multi(multi::Message::Nack { promised, .. }) => Some(*promised),
            _ => None,
        }
    }
}

impl From<single::Message> for AnyMessage {
    fn from(message: single::Message) -> Self {
        AnyMessage::Single(message)
    }
}

/// The nodes of a run of some protocol, as those of the one that it is of.
struct Inner<'a, T>(&'a dyn Nodes<AnyNode>, fn(&AnyNode) -> Option<&T>);

impl<T> Nodes<T> for Inner<'_, T> {
    fn get(&self, index: usize) -> Option<One<'_, T>> {
        let One { node, joined, up } = self.0.get(index)?;
        // A node of another protocol is none: it cannot be in this run.
        let node = (self.1)(node)?;
        Some(One { node, joined, up })
    }
}

impl Protocol for Any {
    type Config = AnyConfig;
    type Node = AnyNode;
    type Message = AnyMessage;
    type Step = AnyStep;
    type Observer = AnyObserver;

    fn config(parameters: Parameters) -> AnyConfig {
        match parameters.protocol {
            ProtocolName::Paxos => AnyConfig::Single(Single::config(parameters)),
            ProtocolName::FirstVote => AnyConfig::Naive(Naive::config(parameters)),
            ProtocolName::MultiPaxos => AnyConfig::Multi(Multi::config(parameters)),
        }
    }

    fn values(config: &AnyConfig) -> &'static [&'static str] {
        match config {
            AnyConfig::Single(config) => Single::values(config),
            AnyConfig::Naive(config) => Naive::values(config),
            AnyConfig::Multi(config) => Multi::values(config),
        }
    }

    fn node(config: &AnyConfig, id: ProcessId, roles: Roles) -> AnyNode {
        match config {
            AnyConfig::Single(config) => AnyNode::Single(Single::node(config, id, roles)),
            AnyConfig::Naive(config) => AnyNode::Naive(Naive::node(config, id, roles)),
            AnyConfig::Multi(config) => AnyNode::Multi(Multi::node(config, id, roles)),
        }
    }

    fn propose(config: &AnyConfig, node: &mut AnyNode, value: Value) -> Tried<AnyStep> {
        match (config, node) {
            (AnyConfig::Single(config), AnyNode::Single(node)) => {
                Single::propose(config, node, value).map(AnyStep::Single)
            }
            (AnyConfig::Naive(config), AnyNode::Naive(node)) => {
                Naive::propose(config, node, value).map(AnyStep::Naive)
            }
            (AnyConfig::Multi(config), AnyNode::Multi(node)) => {
                Multi::propose(config, node, value).map(AnyStep::Multi)
            }
            // Cannot happen, since `node` makes them by the same configuration. An answer instead
            // of a panic.
            _ => Err(CannotTry::NotAProposer),
        }
    }

    fn retry(config: &AnyConfig, node: &mut AnyNode) -> Tried<AnyStep> {
        match (config, node) {
            (AnyConfig::Single(config), AnyNode::Single(node)) => {
                Single::retry(config, node).map(AnyStep::Single)
            }
            (AnyConfig::Naive(config), AnyNode::Naive(node)) => {
                Naive::retry(config, node).map(AnyStep::Naive)
            }
            (AnyConfig::Multi(config), AnyNode::Multi(node)) => {
                Multi::retry(config, node).map(AnyStep::Multi)
            }
            _ => Err(CannotTry::NotAProposer),
        }
    }

    fn unfinished(node: &AnyNode) -> Option<Unfinished> {
        match node {
            AnyNode::Single(node) => Single::unfinished(node),
            AnyNode::Naive(node) => Naive::unfinished(node),
            AnyNode::Multi(node) => Multi::unfinished(node),
        }
    }

    fn receive(
        config: &AnyConfig,
        node: &mut AnyNode,
        from: ProcessId,
        message: &AnyMessage,
        turn: usize,
    ) -> Option<Received<AnyStep>> {
        match (config, node, message) {
            (AnyConfig::Single(config), AnyNode::Single(node), AnyMessage::Single(message)) => {
                let Received { step, looks } = Single::receive(config, node, from, message, turn)?;
                let step = AnyStep::Single(step);
                Some(Received { step, looks })
            }
            (AnyConfig::Naive(config), AnyNode::Naive(node), AnyMessage::Naive(message)) => {
                let Received { step, looks } = Naive::receive(config, node, from, message, turn)?;
                let step = AnyStep::Naive(step);
                Some(Received { step, looks })
            }
            (AnyConfig::Multi(config), AnyNode::Multi(node), AnyMessage::Multi(message)) => {
                let Received { step, looks } = Multi::receive(config, node, from, message, turn)?;
                let step = AnyStep::Multi(step);
                Some(Received { step, looks })
            }
            _ => None,
        }
    }

    fn hear(node: &mut AnyNode, message: &AnyMessage) -> Option<AnyStep> {
        match (node, message) {
            (AnyNode::Single(node), AnyMessage::Single(message)) => {
                Single::hear(node, message).map(AnyStep::Single)
            }
            (AnyNode::Naive(node), AnyMessage::Naive(message)) => {
                Naive::hear(node, message).map(AnyStep::Naive)
            }
            (AnyNode::Multi(node), AnyMessage::Multi(message)) => {
                Multi::hear(node, message).map(AnyStep::Multi)
            }
            _ => None,
        }
    }

    fn crash(config: &AnyConfig, node: &mut AnyNode, lost: Amnesia) -> Option<(Durable, Durable)> {
        match (config, node) {
            (AnyConfig::Single(config), AnyNode::Single(node)) => Single::crash(config, node, lost),
            (AnyConfig::Naive(config), AnyNode::Naive(node)) => Naive::crash(config, node, lost),
            (AnyConfig::Multi(config), AnyNode::Multi(node)) => Multi::crash(config, node, lost),
            _ => None,
        }
    }

    fn message(config: &AnyConfig, step: &AnyStep) -> Option<AnyMessage> {
        match (config, step) {
            (AnyConfig::Single(config), AnyStep::Single(step)) => {
                Single::message(config, step).map(AnyMessage::Single)
            }
            (AnyConfig::Naive(config), AnyStep::Naive(step)) => {
                Naive::message(config, step).map(AnyMessage::Naive)
            }
            (AnyConfig::Multi(config), AnyStep::Multi(step)) => {
                Multi::message(config, step).map(AnyMessage::Multi)
            }
            _ => None,
        }
    }

    fn recipient(config: &AnyConfig, message: &AnyMessage, index: usize) -> Option<ProcessId> {
        match (config, message) {
            (AnyConfig::Single(config), AnyMessage::Single(message)) => {
                Single::recipient(config, message, index)
            }
            (AnyConfig::Naive(config), AnyMessage::Naive(message)) => {
                Naive::recipient(config, message, index)
            }
            (AnyConfig::Multi(config), AnyMessage::Multi(message)) => {
                Multi::recipient(config, message, index)
            }
            _ => None,
        }
    }

    fn timer(step: &AnyStep) -> Timing {
        match step {
            AnyStep::Single(step) => Single::timer(step),
            AnyStep::Naive(step) => Naive::timer(step),
            AnyStep::Multi(step) => Multi::timer(step),
        }
    }

    fn pulse(node: &AnyNode, step: &AnyStep) -> Option<Pulse> {
        match step {
            AnyStep::Multi(step) => Multi::pulse(node.multi()?, step),
            AnyStep::Single(_) | AnyStep::Naive(_) => None,
        }
    }

    fn observer(config: &AnyConfig) -> AnyObserver {
        match config {
            AnyConfig::Single(config) => AnyObserver::Single(Single::observer(config)),
            AnyConfig::Naive(config) => AnyObserver::Naive(Naive::observer(config)),
            AnyConfig::Multi(config) => AnyObserver::Multi(Multi::observer(config)),
        }
    }

    fn saw_proposal(observer: &mut AnyObserver, value: Value) {
        match observer {
            AnyObserver::Single(observer) => Single::saw_proposal(observer, value),
            AnyObserver::Naive(observer) => Naive::saw_proposal(observer, value),
            AnyObserver::Multi(observer) => Multi::saw_proposal(observer, value),
        }
    }

    fn saw_step(
        observer: &mut AnyObserver,
        config: &AnyConfig,
        nodes: &dyn Nodes<AnyNode>,
        process: ProcessId,
        step: &AnyStep,
    ) -> Seen {
        match (observer, config, step) {
            (AnyObserver::Single(observer), AnyConfig::Single(config), AnyStep::Single(step)) => {
                // A view of the nodes and no copy of them: this is done at every step of a run.
                let nodes = Inner(nodes, AnyNode::single);
                Single::saw_step(observer, config, &nodes, process, step)
            }
            (AnyObserver::Naive(observer), AnyConfig::Naive(config), AnyStep::Naive(step)) => {
                let nodes = Inner(nodes, AnyNode::naive);
                Naive::saw_step(observer, config, &nodes, process, step)
            }
            (AnyObserver::Multi(observer), AnyConfig::Multi(config), AnyStep::Multi(step)) => {
                let nodes = Inner(nodes, AnyNode::multi);
                Multi::saw_step(observer, config, &nodes, process, step)
            }
            _ => Seen::default(),
        }
    }

    fn saw_loss(
        observer: &mut AnyObserver,
        config: &AnyConfig,
        process: ProcessId,
        node: &AnyNode,
    ) -> Seen {
        match (observer, config, node) {
            (AnyObserver::Single(observer), AnyConfig::Single(config), AnyNode::Single(node)) => {
                Single::saw_loss(observer, config, process, node)
            }
            (AnyObserver::Naive(observer), AnyConfig::Naive(config), AnyNode::Naive(node)) => {
                Naive::saw_loss(observer, config, process, node)
            }
            (AnyObserver::Multi(observer), AnyConfig::Multi(config), AnyNode::Multi(node)) => {
                Multi::saw_loss(observer, config, process, node)
            }
            _ => Seen::default(),
        }
    }

    fn invariants(config: &AnyConfig) -> InvariantSet {
        match config {
            AnyConfig::Single(config) => Single::invariants(config),
            AnyConfig::Naive(config) => Naive::invariants(config),
            AnyConfig::Multi(config) => Multi::invariants(config),
        }
    }

    fn unwatch(observer: &mut AnyObserver) {
        match observer {
            AnyObserver::Single(observer) => Single::unwatch(observer),
            AnyObserver::Naive(observer) => Naive::unwatch(observer),
            AnyObserver::Multi(observer) => Multi::unwatch(observer),
        }
    }

    fn remembered(observer: &AnyObserver) -> usize {
        match observer {
            AnyObserver::Single(observer) => Single::remembered(observer),
            AnyObserver::Naive(observer) => Naive::remembered(observer),
            AnyObserver::Multi(observer) => Multi::remembered(observer),
        }
    }

    fn chosen(observer: &AnyObserver) -> Option<Vote> {
        match observer {
            AnyObserver::Single(observer) => Single::chosen(observer),
            AnyObserver::Naive(observer) => Naive::chosen(observer),
            AnyObserver::Multi(observer) => Multi::chosen(observer),
        }
    }

    fn chosen_in(observer: &AnyObserver, slot: u32) -> Option<Vote> {
        match observer {
            AnyObserver::Single(observer) => Single::chosen_in(observer, slot),
            AnyObserver::Naive(observer) => Naive::chosen_in(observer, slot),
            AnyObserver::Multi(observer) => Multi::chosen_in(observer, slot),
        }
    }

    fn votes_cast(observer: &AnyObserver) -> &[Tally] {
        match observer {
            AnyObserver::Single(observer) => Single::votes_cast(observer),
            AnyObserver::Naive(observer) => Naive::votes_cast(observer),
            AnyObserver::Multi(observer) => Multi::votes_cast(observer),
        }
    }

    fn attempt(node: &AnyNode) -> Option<Attempt<'_>> {
        match node {
            AnyNode::Single(node) => Single::attempt(node),
            AnyNode::Naive(node) => Naive::attempt(node),
            AnyNode::Multi(node) => Multi::attempt(node),
        }
    }

    fn learner(node: &AnyNode) -> Option<&Learner> {
        match node {
            AnyNode::Single(node) => Single::learner(node),
            AnyNode::Naive(node) => Naive::learner(node),
            AnyNode::Multi(node) => Multi::learner(node),
        }
    }

    fn summary(step: &AnyStep) -> StepSummary<'_> {
        match step {
            AnyStep::Single(step) => Single::summary(step),
            AnyStep::Naive(step) => Naive::summary(step),
            AnyStep::Multi(step) => Multi::summary(step),
        }
    }

    fn obstacle(
        observer: &AnyObserver,
        config: &AnyConfig,
        nodes: &dyn Nodes<AnyNode>,
        under_way: &[Sent<AnyMessage>],
    ) -> Option<Obstacle> {
        match (observer, config) {
            (AnyObserver::Single(observer), AnyConfig::Single(config)) => {
                let nodes = Inner(nodes, AnyNode::single);
                let sent = inner(under_way, |message| message.single().copied());
                Single::obstacle(observer, config, &nodes, &sent)
            }
            (AnyObserver::Naive(observer), AnyConfig::Naive(config)) => {
                let nodes = Inner(nodes, AnyNode::naive);
                let sent = inner(under_way, |message| match *message {
                    AnyMessage::Naive(message) => Some(message),
                    _ => None,
                });
                Naive::obstacle(observer, config, &nodes, &sent)
            }
            (AnyObserver::Multi(observer), AnyConfig::Multi(config)) => {
                let nodes = Inner(nodes, AnyNode::multi);
                // It asks for nothing that is on its way.
                Multi::obstacle(observer, config, &nodes, &[])
            }
            _ => None,
        }
    }

    fn describe(
        names: &dyn Vocabulary,
        config: &AnyConfig,
        process: ProcessId,
        step: &AnyStep,
    ) -> Phrase {
        match (config, step) {
            (AnyConfig::Single(config), AnyStep::Single(step)) => {
                Single::describe(names, config, process, step)
            }
            (AnyConfig::Naive(config), AnyStep::Naive(step)) => {
                Naive::describe(names, config, process, step)
            }
            (AnyConfig::Multi(config), AnyStep::Multi(step)) => {
                Multi::describe(names, config, process, step)
            }
            _ => Phrase::default(),
        }
    }

    fn describe_message(names: &dyn Vocabulary, message: &AnyMessage) -> Token {
        match message {
            AnyMessage::Single(message) => Single::describe_message(names, message),
            AnyMessage::Naive(message) => Naive::describe_message(names, message),
            AnyMessage::Multi(message) => Multi::describe_message(names, message),
        }
    }
}

fn inner<T>(all: &[Sent<AnyMessage>], of: impl Fn(&AnyMessage) -> Option<T>) -> Vec<Sent<T>> {
    let inner = |sent: &Sent<AnyMessage>| {
        Some(Sent {
            from: sent.from,
            to: sent.to,
            message: of(&sent.message)?,
        })
    };
    all.iter().filter_map(inner).collect()
}

impl HasKind for AnyMessage {
    fn kind(&self) -> Kind {
        AnyMessage::kind(self)
    }
}
