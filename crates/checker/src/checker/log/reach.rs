//! Evaluates the conditions of `paxos check --reach` in a Multi-Paxos state. Each condition is about one slot.
//!
//! A state is packed into one integer, the `key`, and `state` has its messages unpacked. Both number ballots and values
//! from 1 wherever 0 is needed for "none". The conditions number them from 0.

use super::super::key::Key;
use super::super::wanted::StateQueries;
use super::Log;
use super::state::{State, bit};

/// One slot of a state, viewed as an instance of single-decree Paxos.
struct Slot<'a, K> {
    log: &'a Log<K>,
    state: &'a State,
    slot: usize,
}

impl<K: Key> Log<K> {
    /// Returns whether a state satisfies all conditions of the search.
    pub(super) fn is_reached(&self, key: K) -> bool {
        let state = &State::read(key, &self.layout);
        self.model.wanted.iter().all(|(slot, wanted)| {
            wanted.is_satisfied(
                &Slot {
                    log: self,
                    state,
                    slot: *slot as usize,
                },
                key,
            )
        })
    }

    /// Returns a leader's own command, as a bit set with one member. This matters only in the slot where the search
    /// looks for a leader that adopts another's command.
    pub(super) fn own_command(&self, ballot: usize) -> u8 {
        1 << (ballot as u32 % self.model.commands)
    }
}

impl<K: Key> StateQueries<K> for Slot<'_, K> {
    fn vote_of(&self, key: K, acceptor: u32) -> Option<(u32, u32)> {
        let ballot = self.log.disk(key, self.state, acceptor).votes[self.slot].checked_sub(1)?;
        let value = self.state.sent[usize::from(ballot)][self.slot];
        Some((ballot.into(), u32::from(value) - 1))
    }

    fn promise_of(&self, key: K, acceptor: u32) -> Option<u32> {
        u32::from(self.log.disk(key, self.state, acceptor).promise).checked_sub(1)
    }

    fn chosen_in(&self, _: K, ballot: u32) -> u64 {
        self.log
            .chosen_by(self.state, ballot as usize, self.slot)
            .into()
    }

    fn adopted_value_in(&self, _: K, ballot: u32) -> bool {
        let sent = bit(self.state.sent[ballot as usize][self.slot]);
        sent & self.log.commands & !self.log.own_command(ballot as usize) != 0
    }

    fn ballots(&self) -> u32 {
        self.log.model.ballots
    }
}
