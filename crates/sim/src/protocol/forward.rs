//! Implements [`Protocol`] for [`Any`] by forwarding each call to the protocol of the run.

use crate::base::{Amnesia, Durable, Phrase, ProcessId, Roles, Token, Value, Vocabulary, Vote};

use super::multi::{self, Multi};
use super::naive::{self, Naive};
use super::single::{self, Learner, Single};
use super::{
    Any, AnyConfig, AnyMessage, AnyNode, AnyObserver, AnyStep, Attempt, CannotTry, Context,
    InvariantSet, Membership, Nodes, Notice, Obstacle, One, Parameters, Protocol, Pulse, Received,
    Seen, Sent, StepSummary, Tally, TimerName, Timing, Tried, Unfinished,
};

/// Unwraps the named `Any*` values and evaluates the body with `P` as their protocol. Values of different protocols
/// never meet in one run; the `else` branch covers that case without a panic.
macro_rules! forward {
    ($($name:ident: $any:ident),+ => $body:expr $(, else $mismatch:expr)?) => {
        match ($($name,)+) {
            ($($any::Single($name),)+) => { type P = Single; $body }
            ($($any::Naive($name),)+) => { type P = Naive; $body }
            ($($any::Multi($name),)+) => { type P = Multi; $body }
            $(_ => $mismatch,)?
        }
    };
}

macro_rules! wrap {
    ($($any:ident: $inner:ident),+) => {$(
        impl From<single::$inner> for $any {
            fn from(inner: single::$inner) -> Self { $any::Single(inner) }
        }
        impl From<naive::$inner> for $any {
            fn from(inner: naive::$inner) -> Self { $any::Naive(inner) }
        }
        impl From<multi::$inner> for $any {
            fn from(inner: multi::$inner) -> Self { $any::Multi(inner) }
        }
    )+};
}

wrap!(AnyConfig: Config, AnyNode: Node, AnyMessage: Message, AnyStep: Step, AnyObserver: Observer);

/// Presents a run's [`AnyNode`]s as the nodes of one specific protocol.
struct ProtocolNodes<'a, T>(&'a dyn Nodes<AnyNode>, fn(&AnyNode) -> Option<&T>);

