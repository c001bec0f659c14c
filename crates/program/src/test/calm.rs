//! The *calm*: the fault-free end of a random run of a user's program, which tests liveness. Timers are punctual, and
//! messages arrive without delay.
//!
//! A calm *succeeds* if a value is learned or a command is answered, and *stalls* if that does not happen in time. It
//! is *undecided* if it ends without showing either.

use std::sync::Arc;

use paxos_sim::base::ProcessId;

use super::group::Group;
use super::limits::Limits;
use super::queue::Queue;
use super::random::Random;
use super::tempo::Tempo;
use super::world::{Action, NEVER, World};
use crate::counterexample::describe_stall;
use crate::error::ProgramError;
use crate::file::VALUES;
use crate::live::RETRY_INTERVAL;
use crate::program::Program;
use crate::property::Property;
use crate::words::{count, without_number};

/// By default, a program may take this many of its own timeouts to succeed.
pub const TIMEOUTS: u64 = 40;
/// A shorter timeout counts as this many milliseconds.
const MIN_TIMEOUT: u64 = 500;
/// How often a value is proposed in one timeout. Retries come sooner than the shortest usual timer, because a program
/// that resets its timer on each one must stall.
const RETRIES_PER_TIMEOUT: u64 = 3;
/// A calm is undecided once it has cost more than this many steps.
const MAX_COST: u64 = 30_000;
/// A counterexample shows only the start of a stall.
const MAX_RECORDED_COST: u64 = 600;
/// A chain of messages counts as endless if it has not ended after this many steps at the end of a calm.
const MAX_CHAIN_COST: u64 = 3_000;
/// A calm is undecided once it has more than this many messages in flight.
const MAX_IN_FLIGHT: usize = 2_000;
/// After this many deliveries the clock may advance, so that an endless exchange of messages does not starve the
/// timers.
const DELIVERIES_PER_INSTANT: u32 = 500;
/// The number of message delays that a command may take in the *steady state*, when a leader is established: two for a
/// round trip, and one to announce the result.
const MAX_HOPS: u32 = 3;
/// The commands of a test of the steady state. The first may take any time, because it may need an election.
const STEADY_COMMANDS: [&str; 4] = ["set x 1", "add x 2", "add x 3", "set x 4"];

/// How the value is proposed during a calm.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Proposing {
    /// Once for `termination`, and repeatedly for `progress`.
    Usual,
    /// Not at all: the proposer received the value before the calm, and must retry by itself.
    Never,
    /// Repeatedly until the command is answered. Further commands follow, each of which must be answered within
    /// [`MAX_HOPS`] message delays.
    Steady,
}

/// The parameters of a calm.
#[derive(Clone)]
pub struct Calm {
    /// The property to test: `termination` or `progress`.
    pub property: Property,
    pub proposing: Proposing,
    /// The processes that take no step.
    pub down: Vec<ProcessId>,
    /// The processes that are asked, in turn, to propose `value`.
    pub asked: Vec<ProcessId>,
    pub value: Arc<str>,
    /// Whether every learner that is up must learn, even one that gets no message.
    pub needs_all_learners: bool,
    /// The seed for the order of deliveries.
    pub seed: u64,
    pub tempo: Tempo,
    /// How long the program may take in virtual milliseconds, if the user has decided.
    pub patience: Option<u64>,
    /// Otherwise, how many of its own timeouts it may take.
    pub timeouts: u64,
}

/// How a calm has ended.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Ending {
    Succeeds,
    Stalls,
    /// Safety is violated, the calm exceeds a limit, or the run does not suit this kind of calm.
    Undecided,
}

/// A calm in progress.
struct Settling<'a, 'w> {
    calm: &'a Calm,
    world: &'a mut World<'w>,
    properties: &'a [Property],
    random: Random,
    queue: Queue,
    /// How many of the run's messages have already been queued, delivered or lost.
    seen: usize,
    /// The calm is undecided once the run's cost, in steps, exceeds this.
    cost_limit: u64,
    /// It is also undecided once more messages than this are in flight.
    max_in_flight: usize,
    /// From this time on, a program with very short timeouts has stalled even if the cost ends the calm early.
    overdue: u64,
}

impl Calm {
    /// Creates a test of one server's steady state.
    pub fn steady(server: ProcessId, seed: u64, tempo: Tempo) -> Self {
        Self {
            property: Property::Progress,
            proposing: Proposing::Steady,
            down: Vec::new(),
            asked: vec![server],
            value: STEADY_COMMANDS[0].into(),
            needs_all_learners: false,
            tempo,
            patience: None,
            timeouts: TIMEOUTS,
            seed,
        }
    }

