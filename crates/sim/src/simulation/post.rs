//! What follows from a step: it is recorded, watched, and its message is sent.

use crate::base::ProcessId;
use crate::protocol::{HasKind as _, Protocol};

use super::{Cluster, Envelope, Event, Fact, LossReason, MessageId, Millis};

/// What the network has in mind for a message, drawn all at once: always four draws, so that the
/// settings of one thing do not shift the chances of another.
struct Fate {
    delay: Millis,
    lost: bool,
    duplicated: bool,
    delay_of_copy: Millis,
}

impl<P: Protocol> Cluster<P> {
    /// A process made a step: it is recorded, watched, and its message is sent.
    pub(super) fn did(&mut self, process: ProcessId, step: P::Step, events: &mut Vec<Event<P>>) {
        let message = P::message(&self.setup.protocol, &step);
        let ((), effects) = self.handle(process, |config, node, context| {
            P::on_step(config, node, &step, context)
        });
        // The observer sees the step before anybody is told of it: a value is chosen when the vote is cast,
        // not when its message arrives.
        let seen = self.observe(process, &step);
        let replies = P::replies(&self.setup.protocol, &self.observer, &step);
        self.record(events, Fact::Step { process, step });
        // After the step, which is the reason for them.
        self.apply_effects(process, effects, false, events);
        for (client, reply) in replies {
            self.post(process, client, reply, events);
        }
        self.note(seen, events);
        if let Some(message) = message {
            self.send(process, message, events);
        }
    }

    /// Whether a message bypasses the network.
    pub(super) fn is_local(from: ProcessId, to: ProcessId) -> bool {
        from == to && P::has_loopback()
    }

    /// Sends a message to everybody whom it concerns.
    fn send(&mut self, from: ProcessId, message: P::Message, events: &mut Vec<Event<P>>) {
        for index in 0.. {
            // In a fixed order: the draws of the generator follow it.
            let to = P::recipient(&self.setup.protocol, &message, index);
            let Some(to) = to else { return };
            // Who joins later has heard nothing of it.
            let sender = &self.processes[usize::from(from.0)].node;
            if self.processes[usize::from(to.0)].joined
                && P::sends_to(&self.setup.protocol, sender, &message, to)
            {
                self.post(from, to, message.clone(), events);
            }
        }
    }

    /// Sends a message to one process. To oneself it takes no time and cannot go wrong.
    pub(super) fn post(
        &mut self,
        from: ProcessId,
        to: ProcessId,
        message: P::Message,
        events: &mut Vec<Event<P>>,
    ) {
        // A process that is proposer and acceptor talks to itself without the network.
        let own = Self::is_local(from, to);
        let kind = message.kind();
        // In hand the network does nothing by itself.
        let fate = if own || self.network.hand {
            Fate::own()
        } else {
            self.draw_fate(from, to)
        };
        // Lost or not: a script names what was sent, and cannot know what will arrive.
        let nth = self.transit.count(kind, from, to);
        // A command may have been waiting for this very message.
        self.waiting.sent(from, to, kind, nth);
        let envelope = Envelope {
            id: self.next_message_id(),
            from,
            to,
            nth,
            message,
            sent: self.now,
            arrives: self.now.after(fate.delay),
            since: self.now,
            moved: 0,
            // In hand it lies where it was sent until somebody lets it arrive.
            held: self.network.hand && !own,
            copy: false,
        };
        self.record(events, Fact::Sent(envelope.clone()));
        // The draws are made by now, lost or not: one link less must not change what happens on the others.
        let lost = if self.links.is_cut(from, to) {
            Some(LossReason::CutWhenSent)
        } else if fate.lost {
            Some(LossReason::Chance)
        } else {
            None
        };
        if let Some(why) = lost {
            self.record(events, Fact::Lost { envelope, why });
            return;
        }
        let copied = fate.duplicated.then(|| envelope.clone());
        self.put(envelope, events);
        if let Some(envelope) = copied {
            self.copy(envelope, fate.delay_of_copy, false, events);
        }
    }

    /// Puts a message on its way; if all are held, it stands at once.
    fn put(&mut self, mut envelope: Envelope<P::Message>, events: &mut Vec<Event<P>>) {
        if self.network.hold && !Self::is_local(envelope.from, envelope.to) {
            envelope.stop(self.now);
            let held = envelope.clone();
            self.record(events, Fact::Held { envelope: held });
        }
        let order = self.next_order();
        self.transit.put(envelope, order);
    }

    /// Makes a second one of a message, which starts where the first one is.
    pub(super) fn copy(
        &mut self,
        mut envelope: Envelope<P::Message>,
        delay: Millis,
        by_hand: bool,
        events: &mut Vec<Event<P>>,
    ) {
        let of = envelope.id;
        envelope.id = self.next_message_id();
        // From where the first one is, and not from the sender: that is where the network copied it.
        envelope.moved = envelope.progress(self.now);
        envelope.since = self.now;
        envelope.arrives = self.now.after(delay);
        envelope.held = self.network.hand;
        envelope.copy = true;
        let copied = Fact::Duplicated {
            envelope: envelope.clone(),
            of,
            by_hand,
        };
        self.record(events, copied);
        self.put(envelope, events);
    }

    pub(super) fn draw_delay(&mut self, from: ProcessId, to: ProcessId) -> Millis {
        if self.network.hand {
            return Millis(0);
        }
        let delay = self.links.delay(from, to).unwrap_or(self.network.delay);
        Millis(u64::from(
            self.rng.between(delay.shortest(), delay.longest()),
        ))
    }

    fn draw_fate(&mut self, from: ProcessId, to: ProcessId) -> Fate {
        Fate {
            // The order of these draws is part of what a seed means: with another one, links and
            // files would play other runs.
            delay: self.draw_delay(from, to),
            lost: self.rng.happens(self.network.loss),
            duplicated: self.rng.happens(self.network.duplicate),
            delay_of_copy: self.draw_delay(from, to),
        }
    }

    fn next_message_id(&mut self) -> MessageId {
        let id = MessageId(self.next_message);
        // Numbers are never used again: a message that is lost keeps its own.
        self.next_message += 1;
        id
    }
}

impl Fate {
    fn own() -> Self {
        Self {
            delay: Millis(0),
            lost: false,
            duplicated: false,
            delay_of_copy: Millis(0),
        }
    }
}
