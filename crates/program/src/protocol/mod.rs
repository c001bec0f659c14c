//! Runs a [`Program`] as a protocol of the simulator.
//!
//! In manual delivery, where the user or a script picks each step, the program's clock stands still, with two
//! exceptions: firing a timer advances the clock to its due time, and a repeated proposal advances it by a retry
//! interval. A timer can therefore be late, but never early.

mod message;
mod node;
mod rows;
mod step;

use std::rc::Rc;
use std::sync::Arc;

use paxos_scenario::history::Run;
use paxos_scenario::scenario::Scenario;
use paxos_sim::base::{
    Amnesia, Durable, Phrase, ProcessId, Roles, Token, Value, Vocabulary, Vote, phrase,
};
use paxos_sim::protocol::multi::{Client, ClientStep, Request};
use paxos_sim::protocol::single::Learner;
use paxos_sim::protocol::{
    Attempt, CannotTry, Context, Invariant, InvariantSet, Kind, Milestone, Nodes, Obstacle,
    Parameters, Protocol, Received, Seen, Sent, StepSummary, Tally, TimerName, Timing, Tried,
    Unfinished,
};
use paxos_sim::simulation::Cluster;

use crate::error::ProgramError;
use crate::history::Entry;
use crate::live::{Call, command_id};
use crate::monitor::Monitor;
use crate::program::Program;
use crate::property::Property;
use crate::reply::Effects;
use crate::words::MAX_SHOWN;
pub use message::{Exchange, Message, kind_of, name_message};
pub use node::{Config, Node, entry_args};
pub use rows::find_rows;
pub use step::{Cause, Step, describe_ticks, step_of};

/// The one simulator timer of each process. It is set to the earliest of the program's timers.
const EARLIEST: TimerName = TimerName("program");

/// The protocol in which every process except the clients runs a user's program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Programmed;

/// Runs the top-level code of a process, and returns its history entry and effects. Returns `None` for a client.
pub fn first_start(
    program: &Program,
    id: ProcessId,
    seed: u64,
) -> Result<Option<(Entry, Rc<Effects>)>, ProgramError> {
    if program.roles(id).client {
        return Ok(None);
    }
    let (entry, effects) = program.advance(id, None, 0, Call::first_start(seed))?;
    match effects.failure.clone() {
        None => Ok(Some((entry, effects))),
        failure => Err(program.start_error(id, failure)),
    }
}

/// Returns the property for which a run was made as a counterexample, if it was. Edited code may no longer violate it.
pub fn violated_by(run: &Run<Programmed>) -> Option<Property> {
    run.cluster().config().violates
}

/// Starts a run whose processes run a program. `violates` makes it a counterexample to that property.
pub fn start_run(
    program: &Rc<Program>,
    scenario: Scenario,
    violates: Option<Property>,
) -> Result<Run<Programmed>, ProgramError> {
    let setup = &scenario.setup;
    let starts = program.ids().map(|id| first_start(program, id, setup.seed));
    let config = Config {
        program: program.clone(),
        seed: setup.seed,
        starts: starts.collect::<Result<_, _>>()?,
        violates,
        counterexample: violates
            .filter(|_| setup.network.hand)
            .map(|it| (it, scenario.script.len())),
    };
    let cluster = Cluster::with_config(setup, |_| config)
        .map_err(|why| ProgramError::new(&program.file, None, why))?;
    Ok(Run::with_cluster(Arc::new(scenario), cluster))
}

fn set_timer(node: &Node, context: &mut Context<Message>) {
    match node.due {
        Some(due) => context.set_timer(EARLIEST, due.saturating_sub(context.now())),
        None => context.cancel_timer(EARLIEST),
    }
}

impl Protocol for Programmed {
    type Config = Config;
    type Node = Node;
    type Message = Message;
    type Step = Rc<Step>;
    type Observer = Monitor;

    fn config(_: Parameters) -> Config {
        unreachable!("`start_run` supplies the program through `Cluster::with_config`")
    }

    fn node(config: &Config, id: ProcessId, _: Roles) -> Node {
        Node::new(config, id)
    }

    fn config_again(config: &Config, _: Parameters) -> Config {
        config.clone()
    }

    fn is_waiting(config: &Config) -> Option<bool> {
        Some(config.program.outbox.as_ref()?.is_waiting())
    }

