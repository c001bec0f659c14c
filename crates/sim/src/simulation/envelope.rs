//! A message in the network with its addresses and timing, and the type of virtual time.
//!
//! A *held* message is paused in the network until a command releases or delivers it.

use std::fmt;

use crate::base::ProcessId;
use crate::protocol::AnyMessage;

/// Virtual time since the start of the run, in milliseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Millis(pub u64);

impl Millis {
    /// Returns this time plus `delay`, saturating at the largest time.
    pub fn after(self, delay: Millis) -> Millis {
        Millis(self.0.saturating_add(delay.0))
    }

    /// Returns the time since `earlier`, or 0 if `earlier` is later.
    pub fn since(self, earlier: Millis) -> Millis {
        Millis(self.0.saturating_sub(earlier.0))
    }
}

impl fmt::Display for Millis {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// The id of a message in its run, assigned in sending order. A duplicate gets its own id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageId(pub u64);

/// A message that is in flight or held, with its addresses and timing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Envelope<M = AnyMessage> {
    /// The message's id.
    pub id: MessageId,
    /// The sender.
    pub from: ProcessId,
    /// The receiver.
    pub to: ProcessId,
    /// The count of this message among those of its kind from this sender to this receiver, from 1. A duplicate has the
    /// count of its original.
    pub nth: u32,
    /// The content.
    pub message: M,
    /// The time of sending.
    pub sent: Millis,
    /// The time of arrival. For a held message, this is when it would have arrived.
    pub arrives: Millis,
    /// The time at which it was last sent, duplicated, held, released or delayed.
    pub since: Millis,
    /// The part of its journey that it had completed at the time `since`, in parts per million.
    pub moved: u32,
    /// Whether the message is held, and so does not move.
    pub held: bool,
    /// Whether the message is a duplicate.
    pub copy: bool,
}

impl<M> Envelope<M> {
    /// Returns whether the sender and the receiver are the same process.
    pub fn is_own(&self) -> bool {
        self.from == self.to
    }

    /// Returns the part of its journey that the message has completed at the time `now`, in parts per million.
    pub fn progress(&self, now: Millis) -> u32 {
        // One million parts. This is a `u128`, so that multiplying it by any `u64` time cannot overflow.
        const WHOLE: u128 = 1_000_000;
        let total = u128::from(self.arrives.since(self.since).0);
        if self.held {
            return self.moved;
        }
        // A message without delay has arrived as soon as it is sent.
        if total == 0 {
            return WHOLE as u32;
        }
        let passed = u128::from(now.since(self.since).0).min(total);
        let moved = u128::from(self.moved);
        (moved + WHOLE.saturating_sub(moved) * passed / total) as u32
    }

    /// Returns the same envelope with different content.
    #[doc(hidden)]
    pub fn with_message<N>(&self, message: N) -> Envelope<N> {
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

    /// Holds the message at its current position.
    pub(super) fn pause(&mut self, now: Millis) {
        self.moved = self.progress(now);
        self.since = now;
        self.held = true;
    }

    /// Releases the message, which continues from its current position.
    pub(super) fn resume(&mut self, now: Millis) {
        // The remaining delay is what it was when the message was held.
        self.arrives = now.after(self.arrives.since(self.since));
        self.since = now;
        self.held = false;
    }

    /// Postpones the message's arrival.
    pub(super) fn slow_down(&mut self, now: Millis, by: Millis) {
        // Keep the current position, so that only the rest of the journey is slower.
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
    fn progress_is_linear_pauses_while_held_and_never_jumps() {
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
        envelope.pause(Millis(150));
        assert_eq!(envelope.progress(Millis(900)), 500_000);
        envelope.resume(Millis(1_000));
        assert_eq!(envelope.progress(Millis(1_000)), 500_000);
        assert_eq!(envelope.arrives, Millis(1_050), "with what was left");
        envelope.slow_down(Millis(1_025), Millis(75));
        assert_eq!(envelope.progress(Millis(1_025)), 750_000);
        assert_eq!(envelope.arrives, Millis(1_125));
        assert_eq!(envelope.progress(Millis(1_075)), 875_000);
    }
}
