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
use super::group::Group;
use super::kind::kind_of;
use crate::bounds::AgreementIn;
use crate::counterexample::{Act, Move, Route};
use crate::error::ProgramError;
use crate::live::{Call, RETRY_INTERVAL, Slot, command_id};
use crate::monitor::Monitor;
use crate::program::Program;
use crate::property::Property;
use crate::protocol::entry_args;
use crate::reply::{Effects, WORK_PER_STEP};

/// A time that no run reaches, and that JavaScript represents exactly.
pub const NEVER: u64 = 1 << 52;
/// The faults of a run end after this many ticks, so that its counterexample fits in a scenario's script.
pub const MAX_TICKS: u32 = 7_000;
/// The same limit for ticks and other steps together.
const MAX_MOVES: u64 = 7_500;
/// They also end once it has executed as much JavaScript as this many ordinary steps.
const MAX_COST: u64 = 20_000;
/// Ticks do not count toward the length of a run. This many use one step of the budget, so that every test ends.
const TICKS_PER_STEP: u32 = 64;
const SPARE_TICKS: u32 = 200;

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
    /// The timers of some processes fire in order, until one is not a *tick*, which does nothing outside its process.
    /// A timeout is therefore one step, whether the program resets a timer, counts ticks or polls a deadline.
    Wait {
        among: Group,
        /// The most timers that fire.
        most: u32,
        /// The process whose timer fired last.
        last: ProcessId,
    },
    /// A crash and the restart after it. There is no action for staying down: such a process simply takes no step.
    Restart(ProcessId),
}

impl Action {
    pub fn process(&self) -> ProcessId {
        match *self {
            Self::Propose(process, _)
            | Self::Wait { last: process, .. }
            | Self::Restart(process) => process,
            Self::Deliver(name) => name.route.1,
        }
    }
}

/// An action with a label that is unique in its run.
pub type Labeled = (u32, Action);

pub struct Message {
    pub name: Name,
    pub args: Rc<str>,
    /// A number that messages of the same kind share.
    pub kind: u32,
    /// If the message is a *reply*, which goes only to the sender of the message being handled, that message's kind.
    pub answers: Option<u32>,
    /// How often the message has arrived.
    pub deliveries: u32,
}

impl Message {
    /// Returns whether both messages have the same route and contents.
    pub fn is_like(&self, other: &Self) -> bool {
        self.name.route == other.name.route && self.args == other.args
    }
}