    /// Creates a test of whether the first `up` servers decide by themselves.
    pub fn among(program: &Program, up: usize, tempo: Tempo) -> Self {
        let asked = if program.traits.takes_requests { up } else { 1 };
        Self {
            proposing: Proposing::Usual,
            down: program.ids().skip(up).collect(),
            asked: program.ids().take(asked).collect(),
            timeouts: TIMEOUTS / 4,
            ..Self::steady(ProcessId(0), 0, tempo)
        }
    }

    /// Creates the test of one proposal or command without any fault, if the limits ask for it.
    pub fn without_faults(program: &Program, limits: &Limits, tempo: Tempo) -> Option<Self> {
        let mut asked = program.having(|roles| roles.proposer);
        let mut calm = Self::steady(*asked.first()?, 0, tempo);
        if !program.traits.takes_requests {
            asked.truncate(1);
            calm.value = VALUES[0].into();
        }
        Some(Self {
            property: limits.without_faults?,
            proposing: Proposing::Usual,
            asked,
            needs_all_learners: limits.independent_learners,
            patience: limits.patience,
            ..calm
        })
    }

    /// Returns the same calm without its crashes, except those that keep a proposer alone.
    pub fn without_crashes(&self, program: &Program) -> Self {
        let mut calm = self.clone();
        if program.traits.takes_requests {
            calm.asked.append(&mut calm.down);
        }
        calm.down.retain(|&id| program.roles(id).proposer);
        calm
    }

    /// Returns the time that the program's own timers call for, with this many timeouts.
    fn allowance(&self, timeouts: u64) -> u64 {
        (timeouts * self.tempo.timeout).max(4 * self.tempo.longest_timer)
    }

    fn patience(&self) -> u64 {
        self.patience.unwrap_or(
            self.allowance(self.timeouts)
                .next_multiple_of(1_000)
                .max(self.timeouts * MIN_TIMEOUT),
        )
    }

    fn retry_interval(&self) -> u64 {
        RETRY_INTERVAL.max(self.tempo.timeout / RETRIES_PER_TIMEOUT)
    }

    /// Continues a run without faults. The messages that are in flight at that point are lost.
    pub fn play(&self, world: &mut World, properties: &[Property]) -> Result<Ending, ProgramError> {
        let mut settling = self.begin(world, properties);
        match self.proposing {
            Proposing::Usual => settling.ask(),
            Proposing::Never => settling.wait(),
            Proposing::Steady => settling.ask_steadily(),
        }
    }

    /// Like [`Calm::play`], but only lets the time pass.
    pub fn idle(&self, world: &mut World) -> Result<(), ProgramError> {
        let until = world.monitor.clock + self.patience();
        self.begin(world, Property::ALL).settle(until).map(drop)
    }

    fn begin<'a, 'w>(
        &'a self,
        world: &'a mut World<'w>,
        properties: &'a [Property],
    ) -> Settling<'a, 'w> {
        let is_recorded = world.moves.is_some() && self.proposing != Proposing::Steady;
        let cost_limit = world.cost
            + if is_recorded {
                MAX_RECORDED_COST
            } else {
                MAX_COST
            };
        let seen = world.messages.len();
        let random = Random::new(self.seed, 0);
        // After faults, a server that catches up may need a long chain of messages.
        let queue = if world.steps.is_empty() && self.proposing == Proposing::Usual {
            Queue::delaying_chains(world.processes.len())
        } else {
            Queue::default()
        };
        Settling {
            calm: self,
            overdue: world.monitor.clock + self.patience.unwrap_or(self.allowance(5 * TIMEOUTS)),
            world,
            properties,
            random,
            queue,
            seen,
            cost_limit,
            max_in_flight: MAX_IN_FLIGHT,
        }
    }

