//! The end of a run that tests liveness: faults stop, timers are punctual, and every message arrives at once.

use std::sync::Arc;

use paxos_sim::base::ProcessId;

use super::dice::Dice;
use super::world::{Action, World};
use crate::counterexample::stall_words;
use crate::error::ProgramError;
use crate::live::RETRY;
use crate::program::Program;
use crate::property::Property;
use crate::words::without_number;

/// How long a program may take, in virtual milliseconds.
const PATIENCE: u64 = 20_000;
/// A calm that costs more than this, or has more messages in flight, is not judged.
const COST: u64 = 30_000;
const IN_FLIGHT: usize = 2_000;
/// Messages that never cease must not starve the timers.
const DELIVERIES_PER_INSTANT: u32 = 500;

/// What must succeed once the faults stop.
#[derive(Clone)]
pub struct Calm {
    /// `termination` asks once, and `progress` keeps retrying.
    pub property: Property,
    /// The processes that take no step.
    pub down: Vec<ProcessId>,
    /// The processes that are asked in turn, and what for.
    pub asked: Vec<ProcessId>,
    pub value: Arc<str>,
    /// Whether every learner that is up must learn, even one that gets no message.
    pub needs_all_learners: bool,
    /// Decides the order of the messages.
    pub seed: u64,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Ending {
    Succeeds,
    Stalls,
    /// Safety is violated, or the calm is too costly.
    Undecided,
}

struct Settling<'a, 'w> {
    calm: &'a Calm,
    world: &'a mut World<'w>,
    properties: &'a [Property],
    dice: Dice,
    queue: Vec<usize>,
    /// The messages before this one are in the queue, have arrived or are lost.
    seen: usize,
    last_cost: u64,
}

impl Calm {
    /// Continues a run whose messages in flight are lost.
    pub fn play(&self, world: &mut World, properties: &[Property]) -> Result<Ending, ProgramError> {
        let (start, seen, last_cost) =
            (world.monitor.clock, world.messages.len(), world.cost + COST);
        let dice = Dice::new(self.seed, 0);
        let mut settling = Settling {
            calm: self,
            world,
            properties,
            dice,
            queue: Vec::new(),
            seen,
            last_cost,
        };
        let pause = if self.property == Property::Progress {
            RETRY
        } else {
            PATIENCE
        };
        for round in 1..=PATIENCE.div_ceil(pause) {
            for (index, &process) in self.asked.iter().enumerate() {
                settling
                    .world
                    .take(Action::Propose(process, self.value.clone()))?;
                let is_last = index + 1 == self.asked.len();
                if let Some(ending) =
                    settling.settle(if is_last { start + round * pause } else { 0 })?
                {
                    return Ok(ending);
                }
            }
        }
        Ok(if settling.has_succeeded(true) {
            Ending::Succeeds
        } else {
            Ending::Stalls
        })
    }

    /// Why progress is violated.
    pub fn stall(&self, program: &Program) -> Option<String> {
        let seconds = PATIENCE / 1_000;
        let fails = match program.traits.takes_requests {
            true => format!(
                "Then a client keeps sending “{}” to each server, and has no reply after {seconds} virtual seconds.",
                without_number(&self.value)
            ),
            false => format!(
                "Then {} keeps retrying alone, and no value is learned in {seconds} virtual seconds.",
                program.name(self.asked[0])
            ),
        };
        (self.property == Property::Progress)
            .then(|| format!("{} {fails}", stall_words(program, &self.down)))
    }
}

impl Settling<'_, '_> {
    /// Delivers messages and fires the timers that are due by this time, until the ending is known or nothing is left.
    fn settle(&mut self, until: u64) -> Result<Option<Ending>, ProgramError> {
        let mut deliveries = 0;
        loop {
            let (world, down) = (&*self.world, &self.calm.down);
            let new = std::mem::replace(&mut self.seen, world.messages.len())..world.messages.len();
            self.queue
                .extend(new.filter(|it| !down.contains(&world.messages[*it].name.route.1)));
            if world.violation(self.properties).is_some() {
                return Ok(Some(Ending::Undecided));
            } else if self.has_succeeded(false) {
                return Ok(Some(Ending::Succeeds));
            } else if world.cost > self.last_cost || self.queue.len() > IN_FLIGHT {
                return Ok(Some(Ending::Undecided));
            }
            let up = world.program.ids().filter(|id| !down.contains(id));
            let timer = up.filter_map(|id| Some((world.due(id)?, id))).min();
            let can_wait = self.queue.is_empty() || deliveries >= DELIVERIES_PER_INSTANT;
            let now = world.monitor.clock;
            // Timers of one instant fire before any message of theirs can arrive.
            if let Some((_, process)) =
                timer.filter(|(due, _)| *due <= if can_wait { until.max(now) } else { now })
            {
                deliveries = 0;
                self.world.take(Action::Fire(process))?;
            } else if self.queue.is_empty() {
                return Ok(None);
            } else {
                deliveries += 1;
                let message = self.queue.swap_remove(self.dice.below(self.queue.len()));
                self.world.deliver(message)?;
            }
        }
    }

    /// At the end, a learner that no message was sent to is excused.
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
