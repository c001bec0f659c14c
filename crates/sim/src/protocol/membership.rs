//! Which acceptors decide each slot of a replicated log (*Paxos Made Simple*, section 3).
//!
//! A *configuration* is a set of acceptors, and a change of configuration is a command in the log. If it is chosen in
//! slot `s`, the new configuration governs the slots from `s + window` on, so the chosen slots up to `s` determine the
//! configuration of every slot up to `s + window`.

use crate::base::{ProcessId, ProcessSet, Quorums, Value};

/// A membership change. It lists additions and removals, so choosing it a second time has no further effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    /// The servers that join.
    pub add: Vec<ProcessId>,
    /// The servers that leave.
    pub remove: Vec<ProcessId>,
}

/// The acceptors that govern a range of slots.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Configuration {
    /// The first slot that this configuration governs.
    pub from: u32,
    /// The acceptors and their quorums.
    pub quorums: Quorums,
}

/// The configurations of a log, as far as its chosen prefix determines them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Membership {
    window: u32,
    /// The configurations, ordered by first slot. Never empty.
    configurations: Vec<Configuration>,
    /// The number of slots, from slot 1 on, that are chosen and have been scanned for changes.
    scanned: u32,
    /// The commands that are membership changes, each with the change that it stands for.
    changes: Vec<(Value, Change)>,
}

impl Membership {
    pub(super) fn new(window: u32, quorums: Quorums) -> Self {
        Self {
            window,
            configurations: vec![Configuration { from: 1, quorums }],
            scanned: 0,
            changes: Vec::new(),
        }
    }

    /// Returns all configurations so far, oldest first.
    pub fn configurations(&self) -> &[Configuration] {
        &self.configurations
    }

    /// Returns the last slot whose configuration is known.
    pub fn horizon(&self) -> u32 {
        self.scanned.saturating_add(self.window)
    }

    /// Returns the index of the configuration that governs a slot.
    fn index_of(&self, slot: u32) -> usize {
        let place = self.configurations.iter().rposition(|its| its.from <= slot);
        place.unwrap_or(0)
    }

    /// Returns the configuration of a slot. Beyond the [horizon](Self::horizon), this is only the latest known one.
    pub fn at(&self, slot: u32) -> &Configuration {
        &self.configurations[self.index_of(slot)]
    }

    /// Returns the predecessor of a slot's configuration, or the first configuration if there is no predecessor.
    pub(super) fn before(&self, slot: u32) -> &Configuration {
        &self.configurations[self.index_of(slot).saturating_sub(1)]
    }

    /// Returns the last slot of a slot's configuration, if the next configuration is known.
    pub(super) fn end_of(&self, slot: u32) -> Option<u32> {
        let next = self.configurations.get(self.index_of(slot) + 1);
        next.map(|next| next.from - 1)
    }

    /// Returns the configuration of the first slot that is not chosen.
    pub fn current(&self) -> &Configuration {
        self.at(self.scanned + 1)
    }

    /// Returns the latest configuration if it is chosen but has not taken effect yet.
    pub fn upcoming(&self) -> Option<&Configuration> {
        self.configurations
            .last()
            .filter(|last| last.from > self.scanned + 1)
    }

    /// Returns whether a server was a member of an earlier configuration, but is not in the configuration of `slot`.
    pub fn has_left(&self, server: ProcessId, slot: u32) -> bool {
        let (earlier, rest) = self.configurations.split_at(self.index_of(slot));
        !rest[0].quorums.is_acceptor(server)
            && earlier.iter().any(|its| its.quorums.is_acceptor(server))
    }

    /// Returns whether a server is a former member.
    pub fn is_removed(&self, server: ProcessId) -> bool {
        self.has_left(server, self.scanned + 1)
    }

    /// Returns whether a command is a membership change.
    pub fn is_change(&self, command: Value) -> bool {
        self.changes.iter().any(|(known, _)| *known == command)
    }

    /// Returns each proposed replacement as `(new server, old server)`, oldest first.
    #[doc(hidden)]
    pub fn replacements(&self) -> impl Iterator<Item = (ProcessId, ProcessId)> {
        let changes = self.changes.iter();
        changes.flat_map(|(_, its)| its.add.iter().copied().zip(its.remove.iter().copied()))
    }

    /// Records that a command stands for this change. It has no effect until the command is chosen.
    pub(super) fn define(&mut self, command: Value, change: Change) {
        self.changes.push((command, change));
    }

    /// Returns the members after applying a change to the latest configuration. A former member is not added again,
    /// because it may have lost its disk.
    pub(crate) fn members_after(&self, change: &Change) -> ProcessSet {
        // Slot `u32::MAX` selects the latest configuration.
        let mut members = self.at(u32::MAX).quorums.acceptors().clone();
        for &server in change
            .add
            .iter()
            .filter(|server| !self.has_left(**server, u32::MAX))
        {
            members.insert(server);
        }
        for &server in &change.remove {
            members.remove(server);
        }
        members
    }

    /// If `command` changes the members and leaves at least one, adds the resulting configuration, starting at slot
    /// `from`.
    pub(super) fn apply(&mut self, command: Value, from: u32) {
        let Some((_, change)) = self.changes.iter().find(|(known, _)| *known == command) else {
            return;
        };
        let members = self.members_after(change);
        if !members.is_empty() && members != *self.at(u32::MAX).quorums.acceptors() {
            let quorums = Quorums::majority(members);
            self.configurations.push(Configuration { from, quorums });
        }
    }

    /// Scans the newly chosen slots for changes, up to the first gap. `chosen` returns the command that is chosen in a
    /// slot.
    pub(super) fn scan_chosen(&mut self, chosen: &dyn Fn(u32) -> Option<Value>) {
        while let Some(command) = chosen(self.scanned + 1) {
            self.scanned += 1;
            self.apply(command, self.horizon());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CHANGES: [(&[u16], &[u16]); 3] = [(&[3], &[0]), (&[0], &[]), (&[], &[1, 2, 3])];

    /// Returns the first slot and the members of each configuration after these commands. Commands 0 to 2 are the
    /// `CHANGES`.
    fn configurations(log: &[u32]) -> Vec<(u32, Vec<u16>)> {
        let ids = |ids: &[u16]| ids.iter().copied().map(ProcessId).collect::<Vec<_>>();
        let mut membership =
            Membership::new(3, Quorums::majority(ids(&[0, 1, 2]).into_iter().collect()));
        for (command, (add, remove)) in (0..).map(Value).zip(CHANGES) {
            membership.define(
                command,
                Change {
                    add: ids(add),
                    remove: ids(remove),
                },
            );
        }
        membership.scan_chosen(&|slot| log.get(slot as usize - 1).copied().map(Value));
        assert_eq!(membership.horizon(), log.len() as u32 + 3);
        let all = membership.configurations().iter();
        all.map(|its| {
            (
                its.from,
                its.quorums.acceptors().iter().map(|id| id.0).collect(),
            )
        })
        .collect()
    }

    #[test]
    fn a_change_takes_effect_one_window_later() {
        assert_eq!(
            configurations(&[9, 0]),
            [(1, vec![0, 1, 2]), (5, vec![1, 2, 3])]
        );
    }

    #[test]
    fn a_repeated_change_a_returning_server_and_an_empty_result_have_no_effect() {
        assert_eq!(configurations(&[0, 0, 1, 2]), configurations(&[0]));
    }
}
