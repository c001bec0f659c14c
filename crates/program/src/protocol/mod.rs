//! Runs a [`Program`] as a protocol of the simulator.

use std::rc::Rc;
use std::sync::Arc;

use paxos_sim::base::{
    Amnesia, Durable, Phrase, ProcessId, Roles, Token, Value, Vocabulary, Vote, phrase, shorten,
    shorten_name,
};
use paxos_sim::protocol::single::Learner;
use paxos_sim::protocol::{
    Attempt, CannotTry, Context, HasKind, Invariant, InvariantSet, Kind, Milestone, Nodes,
    Obstacle, Parameters, Protocol, Received, Seen, Sent, StepSummary, Tally, TimerName, Timing,
    Tried, Unfinished,
};
use serde_json::json;

use crate::error::ProgramError;
use crate::harness::{Input, Outcome, Payload, Program, State, Variable};
use crate::monitor::Monitor;
use crate::property::Property;

/// The most characters of a value in a sentence.
const SHOWN: usize = 120;

/// The protocol in which every process runs a program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Programmed;

/// The [`Kind`] that stands for a handler's messages, and whether it is that handler's alone. The simulator counts the
/// messages on a link by kind.
pub fn kind_of(program: &Program, handler: usize) -> (Kind, bool) {
    let last = Kind::ALL.len() - 1;
    let is_unique = handler <= last || program.handlers.len() <= last + 2;
    (Kind::ALL[(handler - 1).min(last)], is_unique)
}

/// How a script names the `nth` message from a sender to a receiver's handler: by that, or else by its `id`.
pub fn name_message(
    program: &Program,
    (from, to, handler): (ProcessId, ProcessId, usize),
    nth: u32,
    id: u64,
) -> serde_json::Value {
    let (kind, from, to) = (
        program.handlers[handler].message(),
        program.name(from),
        program.name(to),
    );
    match kind_of(program, handler) {
        (_, true) => json!({"kind": kind, "from": from, "to": to, "nth": nth}),
        (_, false) => json!({"id": id}),
    }
}

/// A process that runs a program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    state: State,
    pub variables: Rc<[Variable]>,
    /// The variables that its handlers have changed since it started, the latest last.
    pub changed: Vec<String>,
    /// The text of the value that it has learned last.
    pub learned: Option<String>,
    /// The value that a retry proposes.
    proposal: Option<(Value, Arc<str>)>,
}

/// A message between two processes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    kind: Kind,
    pub payload: Payload,
    /// Its name, such as `Prepare`.
    pub name: Rc<str>,
    /// Its arguments as text.
    pub args: Rc<str>,
    /// The same for pictures.
    pub brief: Rc<str>,
    /// The line of the `send`.
    pub line: Option<u32>,
}

impl Message {
    /// The message as it is written, with at most so many characters of its arguments.
    pub fn label(&self, length: usize) -> String {
        format!(
            "{}({})",
            shorten(&self.name, SHOWN),
            shorten(&self.args, length)
        )
    }
}

impl HasKind for Message {
    fn kind(&self) -> Kind {
        self.kind
    }
}

/// Why a step is taken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    Proposal(Arc<str>),
    Delivery(ProcessId, Message),
    Restart,
}

/// One call of a handler, or one run of the top-level code.
#[derive(Debug, PartialEq, Eq)]
pub struct Step {
    pub cause: Cause,
    /// The handler's name and line. A restart has none.
    pub handler: Option<(String, u32)>,
    /// The name and new text of each variable that has changed.
    pub changes: Vec<(String, String)>,
    pub messages: Vec<(ProcessId, Message)>,
    pub outcome: Outcome,
    /// Why the program is rejected. The step then has no effect, and playback ends.
    pub error: Option<ProgramError>,
}

impl Step {
    fn take(program: &Program, node: &mut Node, cause: Cause) -> Rc<Self> {
        let (input, handler) = match &cause {
            Cause::Proposal(value) => (Input::Propose(value), Some(0)),
            Cause::Delivery(from, it) => {
                (Input::Deliver(*from, &it.payload), Some(it.payload.handler))
            }
            Cause::Restart => (Input::Restart, None),
        };
        let result = program.step(&node.state, input, true).and_then(|outcome| {
            let variables = match outcome.state == node.state {
                true => node.variables.clone(),
                false => program.variables(&outcome.state)?.into(),
            };
            Ok((outcome, variables))
        });
        let error = result.as_ref().err().cloned();
        let (outcome, variables) =
            result.unwrap_or_else(|_| (Outcome::unchanged(&node.state), node.variables.clone()));
        let changes = node.update(&outcome, variables);
        let messages = outcome.sends.iter().map(|sent| {
            let message = Message {
                kind: kind_of(program, sent.payload.handler).0,
                payload: sent.payload.clone(),
                name: program.handlers[sent.payload.handler]
                    .message()
                    .unwrap_or_default()
                    .into(),
                args: sent.text.as_str().into(),
                brief: sent.brief.as_str().into(),
                line: sent.line,
            };
            (sent.to, message)
        });
        let handler = handler.map(|index| &program.handlers[index]);
        Rc::new(Self {
            cause,
            handler: handler.map(|it| (it.name.clone(), it.line)),
            changes,
            messages: messages.collect(),
            outcome,
            error,
        })
    }

