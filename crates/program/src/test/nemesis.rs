//! The *nemesis*, or fault injector: it chooses the steps and faults of a random run of a user's program.
//!
//! Independent random faults rarely line up as a consensus bug needs them to. So the nemesis lets one process, the
//! *focus*, talk to a bare majority, and holds all other messages back. After a notable step ([`Signal`]), the focus
//! may get a command and then be isolated with its messages in flight, and another process takes over. Held messages
//! and duplicates arrive just after their recipient has moved on. The run's [`Mix`] has the chance of each such choice.
//!
//! The nemesis does not depend on a program's names. It sees only kinds of message, roles, and calls of `learn`,
//! `commit` and `reply`. A message is an index into the list of all messages of the run, and its `route` is its sender,
//! its receiver and its handler.

use paxos_sim::base::{ProcessId, Roles};

use super::echo::echoes;
use super::group::Group;
use super::mix::{Mix, Signal};
use super::random::Random;
use super::setting::Setting;
use super::tempo::Tempo;
use super::workload::Workload;
use super::world::{Action, World};
use crate::error::ProgramError;

/// How many held messages may still arrive once no process has a timer to fire or a proposal to make.
const LAST_DELIVERIES: u32 = 6;
/// How many timers or commands in a row a process may ignore and still keep the focus.
const MAX_IGNORED: u32 = 3;
/// The chance that an isolated process may also be the next to take over, in percent.
const SAME_FOCUS_CHANCE: u8 = 15;
/// The chance that a crash hits the isolated process, which then starts over, in percent.
const COMEBACK_CHANCE: u8 = 35;
/// The chance that old replies arrive after a notable step, in percent.
const ECHO_CHANCE: u8 = 25;
/// The chance that work which a process has left to a short timer is done at once, in percent.
const FOLLOW_UP_CHANCE: u8 = 85;

enum Choice {
    Deliver(usize),
    Take(Action),
    TimeOut(ProcessId),
}

pub struct Nemesis<'a> {
    random: &'a mut Random,
    workload: &'a mut Workload,
    mix: Mix,
    tempo: Tempo,
    /// Whether commands go to a stable leader. Otherwise each starts a ballot, as a proposal does.
    has_leaders: bool,
    /// Whether the latest notable step has started something.
    is_campaigning: bool,
    focus: ProcessId,
    /// Whether the focus has had a timer or a command since it took over.
    has_started: bool,
    /// The index of the first message that was sent after the focus took over.
    first_of_focus: usize,
    /// Whether each process is on the focus's side of the partition.
    side: Vec<bool>,
    /// The messages that arrive next, oldest first.
    queue: Vec<usize>,
    /// A stack of choices that are taken before any message in `queue`.
    urgent: Vec<Choice>,
    /// The number of deliveries until the focus is isolated, if that is planned.
    countdown: Option<usize>,
    /// The latest process that has received a message during `countdown`, and so has the newest information.
    informed: Option<ProcessId>,
    /// How many timers or commands in a row have sent nothing.
    ignored: u32,
    /// For each process, the kind of the latest message that it sent other than a reply. A change marks a new phase.
    phases: Vec<Option<u32>>,
    /// The number of crashes that are still allowed.
    crashes: u32,
    /// How many of the [`LAST_DELIVERIES`] are left.
    last_deliveries: u32,
}

