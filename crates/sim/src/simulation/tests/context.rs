//! Tests the handler [`Context`] with a protocol that uses the time, extra messages and its own timers.

use crate::base::{Amnesia, Durable, Phrase, ProcessId, Token, Value, Vocabulary, Vote};
use crate::protocol::naive::{Config, Message, Naive, Node, Observer, Step};
use crate::protocol::single::Learner;
use crate::protocol::*;

use super::super::{Cluster, Command, Event, Fact, Millis};
use super::sim;

/// The first-vote protocol (each acceptor votes once, without ballots), except that P proposes on a timer and also
/// sends its value straight to the learner.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Timed;

const PROPOSE: TimerName = TimerName("propose");
const NEVER: TimerName = TimerName("never");
const P: ProcessId = ProcessId(0);
const L: ProcessId = ProcessId(2);

/// Implements each listed method by calling that of [`Naive`], the first-vote protocol.
macro_rules! like_naive {
    ($($name:ident($($arg:ident: $type:ty),*) $(-> $result:ty)?;)+) => {$(
        fn $name($($arg: $type),*) $(-> $result)? { Naive::$name($($arg),*) }
    )+};
}

impl Protocol for Timed {
    type Config = Config;
    type Node = Node;
    type Message = Message;
    type Step = Step;
    type Observer = Observer;

    fn values(_: &Config) -> &'static [&'static str] {
        &["tick"]
    }

    fn on_start(_: &Config, node: &mut Node, context: &mut Context<Message>) {
        if Naive::attempt(node).is_some() {
            context.set_timer(PROPOSE, 100);
            context.set_timer(NEVER, 150);
        }
    }

    fn on_timer(
        config: &Config,
        node: &mut Node,
        name: TimerName,
        context: &mut Context<Message>,
    ) -> Tried<Step> {
        assert_eq!(name, PROPOSE);
        assert!(context.is_running(NEVER) && !context.is_running(PROPOSE));
        assert_eq!(context.now() % 100, 0);
        context.cancel_timer(NEVER);
        context.send(L, Message::Suggest { value: Value(0) });
        Naive::propose(config, node, Value(0))
    }

    like_naive! {
        config(parameters: Parameters) -> Config;
        node(config: &Config, id: ProcessId, roles: crate::base::Roles) -> Node;
        propose(config: &Config, node: &mut Node, value: Value) -> Tried<Step>;
        retry(config: &Config, node: &mut Node) -> Tried<Step>;
        unfinished(node: &Node) -> Option<Unfinished>;
        receive(config: &Config, node: &mut Node, from: ProcessId, message: &Message, turn: usize) -> Option<Received<Step>>;
        hear(node: &mut Node, message: &Message) -> Option<Step>;
        crash(config: &Config, node: &mut Node, lost: Amnesia) -> Option<(Durable, Durable)>;
        message(config: &Config, step: &Step) -> Option<Message>;
        recipient(config: &Config, message: &Message, index: usize) -> Option<ProcessId>;
        timer(step: &Step) -> Timing;
        saw_proposal(observer: &mut Observer, value: Value);
        observer(config: &Config) -> Observer;
        saw_step(observer: &mut Observer, config: &Config, nodes: &dyn Nodes<Node>, process: ProcessId, step: &Step) -> Seen;
        saw_loss(observer: &mut Observer, config: &Config, process: ProcessId, node: &Node) -> Seen;
        invariants(config: &Config) -> InvariantSet;
        unwatch(observer: &mut Observer);
        remembered(observer: &Observer) -> usize;
        chosen(observer: &Observer) -> Option<Vote>;
        votes_cast(observer: &Observer) -> &[Tally];
        attempt(node: &Node) -> Option<Attempt<'_>>;
        learner(node: &Node) -> Option<&Learner>;
        summary(step: &Step) -> StepSummary<'_>;
        obstacle(observer: &Observer, config: &Config, nodes: &dyn Nodes<Node>, sent: &[Sent<Message>]) -> Option<Obstacle>;
        describe(names: &dyn Vocabulary, config: &Config, process: ProcessId, step: &Step) -> Phrase;
        describe_message(names: &dyn Vocabulary, message: &Message) -> Token;
    }
}

/// Returns the time and the receiver of each message that P sent.
fn sent_by_p(events: &[Event<Timed>]) -> Vec<(u64, u16)> {
    let sent = events.iter().filter_map(|event| match &event.fact {
        Fact::Sent(envelope) if envelope.from == P => Some((event.at.0, envelope.to.0)),
        _ => None,
    });
    sent.collect()
}

#[test]
fn a_handler_sets_and_cancels_timers_and_sends_extra_messages() {
    let mut cluster = Cluster::<Timed>::of_protocol(&sim("PAL").setup).unwrap();
    let mut events = Vec::new();
    cluster.run_until(Millis(1_000), &mut events);
    assert_eq!(sent_by_p(&events), [(100, 2), (100, 1)]);
    assert_eq!(cluster.next_due(), None);
}

#[test]
fn a_crash_cancels_every_timer_and_a_restart_calls_on_start() {
    let mut cluster = Cluster::<Timed>::of_protocol(&sim("PAL").setup).unwrap();
    let (mut events, amnesia) = (Vec::new(), Amnesia::NONE);
    cluster.apply(
        Command::Crash {
            process: P,
            amnesia,
        },
        &mut events,
    );
    assert_eq!(cluster.next_due(), None);
    cluster.run_until(Millis(300), &mut events);
    cluster.apply(Command::Restart { process: P }, &mut events);
    cluster.run_until(Millis(1_000), &mut events);
    assert_eq!(sent_by_p(&events), [(400, 2), (400, 1)]);
}