#[derive(Clone, Default)]
pub struct Process {
    /// The time at which the process's earliest timer is due.
    pub due: Option<u64>,
    restarts: u32,
    /// Whether its timers have only ticked for a long time since its last input.
    pub is_dormant: bool,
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
    /// The moves so far, with one for each tick, if the run is recorded as a counterexample.
    pub moves: Option<Vec<Move>>,
    /// The message being handled, or the one whose handling a short timer is about to continue.
    pub handled: Option<usize>,
    /// Whether the latest step has done nothing outside its process.
    pub is_silent: bool,
    pub ticks: u32,
    /// The number of committed slots.
    slots: u64,
    /// The process that was the first to commit the latest new key, or to answer the latest command.
    pub leader: Option<ProcessId>,
    pub activity: Activity,
    /// Whether the latest step was the first to learn a value, to commit a slot or to answer a command.
    pub has_decided: bool,
    /// The number of such steps. A fact such as the leader of a term is not a decision.
    pub decisions: u64,
    /// The number of steps so far, where a step that executes much JavaScript counts as several.
    pub cost: u64,
    spare_work: u64,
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
            moves: None,
            handled: None,
            is_silent: false,
            ticks: 0,
            slots: 0,
            leader: None,
            activity: Activity::default(),
            has_decided: false,
            decisions: 0,
            cost,
            spare_work: 0,
        })
    }

    /// Returns what the run takes from the test's budget: its cost, without rounding each step down.
    pub fn charge(&self) -> u64 {
        self.cost + self.spare_work / WORK_PER_STEP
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
    pub fn label(&self) -> u32 {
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
            &Action::Wait { among, most, .. } => return self.wait_as(label, among, most, NEVER),
            Action::Propose(_, text) => {
                let known = self.values.iter().position(|it| it == text);
                let value = Value(known.unwrap_or(self.values.len()) as u32);
                self.values.extend(known.is_none().then(|| text.clone()));
                self.activity.most_values = self.values.len();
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
        let act = match &action {
            Action::Propose(_, value) => Act::Propose(id, value.clone()),
            _ => Act::Restart(id),
        };
        self.handled = None;
        self.run((label, action), call, act)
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
        self.handled = Some(index);
        self.run(
            (label, Action::Deliver(name)),
            call,
            Act::Deliver(index as u32),
        )
    }

    /// Gives the program an input, and records the step.
    fn run(&mut self, step: Labeled, call: Call, act: Act) -> Result<(), ProgramError> {
        let id = step.1.process();
        let effects = self
            .program
            .call(Slot::of_test(id), self.monitor.clock, call)?;
        self.processes[usize::from(id.0)].is_dormant = false;
        self.activity.steps += 1;
        self.cost += effects.cost;
        self.record(step.0, id, effects, act);
        self.steps.push(step);
        Ok(())
    }

    /// Returns the earliest timer of a group, with its process.
    pub fn next_timer(&self, among: Group) -> Option<(u64, ProcessId)> {
        among
            .iter()
            .filter_map(|id| Some((self.due(id)?, id)))
            .min()
    }

    /// Takes an [`Action::Wait`] with the timers that are due by `until`, if there are any.
    pub fn wait_as(
        &mut self,
        label: u32,
        among: Group,
        most: u32,
        until: u64,
    ) -> Result<(), ProgramError> {
        let (mut fired, mut last, start) = (0, None, self.cost);
        (self.is_silent, self.has_decided) = (true, false);
        while self.is_silent
            && fired < most
            && self.cost - start < MAX_COST
            && let Some((due, first)) = self.next_timer(among).filter(|&(due, _)| due <= until)
        {
            self.monitor.clock = self.monitor.clock.max(due);
            let is_single = fired == 0 || self.moves.is_some() || self.program.traits.is_async;
            let (id, count, effects) = if is_single {
                (
                    first,
                    1,
                    self.program
                        .call(Slot::of_test(first), self.monitor.clock, Call::Fire)?,
                )
            } else {
                self.fire_batch(among, most - fired, until)?
            };
            let steps = u32::from(!effects.is_silent());
            let ticks = self.ticks + count - steps;
            self.cost += effects.cost - 1
                + u64::from(steps + ticks / TICKS_PER_STEP - self.ticks / TICKS_PER_STEP);
            self.activity.steps += u64::from(steps);
            (self.ticks, fired, last) = (ticks, fired + count, Some(id));
            self.record(label, id, effects, Act::Timeout(id));
        }
        // Once other steps are removed, the same timeout may take more ticks.
        let most = if self.is_silent {
            fired
        } else {
            4 * fired + SPARE_TICKS
        };
        self.steps
            .extend(last.map(|last| (label, Action::Wait { among, most, last })));
        Ok(())
    }

    /// Lets the engine fire many timers in one call. Returns the last one's process, their number and their effects.
    fn fire_batch(
        &mut self,
        among: Group,
        most: u32,
        until: u64,
    ) -> Result<(ProcessId, u32, Effects), ProgramError> {
        let ids = Vec::from_iter(among.iter());
        let (slots, clock) = (
            Vec::from_iter(ids.iter().map(|&id| Slot::of_test(id).index)),
            self.monitor.clock,
        );
        let mut reply = self.program.ask(
            &format!(r#"["wait",false,{slots:?},{clock},{until},{most},{WORK_PER_STEP}]"#),
            1,
        )?;
        let waited = std::mem::take(&mut reply.waited);
        self.monitor.clock = waited.clock;
        for (id, due) in ids.iter().zip(waited.dues) {
            self.processes[usize::from(id.0)].due = due;
        }
        Ok((ids[waited.last], waited.fired, reply.effects(1)))
    }

    /// Returns whether a run with faults has violated none of these properties, and is within its limits.
    pub fn may_continue(&self, properties: &[Property]) -> bool {
        self.cost < MAX_COST
            && self.ticks < MAX_TICKS
            && self.activity.steps + u64::from(self.ticks) < MAX_MOVES
            && self.violation(properties).is_none()
    }

    /// Returns whether giving a process this command would be a retry that advances the clock.
    pub fn is_hasty_retry(&self, process: ProcessId, text: &str) -> bool {
        self.processes[usize::from(process.0)]
            .proposal
            .is_some_and(|(value, at)| {
                *self.values[value.0 as usize] == *text && self.monitor.clock < at + RETRY_INTERVAL
            })
    }

    fn record(&mut self, label: u32, id: ProcessId, effects: Effects, act: Act) {
        let first = self.messages.len();
        self.spare_work += effects.spare_work;
        (self.is_silent, self.has_decided) = (effects.is_silent(), false);
        if effects.has_outcome() {
            self.observe(id, &effects);
        }
        self.activity.assertions += u64::from(effects.asserts);
        self.processes[usize::from(id.0)].due = effects.due;
        for sent in effects.sends {
            let route = (id, sent.to, sent.payload.handler);
            let ordinal = self.messages[first..]
                .iter()
                .filter(|message| message.name.route == route)
                .count() as u16;
            self.messages.push(Message {
                name: Name {
                    origin: label,
                    route,
                    ordinal,
                },
                kind: kind_of(self.program, &sent.payload),
                answers: None,
                args: sent.payload.args,
                deliveries: 0,
            });
        }
        let (earlier, sent) = self.messages.split_at_mut(first);
        if let Some(request) = self.handled.map(|index| &earlier[index]) {
            for index in 0..sent.len() {
                let is_reply = sent.iter().all(|other| {
                    other.kind != sent[index].kind || other.name.route.1 == request.name.route.0
                });
                sent[index].answers = is_reply.then_some(request.kind);
            }
        }
        if let Some(moves) = &mut self.moves {
            moves.push(Move {
                act,
                sends: (first as u32..)
                    .zip(sent.iter().map(|message| message.name.route))
                    .collect(),
            });
        }
    }

    /// Shows a step to the monitor, and counts its decisions.
    fn observe(&mut self, id: ProcessId, effects: &Effects) {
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
        self.monitor.see(self.program, id, effects);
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
        if has_slot {
            self.slots += commits;
        }
        self.has_decided = learned + replies > 0 || commits > 0 && has_slot;
        self.decisions += u64::from(self.has_decided);
        if commits + replies > 0 {
            activity.leader_changes +=
                u64::from(self.leader.replace(id).is_some_and(|it| it != id));
        }
        activity.longest_log = activity.longest_log.max(self.slots);
        activity.results +=
            u64::from(replies > 0 && effects.replies.iter().any(|reply| reply.has_result));
        activity.comparisons +=
            (effects.learns.len() + effects.commits.len()) as u64 - learned - commits;
    }
}
