//! One process of a program's run in the simulator. It is either a client, or runs the program. The JavaScript state
//! stays in the engine, so the node holds only what is drawn, and an entry of the program's history (the tree of all
//! steps taken so far) that identifies this state.

use std::rc::Rc;
use std::sync::Arc;

use paxos_sim::base::{ProcessId, Value};
use paxos_sim::protocol::multi::{Client, ClientStep, Request};
use serde_json::json;

use litemap::LiteMap;

use super::message::{Exchange, Message};
use super::step::{Cause, Step};
use crate::error::ProgramError;
use crate::history::Entry;
use crate::live::{Call, RETRY_INTERVAL, command_args, command_id};
use crate::program::Program;
use crate::property::Property;
use crate::reply::{Effects, Response, Variable};
use crate::status::{Slots, Status, hue_of, slot_of};
use crate::values::Values;

/// A program with the seed of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Config {
    pub program: Rc<Program>,
    pub(super) seed: u64,
    /// The result of each process's first start. A client has none.
    pub(crate) starts: Vec<Option<(Entry, Rc<Effects>)>>,
    /// The property for which the run was made as a counterexample.
    pub(super) violates: Option<Property>,
    /// For a counterexample in manual delivery, the violated property and the length of the script.
    pub(crate) counterexample: Option<(Property, usize)>,
}

/// The simulator's state of one process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    id: ProcessId,
    /// The process's entry in the program's history. A client has none.
    entry: Option<Entry>,
    restarts: u32,
    pub variables: Rc<[Rc<Variable>]>,
    /// The latest result of the program's `status()`.
    pub status: Option<Rc<Status>>,
    /// The slots that the process has committed.
    pub(crate) committed: Slots,
    /// The variables and their fields that handlers have changed since the process started, most recent last.
    pub changed: Vec<String>,
    /// The text of the most recently learned value.
    pub learned: Option<String>,
    /// A different value that the process had learned before.
    pub(crate) contradicted: Option<String>,
    /// The values that have been proposed so far, with their colors.
    pub(crate) values: Values,
    /// The value that a retry proposes, its text, and the time of its last proposal.
    pub(crate) proposal: Option<(Value, Arc<str>, u64)>,
    /// The time at which the earliest timer is due.
    pub due: Option<u64>,
    /// The time at which `due` last changed. The countdown that is drawn for the timer starts then.
    pub(crate) waits_since: u64,
    pub(super) clock: u64,
    /// Whether the process's own steps advance its clock, as in manual delivery.
    pub(super) moves_clock: bool,
    /// For a client, its state and the texts of its unanswered commands.
    pub(super) client: Option<(Client, LiteMap<Value, Arc<str>>)>,
}

impl Node {
    pub(super) fn new(config: &Config, id: ProcessId) -> Self {
        let start = config.starts[usize::from(id.0)].as_ref();
        Self {
            id,
            entry: start.map(|(entry, _)| *entry),
            restarts: 0,
            variables: start
                .map(|(_, it)| it.variables.clone())
                .unwrap_or_default(),
            status: start.and_then(|(_, it)| it.status.clone()),
            committed: Slots::default(),
            waits_since: 0,
            changed: Vec::new(),
            learned: None,
            contradicted: None,
            values: Values::default(),
            proposal: None,
            due: start.and_then(|(_, it)| it.due),
            clock: 0,
            moves_clock: false,
            client: start.is_none().then(|| (Client::new(id), LiteMap::new())),
        }
    }

    /// Returns whether this is a client with an unanswered command.
    pub fn is_waiting(&self) -> bool {
        self.client
            .as_ref()
            .is_some_and(|(_, wanted)| !wanted.is_empty())
    }

    /// Returns whether the program's `status()` says that this process is the leader.
    pub fn is_leader(&self) -> bool {
        self.status.as_ref().is_some_and(|it| it.is_leader())
    }

    /// Returns the command that a client is waiting for.
    pub(crate) fn wanted(&self) -> Option<&str> {
        let (client, texts) = self.client.as_ref()?;
        Some(texts.get(&client.wanted().next()?)?)
    }

    /// Calls the program's `propose` or `request`. In manual delivery, a retry first advances the clock.
    pub(super) fn propose(&mut self, config: &Config, value: Value, text: Arc<str>) -> Rc<Step> {
        if let Some((_, _, before)) = self
            .proposal
            .as_ref()
            .filter(|it| self.moves_clock && it.0 == value)
        {
            self.clock = self.clock.max(before + RETRY_INTERVAL);
        }
        self.proposal = Some((value, text.clone(), self.clock));
        if !config.program.traits.takes_requests {
            self.values = self.values.with(&config.program, self.id, &text);
        }
        self.take_step(config, Cause::Proposal(value, text))
    }

    /// Runs the program's code for `cause`, and applies the result unless that code fails or is refused.
    pub(super) fn take_step(&mut self, config: &Config, cause: Cause) -> Rc<Step> {
        let program = &*config.program;
        let result = self.run(config, &cause);
        let error = result.as_ref().err().cloned();
        let (entry, outcome) =
            result.map_or_else(|_| (None, Rc::default()), |(entry, it)| (Some(entry), it));
        let mut changes = Vec::new();
        if entry.is_some() && outcome.failure.is_none() {
            self.entry = entry;
            // A restarted server has to find out again which of its log entries are committed, so forget them.
            if cause == Cause::Restart
                && outcome
                    .status
                    .as_ref()
                    .is_some_and(|it| it.length.is_some())
            {
                self.committed = Slots::default();
            }
            changes = self.update(&outcome);
        } else if cause == Cause::Timer {
            // The step has failed and has no effect. Clear its timer, which would otherwise fire again at once.
            self.due = None;
        }
        let handler = |index: usize| {
            let handler = &program.handlers[index];
            Some((
                handler.name.clone(),
                outcome.callback.as_ref().map_or(handler.line, |it| it.1),
            ))
        };
        let is_quiet = changes.is_empty() && self.is_heartbeat(&cause);
        let hue = self.status.as_ref().and_then(|it| hue_of(&it.term));
        let message = |sent| Message::sent(program, sent).styled(&self.values, hue, is_quiet);
        Rc::new(Step {
            handler: match &cause {
                Cause::Proposal(..) => handler(0),
                Cause::Delivery(_, message) => handler(message.payload.handler),
                _ => outcome.callback.clone(),
            },
            cause,
            clock: self.clock,
            changes,
            messages: outcome
                .sends
                .iter()
                .map(|it| (it.to, message(it)))
                .collect(),
            outcome,
            error,
        })
    }

