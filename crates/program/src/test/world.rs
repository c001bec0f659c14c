//! The state of one random run of a program: its processes, which run in the JavaScript engine, every message that they
//! have sent, and the safety monitor.
//!
//! A run follows the simulator's rules for manual delivery, in which a script picks each step, so the simulator can
//! replay it step for step.

use std::rc::Rc;
use std::sync::Arc;

use paxos_sim::base::{ProcessId, Value};
use paxos_sim::protocol::multi::Request;

use super::activity::Activity;
use crate::bounds::AgreementIn;
use crate::counterexample::{Act, Move, Route};
use crate::error::ProgramError;
use crate::live::{Call, RETRY_INTERVAL, Slot, command_id};
use crate::monitor::Monitor;
use crate::program::Program;
use crate::property::Property;
use crate::protocol::entry_args;

/// Identifies a message by the step that sent it, so that the name stays valid when other steps are removed to shorten
/// a counterexample.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Name {
    /// The label (a number that is unique in the run) of the step that sent the message.
    pub origin: u32,
    pub route: Route,
    /// The number of earlier messages that the same step sent on this route.
    pub ordinal: u16,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// A proposal, or a command that is given directly to a server.
    Propose(ProcessId, Arc<str>),
    Deliver(Name),
    /// The process's earliest timer fires.
    Fire(ProcessId),
    /// A crash and the restart after it. There is no action for staying down: such a process simply takes no step.
    Restart(ProcessId),
}

impl Action {
    pub fn process(&self) -> ProcessId {
        match *self {
            Self::Propose(process, _) | Self::Fire(process) | Self::Restart(process) => process,
            Self::Deliver(name) => name.route.1,
        }
    }
}

/// An action with a label that is unique in its run.
pub type Labeled = (u32, Action);

pub struct Message {
    pub name: Name,
    args: Rc<str>,
    /// How often the message has arrived.
    pub deliveries: u32,
}

#[derive(Clone, Default)]
pub struct Process {
    /// The time at which the process's earliest timer is due.
    pub due: Option<u64>,
    restarts: u32,
    /// The process's latest proposal and its time.
    proposal: Option<(Value, u64)>,
}

pub struct World<'a> {
    pub program: &'a Program,
    seed: u64,
    agreement: AgreementIn,
    pub processes: Vec<Process>,
    pub messages: Vec<Message>,
    pub monitor: Monitor,
    /// The proposals and commands, numbered as the simulator numbers them.
    values: Vec<Arc<str>>,
    pub steps: Vec<Labeled>,
    /// For each step, the index of the message that it delivered (or 0), and the total number of messages sent up to
    /// and including that step.
    traffic: Vec<(usize, usize)>,
    /// The process that was the first to commit the latest new key, or to answer the latest command.
    leader: Option<ProcessId>,
    pub activity: Activity,
    /// Whether the latest step was the first to learn a value, to commit a slot or to answer a command.
    pub has_decided: bool,
    /// The number of steps so far, where a step that executes much JavaScript counts as several.
    pub cost: u64,
}

impl<'a> World<'a> {
    /// Creates a run, and starts every process.
    pub fn start(
        program: &'a Program,
        seed: u64,
        agreement: AgreementIn,
    ) -> Result<Self, ProgramError> {
        let (mut processes, mut cost) = (Vec::new(), 1);
        for id in program.ids() {
            let effects = program.call(Slot::of_test(id), 0, Call::first_start(seed))?;
            if effects.failure.is_some() {
                return Err(program.start_error(id, effects.failure));
            }
            // All starts together count as one step, plus whatever each costs beyond an ordinary step.
            cost += effects.cost - 1;
            processes.push(Process {
                due: effects.due,
                ..Process::default()
            });
        }
        Ok(Self {
            program,
            seed,
            agreement,
            processes,
            messages: Vec::new(),
            monitor: Monitor::default(),
            values: Vec::new(),
            steps: Vec::new(),
            traffic: Vec::new(),
            leader: None,
            activity: Activity::default(),
            has_decided: false,
            cost,
        })
    }

    pub fn due(&self, process: ProcessId) -> Option<u64> {
        self.processes[usize::from(process.0)].due
    }

    /// Returns the first violated property that is among `properties`.
    pub fn violation(&self, properties: &[Property]) -> Option<Property> {
        let mut violated = self.monitor.violations.iter().map(|it| it.property);
        violated.find(|it| {
            properties.contains(it) && (*it != Property::Agreement || self.agreement.covers(self))
        })
    }

    /// Returns whether a process has received a proposal since it last started.
    pub fn is_proposing(&self, process: ProcessId) -> bool {
        let mut own = self.steps.iter().filter(|it| it.1.process() == process);
        let latest = own.rfind(|it| matches!(it.1, Action::Propose(..) | Action::Restart(_)));
        matches!(latest, Some((_, Action::Propose(..))))
    }

    /// Returns whether the command with this text has an answer.
    pub fn is_answered(&self, text: &str) -> bool {
        let mut commands = self.monitor.commands.values();
        commands.any(|it| *it.text == *text && it.answered.is_some())
    }

    /// Returns an unused label. Labels increase along a run.
    fn label(&self) -> u32 {
        self.steps.last().map_or(0, |(label, _)| label + 1)
    }

    /// Takes a new step.
    pub fn take(&mut self, action: Action) -> Result<(), ProgramError> {
        self.repeat(self.label(), action)
    }

    /// Delivers a message that has been sent, even if it has arrived before.
    pub fn deliver(&mut self, message: usize) -> Result<(), ProgramError> {
        self.deliver_as(self.label(), message)
    }