/// Extends a run with faults until a property is violated or the run reaches the length that its mix gives it, which is
/// at most `longest` steps.
pub fn disturb(
    world: &mut World,
    setting: &mut Setting,
    longest: usize,
) -> Result<(), ProgramError> {
    let &mut Setting {
        limits,
        tempo,
        ref mut random,
        ref mut workload,
    } = setting;
    let acceptors = world.program.having(|roles| roles.acceptor).len();
    // A log without a leader probably runs single-decree Paxos for each slot.
    let mut traits = world.program.traits;
    traits.takes_requests &= !(tempo.is_leaderless && traits.uses_commit && random.percent(60));
    let (mix, count) = (Mix::draw(random, traits, acceptors), world.processes.len());
    // The mix's length is for three acceptors, so scale it for more.
    let length = longest.min(mix.length * acceptors.max(3) / 3);
    let mut nemesis = Nemesis {
        focus: ProcessId(random.below(count) as u16),
        random,
        workload,
        mix,
        has_started: false,
        first_of_focus: 0,
        side: vec![true; count],
        queue: Vec::new(),
        urgent: Vec::new(),
        countdown: None,
        informed: None,
        ignored: 0,
        phases: vec![None; count],
        crashes: limits.crashes.saturating_sub(world.activity.crashes as u32),
        tempo,
        is_campaigning: false,
        has_leaders: traits.takes_requests,
        last_deliveries: LAST_DELIVERIES,
    };
    nemesis.move_focus(world, false);
    let end = world.activity.steps + length as u64;
    while world.activity.steps < end
        && world.may_continue(&limits.properties)
        && let Some(choice) = nemesis.choose(world)
    {
        nemesis.play(world, choice)?;
    }
    Ok(())
}

fn is_only_learner(world: &World, process: ProcessId) -> bool {
    world.program.roles(process) == Roles::LEARNER
}

