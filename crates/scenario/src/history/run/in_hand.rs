//! A run with its network taken in hand: the same happened, one act after the other.

use crate::protocol::Protocol;
use crate::scenario::Scenario;
use crate::simulation::{
    Cluster, Command, Event, Fact, LossReason, MessageId, Millis, Network, Nth, Selector,
    SetupError,
};

use super::super::line::wait;
use super::{Position, Run};

impl<P: Protocol + 'static> Run<P> {
    /// Returns the run as it is at the cursor, but with the network in hand from the start: what arrived, was lost or
    /// timed out by itself is an act there, and what the script still wants waits for its turn. Notes are left out, for
    /// their moments are times.
    ///
    /// Where a process talks to itself while something else reaches it at the same instant, the order of the two may be
    /// another one.
    ///
    /// # Errors
    /// If the run has leases, which need running clocks.
    pub fn in_hand(&self) -> Result<Self, SetupError> {
        let mut scenario = Scenario::clone(self.scenario());
        scenario.setup.network = Network::in_hand();
        let plans = self.cluster().planned();
        let plans = plans.filter(|(_, _, command)| is_of_processes(command));
        scenario.script = plans
            .map(|(_, _, command)| (Millis(0), command.clone()))
            .collect();
        scenario.asked.clear();
        scenario.notes.clear();
        scenario.expect = Default::default();
        let mut hand = Hand {
            run: self.sibling(scenario)?,
            copies: Vec::new(),
        };
        self.walk(self.cursor(), |command, cluster, events| {
            hand.follow(command.or(workload(cluster, events).as_ref()), events)
        });
        hand.run.narration.clone_from(&self.narration);
        Ok(hand.run)
    }

    /// Returns a run whose network is in hand as a scenario that plays it again: its script has each act at its time,
    /// and nothing else.
    #[doc(hidden)]
    pub fn acts_as_script(&self) -> Scenario {
        let mut scenario = Scenario::clone(self.scenario());
        scenario.asked.clear();
        scenario.script = self.acts(self.end());
        scenario
    }

    /// Returns what was done up to a place with the network in hand, each act with its time.
    pub(super) fn acts(&self, to: Position) -> Vec<(Millis, Command)> {
        let mut before = Millis(0);
        let mut acts = Vec::new();
        self.walk(to, |command, cluster, _| {
            let now = cluster.now();
            // What could not be followed took no time, and did nothing.
            if let Some(command) = command
                && (now > before || acts.is_empty())
            {
                acts.push((now, self.by_count(command.clone())));
            }
            before = now;
        });
        acts
    }

    /// Plays the shown line again up to a place. After each step `each` sees the command that it was, if it was one, the
    /// cluster, and what happened.
    fn walk(&self, to: Position, mut each: impl FnMut(Option<&Command>, &Cluster<P>, &[Event<P>])) {
        let mut cluster = self.line.keyframes.before(0).cluster.clone();
        let mut given = self.commands().peekable();
        let mut events = Vec::new();
        for steps in 0..to.steps {
            let command = match given.next_if(|(at, _)| at.steps == steps) {
                Some((at, command)) => {
                    wait(&mut cluster, at.time);
                    cluster.apply(command.clone(), &mut events);
                    Some(command.clone())
                }
                None => {
                    let planned = cluster.next_command().cloned();
                    cluster.step(&mut events);
                    planned
                }
            };
            each(command.as_ref(), &cluster, &events);
            events.clear();
        }
    }
}

/// Returns the command that a client has sent of its own accord in this step, if it has.
fn workload<P: Protocol>(cluster: &Cluster<P>, events: &[Event<P>]) -> Option<Command> {
    // A retry begins with a timeout, and a queued command with a delivery.
    let Fact::Step { process, step } = &events.first()?.fact else {
        return None;
    };
    let value = P::summary(step)
        .value
        .filter(|_| cluster.roles(*process).client)?;
    Some(Command::Propose {
        process: *process,
        value: cluster.text(value).clone(),
    })
}

/// Whether a command is about processes and links, and not about single messages or their time.
fn is_of_processes(command: &Command) -> bool {
    match command {
        Command::Propose { .. }
        | Command::Crash { .. }
        | Command::Restart { .. }
        | Command::Timeout { .. }
        | Command::Join { .. }
        | Command::Reconfigure { .. }
        | Command::Cut { .. }
        | Command::Heal { .. }
        | Command::Partition { .. } => true,
        Command::Cancel { .. }
        | Command::Clock { .. }
        | Command::Drop { .. }
        | Command::Duplicate { .. }
        | Command::Hold { .. }
        | Command::Release { .. }
        | Command::Deliver { .. }
        | Command::Delay { .. }
        | Command::Network { .. }
        | Command::Link { .. } => false,
    }
}

/// The run whose network is in hand, while it follows the other one.
struct Hand<P: Protocol> {
    run: Run<P>,
    /// What the second ones of messages are called there and here, in ascending order.
    copies: Vec<(MessageId, MessageId)>,
}

impl<P: Protocol + 'static> Hand<P> {
    /// Does what one step of the other run did.
    fn follow(&mut self, command: Option<&Command>, events: &[Event<P>]) {
        if let Some(command) = command.filter(|its| is_of_processes(its)) {
            self.act(command.clone());
        }
        for event in events {
            match &event.fact {
                Fact::Delivered(envelope) if !(envelope.is_own() && P::has_loopback()) => {
                    let message = self.message(envelope.id, Nth::of(envelope));
                    self.act(Command::Deliver { message });
                }
                Fact::Lost { envelope, why } => {
                    let message = self.message(envelope.id, Nth::of(envelope));
                    match why {
                        LossReason::Chance | LossReason::ByHand => {
                            self.act(Command::Drop { message })
                        }
                        // It is lost as it arrives, here too.
                        LossReason::ReceiverDown | LossReason::CutOnTheWay => {
                            self.act(Command::Deliver { message });
                        }
                        // Nobody has to do anything for it.
                        LossReason::CutWhenSent => {}
                    }
                }
                Fact::Duplicated { envelope, of, .. } => {
                    let message = self.message(*of, Nth::of(envelope));
                    self.act(Command::Duplicate { message });
                    let last = self.run.events().iter().next_back();
                    if let Some(Fact::Duplicated { envelope: here, .. }) = last.map(|its| &its.fact)
                    {
                        self.copies.push((envelope.id, here.id));
                    }
                }
                Fact::TimedOut {
                    process,
                    by_hand: false,
                    ..
                } => self.act(Command::Timeout { process: *process }),
                // A leader's or a program's timer has fired, and there was nothing to give up.
                Fact::Step { process, step }
                    if command.is_none()
                        && matches!(P::summary(step).name, "heartbeat-sent" | "fired") =>
                {
                    self.act(Command::Timeout { process: *process });
                }
                _ => {}
            }
        }
    }

    /// A message of the other run, as it is called here.
    fn message(&self, id: MessageId, name: Nth) -> Selector {
        match self.copies.binary_search_by_key(&id, |(there, _)| *there) {
            Ok(place) => Selector::Id(self.copies[place].1),
            Err(_) => Selector::Nth(name),
        }
    }

    fn act(&mut self, command: Command) {
        // What was refused there did nothing, and is no act.
        if self.run.cluster().check(&command).is_ok() {
            self.run.apply(command);
        }
    }
}