    /// Takes a step under this label, as when replaying another run, or skips the step if it is not possible. If the
    /// step delivers a message that has not been sent, the latest undelivered message on the same route is delivered
    /// instead.
    pub fn repeat(&mut self, label: u32, action: Action) -> Result<(), ProgramError> {
        let (program, id) = (self.program, action.process());
        let process = &mut self.processes[usize::from(id.0)];
        let (args, disk);
        let call = match &action {
            Action::Deliver(name) => {
                let find =
                    |is_meant: &dyn Fn(&Message) -> bool| self.messages.iter().rposition(is_meant);
                let found = find(&|it| it.name == *name)
                    .or_else(|| find(&|it| it.name.route == name.route && it.deliveries == 0));
                return found.map_or(Ok(()), |message| self.deliver_as(label, message));
            }
            Action::Fire(_) => {
                let Some(due) = process.due else {
                    return Ok(());
                };
                self.monitor.clock = self.monitor.clock.max(due);
                Call::Fire
            }
            Action::Propose(_, text) => {
                let known = self.values.iter().position(|it| it == text);
                let value = Value(known.unwrap_or(self.values.len()) as u32);
                self.values.extend(known.is_none().then(|| text.clone()));
                // Proposing the same value again is a retry, which advances the clock.
                if let Some((_, before)) = process.proposal.filter(|it| it.0 == value) {
                    self.monitor.clock = self.monitor.clock.max(before + RETRY_INTERVAL);
                }
                process.proposal = Some((value, self.monitor.clock));
                match Request::parse(text)
                    .ok()
                    .filter(|_| program.traits.takes_requests)
                {
                    Some(request) => self.monitor.ask(command_id(value), text, &request, None),
                    None => self.monitor.propose(text),
                }
                args = entry_args(program, value, text)?;
                Call::Handle {
                    handler: 0,
                    sender: None,
                    args: &args,
                }
            }
            Action::Restart(_) => {
                disk = program
                    .ask(&Slot::of_test(id).disk_request(), 1)?
                    .state
                    .unwrap_or_default();
                process.restarts += 1;
                self.activity.crashes += 1;
                Call::Start {
                    seed: self.seed,
                    restarts: process.restarts,
                    disk: &disk,
                }
            }
        };
        self.run((label, action), call, 0)
    }

    fn deliver_as(&mut self, label: u32, index: usize) -> Result<(), ProgramError> {
        let message = &mut self.messages[index];
        message.deliveries += 1;
        let (name, args) = (message.name, message.args.clone());
        let call = Call::Handle {
            handler: name.route.2,
            sender: Some(name.route.0),
            args: &args,
        };
        self.run((label, Action::Deliver(name)), call, index)
    }

    /// Calls the program, and records the step and its effects. `delivered` is the index of the step's message, if it
    /// has one.
    fn run(&mut self, step: Labeled, call: Call, delivered: usize) -> Result<(), ProgramError> {
        let (id, first) = (step.1.process(), self.messages.len());
        let effects = self
            .program
            .call(Slot::of_test(id), self.monitor.clock, call)?;
        // Count the learned values, commits and answers before and after the step, to see which are new.
        let decisions = |monitor: &Monitor| {
            let answered = monitor.commands.values().filter(|it| it.answered.is_some());
            [
                monitor.first.iter().count(),
                monitor.committed.len(),
                answered.count(),
            ]
            .map(|it| it as u64)
        };
        let before = decisions(&self.monitor);
        self.monitor.see(self.program, id, &effects);
        let (after, activity) = (decisions(&self.monitor), &mut self.activity);
        let [learned, commits, replies] = [0, 1, 2].map(|index| after[index] - before[index]);
        (activity.learned, activity.commits) =
            (activity.learned + learned, activity.commits + commits);
        activity.replies += replies;
        // Committing a key that is not a slot number, such as “leader of term 1”, does not count as a decision.
        let has_slot = effects
            .commits
            .iter()
            .any(|(key, _)| key.parse::<i64>().is_ok());
        self.has_decided = learned + replies > 0 || commits > 0 && has_slot;
        if commits + replies > 0 {
            activity.leader_changes +=
                u64::from(self.leader.replace(id).is_some_and(|it| it != id));
        }
        activity.assertions += u64::from(effects.asserts);
        activity.steps += 1;
        self.cost += effects.cost;
        self.processes[usize::from(id.0)].due = effects.due;
        for sent in effects.sends {
            let route = (id, sent.to, sent.payload.handler);
            let ordinal = self.messages[first..]
                .iter()
                .filter(|it| it.name.route == route)
                .count() as u16;
            self.messages.push(Message {
                name: Name {
                    origin: step.0,
                    route,
                    ordinal,
                },
                args: sent.payload.args,
                deliveries: 0,
            });
        }
        self.steps.push(step);
        self.traffic.push((delivered, self.messages.len()));
        Ok(())
    }

    /// Converts the steps to the moves of a counterexample.
    pub fn moves(&self) -> Vec<Move> {
        let mut first = 0;
        let moves = self
            .steps
            .iter()
            .zip(&self.traffic)
            .map(|((_, action), &(delivered, end))| {
                let sent = std::mem::replace(&mut first, end)..end;
                Move {
                    act: match action.clone() {
                        Action::Propose(process, value) => Act::Propose(process, value),
                        Action::Deliver(_) => Act::Deliver(delivered as u32),
                        Action::Fire(process) => Act::Timeout(process),
                        Action::Restart(process) => Act::Restart(process),
                    },
                    sends: sent
                        .map(|index| (index as u32, self.messages[index].name.route))
                        .collect(),
                }
            });
        moves.collect()
    }
}
