//! Validates and executes each kind of [`Command`].
//!
//! A *held* message is paused in the network until a command releases or delivers it. Under *manual delivery*, the user
//! picks each message to deliver, and no timer runs. That mode is `network.hand` in the code. To *charge* for an
//! operation is to add it to the estimate of how long the run takes to replay.

use std::sync::Arc;

use crate::base::{Amnesia, ProcessId};
use crate::protocol::{Notice, Protocol, TimerName};

use super::links::Links;
use super::{
    Cluster, Command, DelayRange, Envelope, Event, Fact, Link, LossReason, MessageId, Millis,
    NetworkChange, Process, Refusal, Selector, is_blank,
};

impl<P: Protocol> Cluster<P> {
    /// Checks whether a command can be executed now and would change something.
    ///
    /// # Errors
    /// Returns the reason for refusing it. [`Refusal::MessageNotSent`] means that the command would wait instead.
    pub fn check(&self, command: &Command) -> Result<(), Refusal> {
        require(
            !self.network.hand || !changes_timing(command),
            Refusal::InHand,
        )?;
        match *command {
            Command::Propose { process, ref value } => {
                self.proposer_up(process)?;
                require(!is_blank(value), Refusal::EmptyValue)
            }
            Command::Timeout { process } => self.check_timeout(process),
            Command::Crash { process, .. } => {
                require(self.joined_process(process)?.up, Refusal::Down)
            }
            Command::Restart { process } => require(!self.joined_process(process)?.up, Refusal::Up),
            Command::Join { process } => self.check_join(process),
            Command::Reconfigure {
                process,
                ref change,
            } => self.check_change(process, change).map(drop),
            Command::Clock { process, speed } => self.check_clock(process, speed),
            Command::Cancel { entry } => require(self.is_planned(entry), Refusal::NotPlanned),
            Command::Cut { link } => {
                self.check_link(link)?;
                // A link that is cut in one direction can still be cut in the other.
                let has_uncut = link.directions().any(|(from, to)| !self.is_cut(from, to));
                require(has_uncut, Refusal::AlreadyCut)
            }
            Command::Heal { link: Some(link) } => {
                self.check_link(link)?;
                let cut = link.directions().any(|(from, to)| self.is_cut(from, to));
                require(cut, Refusal::NotCut)
            }
            Command::Heal { link: None } => require(self.links.any_cut(), Refusal::NotCut),
            Command::Partition { ref groups } => self.check_partition(groups),
            Command::Drop { message } | Command::Duplicate { message } => {
                self.find_in_network(message).map(drop)
            }
            // Unlike the other commands, this one may select a process's message to itself, because that arrives at
            // this instant anyway.
            Command::Deliver { message } => self.find(message).map(drop),
            Command::Delay { message, by } => {
                self.find_in_network(message)?;
                require(by > 0, Refusal::NoChange)
            }
            Command::Hold {
                message: Some(message),
            } => require(!self.find_in_network(message)?.held, Refusal::AlreadyHeld),
            Command::Release {
                message: Some(message),
            } => require(self.find_in_network(message)?.held, Refusal::NotHeld),
            Command::Hold { message: None } => {
                // Even while all messages are held, some may have been released individually. The command then holds
                // those again.
                let any_in_flight = self.in_flight().any(|it| !self.is_local(it.from, it.to));
                require(!self.network.hold || any_in_flight, Refusal::AlreadyHeld)
            }
            Command::Release { message: None } => {
                let held = self.held().next().is_some();
                require(
                    self.network.hold || self.network.hand || held,
                    Refusal::NotHeld,
                )
            }
            Command::Network { change } => {
                let changed = self.network.changed(&change);
                require(changed != self.network, Refusal::NoChange)
            }
            Command::Link { link, delay } => {
                self.check_link(link)?;
                let mut directions = link.directions();
                let changes = directions.any(|(from, to)| self.link_delay(from, to) != delay);
                require(changes, Refusal::NoChange)
            }
        }
    }