    /// Returns whether a step that changes nothing sends or answers a heartbeat. A heartbeat is what an idle leader
    /// sends on a timer. Nothing counts as one in manual delivery, where every message matters.
    fn is_heartbeat(&self, cause: &Cause) -> bool {
        // A leader is idle once it has committed its whole log.
        let is_idle =
            |it: &Rc<Status>| it.is_leader() && it.length.unwrap_or(0) <= self.committed.prefix;
        match cause {
            Cause::Timer => !self.moves_clock && self.status.as_ref().is_some_and(is_idle),
            Cause::Delivery(_, message) => message.is_quiet,
            _ => false,
        }
    }

    /// Returns the step's result, from the history or else from the engine.
    fn run(
        &mut self,
        config: &Config,
        cause: &Cause,
    ) -> Result<(Entry, Rc<Effects>), ProgramError> {
        let program = &*config.program;
        let (args, disk);
        let call = match cause {
            Cause::Proposal(value, text)
            | Cause::Delivery(
                _,
                Message {
                    exchange: Some(Exchange::Request(value, text)),
                    ..
                },
            ) => {
                args = entry_args(program, *value, text)?;
                Call::Handle {
                    handler: 0,
                    sender: None,
                    args: &args,
                }
            }
            Cause::Delivery(from, Message { payload, .. }) => Call::Handle {
                handler: payload.handler,
                sender: Some(*from),
                args: &payload.args,
            },
            Cause::Timer => Call::Fire,
            // A client's step never gets here. A restart begins a new history, with the old disk.
            Cause::Restart | Cause::Client(..) => {
                disk =
                    program.disk_at(self.id, self.entry.expect("only a client has no history"))?;
                self.restarts += 1;
                let start = Call::Start {
                    seed: config.seed,
                    restarts: self.restarts,
                    disk: &disk,
                };
                return program.advance(self.id, None, self.clock, start);
            }
        };
        program.advance(self.id, self.entry, self.clock, call)
    }

    /// Applies a step, and returns the variables that it has changed.
    fn update(&mut self, outcome: &Effects) -> Vec<(String, String)> {
        let variables = &outcome.variables;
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
        let old_fields = Vec::from_iter(self.variables.iter().flat_map(|it| &it.fields));
        let fields = variables
            .iter()
            .flat_map(|it| &it.fields)
            .filter(|it| !old_fields.contains(it));
        for name in changes
            .iter()
            .map(|it| &it.0)
            .chain(fields.map(|it| &it.name))
        {
            self.changed.retain(|known| known != name);
            self.changed.push(name.clone());
        }
        if let Some(learned) = outcome.learns.last() {
            let other = self
                .learned
                .replace(learned.text.clone())
                .filter(|it| *it != learned.text);
            self.contradicted = other.or(self.contradicted.take());
        }
        for slot in outcome.commits.iter().filter_map(|it| slot_of(&it.0)) {
            self.committed.insert(slot);
        }
        if self.due != outcome.due {
            (self.due, self.waits_since) = (outcome.due, self.clock);
        }
        (self.variables, self.status) = (variables.clone(), outcome.status.clone());
        changes
    }

    /// Runs one step of a client. `reply` is the reply that it has just received, if any.
    pub(super) fn as_client(
        &mut self,
        config: &Config,
        reply: Option<Response>,
        act: impl FnOnce(&mut Client, &[ProcessId]) -> Option<ClientStep>,
    ) -> Option<Rc<Step>> {
        let (client, texts) = self.client.as_mut()?;
        let step = act(client, &config.program.having(|roles| !roles.client))?;
        let (text, message) = match step {
            ClientStep::Asked { command, of, .. } => {
                let request = Exchange::Request(command, texts.get(&command)?.clone());
                (
                    texts.get(&command).cloned(),
                    Some((of, Message::of_exchange(&config.program, request))),
                )
            }
            ClientStep::Queued { command } => (texts.get(&command).cloned(), None),
            ClientStep::Told { command, .. } => (texts.remove(&command), None),
            ClientStep::Ignored { .. } => (None, None),
        };
        Some(Rc::new(Step {
            cause: Cause::Client(step, text.unwrap_or_default(), reply),
            clock: self.clock,
            handler: None,
            changes: Vec::new(),
            messages: Vec::from_iter(message),
            outcome: Rc::default(),
            error: None,
        }))
    }
}

/// Returns the JSON arguments for the program's `propose` or `request`.
pub fn entry_args(program: &Program, value: Value, text: &str) -> Result<String, ProgramError> {
    let error = |cause: String| ProgramError::new(&program.file, None, cause);
    if !program.traits.has_entry {
        return Err(error(
            "the script proposes a value, but the program has no `propose`".into(),
        ));
    }
    if !program.traits.takes_requests {
        return Ok(json!([text]).to_string());
    }
    let request = Request::parse(text).map_err(|why| error(format!("“{text}” {why}")))?;
    Ok(command_args(command_id(value), &request))
}
