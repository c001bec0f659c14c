//! Commands that come later: at a time, or after so many events.

use crate::protocol::Protocol;

use super::{Asked, Cluster, Command, Millis};

impl<P: Protocol> Cluster<P> {
    /// Has a command carried out when its time comes; now, if that has passed.
    pub fn schedule(&mut self, at: Millis, command: Command) {
        self.schedule_all([(at, command)]);
    }

    /// The same for several: at the same time they come in this order.
    pub fn schedule_all(&mut self, commands: impl IntoIterator<Item = (Millis, Command)>) {
        for (at, command) in commands {
            // The past cannot be changed: what is late is done at once.
            let due = (at.max(self.now), self.next_order());
            self.script.rest_mut().push((due, command));
        }
        if !self.script.left().is_sorted_by_key(|(due, _)| due) {
            self.script
                .rest_mut()
                .sort_by_cached_key(|((at, order), _)| (at.0, *order));
        }
    }

    /// Has a command carried out at this time, between what happens at that instant: once there
    /// were so many events, or else when nothing else is due. After those that are to come already.
    pub fn schedule_after(&mut self, mut asked: Asked) {
        // They are followed in the order in which they were asked for, so none may be before another.
        let last = self.asked.last().map_or(self.now, |last| last.at);
        asked.at = asked.at.max(last);
        self.asked.rest_mut().push(asked);
    }
}