    /// Executes a command, or returns the reason for refusing it.
    pub(super) fn execute(
        &mut self,
        command: &Command,
        events: &mut Vec<Event<P>>,
    ) -> Result<(), Refusal> {
        // Charge for the lookup before the check, because it costs the same if the message is not found.
        if command.message().is_some() {
            let looks = self.transit.enable_index();
            // `looks` is the number of messages to index. Indexing one takes much longer than scanning it, hence the
            // factor of 64.
            self.charge(looks * 64);
        }
        // Check everything first, so that a refused command leaves the processes and the network unchanged.
        self.check(command)?;
        match *command {
            Command::Propose { process, ref value } => self.propose(process, value, events)?,
            Command::Timeout { process } => self.fire(process, TimerName::RETRY, true, events)?,
            Command::Crash { process, amnesia } => self.crash(process, amnesia, events),
            Command::Restart { process } => self.restart(process, events),
            Command::Join { process } => self.join(process, events),
            Command::Reconfigure {
                process,
                ref change,
            } => self.reconfigure(process, change, events)?,
            Command::Clock { process, speed } => {
                let now = self.now;
                self.process_mut(process).clock.set_speed(now, speed);
                self.record(events, Fact::ClockChanged { process, speed });
            }
            Command::Cancel { entry } => self.cancel(entry, events),
            Command::Cut { link } => {
                self.links.cut(link);
                self.record(events, Fact::Cut { link });
            }
            Command::Heal { link } => {
                match link {
                    Some(link) => self.links.heal(link),
                    None => self.links.heal_all(),
                }
                self.record(events, Fact::Healed { link });
            }
            Command::Partition { ref groups } => {
                self.charge_partition(groups);
                self.links = self.partition(groups);
                // The event keeps the groups as they were given, for describing it and for replays.
                let groups = groups.clone();
                self.record(events, Fact::Partitioned { groups });
            }
            Command::Drop { message } => {
                let envelope = self.take(message)?;
                let why = LossReason::ByHand;
                self.record(events, Fact::Lost { envelope, why });
            }
            Command::Duplicate { message } => {
                // The original continues unchanged, and the duplicate gets a new random delay.
                let envelope = self.find(message)?.clone();
                let delay = self.draw_delay(envelope.from, envelope.to);
                self.duplicate(envelope, delay, true, events);
            }
            Command::Hold { message } => self.hold(message, events)?,
            Command::Release { message } => self.release(message, events)?,
            Command::Deliver { message } => self.deliver_now(message, events)?,
            Command::Delay { message, by } => self.delay(message, by, events)?,
            Command::Network { ref change } => self.change_network(change, events),
            Command::Link { link, delay } => self.change_link(link, delay, events),
        }
        Ok(())
    }

    fn restart(&mut self, process: ProcessId, events: &mut Vec<Event<P>>) {
        let machine = self.process_mut(process);
        machine.up = true;
        // The event repeats what the crash left on disk, because the process continues from that state.
        let stored = machine.stored.clone();
        self.record(events, Fact::Restarted { process, stored });
        let node = &mut self.processes[usize::from(process.0)].node;
        P::set_time(
            node,
            &self.observer,
            (!self.network.hand).then_some(self.now.0),
        );
        if let Some(step) = P::on_restart(&self.setup.protocol, node) {
            self.process_step(process, step, events);
        }
        self.start(process, events);
    }

    pub(super) fn join(&mut self, process: ProcessId, events: &mut Vec<Event<P>>) {
        self.process_mut(process).joined = true;
        self.record(events, Fact::Joined { process });
        self.start(process, events);
    }

    pub(super) fn propose(
        &mut self,
        process: ProcessId,
        value: &Arc<str>,
        events: &mut Vec<Event<P>>,
    ) -> Result<(), Refusal> {
        let is_read = P::is_local_read(&self.setup.protocol, value);
        let value = match is_read || self.roles(process).client {
            // A client's command is always new, even if its text equals an earlier one, so `numbered` adds a tag such
            // as `#2`. The same goes for a read that the leader may answer from its own state.
            true => self.intern(&self.numbered(value)),
            false => self.intern(value),
        };
        if is_read {
            self.notify_all(&Notice::Read(value));
        }
        let text = self.text(value).clone();
        P::saw_notice(&mut self.observer, &Notice::Text(value, text.clone()));
        self.update_clock(process);
        self.count_ballot(process);
        let machine = &mut self.processes[usize::from(process.0)];
        let step = P::propose_text(&self.setup.protocol, &mut machine.node, value, &text)?;
        // A new proposal is not a retry, so the backoff starts over.
        machine.retries = 0;
        // Tell the observer before the step, or it would report the value as never proposed.
        P::saw_proposal(&mut self.observer, value);
        self.process_step(process, step, events);
        Ok(())
    }

    fn deliver_now(
        &mut self,
        message: Selector,
        events: &mut Vec<Event<P>>,
    ) -> Result<(), Refusal> {
        let mut envelope = self.take(message)?;
        // The event shows the actual time of arrival, not the planned one.
        envelope.arrives = self.now;
        envelope.held = false;
        self.deliver(envelope, events);
        Ok(())
    }