    /// The call, such as `receivePrepare(2)`.
    pub fn call(&self) -> String {
        let args = match &self.cause {
            Cause::Proposal(value) => serde_json::Value::from(&**value).to_string(),
            Cause::Delivery(_, message) => message.args.to_string(),
            Cause::Restart => return "the file again".into(),
        };
        let name = self.handler.as_ref().map_or("", |(name, _)| name);
        format!("{name}({})", shorten(&args, SHOWN))
    }

    /// What the step changed and learned, or why it failed.
    pub fn effects(&self) -> Vec<String> {
        let changes = self.changes.iter();
        let changes = changes.map(|(name, text)| {
            format!("{} = {}", shorten(name, SHOWN), shorten_name(text, SHOWN))
        });
        let changes = Some(Vec::from_iter(changes).join(", ")).filter(|it| !it.is_empty());
        let learns = self.outcome.learns.iter();
        let learns = learns.map(|it| format!("learns {}", shorten(&it.text, SHOWN)));
        let failure = self.outcome.failure.iter().map(|it| match it.property {
            Property::Assertion => format!("the assertion in line {} fails", it.line),
            _ => format!("line {} throws", it.line),
        });
        changes.into_iter().chain(learns).chain(failure).collect()
    }
}

impl Node {
    /// Applies a step, and returns the variables that it has changed.
    fn update(&mut self, outcome: &Outcome, variables: Rc<[Variable]>) -> Vec<(String, String)> {
        let removed = self
            .variables
            .iter()
            .filter(|old| variables.iter().all(|it| it.name != old.name));
        let removed = removed.map(|old| (old.name.clone(), "undefined".to_owned()));
        let new = variables.iter().filter(|it| !self.variables.contains(it));
        let changes = Vec::from_iter(
            new.map(|it| (it.name.clone(), it.text.clone()))
                .chain(removed),
        );
        for (name, _) in &changes {
            self.changed.retain(|known| known != name);
            self.changed.push(name.clone());
        }
        if let Some(learned) = outcome.learns.last() {
            self.learned = Some(learned.text.clone());
        }
        (self.state, self.variables) = (outcome.state.clone(), variables);
        changes
    }
}

impl Protocol for Programmed {
    type Config = Rc<Program>;
    type Node = Node;
    type Message = Message;
    type Step = Rc<Step>;
    type Observer = Monitor;

    fn config(_: Parameters) -> Self::Config {
        unreachable!("`Playback` supplies the program through `Cluster::with_config`")
    }

    fn node(program: &Self::Config, id: ProcessId, _: Roles) -> Node {
        let state = program.initial(id).clone();
        Node {
            variables: program.variables(&state).unwrap_or_default().into(),
            state,
            changed: Vec::new(),
            learned: None,
            proposal: None,
        }
    }

    fn has_loopback() -> bool {
        false
    }

    fn kind_name(program: &Self::Config, kind: Kind) -> &str {
        let handler = program.handlers.get(kind as usize + 1);
        handler.and_then(|it| it.message()).unwrap_or("message")
    }

    fn propose_text(
        program: &Self::Config,
        node: &mut Node,
        value: Value,
        text: &Arc<str>,
    ) -> Tried<Self::Step> {
        node.proposal = Some((value, text.clone()));
        Self::retry(program, node)
    }

    fn propose(program: &Self::Config, node: &mut Node, _: Value) -> Tried<Self::Step> {
        Self::retry(program, node)
    }

    fn retry(program: &Self::Config, node: &mut Node) -> Tried<Self::Step> {
        let (_, text) = node.proposal.clone().ok_or(CannotTry::NothingToTry)?;
        Ok(Step::take(program, node, Cause::Proposal(text)))
    }

    fn unfinished(node: &Node) -> Option<Unfinished> {
        node.proposal
            .as_ref()
            .map(|(value, _)| Unfinished::Command(*value))
    }

    fn on_timer(
        program: &Self::Config,
        node: &mut Node,
        _: TimerName,
        _: &mut Context<Message>,
    ) -> Tried<Self::Step> {
        Self::retry(program, node)
    }