    fn step_key(step: &Rc<Step>) -> Option<(String, Option<ProcessId>, String)> {
        let sender = match step.cause {
            Cause::Delivery(from, _) => Some(from),
            _ => None,
        };
        Some((step.handler.as_ref()?.0.clone(), sender, step.key()))
    }

    fn takes_commands(config: &Config) -> bool {
        config.program.traits.takes_requests
    }

    fn has_storage(config: &Config) -> bool {
        config.program.traits.uses_disk
    }

    fn has_loopback() -> bool {
        false
    }

    fn kind_name(config: &Config, kind: Kind) -> &str {
        // Handler 0 is `propose` or `request`, so the kinds of message start at handler 1.
        let handler = config.program.handlers.get(kind as usize + 1);
        handler.and_then(|it| it.message()).unwrap_or("message")
    }

    fn set_time(node: &mut Node, monitor: &Monitor, now: Option<u64>) {
        // `now` is `None` in manual delivery, where the clock goes on from the latest step of any process.
        (node.clock, node.moves_clock) = (now.unwrap_or(monitor.clock), now.is_none());
        node.values = monitor.values.clone();
    }

    fn has_timer(node: &Node) -> bool {
        node.due.is_some()
    }

    fn propose_text(
        config: &Config,
        node: &mut Node,
        value: Value,
        text: &Arc<str>,
    ) -> Tried<Rc<Step>> {
        // A client sends the command to a server. Any other process calls the program itself.
        let Some((_, texts)) = &mut node.client else {
            return Ok(node.propose(config, value, text.clone()));
        };
        texts.insert(value, text.clone());
        let step = node.as_client(config, None, |client, servers| client.want(value, servers));
        step.ok_or(CannotTry::NoServer)
    }

    fn propose(config: &Config, node: &mut Node, _: Value) -> Tried<Rc<Step>> {
        Self::retry(config, node)
    }

    fn retry(config: &Config, node: &mut Node) -> Tried<Rc<Step>> {
        let step = match node.proposal.clone() {
            Some((value, text, _)) => Some(node.propose(config, value, text)),
            None => node.as_client(config, None, Client::retry),
        };
        step.ok_or(CannotTry::NothingToTry)
    }

    fn unfinished(node: &Node) -> Option<Unfinished> {
        let wanted = node
            .client
            .as_ref()
            .and_then(|(client, _)| client.wanted().next());
        wanted
            .or(node.proposal.as_ref().map(|it| it.0))
            .map(Unfinished::Command)
    }

    fn on_timer(
        config: &Config,
        node: &mut Node,
        name: TimerName,
        _: &mut Context<Message>,
    ) -> Tried<Rc<Step>> {
        // In manual delivery, any timeout fires the program's earliest timer. A timeout that has no timer to fire
        // retries the proposal or command instead.
        let Some(due) = node.due.filter(|_| name == EARLIEST || node.moves_clock) else {
            return Self::retry(config, node);
        };
        node.clock = node.clock.max(due);
        Ok(node.take_step(config, Cause::Timer))
    }

    fn receive(
        config: &Config,
        node: &mut Node,
        from: ProcessId,
        message: &Message,
        turn: usize,
    ) -> Option<Received<Rc<Step>>> {
        // The simulator calls this with `turn` = 0, 1, … until it returns `None`. Turn 0 handles the message, and in a
        // later turn a client sends its next command.
        let step = match (&message.exchange, turn) {
            (&Some(Exchange::Reply(reply)), 0) => {
                node.as_client(config, Some(reply), |client, servers| {
                    // Subtracting 1 undoes `command_id`. A program does not report how many commands it has executed,
                    // hence the 0.
                    Some(client.on_reply(from, Value(reply.id as u32 - 1), 0, servers))
                })
            }
            (_, 0) => Some(node.take_step(config, Cause::Delivery(from, message.clone()))),
            _ => node.as_client(config, None, Client::next),
        };
        step.map(|step| Received { step, looks: 0 })
    }

    fn on_start(_: &Config, node: &mut Node, context: &mut Context<Message>) {
        set_timer(node, context);
    }