    /// Describes how the calm has stalled, if it tests progress. `has_faults` says that steps or crashes precede it.
    pub fn stall(&self, program: &Program, has_faults: bool) -> Option<String> {
        let (patience, asked) = (self.patience(), program.name(self.asked[0]));
        let time = if patience.is_multiple_of(1_000) {
            count(patience / 1_000, "virtual second", "virtual seconds")
        } else {
            count(patience, "virtual millisecond", "virtual milliseconds")
        };
        let fails = match self.proposing {
            Proposing::Steady => {
                return Some(format!(
                    "Nothing has failed, and the earlier commands to {asked} are answered. Yet the latest one has no reply after a full round trip and the start of another."
                ));
            }
            Proposing::Never => {
                format!("{asked} is left to retry by itself, and no value is learned.")
            }
            Proposing::Usual if program.traits.takes_requests => format!(
                "a client keeps sending “{}” to each server, and has no reply after {time}.",
                without_number(&self.value)
            ),
            Proposing::Usual => {
                format!("{asked} keeps retrying alone, and no value is learned in {time}.")
            }
        };
        (self.property == Property::Progress).then(|| {
            if has_faults {
                format!("{} Then {fails}", describe_stall(program, &self.down))
            } else {
                format!("Nothing fails, but {fails}")
            }
        })
    }
}

impl Settling<'_, '_> {
    /// Proposes the value and waits for the result. Before that counts as a stall, the delayed messages arrive.
    fn ask(&mut self) -> Result<Ending, ProgramError> {
        if let Some(ending @ (Ending::Succeeds | Ending::Undecided)) = self.propose()? {
            return Ok(ending);
        }
        if self.queue.release() {
            // Only a chain that gets all its steps may count as endless. A recording shows just the start of a stall.
            if self.world.moves.is_none() {
                self.cost_limit = self.world.cost + MAX_CHAIN_COST;
                self.max_in_flight = usize::MAX;
            }
            self.settle(0)?;
            if self.world.violation(self.properties).is_some() {
                return Ok(Ending::Undecided);
            }
        }
        Ok(if self.has_succeeded(true) {
            Ending::Succeeds
        } else {
            Ending::Stalls
        })
    }

    /// Proposes the value at each asked process: once for `termination`, and after every retry interval for `progress`.
    /// Returns how the calm ends, or `None` if its time runs out first.
    fn propose(&mut self) -> Result<Option<Ending>, ProgramError> {
        let (calm, now) = (self.calm, self.world.monitor.clock);
        // A hasty retry would advance the clock, and so make timers late.
        let is_hasty = |&process: &ProcessId| self.world.is_hasty_retry(process, &calm.value);
        let is_hasty = self.world.program.traits.takes_requests && calm.asked.iter().any(is_hasty);
        let start = now + if is_hasty { RETRY_INTERVAL } else { 0 };
        if is_hasty && let Some(ending) = self.settle(start)? {
            return Ok(Some(ending));
        }
        let pause = if calm.property == Property::Progress {
            calm.retry_interval()
        } else {
            calm.patience()
        };
        for round in 1..=calm.patience().div_ceil(pause) {
            for (index, &process) in calm.asked.iter().enumerate() {
                self.world
                    .take(Action::Propose(process, calm.value.clone()))?;
                // Time advances only after the round's last proposal.
                let is_last = index + 1 == calm.asked.len();
                if let Some(ending) =
                    self.settle(if is_last { start + round * pause } else { 0 })?
                {
                    return Ok(Some(ending));
                }
            }
        }
        // A timer that is still pending may be longer than any that the tempo has seen.
        for process in self
            .world
            .program
            .ids()
            .filter(|id| calm.patience.is_none() && !calm.down.contains(id))
        {
            if let Some(until) = self.world.horizon(process, NEVER)?
                && let Some(ending) = self.settle(until)?
            {
                return Ok(Some(ending));
            }
        }
        Ok(None)
    }

    /// Waits for the proposer to retry by itself. However long its timeouts are, it gets at least as many timer firings
    /// as `ask` would make retries.
    fn wait(&mut self) -> Result<Ending, ProgramError> {
        let proposer = self.calm.asked[0];
        if !self.world.is_proposing(proposer) {
            return Ok(Ending::Undecided);
        }
        let mut until = self.world.monitor.clock;
        for _ in 0..self.calm.patience().div_ceil(self.calm.retry_interval()) {
            until = (until + self.calm.retry_interval()).max(self.world.due(proposer).unwrap_or(0));
            if let Some(ending) = self.settle(until)? {
                return Ok(ending);
            }
        }
        Ok(Ending::Stalls)
    }

