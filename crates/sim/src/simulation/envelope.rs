//! Messages on their way, and the time by which they move.

use std::fmt;

use crate::base::ProcessId;
use crate::protocol::AnyMessage;

/// Virtual time since the start of the run, in milliseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Millis(pub u64);

impl Millis {
    /// This much later, or as late as can be said.
    pub fn after(self, delay: Millis) -> Millis {
        Millis(self.0.saturating_add(delay.0))
    }

    /// How long after another instant this is; nothing, if it is before.
    pub fn since(self, earlier: Millis) -> Millis {
        Millis(self.0.saturating_sub(earlier.0))
    }
}

impl fmt::Display for Millis {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A message's number in its run, in the order of sending; a duplicate has one of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageId(pub u64);

/// A message on its way, or held.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Envelope<M = AnyMessage> {
    /// Its number.
    pub id: MessageId,
    /// The sender.
    pub from: ProcessId,
    /// The receiver.
    pub to: ProcessId,
    /// Which message of its kind between these two it is, from 1; a duplicate has the number of
    /// its original.
    pub nth: u32,
    /// What it says.
    pub message: M,
    /// When it left.
    pub sent: Millis,
    /// When it arrives. If it is held: when it would have arrived.
    pub arrives: Millis,
    /// Since when it moves as it does now, or stands.
    pub since: Millis,
    /// How much of its way it had behind it then, in parts per million.
    pub moved: u32,
    /// Whether it is held: it stands where it is.
    pub held: bool,
    /// Whether it is the second one of a message.
    pub copy: bool,
}

impl<M> Envelope<M> {
    /// Whether the sender and the receiver are the same process.
    pub fn is_own(&self) -> bool {
        self.from == self.to
    }

    /// How much of its way it has behind it at this instant, in parts per million: a function of
    /// time alone.
    pub fn progress(&self, now: Millis) -> u32 {
        // Twice as wide as a time: times of any length are multiplied by this.
        const WHOLE: u128 = 1_000_000;
        let total = u128::from(self.arrives.since(self.since).0);
        if self.held {
            return self.moved;
        }
        // To oneself a message takes no time, and has arrived as soon as it is sent.
        if total == 0 {
            return WHOLE as u32;
        }
        let passed = u128::from(now.since(self.since).0).min(total);
        let moved = u128::from(self.moved);
        (moved + WHOLE.saturating_sub(moved) * passed / total) as u32
    }

    /// The same envelope with other content.
    #[doc(hidden)]
    pub fn carrying<N>(&self, message: N) -> Envelope<N> {
        Envelope {
            id: self.id,
            from: self.from,
            to: self.to,
            nth: self.nth,
            message,
            sent: self.sent,
            arrives: self.arrives,
            since: self.since,
            moved: self.moved,
            held: self.held,
            copy: self.copy,
        }
    }

    /// It stops here, with the rest of its way to go.
    pub(super) fn stop(&mut self, now: Millis) {
        self.moved = self.progress(now);
        self.since = now;
        self.held = true;
    }

    /// It goes on with the rest of its way.
    pub(super) fn go_on(&mut self, now: Millis) {
        // As long as it still had to go when it was stopped.
        self.arrives = now.after(self.arrives.since(self.since));
        self.since = now;
        self.held = false;
    }

    /// It arrives later, from where it is now.
    pub(super) fn slow_down(&mut self, now: Millis, by: Millis) {
        // Where it is now stays true: only what is left of its way becomes slower.
        if !self.held {
            self.moved = self.progress(now);
            self.since = now;
        }
        self.arrives = self.arrives.after(by);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_moves_evenly_stands_while_held_and_never_jumps() {
        let mut envelope = Envelope {
            id: MessageId(0),
            from: ProcessId(0),
            to: ProcessId(1),
            nth: 1,
            message: (),
            sent: Millis(100),
            arrives: Millis(200),
            since: Millis(100),
            moved: 0,
            held: false,
            copy: false,
        };
        assert_eq!(envelope.progress(Millis(50)), 0, "not before it left");
        assert_eq!(envelope.progress(Millis(125)), 250_000);
        assert_eq!(envelope.progress(Millis(900)), 1_000_000);
        envelope.stop(Millis(150));
        assert_eq!(envelope.progress(Millis(900)), 500_000);
        envelope.go_on(Millis(1_000));
        assert_eq!(envelope.progress(Millis(1_000)), 500_000);
        assert_eq!(envelope.arrives, Millis(1_050), "with what was left");
        envelope.slow_down(Millis(1_025), Millis(75));
        assert_eq!(envelope.progress(Millis(1_025)), 750_000);
        assert_eq!(envelope.arrives, Millis(1_125));
        assert_eq!(envelope.progress(Millis(1_075)), 875_000);
    }
}
