//! Converts a run to manual delivery, and a run in manual delivery to a script.
//!
//! In *manual delivery* nothing happens by itself. Each delivery, loss and timeout is an *action* of the user, and
//! takes one unit of time. The code calls this mode `in_hand`, and a fault that the user caused `by_hand`.

use crate::protocol::Protocol;
use crate::scenario::Scenario;
use crate::simulation::{
    Cluster, Command, Event, Fact, LossReason, MessageId, Millis, Network, Nth, Selector,
    SetupError,
};

use super::super::recording::advance_clock;
use super::{Position, Run};

impl<P: Protocol + 'static> Run<P> {
    /// Returns the run up to the position shown, converted to manual delivery from the start.
    ///
    /// Each delivery, loss and timeout becomes an explicit command. The script's remaining commands about processes and
    /// network links wait until the user picks them. The scenario's captions (`notes`) are dropped, because their times
    /// no longer apply.
    ///
    /// If a process sends itself a message in the same millisecond in which another message reaches it, the two may
    /// change order.
    ///
    /// # Errors
    /// Fails if the run has leases, which need running clocks.
    pub fn in_hand(&self) -> Result<Self, SetupError> {
        self.manual(false)
    }

    /// Like [`Run::in_hand`]. With `holds_own`, a process's messages to itself wait for the user too.
    ///
    /// # Errors
    /// Fails like [`Run::in_hand`].
    #[doc(hidden)]
    pub fn manual(&self, holds_own: bool) -> Result<Self, SetupError> {
        let mut scenario = Scenario::clone(self.scenario());
        scenario.setup.extensions.is_loopback_off |= holds_own;
        scenario.setup.extensions.is_scripted = false;
        // The delays and the chances of faults apply again when manual delivery ends.
        scenario.setup.network = Network {
            hold: false,
            hand: true,
            ..self.cluster().network()
        };
        let plans = self.cluster().planned();
        let plans = plans.filter(|(_, _, command)| targets_processes_or_links(command));
        scenario.script = plans
            .map(|(_, _, command)| (Millis(0), command.clone()))
            .collect();
        scenario.asked.clear();
        scenario.notes.clear();
        scenario.expect = Default::default();
        let mut mirror = ManualMirror {
            run: self.sibling(scenario)?,
            copies: Vec::new(),
        };
        self.walk(self.cursor(), |command, cluster, events| {
            mirror.follow(command.or(workload(cluster, events).as_ref()), events)
        });
        mirror.run.narration.clone_from(&self.narration);
        mirror.run.source.clone_from(&self.source);
        (mirror.run.shows_table, mirror.run.view) = (self.shows_table, self.view);
        mirror.run.lang.clone_from(&self.lang);
        Ok(mirror.run)
    }

    /// Returns whether the run began in manual delivery and has left it by the position shown.
    #[doc(hidden)]
    pub fn has_left_manual(&self) -> bool {
        self.scenario().setup.network.hand && !self.cluster().is_in_hand()
    }

    /// Converts a run in manual delivery to a scenario whose script consists of exactly its actions.
    #[doc(hidden)]
    pub fn actions_as_script(&self) -> Scenario {
        let mut scenario = Scenario::clone(self.scenario());
        scenario.asked.clear();
        scenario.script = self.actions(self.end());
        scenario
    }

    /// Returns the actions of a run in manual delivery up to position `to`, with their times.
    pub(super) fn actions(&self, to: Position) -> Vec<(Millis, Command)> {
        let mut before = Millis(0);
        let mut actions = Vec::new();
        self.walk(to, |command, cluster, _| {
            let now = cluster.now();
            // A refused action took no time and had no effect, so leave it out.
            if let Some(command) = command
                && (now > before || actions.is_empty() || !cluster.is_in_hand())
            {
                actions.push((now, self.with_message_by_ordinal(command.clone())));
            }
            before = now;
        });
        actions
    }

    /// Replays the current branch up to `to`. After each step, calls `each` with the step's user or script command if
    /// any, the cluster and the step's events.
    pub(in crate::history) fn walk(
        &self,
        to: Position,
        mut each: impl FnMut(Option<&Command>, &Cluster<P>, &[Event<P>]),
    ) {
        let mut cluster = self.recording.keyframes.before(0).cluster.clone();
        let mut given = self.commands().peekable();
        let mut events = Vec::new();
        for steps in 0..to.steps {
            let command = match given.next_if(|(at, _)| at.steps == steps) {
                Some((at, command)) => {
                    advance_clock(&mut cluster, at.time);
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

/// Returns a `Propose` command for the request that a client generated by itself in this step, if one did.
fn workload<P: Protocol>(cluster: &Cluster<P>, events: &[Event<P>]) -> Option<Command> {
    // Check the first event. It is the client's `Step` only for a new request: a retry starts with a timeout, and a
    // queued request with a delivery.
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

/// Returns whether a command acts on processes or network links, rather than on individual messages or on timing.
fn targets_processes_or_links(command: &Command) -> bool {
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

/// Builds a run in manual delivery by mirroring the steps of the original run.
struct ManualMirror<P: Protocol> {
    run: Run<P>,
    /// For each duplicated message, the copy's id in the original run and in the new one, in ascending order.
    copies: Vec<(MessageId, MessageId)>,
}

impl<P: Protocol + 'static> ManualMirror<P> {
    /// Mirrors one step of the original run.
    fn follow(&mut self, command: Option<&Command>, events: &[Event<P>]) {
        if let Some(command) = command.filter(|its| targets_processes_or_links(its)) {
            self.apply_if_possible(command.clone());
        }
        for event in events {
            match &event.fact {
                // A message that a process sends to itself by loopback arrives without an action.
                Fact::Delivered(envelope)
                    if !self.run.cluster().is_local(envelope.from, envelope.to) =>
                {
                    let message = self.message(envelope.id, Nth::of(envelope));
                    self.apply_if_possible(Command::Deliver { message });
                }
                Fact::Lost { envelope, why } => {
                    let message = self.message(envelope.id, Nth::of(envelope));
                    match why {
                        LossReason::Chance | LossReason::ByHand => {
                            self.apply_if_possible(Command::Drop { message })
                        }
                        // Delivering the message loses it in the new run for the same reason.
                        LossReason::ReceiverDown | LossReason::CutOnTheWay => {
                            self.apply_if_possible(Command::Deliver { message });
                        }
                        // The new run loses this message too, without any action.
                        LossReason::CutWhenSent => {}
                    }
                }
                Fact::Duplicated { envelope, of, .. } => {
                    let message = self.message(*of, Nth::of(envelope));
                    self.apply_if_possible(Command::Duplicate { message });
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
                } => self.apply_if_possible(Command::Timeout { process: *process }),
                // The timer of a heartbeat or of a user's program has fired. Neither produces a `TimedOut` event, so
                // they are recognized by the name of the step.
                Fact::Step { process, step }
                    if command.is_none()
                        && matches!(P::summary(step).name, "heartbeat-sent" | "fired") =>
                {
                    self.apply_if_possible(Command::Timeout { process: *process });
                }
                _ => {}
            }
        }
    }

    /// Returns how the new run selects the message that has `id` in the original run: by its kind, sender, receiver and
    /// ordinal (`name`), or by its new id if it is a duplicate.
    fn message(&self, id: MessageId, name: Nth) -> Selector {
        match self.copies.binary_search_by_key(&id, |(there, _)| *there) {
            Ok(place) => Selector::Id(self.copies[place].1),
            Err(_) => Selector::Nth(name),
        }
    }

    fn apply_if_possible(&mut self, command: Command) {
        // Skip a command that would be refused: it had no effect in the original run either.
        if self.run.cluster().check(&command).is_ok() {
            self.run.apply(command);
        }
    }
}
