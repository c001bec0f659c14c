//! Schedules commands for later, either at a time or after a number of events.
//!
//! The *script* is the list of commands that are scheduled for later.

use crate::protocol::Protocol;

use super::{Asked, Cluster, Command, Millis};

impl<P: Protocol> Cluster<P> {
    /// Adds a command to the script, to run at the time `at`. If that time has passed, the command is due now.
    pub fn schedule(&mut self, at: Millis, command: Command) {
        self.schedule_all([(at, command)]);
    }

    /// Adds several commands to the script. Those with the same time run in the given order.
    pub fn schedule_all(&mut self, commands: impl IntoIterator<Item = (Millis, Command)>) {
        for (at, command) in commands {
            let due = (at.max(self.now), self.next_order());
            self.script.remaining_mut().push((due, command));
        }
        self.sort_script();
    }

    pub(super) fn sort_script(&mut self) {
        if !self.script.remaining().is_sorted_by_key(|(due, _)| due) {
            self.script
                .remaining_mut()
                .sort_by_cached_key(|((at, order), _)| (at.0, *order));
        }
    }

    /// Schedules a command between the events of one instant, to replay what a user did.
    ///
    /// It runs at `asked.at`, as soon as `asked.after` events have happened, or else when nothing more is due at that
    /// instant. It never runs before a command that was passed to this method earlier.
    pub fn schedule_after(&mut self, mut asked: Asked) {
        // These commands run in the order of scheduling, so their times must not decrease.
        let last = self.replayed.last().map_or(self.now, |last| last.at);
        asked.at = asked.at.max(last);
        self.replayed.remaining_mut().push(asked);
    }
}
