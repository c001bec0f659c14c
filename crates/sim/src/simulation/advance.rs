//! The event loop: picks the next delivery, command or timer, and advances virtual time to it.

use crate::protocol::Protocol;

use super::transit::Due;
use super::{Cluster, Command, Envelope, Event, Fact, LossReason, Millis, Refusal, Selector};

/// What kind of thing happens next.
#[derive(Clone, Copy)]
enum Next {
    Delivery,
    Command,
    Asked,
    Timer,
}

impl<P: Protocol> Cluster<P> {
    /// When the next thing happens by itself, if anything does.
    pub fn next_due(&self) -> Option<Millis> {
        self.next().map(|((at, _), _)| at)
    }

    /// Carries out a command now. What cannot be followed changes nothing, and is said; what names
    /// a message that is not sent yet waits for it, and that is said too.
    pub fn apply(&mut self, command: Command, events: &mut Vec<Event<P>>) {
        self.count_act(&command);
        self.take_from_script(&command);
        self.follow(command, events);
    }

    /// Carries out a command at this very instant.
    fn follow(&mut self, command: Command, events: &mut Vec<Event<P>>) {
        match self.execute(&command, events) {
            Ok(()) => {}
            // A script may name a message that is not sent yet. The command is no mistake then, it is early.
            Err(Refusal::MessageNotSent) => {
                if let Some(Selector::Nth(which)) = command.message() {
                    let (order, waits) = (self.next_order(), command.clone());
                    self.waiting.add(order, which, waits);
                }
                self.record(events, Fact::Waits { command });
            }
            Err(why) => self.record(events, Fact::Refused { command, why }),
        }
        // The command may have sent what others were waiting for.
        self.run_ready_commands(events);
        self.deliver_own(events);
    }

    /// Lets the next thing happen, at its time. `false` if there is nothing left to happen.
    pub fn step(&mut self, events: &mut Vec<Event<P>>) -> bool {
        self.step_until(Millis(u64::MAX), events)
    }

    /// Lets everything happen that is due up to and at this time, and lets time pass until then.
    /// Time never goes back.
    pub fn run_until(&mut self, time: Millis, events: &mut Vec<Event<P>>) {
        while self.step_until(time, events) {}
        // Time passes although nothing happens in it.
        self.now = self.now.max(time);
    }

    /// Lets everything happen that is due before this time, and lets time pass until then. What is
    /// done now comes before all else at this instant, as what a script says does.
    pub fn run_before(&mut self, time: Millis, events: &mut Vec<Event<P>>) {
        // Time is whole milliseconds: what is due before this one is due at the last one at the
        // latest.
        if let Some(last) = time.0.checked_sub(1) {
            while self.step_until(Millis(last), events) {}
        }
        self.now = self.now.max(time);
    }

    /// Lets the next thing happen, unless it is later than this.
    fn step_until(&mut self, last: Millis, events: &mut Vec<Event<P>>) -> bool {
        // Time jumps to what happens next; between two events nothing changes.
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
                    self.follow(command, events);
                }
            }
            Next::Asked => {
                if let Some(asked) = self.asked.pop_first() {
                    self.apply(asked.command, events);
                }
            }
            Next::Timer => {
                if let Some((_, (process, name))) = self.timers.pop_first() {
                    self.timer_fires(process, name, events);
                }
                self.run_ready_commands(events);
            }
        }
        true
    }

    /// The command that the next step carries out, if it is one and nothing that happens by itself.
    #[doc(hidden)]
    pub fn next_command(&self) -> Option<&Command> {
        match self.next()?.1 {
            Next::Command => self.script.first().map(|(_, command)| command),
            Next::Asked => self.asked.first().map(|asked| &asked.command),
            Next::Delivery | Next::Timer => None,
        }
    }

    /// What happens next: no two things have the same place in the order.
    fn next(&self) -> Option<(Due, Next)> {
        // Each list is in order by itself; what is first of all is the first of one of them.
        let mut next = self.transit.next_due().map(|due| (due, Next::Delivery));
        let mut earlier = |due: Option<Due>, what| {
            if let Some(due) = due
                && next.is_none_or(|(known, _)| due < known)
            {
                next = Some((due, what));
            }
        };
        earlier(self.timers.keys().next().copied(), Next::Timer);
        earlier(
            self.script.first().map(|&(due, _)| self.turn(due)),
            Next::Command,
        );
        // Before or after all else of that instant: no other order is 0, or the highest.
        let asked = self.asked.first().map(|asked| {
            let is_early = self.recorded < asked.after;
            (asked.at, if is_early { u64::MAX } else { 0 })
        });
        earlier(asked, Next::Asked);
        next
    }

    /// Carries out the commands whose message has been sent by now. A message is sent at an instant
    /// and arrives in a later step, so none is missed.
    pub(super) fn run_ready_commands(&mut self, events: &mut Vec<Event<P>>) {
        while let Some(command) = self.waiting.pop_ready() {
            self.count_act(&command);
            // It has waited for its turn, and by now it may not be possible any more.
            if let Err(why) = self.execute(&command, events) {
                self.record(events, Fact::Refused { command, why });
            }
        }
    }

    /// A message arrives, if the link and the receiver let it.
    pub(super) fn deliver(&mut self, envelope: Envelope<P::Message>, events: &mut Vec<Event<P>>) {
        let (from, to) = (envelope.from, envelope.to);
        // Judged at arrival too: a cut stops what was on its way when it was made.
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
        // One message may concern several roles of a process: a vote goes to its proposer and to its
        // learner.
        let message = envelope.message.clone();
        self.record(events, Fact::Delivered(envelope));
        self.show_clock(to);
        for turn in 0.. {
            let node = &mut self.processes[usize::from(to.0)].node;
            let received = P::receive(&self.setup.protocol, node, from, &message, turn);
            let Some(received) = received else { return };
            self.spend(received.looks);
            self.did(to, received.step, events);
        }
    }
}
