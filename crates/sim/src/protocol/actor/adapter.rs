//! Runs an [`Actor`] as a [`Protocol`].
//!
//! A *node* is the protocol state of one process. A *step* records what one handler did, and why. A protocol normally
//! has an *observer* that checks invariants over all processes. An actor has none, so no invariants are checked.

use std::marker::PhantomData;
use std::sync::Arc;

use crate::base::{
    Amnesia, Durable, Phrase, ProcessId, Roles, Token, Value, Vocabulary, Vote, phrase,
};
use crate::protocol::single::Learner;
use crate::protocol::{
    Attempt, CannotTry, Context, HasKind, InvariantSet, Kind, Nodes, Obstacle, Parameters,
    Protocol, Received, Seen, Sent, StepSummary, Tally, TimerName, Timing, Tried, Unfinished,
};

use super::handlers::{Actor, Step};

/// The timer that calls [`Actor::on_start`]. The call is deferred because no events are recorded while a cluster is
/// created.
const START: TimerName = TimerName("start of the actor");

/// The protocol in which every process runs the actor `A`. The node of a process is its id and its state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Actors<A>(PhantomData<A>);

/// An actor's message. Simulator commands that select a message by its kind see every such message as
/// [`Kind::Request`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ActorMessage<M>(pub M);

impl<M> HasKind for ActorMessage<M> {
    fn kind(&self) -> Kind {
        Kind::Request
    }
}

/// Runs one handler of a node's actor, and returns the effects that it requested.
fn call<A: Actor>(
    roles: &Arc<[Roles]>,
    (id, actor): &mut (ProcessId, A),
    handler: impl FnOnce(&mut A, &mut Step<A::Message>),
) -> Step<A::Message> {
    let mut step = Step::new(*id, roles.clone());
    handler(actor, &mut step);
    step
}

impl<A: Actor> Protocol for Actors<A> {
    type Config = Arc<[Roles]>;
    type Node = (ProcessId, A);
    type Message = ActorMessage<A::Message>;
    type Step = Step<A::Message>;
    type Observer = ();

    fn config(parameters: Parameters) -> Self::Config {
        parameters.roles.into()
    }

    fn node(_: &Self::Config, id: ProcessId, roles: Roles) -> Self::Node {
        (id, A::new(roles))
    }

    fn on_start(roles: &Self::Config, node: &mut Self::Node, context: &mut Context<Self::Message>) {
        // Try the handler on a copy first, and set the timer only if it does something. An empty handler then causes no
        // event.
        let mut tried = node.clone();
        let step = call(roles, &mut tried, A::on_start);
        if tried != *node || step != Step::new(node.0, roles.clone()) {
            context.set_timer(START, 0);
        }
    }

    fn propose(roles: &Self::Config, node: &mut Self::Node, value: Value) -> Tried<Self::Step> {
        Ok(call(roles, node, |actor, step| {
            actor.on_request(value, step)
        }))
    }

    fn receive(
        roles: &Self::Config,
        node: &mut Self::Node,
        from: ProcessId,
        message: &Self::Message,
        turn: usize,
    ) -> Option<Received<Self::Step>> {
        let handle = |actor: &mut A, step: &mut _| actor.on_message(from, &message.0, step);
        (turn == 0).then(|| Received {
            step: call(roles, node, handle),
            looks: 0,
        })
    }

    fn on_timer(
        roles: &Self::Config,
        node: &mut Self::Node,
        name: TimerName,
        _: &mut Context<Self::Message>,
    ) -> Tried<Self::Step> {
        Ok(call(roles, node, |actor, step| match name {
            START => actor.on_start(step),
            _ => actor.on_timer(name, step),
        }))
    }

    fn on_step(
        _: &Self::Config,
        _: &mut Self::Node,
        step: &Self::Step,
        context: &mut Context<Self::Message>,
    ) {
        for &(name, after) in &step.timers {
            match after {
                Some(after) => context.set_timer(name, after),
                None => context.cancel_timer(name),
            }
        }
        for (to, message) in &step.messages {
            context.send(*to, ActorMessage(message.clone()));
        }
    }

    fn crash(_: &Self::Config, node: &mut Self::Node, _: Amnesia) -> Option<(Durable, Durable)> {
        node.1.on_crash();
        None
    }

    fn describe(
        names: &dyn Vocabulary,
        _: &Self::Config,
        process: ProcessId,
        step: &Self::Step,
    ) -> Phrase {
        let predicate = step.sentence.as_ref().map(|(text, _)| text.clone());
        let predicate = predicate.unwrap_or_else(|| match &step.messages[..] {
            [] => "takes a step".into(),
            [(_, message)] => format!("sends {}", A::label(message, names)),
            all => format!("sends {} messages", all.len()),
        });
        phrase![names.process(process), " ", predicate]
    }

    fn describe_message(names: &dyn Vocabulary, message: &Self::Message) -> Token {
        Token::Message(None, A::label(&message.0, names))
    }

    fn summary(step: &Self::Step) -> StepSummary<'_> {
        StepSummary {
            name: step.source().map_or("step", |_| "narrated"),
            role: "actor",
            ..StepSummary::default()
        }
    }

    // The remaining methods concern ballots, votes and their invariants, which an actor does not have.

    fn retry(_: &Self::Config, _: &mut Self::Node) -> Tried<Self::Step> {
        Err(CannotTry::NothingToTry)
    }

    fn unfinished(_: &Self::Node) -> Option<Unfinished> {
        None
    }

    fn hear(_: &mut Self::Node, _: &Self::Message) -> Option<Self::Step> {
        None
    }

    fn message(_: &Self::Config, _: &Self::Step) -> Option<Self::Message> {
        None
    }

    fn recipient(_: &Self::Config, _: &Self::Message, _: usize) -> Option<ProcessId> {
        None
    }

    fn timer(_: &Self::Step) -> Timing {
        Timing::Unchanged
    }

    fn observer(_: &Self::Config) {}

    fn saw_proposal(_: &mut (), _: Value) {}

    fn saw_step(
        _: &mut (),
        _: &Self::Config,
        _: &dyn Nodes<Self::Node>,
        _: ProcessId,
        _: &Self::Step,
    ) -> Seen {
        Seen::default()
    }

    fn saw_loss(_: &mut (), _: &Self::Config, _: ProcessId, _: &Self::Node) -> Seen {
        Seen::default()
    }

    fn invariants(_: &Self::Config) -> InvariantSet {
        InvariantSet::default()
    }

    fn unwatch(_: &mut ()) {}

    fn remembered(_: &()) -> usize {
        0
    }

    fn chosen(_: &()) -> Option<Vote> {
        None
    }

    fn votes_cast(_: &()) -> &[Tally] {
        &[]
    }

    fn attempt(_: &Self::Node) -> Option<Attempt<'_>> {
        None
    }

    fn learner(_: &Self::Node) -> Option<&Learner> {
        None
    }

    fn obstacle(
        _: &(),
        _: &Self::Config,
        _: &dyn Nodes<Self::Node>,
        _: &[Sent<Self::Message>],
    ) -> Option<Obstacle> {
        None
    }
}