    fn delay(
        &mut self,
        message: Selector,
        by: u32,
        events: &mut Vec<Event<P>>,
    ) -> Result<(), Refusal> {
        let mut envelope = self.take(message)?;
        envelope.slow_down(self.now, Millis(u64::from(by)));
        // The message gets a new tie-breaker, so it comes after everything that is already due at its new arrival time.
        let order = self.next_order();
        self.transit.put(envelope.clone(), order);
        self.transit.delayed.insert(envelope.id, ());
        self.record(events, Fact::Delayed { envelope, by });
        Ok(())
    }

    /// Returns whether a command has delayed this message.
    #[doc(hidden)]
    pub fn is_delayed(&self, message: super::MessageId) -> bool {
        self.transit.delayed.contains_key(&message)
    }

    fn crash(&mut self, process: ProcessId, amnesia: Amnesia, events: &mut Vec<Event<P>>) {
        // Storage faults affect only acceptors. They never erase a proposer's last round.
        let lost = match self.roles(process).acceptor {
            true => amnesia.or(self.setup.amnesia),
            false => Amnesia::NONE,
        };
        // Timers are volatile.
        self.cancel_timers(process);
        let setup = self.setup.clone();
        let machine = self.process_mut(process);
        machine.crash(&setup.protocol, lost);
        let stored = machine.stored.clone();
        let crashed = Fact::Crashed {
            process,
            lost,
            stored,
        };
        self.record(events, crashed);
        // Check the invariants only after a storage fault, because no other crash changes anything that they depend on.
        if !lost.is_none() {
            self.observe_loss(process, events);
        }
    }

    fn hold(
        &mut self,
        message: Option<Selector>,
        events: &mut Vec<Event<P>>,
    ) -> Result<(), Refusal> {
        let ids: Vec<MessageId> = match message {
            Some(message) => vec![self.find(message)?.id],
            None => {
                // New messages are held too, until all are released.
                self.network.hold = true;
                self.record(events, Fact::AllHeld);
                let others = self.in_flight().filter(|it| !self.is_local(it.from, it.to));
                others.map(|envelope| envelope.id).collect()
            }
        };
        for id in ids {
            let mut envelope = self.take(Selector::Id(id))?;
            envelope.pause(self.now);
            let order = self.next_order();
            self.transit.put(envelope.clone(), order);
            self.record(events, Fact::Held { envelope });
        }
        Ok(())
    }

    fn release(
        &mut self,
        message: Option<Selector>,
        events: &mut Vec<Event<P>>,
    ) -> Result<(), Refusal> {
        let was_manual = self.network.hand;
        let ids: Vec<MessageId> = match message {
            Some(message) => vec![self.find(message)?.id],
            None => {
                self.network.hold = false;
                if was_manual {
                    self.end_manual_delivery();
                }
                self.record(events, Fact::AllReleased);
                self.held().map(|envelope| envelope.id).collect()
            }
        };
        for id in ids {
            let mut envelope = self.take(Selector::Id(id))?;
            // Manual delivery gave the message no delay.
            if was_manual {
                envelope.arrives = envelope
                    .since
                    .after(self.draw_delay(envelope.from, envelope.to));
            }
            envelope.resume(self.now);
            let order = self.next_order();
            self.transit.put(envelope.clone(), order);
            self.record(events, Fact::Released { envelope });
        }
        Ok(())
    }

    fn change_network(&mut self, change: &NetworkChange, events: &mut Vec<Event<P>>) {
        self.network = self.network.changed(change);
        let network = self.network;
        self.record(events, Fact::NetworkChanged { network });
    }

    fn change_link(&mut self, link: Link, delay: Option<DelayRange>, events: &mut Vec<Event<P>>) {
        self.links.set_delay(link, delay);
        self.record(events, Fact::LinkChanged { link, delay });
    }

    /// Charges the cost of a partition: a pass over all processes, and one set operation per group and member. The
    /// constants are rough weights, in the small operations that `charge` counts.
    fn charge_partition(&mut self, groups: &[Vec<ProcessId>]) {
        let (all, members) = (self.processes.len(), groups.iter().map(Vec::len));
        self.charge(16 * all + (16 + all / 8) * (groups.len() + members.sum::<usize>()));
    }

