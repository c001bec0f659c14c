//! The event loop: picks the next delivery, command or timer, and advances virtual time to it.
//!
//! The *script* is the list of commands that are scheduled for later. Each item is due at a time and has an *order*,
//! which breaks ties within that instant.

use crate::protocol::Protocol;

use super::transit::Due;
use super::{Cluster, Command, Envelope, Event, Fact, LossReason, Millis, Refusal, Selector};

/// The source of the next thing to happen.
#[derive(Clone, Copy)]
enum Next {
    Delivery,
    Command,
    /// A command from `schedule_after`, which replays a user's command after a given number of events.
    Asked,
    Timer,
}

impl<P: Protocol> Cluster<P> {
    /// Returns the time of the next delivery, timer or scheduled command, if there is one.
    pub fn next_due(&self) -> Option<Millis> {
        self.next().map(|((at, _), _)| at)
    }

    /// Executes a command now, and appends the resulting events.
    ///
    /// A command that cannot be executed changes nothing and produces [`Fact::Refused`]. A command that names a message
    /// that has not been sent yet produces [`Fact::Waits`], and runs once the message is sent.
    pub fn apply(&mut self, command: Command, events: &mut Vec<Event<P>>) {
        self.count_action(&command);
        self.take_from_script(&command);
        self.run_command(command, events);
    }

    /// Executes a command at the current instant, or records why it waits or is refused.
    fn run_command(&mut self, command: Command, events: &mut Vec<Event<P>>) {
        match self.execute(&command, events) {
            Ok(()) => {}
            // A script may name a message before it is sent, so make the command wait instead of refusing it.
            Err(Refusal::MessageNotSent) => {
                if let Some(Selector::Nth(which)) = command.message() {
                    let (order, waits) = (self.next_order(), command.clone());
                    self.waiting.add(order, which, waits);
                }
                self.record(events, Fact::Waits { command });
            }
            Err(why) => self.record(events, Fact::Refused { command, why }),
        }
        // The command may have sent a message for which other commands were waiting.
        self.run_ready_commands(events);
        self.deliver_loopback(events);
    }

    /// Advances to the next delivery, timer or scheduled command, and processes it. Returns `false` if nothing is
    /// pending.
    pub fn step(&mut self, events: &mut Vec<Event<P>>) -> bool {
        self.step_until(Millis(u64::MAX), events)
    }

    /// Processes everything that is due up to and including `time`, and advances the clock to `time`. The clock never
    /// goes back.
    pub fn run_until(&mut self, time: Millis, events: &mut Vec<Event<P>>) {
        while self.step_until(time, events) {}
        // Advance the clock even if nothing was due.
        self.now = self.now.max(time);
    }

    /// Processes everything that is due before `time`, and advances the clock to `time`. A command that is applied next
    /// comes before everything else at that instant, as a scripted command would.
    pub fn run_before(&mut self, time: Millis, events: &mut Vec<Event<P>>) {
        // Time is in whole milliseconds, so "before `time`" means "up to `time - 1`".
        if let Some(last) = time.0.checked_sub(1) {
            while self.step_until(Millis(last), events) {}
        }
        self.now = self.now.max(time);
    }

    /// Processes the next thing that is due, unless it is later than `last`. Returns whether there was one.
    fn step_until(&mut self, last: Millis, events: &mut Vec<Event<P>>) -> bool {
        // Nothing changes between two events, so time jumps straight to the next one.
        let Some(((at, _), next)) = self.next().filter(|((at, _), _)| *at <= last) else {
            return false;
        };
        self.now = at;
        match next {
            Next::Delivery => {
                if let Some(envelope) = self.transit.pop_next() {
                    self.deliver(envelope, events);
                }
                self.run_ready_commands(events);
            }
            Next::Command => {
                if let Some((_, command)) = self.script.pop_first() {
                    self.run_command(command, events);
                }
            }
            Next::Asked => {
                if let Some(asked) = self.replayed.pop_first() {
                    self.apply(asked.command, events);
                }
            }
            Next::Timer => {
                let first = self.timers.first().map(|it| *it.0);
                if let Some((process, name)) = first.and_then(|due| self.timers.remove(&due)) {
                    self.timer_fires(process, name, events);
                }
                self.run_ready_commands(events);
            }
        }
        true
    }

    /// Returns the command that the next step executes, or `None` if the next step is a delivery or a timer.
    #[doc(hidden)]
    pub fn next_command(&self) -> Option<&Command> {
        match self.next()?.1 {
            Next::Command => self.script.first().map(|(_, command)| command),
            Next::Asked => self.replayed.first().map(|asked| &asked.command),
            Next::Delivery | Next::Timer => None,
        }
    }

    /// Returns when the next thing is due, and its source.
    fn next(&self) -> Option<(Due, Next)> {
        // Each queue is sorted, so the earliest item is at the head of one of them.
        let mut next = self.transit.next_due().map(|due| (due, Next::Delivery));
        let mut earlier = |due: Option<Due>, what| {
            if let Some(due) = due
                && next.is_none_or(|(known, _)| due < known)
            {
                next = Some((due, what));
            }
        };
        earlier(self.timers.first().map(|it| *it.0), Next::Timer);
        earlier(
            self.script.first().map(|&(due, _)| self.script_due(due)),
            Next::Command,
        );
        // A command from `schedule_after` goes first in its instant once enough events have happened, and otherwise
        // last. No other item has the order 0 or `u64::MAX`.
        let asked = self.replayed.first().map(|asked| {
            let is_early = self.recorded < asked.after;
            (asked.at, if is_early { u64::MAX } else { 0 })
        });
        earlier(asked, Next::Asked);
        next
    }

    /// Executes the waiting commands whose message has now been sent. A message arrives in a later step than it is sent
    /// in, so these commands always run before their message arrives.
    pub(super) fn run_ready_commands(&mut self, events: &mut Vec<Event<P>>) {
        while let Some(command) = self.waiting.pop_ready() {
            self.count_action(&command);
            // The command may have become impossible while it waited.
            if let Err(why) = self.execute(&command, events) {
                self.record(events, Fact::Refused { command, why });
            }
        }
    }

    /// Delivers a duplicate of a message that has already left the network. A run gets the same result by duplicating
    /// the message in time, and holding the duplicate until now.
    #[doc(hidden)]
    pub fn deliver_again(
        &mut self,
        mut envelope: Envelope<P::Message>,
        events: &mut Vec<Event<P>>,
    ) {
        envelope.copy = true;
        self.deliver(envelope, events);
    }

    /// Delivers a message and runs the receiver's handlers, unless the network link is cut or the receiver is down.
    pub(super) fn deliver(&mut self, envelope: Envelope<P::Message>, events: &mut Vec<Event<P>>) {
        let (from, to) = (envelope.from, envelope.to);
        // The link is checked again on arrival, so a cut also loses the messages in flight.
        let lost = if self.links.is_cut(from, to) {
            Some(LossReason::CutOnTheWay)
        } else if !self.process_mut(to).up {
            Some(LossReason::ReceiverDown)
        } else {
            None
        };
        if let Some(why) = lost {
            self.record(events, Fact::Lost { envelope, why });
            return;
        }
        // One message can cause several steps: a vote goes to both the proposer and the learner of a process.
        let message = envelope.message.clone();
        self.record(events, Fact::Delivered(envelope));
        self.update_clock(to);
        for turn in 0.. {
            let node = &mut self.processes[usize::from(to.0)].node;
            let received = P::receive(&self.setup.protocol, node, from, &message, turn);
            let Some(received) = received else { return };
            self.charge(received.looks);
            self.process_step(to, received.step, events);
        }
    }
}