impl<T> Nodes<T> for ProtocolNodes<'_, T> {
    fn get(&self, index: usize) -> Option<One<'_, T>> {
        let One { node, joined, up } = self.0.get(index)?;
        // This always succeeds, because all nodes of a run belong to the same protocol.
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

    fn heap_bytes(node: &AnyNode) -> usize {
        node.multi().map_or(0, multi::Node::bytes)
    }

    fn takes_commands(config: &AnyConfig) -> bool {
        matches!(config, AnyConfig::Multi(_))
    }

    fn config(parameters: Parameters) -> AnyConfig {
        crate::with_protocol!(parameters.protocol, P => P::config(parameters).into())
    }

    fn values(config: &AnyConfig) -> &'static [&'static str] {
        forward!(config: AnyConfig => P::values(config))
    }

    fn node(config: &AnyConfig, id: ProcessId, roles: Roles) -> AnyNode {
        forward!(config: AnyConfig => P::node(config, id, roles).into())
    }

    fn propose(config: &AnyConfig, node: &mut AnyNode, value: Value) -> Tried<AnyStep> {
        forward!(config: AnyConfig, node: AnyNode => P::propose(config, node, value).map(Into::into),
            else Err(CannotTry::NotAProposer))
    }

    fn retry(config: &AnyConfig, node: &mut AnyNode) -> Tried<AnyStep> {
        forward!(config: AnyConfig, node: AnyNode => P::retry(config, node).map(Into::into),
            else Err(CannotTry::NotAProposer))
    }

    fn unfinished(node: &AnyNode) -> Option<Unfinished> {
        forward!(node: AnyNode => P::unfinished(node))
    }

    fn receive(
        config: &AnyConfig,
        node: &mut AnyNode,
        from: ProcessId,
        message: &AnyMessage,
        turn: usize,
    ) -> Option<Received<AnyStep>> {
        forward!(config: AnyConfig, node: AnyNode, message: AnyMessage => {
            let Received { step, looks } = P::receive(config, node, from, message, turn)?;
            Some(Received { step: step.into(), looks })
        }, else None)
    }

    fn hear(node: &mut AnyNode, message: &AnyMessage) -> Option<AnyStep> {
        forward!(node: AnyNode, message: AnyMessage => P::hear(node, message).map(Into::into), else None)
    }

    fn crash(config: &AnyConfig, node: &mut AnyNode, lost: Amnesia) -> Option<(Durable, Durable)> {
        forward!(config: AnyConfig, node: AnyNode => P::crash(config, node, lost), else None)
    }

    fn message(config: &AnyConfig, step: &AnyStep) -> Option<AnyMessage> {
        forward!(config: AnyConfig, step: AnyStep => P::message(config, step).map(Into::into), else None)
    }

    #[inline]
    fn recipient(config: &AnyConfig, message: &AnyMessage, index: usize) -> Option<ProcessId> {
        forward!(config: AnyConfig, message: AnyMessage => P::recipient(config, message, index), else None)
    }

    fn sends_to(config: &AnyConfig, sender: &AnyNode, message: &AnyMessage, to: ProcessId) -> bool {
        forward!(config: AnyConfig, sender: AnyNode, message: AnyMessage => P::sends_to(config, sender, message, to), else false)
    }

    fn notify(config: &AnyConfig, node: &mut AnyNode, notice: &Notice) {
        forward!(config: AnyConfig, node: AnyNode => P::notify(config, node, notice), else ());
    }

    fn saw_notice(observer: &mut AnyObserver, notice: &Notice) {
        forward!(observer: AnyObserver => P::saw_notice(observer, notice));
    }

    fn membership(observer: &AnyObserver) -> Option<&Membership> {
        forward!(observer: AnyObserver => P::membership(observer))
    }

    fn is_local_read(config: &AnyConfig, text: &str) -> bool {
        forward!(config: AnyConfig => P::is_local_read(config, text))
    }

    fn is_changing_membership(node: &AnyNode) -> bool {
        forward!(node: AnyNode => P::is_changing_membership(node))
    }

    fn observer_at(config: &AnyConfig, node: &AnyNode) -> AnyObserver {
        forward!(config: AnyConfig, node: AnyNode => P::observer_at(config, node).into(), else Self::observer(config))
    }

    fn timer(step: &AnyStep) -> Timing {
        forward!(step: AnyStep => P::timer(step))
    }

    fn pulse(node: &AnyNode, step: &AnyStep) -> Option<Pulse> {
        forward!(node: AnyNode, step: AnyStep => P::pulse(node, step), else None)
    }

    fn on_start(config: &AnyConfig, node: &mut AnyNode, context: &mut Context<AnyMessage>) {
        forward!(config: AnyConfig, node: AnyNode => context.within(|inner| P::on_start(config, node, inner)), else ());
    }

    fn on_step(
        config: &AnyConfig,
        node: &mut AnyNode,
        step: &AnyStep,
        context: &mut Context<AnyMessage>,
    ) {
        forward!(config: AnyConfig, node: AnyNode, step: AnyStep =>
            context.within(|inner| P::on_step(config, node, step, inner)), else ());
    }

    fn on_timer(
        config: &AnyConfig,
        node: &mut AnyNode,
        name: TimerName,
        context: &mut Context<AnyMessage>,
    ) -> Tried<AnyStep> {
        forward!(config: AnyConfig, node: AnyNode =>
            context.within(|inner| P::on_timer(config, node, name, inner)).map(Into::into),
            else Err(CannotTry::NotAProposer))
    }

    fn observer(config: &AnyConfig) -> AnyObserver {
        forward!(config: AnyConfig => P::observer(config).into())
    }

    fn saw_proposal(observer: &mut AnyObserver, value: Value) {
        forward!(observer: AnyObserver => P::saw_proposal(observer, value));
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
                // The nodes are wrapped rather than copied, because this runs at every step.
                let nodes = ProtocolNodes(nodes, AnyNode::single);
                Single::saw_step(observer, config, &nodes, process, step)
            }
            (AnyObserver::Naive(observer), AnyConfig::Naive(config), AnyStep::Naive(step)) => {
                let nodes = ProtocolNodes(nodes, AnyNode::naive);
                Naive::saw_step(observer, config, &nodes, process, step)
            }
            (AnyObserver::Multi(observer), AnyConfig::Multi(config), AnyStep::Multi(step)) => {
                let nodes = ProtocolNodes(nodes, AnyNode::multi);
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
        forward!(observer: AnyObserver, config: AnyConfig, node: AnyNode => P::saw_loss(observer, config, process, node),
            else Seen::default())
    }

    fn known_slots(observer: &AnyObserver) -> &[(u32, Vote)] {
        match observer {
            AnyObserver::Multi(observer) => Multi::known_slots(observer),
            AnyObserver::Single(_) | AnyObserver::Naive(_) => &[],
        }
    }

    fn invariants(config: &AnyConfig) -> InvariantSet {
        forward!(config: AnyConfig => P::invariants(config))
    }

    fn unwatch(observer: &mut AnyObserver) {
        forward!(observer: AnyObserver => P::unwatch(observer));
    }

    fn remembered(observer: &AnyObserver) -> usize {
        forward!(observer: AnyObserver => P::remembered(observer))
    }

    fn chosen(observer: &AnyObserver) -> Option<Vote> {
        forward!(observer: AnyObserver => P::chosen(observer))
    }

    fn chosen_in(observer: &AnyObserver, slot: u32) -> Option<Vote> {
        forward!(observer: AnyObserver => P::chosen_in(observer, slot))
    }

    fn votes_cast(observer: &AnyObserver) -> &[Tally] {
        forward!(observer: AnyObserver => P::votes_cast(observer))
    }

    fn attempt(node: &AnyNode) -> Option<Attempt<'_>> {
        forward!(node: AnyNode => P::attempt(node))
    }

    fn learner(node: &AnyNode) -> Option<&Learner> {
        forward!(node: AnyNode => P::learner(node))
    }

    fn summary(step: &AnyStep) -> StepSummary<'_> {
        forward!(step: AnyStep => P::summary(step))
    }

    fn obstacle(
        observer: &AnyObserver,
        config: &AnyConfig,
        nodes: &dyn Nodes<AnyNode>,
        under_way: &[Sent<AnyMessage>],
    ) -> Option<Obstacle> {
        match (observer, config) {
            (AnyObserver::Single(observer), AnyConfig::Single(config)) => {
                let nodes = ProtocolNodes(nodes, AnyNode::single);
                let sent = inner(under_way, |message| message.single().copied());
                Single::obstacle(observer, config, &nodes, &sent)
            }
            (AnyObserver::Naive(observer), AnyConfig::Naive(config)) => {
                let nodes = ProtocolNodes(nodes, AnyNode::naive);
                let sent = inner(under_way, |message| match *message {
                    AnyMessage::Naive(message) => Some(message),
                    _ => None,
                });
                Naive::obstacle(observer, config, &nodes, &sent)
            }
            (AnyObserver::Multi(observer), AnyConfig::Multi(config)) => {
                let nodes = ProtocolNodes(nodes, AnyNode::multi);
                // Multi-Paxos does not look at the messages in flight, so pass none.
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
        forward!(config: AnyConfig, step: AnyStep => P::describe(names, config, process, step), else Phrase::default())
    }

    fn describe_message(names: &dyn Vocabulary, message: &AnyMessage) -> Token {
        forward!(message: AnyMessage => P::describe_message(names, message))
    }
}

/// Converts messages in flight to those of one specific protocol.
fn inner<T>(all: &[Sent<AnyMessage>], extract: impl Fn(&AnyMessage) -> Option<T>) -> Vec<Sent<T>> {
    let inner = |sent: &Sent<AnyMessage>| {
        Some(Sent {
            from: sent.from,
            to: sent.to,
            message: extract(&sent.message)?,
        })
    };
    all.iter().filter_map(inner).collect()
}