    fn on_step(_: &Config, node: &mut Node, step: &Rc<Step>, context: &mut Context<Message>) {
        for (to, message) in &step.messages {
            context.send(*to, message.clone());
        }
        match step.cause {
            Cause::Client(ClientStep::Asked { .. }, ..) => context.retry(Timing::Begins),
            Cause::Client(ClientStep::Told { .. }, ..) => context.retry(Timing::Ends),
            _ => set_timer(node, context),
        }
    }

    fn replies(config: &Config, monitor: &Monitor, step: &Rc<Step>) -> Vec<(ProcessId, Message)> {
        let replies = step.outcome.replies.iter().filter_map(|reply| {
            let client = monitor.commands.get(&reply.id)?.client?;
            Some((
                client,
                Message::of_exchange(&config.program, Exchange::Reply(*reply)),
            ))
        });
        replies.collect()
    }

    fn crash(_: &Config, node: &mut Node, _: Amnesia) -> Option<(Durable, Durable)> {
        (node.learned, node.contradicted, node.due) = (None, None, None);
        if let Some((client, texts)) = &mut node.client {
            client.forget();
            texts.clear();
        }
        None
    }

    fn on_restart(config: &Config, node: &mut Node) -> Option<Rc<Step>> {
        node.client
            .is_none()
            .then(|| node.take_step(config, Cause::Restart))
    }

    fn observer(_: &Config) -> Monitor {
        Monitor::default()
    }

    fn saw_step(
        monitor: &mut Monitor,
        config: &Config,
        _: &dyn Nodes<Node>,
        process: ProcessId,
        step: &Rc<Step>,
    ) -> Seen {
        let mut ask = |value, text: &Arc<str>, client| {
            if let Ok(request) = Request::parse(text) {
                monitor.ask(command_id(value), text, &request, client);
            }
        };
        match &step.cause {
            Cause::Proposal(value, text) if config.program.traits.takes_requests => {
                ask(*value, text, None)
            }
            Cause::Client(ClientStep::Asked { command, .. }, text, _) => {
                ask(*command, text, Some(process))
            }
            Cause::Client(ClientStep::Told { .. }, _, Some(reply)) => monitor.answer(*reply),
            Cause::Proposal(_, value) => {
                monitor.propose(value);
                monitor.values = monitor.values.with(&config.program, process, value);
            }
            Cause::Delivery(from, message) if config.program.traits.uses_learn => {
                let sent = step.messages.iter().map(|(_, it)| it.topic());
                monitor.support.see(
                    process,
                    (*from, message.topic()),
                    sent,
                    step.outcome.learns.last(),
                );
            }
            _ => {}
        }
        monitor.clock = step.clock;
        monitor.see(&config.program, process, &step.outcome);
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
        let learned = (step.outcome.learns.len() + step.outcome.commits.len() > 0)
            .then_some(Milestone::Learned);
        let failed = step
            .outcome
            .failure
            .as_ref()
            .map(|_| Milestone::Contradicted);
        StepSummary {
            name: match step.cause {
                Cause::Proposal(..) => "proposed",
                Cause::Timer => "fired",
                Cause::Client(ClientStep::Asked { .. }, ..) => "command-asked",
                Cause::Client(ClientStep::Queued { .. }, ..) => "command-queued",
                Cause::Client(ClientStep::Told { .. }, ..) => "answered",
                Cause::Client(ClientStep::Ignored { .. }, ..) => "ignored",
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
        config: &Config,
        process: ProcessId,
        step: &Rc<Step>,
    ) -> Phrase {
        let mut text = format!(" {}", step.action(&config.program));
        text.extend(
            step.handler
                .as_ref()
                .map(|(_, line)| format!(" (line {line})")),
        );
        if !matches!(step.cause, Cause::Client(..)) {
            let effects = Some(step.effects().join("; ")).filter(|it| !it.is_empty());
            text += &format!(": {}", effects.as_deref().unwrap_or("no variable changes"));
        }
        phrase![names.process(process), text]
    }

    fn describe_message(_: &dyn Vocabulary, message: &Message) -> Token {
        Token::Message(None, message.label(MAX_SHOWN))
    }

    fn remembered(monitor: &Monitor) -> usize {
        monitor.committed.len() + monitor.commands.len()
    }

    // The remaining methods are stubs. Most concern ballots and votes, which the simulator cannot see in a program.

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
