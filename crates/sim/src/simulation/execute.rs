//! What each command does, and when it cannot be followed.

use std::sync::Arc;

use crate::base::{Amnesia, ProcessId};
use crate::protocol::{Notice, Protocol, TimerName};

use super::links::Links;
use super::{
    Cluster, Command, DelayRange, Envelope, Event, Fact, Link, LossReason, MessageId, Millis,
    NetworkChange, Process, Refusal, Selector, is_blank,
};

impl<P: Protocol> Cluster<P> {
    /// Whether a command could be followed now and would change something.
    ///
    /// # Errors
    /// Why not. [`Refusal::MessageNotSent`] says that the command would wait.
    pub fn check(&self, command: &Command) -> Result<(), Refusal> {
        let of_time = matches!(
            command,
            Command::Hold { .. }
                | Command::Release { .. }
                | Command::Delay { .. }
                | Command::Network { .. }
                | Command::Link { .. }
        );
        require(!self.network.hand || !of_time, Refusal::InHand)?;
        match *command {
            Command::Propose { process, ref value } => {
                self.proposer_up(process)?;
                require(!is_blank(value), Refusal::EmptyValue)
            }
            Command::Timeout { process }
                if self.network.hand && P::has_timer(&self.known(process)?.node) =>
            {
                Ok(())
            }
            Command::Timeout { process } => {
                let unfinished = P::unfinished(&self.proposer_up(process)?.node);
                require(unfinished.is_some(), Refusal::NothingToRetry)
            }
            Command::Crash { process, .. } => require(self.known(process)?.up, Refusal::Down),
            Command::Restart { process } => require(!self.known(process)?.up, Refusal::Up),
            Command::Join { process } => self.check_join(process),
            Command::Reconfigure {
                process,
                ref change,
            } => self.check_change(process, change).map(drop),
            Command::Clock { process, speed } => {
                let clock = self.known(process)?.clock;
                require(self.setup.extensions.lease.is_some(), Refusal::NoLeases)?;
                require(speed <= 100, Refusal::FastClock)?;
                require(speed != clock.speed, Refusal::NoChange)
            }
            Command::Cancel { entry } => require(self.is_planned(entry), Refusal::NotPlanned),
            Command::Cut { link } => {
                self.check_link(link)?;
                // One direction is enough: a link that is half cut can be cut the rest of the way.
                let whole = link.directions().any(|(from, to)| !self.is_cut(from, to));
                require(whole, Refusal::AlreadyCut)
            }
            Command::Heal { link: Some(link) } => {
                self.check_link(link)?;
                let cut = link.directions().any(|(from, to)| self.is_cut(from, to));
                require(cut, Refusal::NotCut)
            }
            Command::Heal { link: None } => require(self.links.any_cut(), Refusal::NotCut),
            Command::Partition { ref groups } => {
                for &id in groups.iter().flatten() {
                    self.known(id)?;
                }
                // Tried first: groups that change nothing are no partition.
                let links = self.partition(groups);
                require(!links.same_cuts(&self.links), Refusal::NoChange)
            }
            Command::Drop { message } | Command::Duplicate { message } => {
                self.check_foreign(message).map(drop)
            }
            // One's own message too: it arrives at this instant anyway.
            Command::Deliver { message } => self.find(message).map(drop),
            Command::Delay { message, by } => {
                self.check_foreign(message)?;
                require(by > 0, Refusal::NoChange)
            }
            Command::Hold {
                message: Some(message),
            } => require(!self.check_foreign(message)?.held, Refusal::AlreadyHeld),
            Command::Release {
                message: Some(message),
            } => require(self.check_foreign(message)?.held, Refusal::NotHeld),
            Command::Hold { message: None } => {
                // Where all are held, some may have been let go one by one since.
                let loose = self.in_flight().any(|it| !Self::is_local(it.from, it.to));
                require(!self.network.hold || loose, Refusal::AlreadyHeld)
            }
            Command::Release { message: None } => {
                let held = self.held().next().is_some();
                require(self.network.hold || held, Refusal::NotHeld)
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

    /// Carries out a command.
    pub(super) fn execute(
        &mut self,
        command: &Command,
        events: &mut Vec<Event<P>>,
    ) -> Result<(), Refusal> {
        // Charged before it is found out whether the message is there: looking for it is what takes the
        // time.
        if command.message().is_some() {
            let looks = self.transit.name();
            // To put a message into the index takes much longer than to look at it.
            self.spend(looks * 64);
        }
        // All or nothing: past this line a command succeeds, so what cannot be followed changes nothing.
        self.check(command)?;
        match *command {
            Command::Propose { process, ref value } => self.propose(process, value, events)?,
            Command::Timeout { process } => self.fire(process, TimerName::RETRY, true, events)?,
            Command::Crash { process, amnesia } => self.crash(process, amnesia, events),
            Command::Restart { process } => {
                let machine = self.process_mut(process);
                machine.up = true;
                // What the crash has left matters from now on, so the event says it again.
                let stored = machine.stored.clone();
                self.record(events, Fact::Restarted { process, stored });
                let node = &mut self.processes[usize::from(process.0)].node;
                P::set_time(
                    node,
                    &self.observer,
                    (!self.network.hand).then_some(self.now.0),
                );
                if let Some(step) = P::on_restart(&self.setup.protocol, node) {
                    self.did(process, step, events);
                }
                self.start(process, events);
            }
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
                self.spend_on(groups);
                self.links = self.partition(groups);
                // The event has the groups as they were asked for, for the sentence and for whoever
                // plays it again.
                let groups = groups.clone();
                self.record(events, Fact::Partitioned { groups });
            }
            Command::Drop { message } => {
                let envelope = self.take(message)?;
                let why = LossReason::ByHand;
                self.record(events, Fact::Lost { envelope, why });
            }
            // The second one is as long on its way as a new message would be.
            Command::Duplicate { message } => {
                // Copied, not taken: the first one goes on.
                let envelope = self.find(message)?.clone();
                let delay = self.draw_delay(envelope.from, envelope.to);
                self.copy(envelope, delay, true, events);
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
            // A client's command is always a new one, though it may read like another. So is a read that may get no slot.
            true => self.intern(&self.numbered(value)),
            false => self.intern(value),
        };
        if is_read {
            self.notify_all(&Notice::Read(value));
        }
        let text = self.text(value).clone();
        P::saw_notice(&mut self.observer, &Notice::Text(value, text.clone()));
        self.show_clock(process);
        let machine = &mut self.processes[usize::from(process.0)];
        let step = P::propose_text(&self.setup.protocol, &mut machine.node, value, &text)?;
        // A new request is no retry: its back-off begins at the shortest.
        machine.retries = 0;
        // The observer has to know first that somebody wants this: a value that nobody wants is not valid.
        P::saw_proposal(&mut self.observer, value);
        self.did(process, step, events);
        Ok(())
    }

    fn deliver_now(
        &mut self,
        message: Selector,
        events: &mut Vec<Event<P>>,
    ) -> Result<(), Refusal> {
        let mut envelope = self.take(message)?;
        // The event says when it did arrive, not when it would have.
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
        // A new place, behind what is due at that instant already: the old one belongs to another
        // time.
        let order = self.next_order();
        self.transit.put(envelope.clone(), order);
        self.record(events, Fact::Delayed { envelope, by });
        Ok(())
    }

    fn crash(&mut self, process: ProcessId, amnesia: Amnesia, events: &mut Vec<Event<P>>) {
        // Only acceptors store something that a crash may take: a proposer's last round is never lost.
        let lost = match self.roles(process).acceptor {
            true => amnesia.or(self.setup.amnesia),
            false => Amnesia::NONE,
        };
        // The ballot that it timed is forgotten, and after a restart nobody asks for it.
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
        // Without that no acceptor has changed, and nothing that an invariant speaks of.
        if !lost.is_none() {
            self.observe_loss(process, events);
        }
    }

    fn hold(
        &mut self,
        message: Option<Selector>,
        events: &mut Vec<Event<P>>,
    ) -> Result<(), Refusal> {
        let meant: Vec<MessageId> = match message {
            Some(message) => vec![self.find(message)?.id],
            None => {
                // What is sent from now on is held too, until all are let go.
                self.network.hold = true;
                self.record(events, Fact::AllHeld);
                let others = self
                    .in_flight()
                    .filter(|it| !Self::is_local(it.from, it.to));
                others.map(|envelope| envelope.id).collect()
            }
        };
        for id in meant {
            let mut envelope = self.take(Selector::Id(id))?;
            envelope.stop(self.now);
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
        let meant: Vec<MessageId> = match message {
            Some(message) => vec![self.find(message)?.id],
            None => {
                self.network.hold = false;
                self.record(events, Fact::AllReleased);
                self.held().map(|envelope| envelope.id).collect()
            }
        };
        for id in meant {
            let mut envelope = self.take(Selector::Id(id))?;
            envelope.go_on(self.now);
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

    /// What a partition costs: a look at every process, and at a set of them for each member.
    fn spend_on(&mut self, groups: &[Vec<ProcessId>]) {
        let (all, members) = (self.processes.len(), groups.iter().map(Vec::len));
        self.spend(16 * all + (16 + all / 8) * (groups.len() + members.sum::<usize>()));
    }

    /// Everywhere else somebody who has not joined is unknown; here that is what is asked for.
    fn check_join(&self, id: ProcessId) -> Result<(), Refusal> {
        let process = self.processes.get(usize::from(id.0));
        let joined = process.ok_or(Refusal::UnknownProcess)?.joined;
        require(!joined, Refusal::AlreadyThere)
    }

    fn known(&self, id: ProcessId) -> Result<&Process<P>, Refusal> {
        let process = self.processes.get(usize::from(id.0));
        let process = process.ok_or(Refusal::UnknownProcess)?;
        require(process.joined, Refusal::NotJoined)?;
        Ok(process)
    }

    pub(super) fn proposer_up(&self, id: ProcessId) -> Result<&Process<P>, Refusal> {
        let process = self.known(id)?;
        require(self.roles(id).can_be_asked(), Refusal::NotAProposer)?;
        require(process.up, Refusal::Down)?;
        Ok(process)
    }

    fn check_link(&self, link: Link) -> Result<(), Refusal> {
        self.known(link.from)?;
        self.known(link.to)?;
        require(link.from != link.to, Refusal::SameProcess)
    }

    /// A message that the network carries, and so may be tampered with.
    fn check_foreign(&self, message: Selector) -> Result<&Envelope<P::Message>, Refusal> {
        if let Selector::Nth(nth) = message {
            // Before it is looked for: if it is not sent yet, the command would wait for it, and in
            // vain.
            require(!Self::is_local(nth.from, nth.to), Refusal::OwnMessage)?;
        }
        let envelope = self.find(message)?;
        require(
            !Self::is_local(envelope.from, envelope.to),
            Refusal::OwnMessage,
        )?;
        Ok(envelope)
    }

    fn find(&self, message: Selector) -> Result<&Envelope<P::Message>, Refusal> {
        if let Selector::Nth(nth) = message {
            self.known(nth.from)?;
            self.known(nth.to)?;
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

    /// The links as these groups say. Whoever has not joined yet is in none, and parted from nobody.
    fn partition(&self, groups: &[Vec<ProcessId>]) -> Links {
        let there: Vec<ProcessId> = self.processes().map(|(id, _)| id).collect();
        self.links.partition(groups, &there)
    }
}

pub(super) fn require(holds: bool, otherwise: Refusal) -> Result<(), Refusal> {
    holds.then_some(()).ok_or(otherwise)
}
