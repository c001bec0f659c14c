//! A process's local clock, which can run slow. Only leader leases read it, because they expire after a fixed time.
//!
//! *Real time* here is the simulation's own time, which all processes share.

use super::Millis;

/// A clock that may run slow. It keeps running while its process is down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Clock {
    /// The clock's speed, as a percentage of real time.
    pub(super) speed: u8,
    /// The real time at which the speed was set.
    since: Millis,
    /// The reading at the time `since`, in hundredths of a millisecond.
    hundredths: u64,
}

impl Clock {
    pub(super) const EXACT: Self = Self {
        speed: 100,
        since: Millis(0),
        hundredths: 0,
    };

    fn hundredths(self, now: Millis) -> u64 {
        self.hundredths + (now.0 - self.since.0) * u64::from(self.speed)
    }

    /// Returns the clock's reading at the real time `now`, in milliseconds.
    pub(super) fn read(self, now: Millis) -> u64 {
        self.hundredths(now) / 100
    }

    pub(super) fn set_speed(&mut self, now: Millis, speed: u8) {
        *self = Self {
            speed,
            since: now,
            hundredths: self.hundredths(now),
        };
    }
}
