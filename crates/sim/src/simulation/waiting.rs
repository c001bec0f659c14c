//! Commands that name a message which was not sent yet.

use std::collections::{BTreeMap, VecDeque};

use crate::base::ProcessId;
use crate::protocol::Kind;

use super::{Command, Nth};

/// A sender, a receiver, a kind of message between them, and its number.
type Key = (ProcessId, ProcessId, Kind, u32);

/// The waiting commands, found by their message, so that a long script costs nothing while its
/// messages are far away.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Waiting {
    by_message: BTreeMap<Key, Vec<(u64, Command)>>,
    /// Those whose message was sent just now.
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

    /// The nth message of this kind between these two is sent.
    pub(super) fn sent(&mut self, from: ProcessId, to: ProcessId, kind: Kind, nth: u32) {
        // Asked of every message of every run, and most runs wait for none.
        if self.by_message.is_empty() {
            return;
        }
        if let Some(commands) = self.by_message.remove(&(from, to, kind, nth)) {
            self.ready
                .extend(commands.into_iter().map(|(_, command)| command));
        }
    }

    /// All that still wait, by their messages.
    pub(super) fn into_all(self) -> impl Iterator<Item = Command> {
        let all = self.by_message.into_values().flatten();
        all.map(|(_, command)| command)
    }

    /// Whether none waits.
    pub(super) fn is_empty(&self) -> bool {
        self.by_message.is_empty()
    }

    /// The next command whose message was sent, in the order in which they were sent.
    pub(super) fn pop_ready(&mut self) -> Option<Command> {
        self.ready.pop_front()
    }

    /// How many still wait.
    pub(super) fn len(&self) -> usize {
        self.by_message.values().map(Vec::len).sum()
    }

    /// All that still wait, oldest first.
    pub(super) fn all(&self) -> Vec<&Command> {
        // The map has them by their messages, which is not the order in which they were given.
        let mut all: Vec<_> = self.by_message.values().flatten().collect();
        all.sort_by_cached_key(|(order, _)| *order);
        all.into_iter().map(|(_, command)| command).collect()
    }
}
