//! Commands that wait because the message that they name has not been sent yet.

use std::collections::VecDeque;

use litemap::LiteMap;

use crate::base::ProcessId;
use crate::protocol::Kind;

use super::{Command, Nth};

/// The sender, receiver, kind and count of a message, as in [`Nth`].
type Key = (ProcessId, ProcessId, Kind, u32);

/// The waiting commands. They are indexed by message, so that sending stays fast however many commands wait.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Waiting {
    /// The commands that wait for each message, each with a number that orders them by age.
    by_message: LiteMap<Key, Vec<(u64, Command)>>,
    /// The commands whose message has just been sent.
    ready: VecDeque<Command>,
}

impl Waiting {
    pub(super) fn add(&mut self, order: u64, which: Nth, command: Command) {
        let key = (which.from, which.to, which.kind, which.nth);
        self.by_message
            .entry(key)
            .or_default()
            .push((order, command));
    }

    /// Marks the commands that were waiting for this message as ready.
    pub(super) fn sent(&mut self, from: ProcessId, to: ProcessId, kind: Kind, nth: u32) {
        // A fast path: this runs for every message, and most runs have no waiting command.
        if self.by_message.is_empty() {
            return;
        }
        if let Some(commands) = self.by_message.remove(&(from, to, kind, nth)) {
            self.ready
                .extend(commands.into_iter().map(|(_, command)| command));
        }
    }

    /// Returns all waiting commands, ordered by message.
    pub(super) fn into_all(self) -> impl Iterator<Item = Command> {
        let all = self.by_message.into_iter().flat_map(|it| it.1);
        all.map(|(_, command)| command)
    }

    /// Returns whether no command is waiting.
    pub(super) fn is_empty(&self) -> bool {
        self.by_message.is_empty()
    }

    /// Removes and returns the next ready command, in the order in which their messages were sent.
    pub(super) fn pop_ready(&mut self) -> Option<Command> {
        self.ready.pop_front()
    }

    /// Returns the number of waiting commands.
    pub(super) fn len(&self) -> usize {
        self.by_message.values().map(Vec::len).sum()
    }

    /// Returns all waiting commands, oldest first.
    pub(super) fn all(&self) -> Vec<&Command> {
        // The map is ordered by message, so restore the order in which the commands were given.
        let mut all: Vec<_> = self.by_message.values().flatten().collect();
        all.sort_by_cached_key(|(order, _)| *order);
        all.into_iter().map(|(_, command)| command).collect()
    }
}