    fn receive(
        program: &Self::Config,
        node: &mut Node,
        from: ProcessId,
        message: &Message,
        turn: usize,
    ) -> Option<Received<Self::Step>> {
        (turn == 0).then(|| Received {
            step: Step::take(program, node, Cause::Delivery(from, message.clone())),
            looks: 0,
        })
    }

    fn on_start(_: &Self::Config, _: &mut Node, _: &mut Context<Message>) {}

    fn on_step(_: &Self::Config, _: &mut Node, step: &Self::Step, context: &mut Context<Message>) {
        for (to, message) in &step.messages {
            context.send(*to, message.clone());
        }
    }

    fn crash(_: &Self::Config, node: &mut Node, _: Amnesia) -> Option<(Durable, Durable)> {
        node.learned = None;
        None
    }

    fn on_restart(program: &Self::Config, node: &mut Node) -> Option<Self::Step> {
        Some(Step::take(program, node, Cause::Restart))
    }

    fn observer(_: &Self::Config) -> Monitor {
        Monitor::default()
    }

    fn saw_step(
        monitor: &mut Monitor,
        program: &Self::Config,
        _: &dyn Nodes<Node>,
        process: ProcessId,
        step: &Self::Step,
    ) -> Seen {
        let proposal = match &step.cause {
            Cause::Proposal(value) => Some(&**value),
            _ => None,
        };
        monitor.see(program, process, proposal, &step.outcome);
        let broken = monitor
            .violations
            .iter()
            .filter_map(|it| match it.property {
                Property::Agreement => Some(Invariant::Agreement),
                Property::Validity => Some(Invariant::Validity),
                _ => None,
            });
        Seen {
            broken: InvariantSet::of(broken),
            ..Seen::default()
        }
    }

    fn invariants(_: &Self::Config) -> InvariantSet {
        InvariantSet::of([Invariant::Agreement, Invariant::Validity])
    }

    fn summary(step: &Self::Step) -> StepSummary<'_> {
        let learned = (!step.outcome.learns.is_empty()).then_some(Milestone::Learned);
        let failed = step
            .outcome
            .failure
            .as_ref()
            .map(|_| Milestone::Contradicted);
        StepSummary {
            name: match step.cause {
                Cause::Proposal(_) => "proposed",
                Cause::Delivery(..) if step.effects().is_empty() && step.messages.is_empty() => {
                    "ignored"
                }
                Cause::Delivery(..) => "handled",
                Cause::Restart => "started",
            },
            role: "program",
            milestone: failed.or(learned),
            ..StepSummary::default()
        }
    }

    fn describe(
        names: &dyn Vocabulary,
        _: &Self::Config,
        process: ProcessId,
        step: &Self::Step,
    ) -> Phrase {
        let line = step
            .handler
            .as_ref()
            .map(|(_, line)| format!(" (line {line})"));
        let effects = Some(step.effects().join("; ")).filter(|it| !it.is_empty());
        let effects = effects.unwrap_or_else(|| "no variable changes".into());
        let text = format!(
            " runs {}{}: {effects}",
            step.call(),
            line.unwrap_or_default()
        );
        phrase![names.process(process), text]
    }

    fn describe_message(_: &dyn Vocabulary, message: &Message) -> Token {
        Token::Message(None, message.label(SHOWN))
    }

    // The remaining methods concern ballots and votes, which the simulator cannot see in a program.

    fn hear(_: &mut Node, _: &Message) -> Option<Self::Step> {
        None
    }

    fn message(_: &Self::Config, _: &Self::Step) -> Option<Message> {
        None
    }

    fn recipient(_: &Self::Config, _: &Message, _: usize) -> Option<ProcessId> {
        None
    }

    fn timer(_: &Self::Step) -> Timing {
        Timing::Unchanged
    }

    fn saw_proposal(_: &mut Monitor, _: Value) {}

    fn saw_loss(_: &mut Monitor, _: &Self::Config, _: ProcessId, _: &Node) -> Seen {
        Seen::default()
    }

    fn unwatch(_: &mut Monitor) {}

    fn remembered(_: &Monitor) -> usize {
        0
    }

    fn chosen(_: &Monitor) -> Option<Vote> {
        None
    }

    fn votes_cast(_: &Monitor) -> &[Tally] {
        &[]
    }

    fn attempt(_: &Node) -> Option<Attempt<'_>> {
        None
    }

    fn learner(_: &Node) -> Option<&Learner> {
        None
    }

    fn obstacle(
        _: &Monitor,
        _: &Self::Config,
        _: &dyn Nodes<Node>,
        _: &[Sent<Message>],
    ) -> Option<Obstacle> {
        None
    }
}
