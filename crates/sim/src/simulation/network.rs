//! The network's settings (delay, loss and duplication), and the type that names a network link.

use crate::base::{ProcessId, t};

use super::envelope::Millis;
use super::setup_error::SetupError;

/// An inclusive range of delays in milliseconds, from which each delay is drawn uniformly.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DelayRange {
    shortest: u32,
    longest: u32,
}

impl DelayRange {
    /// Creates a range.
    ///
    /// # Errors
    /// Fails if `shortest` is greater than `longest`.
    pub fn new(shortest: u32, longest: u32) -> Result<Self, SetupError> {
        if shortest > longest {
            return Err(SetupError::DelayRange { shortest, longest });
        }
        Ok(Self { shortest, longest })
    }

    /// Returns the shortest delay.
    pub fn shortest(self) -> u32 {
        self.shortest
    }

    /// Returns the longest delay.
    pub fn longest(self) -> u32 {
        self.longest
    }
}

/// The default is 40 to 80 ms, which is wide enough for messages to overtake each other.
impl Default for DelayRange {
    fn default() -> Self {
        Self {
            shortest: 40,
            longest: 80,
        }
    }
}

/// A probability in parts per million. It is an integer, so that rounding cannot differ between machines.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Chance(u32);

impl Chance {
    /// A probability of 0.
    pub const NEVER: Chance = Chance(0);
    /// A probability of 1.
    pub const CERTAIN: Chance = Chance(1_000_000);

    /// Creates a probability from parts per million. Returns `None` for more than a million.
    pub fn per_million_of(parts: u32) -> Option<Self> {
        (parts <= Self::CERTAIN.0).then_some(Self(parts))
    }

    /// Returns the probability in parts per million.
    pub fn per_million(self) -> u32 {
        self.0
    }
}

/// The settings for messages between different processes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Network {
    /// The delay of a message, on links without their own range.
    pub delay: DelayRange,
    /// The probability that a message is lost.
    pub loss: Chance,
    /// The probability that a message is duplicated. The copy then travels independently.
    pub duplicate: Chance,
    /// Whether every message is held (paused in the network) as soon as it is sent, until a command releases it.
    pub hold: bool,
    /// Whether the run uses manual delivery. No message arrives or is lost and no timer fires without a command, and
    /// each action takes one unit of logical time. The other settings have no effect until a command releases all
    /// messages, which ends manual delivery.
    pub hand: bool,
}

impl Network {
    /// Creates a network without loss or duplication, whose delays are drawn uniformly from this inclusive range of
    /// milliseconds.
    ///
    /// # Errors
    /// Fails if `shortest` is greater than `longest`.
    pub fn with_delay(shortest: u32, longest: u32) -> Result<Self, SetupError> {
        Ok(Self {
            delay: DelayRange::new(shortest, longest)?,
            ..Self::default()
        })
    }

    /// Creates a network with manual delivery.
    pub fn in_hand() -> Self {
        Self {
            hand: true,
            ..Self::default()
        }
    }

    /// Formats a time of a run: "120 ms", or "action 3" under manual delivery.
    pub fn moment(&self, at: Millis) -> String {
        match self.hand {
            true => t!("action {number}", number = at),
            false => format!("{at} ms"),
        }
    }

    /// Returns the shortest and the longest delay, in milliseconds.
    pub fn delay(&self) -> (u32, u32) {
        (self.delay.shortest, self.delay.longest)
    }

    /// Returns these settings with `change` applied.
    pub fn changed(self, change: &NetworkChange) -> Self {
        Self {
            delay: change.delay.unwrap_or(self.delay),
            loss: change.loss.unwrap_or(self.loss),
            duplicate: change.duplicate.unwrap_or(self.duplicate),
            // `hold` and `hand` stay as they are. Holding all messages has its own command.
            ..self
        }
    }
}

/// A change to the network's settings, for messages that are sent afterward. A field that is `None` stays as it is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NetworkChange {
    /// The new range of delays.
    pub delay: Option<DelayRange>,
    /// The new probability that a message is lost.
    pub loss: Option<Chance>,
    /// The new probability that a message is duplicated.
    pub duplicate: Option<Chance>,
}

/// The connection between two processes, in one or both directions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Link {
    /// One end of the link. For a one-way link, this is the sender.
    pub from: ProcessId,
    /// The other end.
    pub to: ProcessId,
    /// Whether this is only the direction from `from` to `to`.
    pub one_way: bool,
}

impl Link {
    /// Creates a link in both directions.
    pub fn both_ways(from: ProcessId, to: ProcessId) -> Self {
        Self {
            from,
            to,
            one_way: false,
        }
    }

    /// Creates a link from one process to another.
    pub fn one_way(from: ProcessId, to: ProcessId) -> Self {
        Self {
            from,
            to,
            one_way: true,
        }
    }

    /// Iterates over the link's one or two directions, as `(sender, receiver)`.
    pub fn directions(self) -> impl Iterator<Item = (ProcessId, ProcessId)> {
        let back = (!self.one_way).then_some((self.to, self.from));
        std::iter::once((self.from, self.to)).chain(back)
    }
}