    /// Sends the [`STEADY_COMMANDS`] to one server in turn. The calm stalls if any but the first needs more than
    /// [`MAX_HOPS`] message delays.
    fn ask_steadily(&mut self) -> Result<Ending, ProgramError> {
        // A server that is not the leader may ignore commands, so an unanswered first command is not a violation.
        if self.ask()? != Ending::Succeeds {
            return Ok(Ending::Undecided);
        }
        let server = self.calm.asked[0];
        for &command in &STEADY_COMMANDS[1..] {
            self.world.take(Action::Propose(server, command.into()))?;
            for _ in 0..MAX_HOPS {
                // A server may batch commands until its next timer, so fire that timer if the server has sent nothing.
                let is_idle = self.seen == self.world.messages.len();
                if is_idle && !self.world.is_answered(command) && self.can_go_on() {
                    self.world.time_out(server, self.calm.tempo)?;
                }
                self.hop()?;
            }
            if self.can_go_on() && !self.world.is_answered(command) {
                return Ok(Ending::Stalls);
            } else if self.settle(0)? != Some(Ending::Succeeds) {
                return Ok(Ending::Undecided);
            }
        }
        Ok(Ending::Succeeds)
    }

    /// Delivers the messages in flight, but not those that they cause.
    fn hop(&mut self) -> Result<(), ProgramError> {
        let end = self.world.messages.len();
        while self.seen < end && self.can_go_on() {
            self.world.deliver(self.seen)?;
            self.seen += 1;
        }
        Ok(())
    }

    fn can_go_on(&self) -> bool {
        self.world.violation(self.properties).is_none() && self.world.cost <= self.cost_limit
    }

    /// Delivers messages, and fires the timers that are due by `until`. Returns how the calm ends, or `None` if it has
    /// not ended but nothing is left to do.
    fn settle(&mut self, until: u64) -> Result<Option<Ending>, ProgramError> {
        let mut deliveries = 0;
        loop {
            let (world, down) = (&*self.world, &self.calm.down);
            let new = std::mem::replace(&mut self.seen, world.messages.len())..world.messages.len();
            self.queue
                .add(new.filter(|it| !down.contains(&world.messages[*it].name.route.1)));
            // In the steady state no message may be lost, so the queue is drained even after an answer.
            let may_end = self.calm.proposing != Proposing::Steady || self.queue.is_empty();
            if world.violation(self.properties).is_some() {
                return Ok(Some(Ending::Undecided));
            } else if may_end && self.has_succeeded(false) {
                return Ok(Some(Ending::Succeeds));
            } else if world.cost > self.cost_limit || self.queue.len() > self.max_in_flight {
                let has_stalled = world.monitor.clock > self.overdue
                    && self.queue.len() <= self.max_in_flight
                    && !self.has_succeeded(true);
                return Ok(Some(if has_stalled {
                    Ending::Stalls
                } else {
                    Ending::Undecided
                }));
            }
            let up = Group::of(world.program.ids().filter(|id| !down.contains(id)));
            let can_wait = self.queue.is_empty() || deliveries >= DELIVERIES_PER_INSTANT;
            let now = world.monitor.clock;
            // Timers that are due at the same instant all fire before any of their messages can arrive.
            let limit = if can_wait { until.max(now) } else { now };
            if world.next_timer(up).is_some_and(|(due, _)| due <= limit) {
                deliveries = 0;
                self.world.wait(up, limit)?;
            } else if self.queue.is_empty() {
                return Ok(None);
            } else {
                deliveries += 1;
                let message = self.queue.take(&mut self.random);
                self.world.deliver(message)?;
            }
        }
    }

    /// Returns whether the property is satisfied. At the end of the calm (`is_end`), a learner that was never sent a
    /// message need not have learned, unless the calm needs all learners.
    fn has_succeeded(&self, is_end: bool) -> bool {
        let (world, traits) = (&*self.world, self.world.program.traits);
        let monitor = &world.monitor;
        if traits.takes_requests {
            return world.is_answered(&self.calm.value);
        }
        if !traits.uses_learn {
            return !monitor.committed.is_empty();
        }
        if self.calm.property == Property::Progress || traits.uses_servers {
            return monitor.first.is_some();
        }
        let is_excused = |id| {
            is_end
                && !self.calm.needs_all_learners
                && world.messages.iter().all(|it| it.name.route.1 != id)
        };
        let mut learners = world
            .program
            .ids()
            .filter(|id| world.program.roles(*id).learner && !self.calm.down.contains(id));
        monitor.first.is_some()
            && learners.all(|id| monitor.learned.contains_key(&id) || is_excused(id))
    }
}