impl Nemesis<'_> {
    /// Takes a step, and plans the faults that follow it.
    fn play(&mut self, world: &mut World, choice: Choice) -> Result<(), ProgramError> {
        let (sent, steps) = (world.messages.len(), world.steps.len());
        match choice {
            Choice::Deliver(message) => world.deliver(message)?,
            Choice::Take(action) => world.take(action)?,
            // A tick can matter by itself, as when a lease expires, so sometimes stop after a few.
            Choice::TimeOut(process) if self.random.percent(10) => world.wait(
                Group::of([process]),
                world.monitor.clock.max(world.due(process).unwrap_or(0))
                    + self.random.below(self.tempo.timeout as usize) as u64,
            )?,
            Choice::TimeOut(process) => world.time_out(process, self.tempo)?,
        }
        let Some((_, action)) = world.steps.get(steps).cloned() else {
            return Ok(());
        };
        let process = action.process();
        let may_defer = match action {
            Action::Wait { .. } if world.is_silent => {
                self.has_started &= process != self.focus;
                return Ok(());
            }
            // An established leader's short timer is often just its heartbeat.
            Action::Deliver(_) => process != self.focus || self.is_campaigning,
            Action::Propose(..) => true,
            _ => false,
        };
        if may_defer && self.random.percent(FOLLOW_UP_CHANCE) {
            world.follow_up(process, self.tempo)?;
        } else if may_defer
            && self.crashes > 0
            && self.mix.crash > 0
            && world.deferred_until(process, self.tempo)?.is_some()
        {
            self.crash(process);
        }
        self.react(world, &action, sent);
        Ok(())
    }

    /// Picks the next step, or returns `None` if the run is over. In order of priority: an urgent choice, random noise,
    /// a queued message, a timer or proposal of the focus, and a held message.
    fn choose(&mut self, world: &World) -> Option<Choice> {
        if self
            .countdown
            .is_some_and(|it| it == 0 || self.queue.is_empty())
            && self.urgent.is_empty()
        {
            self.move_focus(world, true);
        }
        if let Some(choice) = self.urgent.pop() {
            return Some(choice);
        }
        if self.random.percent(self.mix.noise) {
            let process = ProcessId(self.random.below(self.side.len()) as u16);
            if let Some(choice) = self.prod(world, process) {
                return Some(choice);
            }
        }
        if !self.queue.is_empty() {
            let reach = if self.random.percent(self.mix.reorder) {
                self.queue.len()
            } else {
                1
            };
            let message = self.queue.remove(self.random.below(reach));
            if self.random.percent(self.mix.duplicate) {
                // The copy arrives at once, or after another message.
                match self.random.percent(50) {
                    true => self.urgent.push(Choice::Deliver(message)),
                    false => self.queue.insert(self.queue.len().min(1), message),
                }
            }
            let to = world.messages[message].name.route.1;
            if !is_only_learner(world, to) {
                self.countdown = self.countdown.map(|it| it.saturating_sub(1));
                self.informed = self.countdown.map(|_| to);
            }
            return Some(Choice::Deliver(message));
        }
        // No message is queued, so another process may take over. But a focus that has just ignored a timer or a
        // command first gets another one.
        let is_due =
            !(1..=MAX_IGNORED).contains(&self.ignored) && self.random.percent(self.mix.take_over);
        let is_attempt_over = !world.may_time_out(self.focus) && !self.has_leaders;
        if self.has_started && (is_due || is_attempt_over) || !self.can_start(world, self.focus) {
            self.move_focus(world, true);
        }
        if let Some(choice) = self.prod(world, self.focus) {
            self.has_started = true;
            self.urgent.insert(0, choice);
        }
        self.urgent.pop().or_else(|| self.last_delivery(world))
    }

    fn can_propose(&self, world: &World, process: ProcessId) -> bool {
        world.program.roles(process).proposer && !self.workload.is_exhausted()
    }

    fn can_start(&self, world: &World, process: ProcessId) -> bool {
        world.may_time_out(process) || self.can_propose(world, process)
    }

    /// Fires a process's timer, or gives it a proposal or a command.
    fn prod(&mut self, world: &World, process: ProcessId) -> Option<Choice> {
        let has_timer = world.may_time_out(process);
        if (!has_timer || self.random.percent(self.mix.idle_command))
            && world.program.roles(process).proposer
        {
            let value = self.workload.next(process, self.mix.retry, self.random);
            if let Some(value) = value {
                return Some(Choice::Take(Action::Propose(process, value)));
            }
        }
        has_timer.then_some(Choice::TimeOut(process))
    }

    /// Heals the partition, and delivers a message that was held.
    fn last_delivery(&mut self, world: &World) -> Option<Choice> {
        self.last_deliveries = self.last_deliveries.checked_sub(1)?;
        self.side.fill(true);
        let held = Vec::from_iter(
            (0..world.messages.len()).filter(|it| world.messages[*it].deliveries == 0),
        );
        (!held.is_empty()).then(|| Choice::Deliver(self.random.pick(&held)))
    }

    /// Moves the focus to a process that has a timer or may propose, and draws a new partition. With `is_isolation`,
    /// the old focus is cut off: it is rarely picked again, and a process may crash.
    fn move_focus(&mut self, world: &World, is_isolation: bool) {
        let isolated = is_isolation.then_some(self.focus);
        let crashes = is_isolation && self.crashes > 0 && self.random.percent(self.mix.crash);
        let comes_back = crashes && self.random.percent(COMEBACK_CHANCE);
        let left_out = isolated.filter(|_| !self.random.percent(SAME_FOCUS_CHANCE));
        let candidates = world
            .program
            .ids()
            .filter(|id| Some(*id) != left_out && self.can_start(world, *id));
        let candidates = Vec::from_iter(candidates);
        if !candidates.is_empty() && !comes_back {
            self.focus = self.random.pick(&candidates);
        }
        self.countdown = None;
        if candidates.is_empty() && !self.can_start(world, self.focus) {
            // No process can start another attempt, so let the last one finish.
            return;
        }
        // The queued messages are now held back. Those to processes that are only learners are still delivered, because
        // they affect no other process and can reveal a violation.
        let mut to_learners = std::mem::take(&mut self.queue);
        to_learners.retain(|it| is_only_learner(world, world.messages[*it].name.route.1));
        if self.random.percent(self.mix.release) {
            self.release(world);
        }
        self.urgent
            .extend(to_learners.into_iter().map(Choice::Deliver));
        (self.first_of_focus, self.has_started) = (world.messages.len(), false);
        let shunned = self
            .informed
            .take()
            .or(isolated)
            .filter(|_| self.random.percent(self.mix.shun));
        self.draw_side(world, shunned);
        if crashes {
            let any = ProcessId(self.random.below(self.side.len()) as u16);
            self.crash(if comes_back { self.focus } else { any });
        }
    }

    fn crash(&mut self, process: ProcessId) {
        self.crashes -= 1;
        self.phases[usize::from(process.0)] = None;
        self.urgent.push(Choice::Take(Action::Restart(process)));
    }

    /// Draws a partition. With the chance `Mix::bare`, the focus's side has only the learners, a majority of the
    /// acceptors and a majority of the proposers that are not acceptors, if possible without `shunned`. Otherwise that
    /// side has every process.
    fn draw_side(&mut self, world: &World, shunned: Option<ProcessId>) {
        let program = world.program;
        self.side = vec![true; program.processes.len()];
        if self.random.percent(self.mix.bare) {
            for mut group in [
                program.having(|it| it.acceptor),
                program.having(|it| it.proposer && !it.acceptor),
            ] {
                self.random.shuffle(&mut group);
                // Put the focus first and the shunned process last.
                group.sort_by_key(|id| (*id != self.focus, Some(*id) == shunned));
                // Now and then pick a random size, because the program's own quorum may be larger or smaller than a
                // majority.
                let size = if self.random.percent(8) {
                    1 + self.random.below(group.len())
                } else if self.mix.duplicate > 0 && group.len() > 3 && self.random.percent(60) {
                    // Duplicates may make up for the missing member.
                    group.len() / 2
                } else {
                    group.len() / 2 + 1
                };
                for id in group.iter().skip(size) {
                    self.side[usize::from(id.0)] = false;
                }
            }
        }
    }

    /// Delivers most of the latest messages that were held back before the focus took over.
    fn release(&mut self, world: &World) {
        let held = (0..self.first_of_focus)
            .rev()
            .filter(|it| world.messages[*it].deliveries == 0);
        for message in held.take(2 * world.program.having(|it| it.acceptor).len()) {
            if self.random.percent(75) {
                self.urgent.push(Choice::Deliver(message));
            }
        }
    }

    /// Decides whether a message that has just been sent is queued, rather than held back.
    fn gets_through(&mut self, world: &World, message: usize, signal: Option<Signal>) -> bool {
        let (from, to, _) = world.messages[message].name.route;
        let crosses = self.side[usize::from(to.0)]
            || signal == Some(Signal::Start) && self.random.percent(self.mix.leak);
        self.side[usize::from(from.0)] && crosses && !self.random.percent(self.mix.hold)
    }

    /// Classifies the latest step, or returns `None` if it is not notable. `sent` is the index of the first message
    /// that the step sent.
    fn signal(&mut self, world: &World, action: &Action, sent: usize) -> Option<Signal> {
        // A process's phase is the kind of the last message that it has sent, other than a reply.
        let phase = world.messages[sent..]
            .iter()
            .rfind(|message| message.answers.is_none())
            .map(|message| message.kind);
        let before = &mut self.phases[usize::from(action.process().0)];
        let is_new = phase.is_some() && std::mem::replace(before, phase) != phase;
        match action {
            _ if world.has_decided => Some(Signal::Decision),
            Action::Propose(..) if self.has_leaders => phase.map(|_| Signal::Command),
            Action::Propose(..) => Some(Signal::Start),
            Action::Deliver(_) if action.process() != self.focus => None,
            // In a program without client commands, entering another phase (such as sending `Accept`) counts as acting
            // on a command.
            Action::Deliver(_) if !self.has_leaders => is_new.then_some(Signal::Command),
            Action::Deliver(_) => is_new.then_some(Signal::Phase),
            _ => is_new.then_some(Signal::Start),
        }
    }

    /// Plans the faults that follow the latest step, and queues those of its messages that get through. `sent` is the
    /// index of the first message that it sent.
    fn react(&mut self, world: &World, action: &Action, sent: usize) {
        let (process, signal) = (action.process(), self.signal(world, action, sent));
        self.is_campaigning = signal.map_or(self.is_campaigning, |signal| signal == Signal::Start);
        if signal.is_some_and(|signal| signal != Signal::Decision)
            && self.random.percent(ECHO_CHANCE)
        {
            self.urgent.extend(
                echoes(world, process, self.first_of_focus, sent)
                    .into_iter()
                    .rev()
                    .map(Choice::Deliver),
            );
        }
        let is_prod = matches!(action, Action::Wait { .. } | Action::Propose(..));
        self.ignored = if is_prod && sent == world.messages.len() {
            self.ignored + 1
        } else {
            0
        };
        if self
            .random
            .percent(self.mix.stale[usize::from(signal.is_none())])
        {
            let stale = self.stale_message(world, process, sent);
            self.urgent.extend(stale.map(Choice::Deliver));
        }
        if let Some(index) = signal.map(|it| it as usize) {
            if self.random.percent(self.mix.redraw[index]) {
                // Draw the partition again, and leave out one acceptor that has been on the focus's side so far.
                let mut members = world.program.having(|it| it.acceptor);
                members.retain(|id| *id != self.focus && self.side[usize::from(id.0)]);
                let shunned = members.get(self.random.below(members.len())).copied();
                self.draw_side(world, shunned);
            }
            let wants_command = self.has_leaders && self.random.percent(self.mix.command[index]);
            let command =
                wants_command.then(|| self.workload.next(process, self.mix.retry, self.random));
            self.urgent.extend(
                command
                    .flatten()
                    .map(|it| Choice::Take(Action::Propose(process, it))),
            );
            if !wants_command
                && self.countdown.is_none()
                && self.random.percent(self.mix.isolate[index])
            {
                // Isolate the focus at once, or after it has reached only a few processes.
                let is_partial = self.random.percent(self.mix.partial);
                self.countdown = Some(
                    usize::from(is_partial)
                        * (1 + self
                            .random
                            .below(world.program.having(|it| it.acceptor).len() / 2)),
                );
            }
        }
        if self.crashes > 0 && self.random.percent(self.mix.crash / 6) {
            self.crash(process);
        }
        for message in sent..world.messages.len() {
            if self.gets_through(world, message, signal) {
                self.queue.push(message);
            }
        }
    }

    /// Picks an earlier message to a process, to deliver late. Rare kinds of message are as likely to be picked as
    /// frequent ones. `sent` is the index of the first message that the latest step sent.
    fn stale_message(&mut self, world: &World, process: ProcessId, sent: usize) -> Option<usize> {
        let messages = &world.messages[..sent];
        let mut old = Vec::from_iter(
            (0..sent)
                .filter(|it| messages[*it].name.route.1 == process && !self.queue.contains(it)),
        );
        // Half of the time, prefer the messages that have never arrived.
        if self.random.percent(50) && old.iter().any(|it| messages[*it].deliveries == 0) {
            old.retain(|it| messages[*it].deliveries == 0);
        }
        let mut kinds = Vec::from_iter(old.iter().map(|it| messages[*it].kind));
        kinds.sort_unstable();
        kinds.dedup();
        // Often choose the kind of message that has just been delivered: a message that a newer one of its kind has
        // overtaken is the likeliest to expose a bug.
        if let Some(kind) = world.handled.map(|message| messages[message].kind)
            && kinds.contains(&kind)
            && self.random.percent(50)
        {
            kinds = vec![kind];
        }
        let kind = *kinds.get(self.random.below(kinds.len()))?;
        old.retain(|it| messages[*it].kind == kind);
        // More often than not, pick one of the two latest.
        let recent = if self.random.percent(60) {
            2
        } else {
            old.len()
        };
        Some(self.random.pick(&old[old.len().saturating_sub(recent)..]))
    }
}