    fn check_timeout(&self, process: ProcessId) -> Result<(), Refusal> {
        // Timers do not run under manual delivery, so allow the command for any process with a timer that it could
        // fire.
        if self.network.hand && P::has_timer(&self.joined_process(process)?.node) {
            return Ok(());
        }
        let unfinished = P::unfinished(&self.proposer_up(process)?.node);
        let may_start = unfinished.is_some()
            || self.setup.extensions.is_textbook && self.picked_round(process).is_some();
        require(may_start, Refusal::NothingToRetry)
    }

    fn check_clock(&self, process: ProcessId, speed: u8) -> Result<(), Refusal> {
        let clock = self.joined_process(process)?.clock;
        require(self.setup.extensions.lease.is_some(), Refusal::NoLeases)?;
        require(speed <= 100, Refusal::FastClock)?;
        require(speed != clock.speed, Refusal::NoChange)
    }

    fn check_partition(&self, groups: &[Vec<ProcessId>]) -> Result<(), Refusal> {
        for &id in groups.iter().flatten() {
            self.joined_process(id)?;
        }
        // Compute the new links, to refuse a partition that changes nothing.
        let links = self.partition(groups);
        require(!links.same_cuts(&self.links), Refusal::NoChange)
    }

    /// Checks that a process exists and has not joined. Every other command needs a process that has joined.
    fn check_join(&self, id: ProcessId) -> Result<(), Refusal> {
        let process = self.processes.get(usize::from(id.0));
        let joined = process.ok_or(Refusal::UnknownProcess)?.joined;
        require(!joined, Refusal::AlreadyThere)
    }

    /// Returns a process, or the refusal if it does not exist or has not joined.
    fn joined_process(&self, id: ProcessId) -> Result<&Process<P>, Refusal> {
        let process = self.processes.get(usize::from(id.0));
        let process = process.ok_or(Refusal::UnknownProcess)?;
        require(process.joined, Refusal::NotJoined)?;
        Ok(process)
    }

    /// Returns a process, or the refusal if it is not a running proposer or client.
    pub(super) fn proposer_up(&self, id: ProcessId) -> Result<&Process<P>, Refusal> {
        let process = self.joined_process(id)?;
        require(self.roles(id).can_be_asked(), Refusal::NotAProposer)?;
        require(process.up, Refusal::Down)?;
        Ok(process)
    }

    fn check_link(&self, link: Link) -> Result<(), Refusal> {
        self.joined_process(link.from)?;
        self.joined_process(link.to)?;
        require(link.from != link.to, Refusal::SameProcess)
    }

    /// Returns the selected message if it travels through the network. Faults cannot affect any other message.
    fn find_in_network(&self, message: Selector) -> Result<&Envelope<P::Message>, Refusal> {
        if let Selector::Nth(nth) = message {
            // Check this before the lookup. Otherwise the command would wait for the message, only to be refused then.
            require(!self.is_local(nth.from, nth.to), Refusal::OwnMessage)?;
        }
        let envelope = self.find(message)?;
        require(
            !self.is_local(envelope.from, envelope.to),
            Refusal::OwnMessage,
        )?;
        Ok(envelope)
    }

    fn find(&self, message: Selector) -> Result<&Envelope<P::Message>, Refusal> {
        if let Selector::Nth(nth) = message {
            self.joined_process(nth.from)?;
            self.joined_process(nth.to)?;
        }
        match message {
            Selector::Id(id) if id.0 >= self.next_message => Err(Refusal::NoSuchMessage),
            _ => self.transit.find(message),
        }
    }

    fn take(&mut self, message: Selector) -> Result<Envelope<P::Message>, Refusal> {
        let id = self.find(message)?.id;
        self.transit.take(id).ok_or(Refusal::MessageGone)
    }

    /// Returns the links that a partition into these groups gives. Processes that have not joined are unaffected.
    fn partition(&self, groups: &[Vec<ProcessId>]) -> Links {
        let joined: Vec<ProcessId> = self.processes().map(|(id, _)| id).collect();
        self.links.partition(groups, &joined)
    }
}

/// Returns whether a command affects when messages arrive, which has no meaning under manual delivery. Releasing
/// all messages is the exception, because it ends manual delivery.
fn changes_timing(command: &Command) -> bool {
    matches!(
        command,
        Command::Hold { .. }
            | Command::Release { message: Some(_) }
            | Command::Delay { .. }
            | Command::Network { .. }
            | Command::Link { .. }
    )
}

/// Returns the refusal `otherwise` unless the condition holds.
pub(super) fn require(holds: bool, otherwise: Refusal) -> Result<(), Refusal> {
    holds.then_some(()).ok_or(otherwise)
}
