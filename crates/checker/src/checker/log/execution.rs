//! Replicas and clients in the Multi-Paxos model: executing chosen commands, answering clients, and the properties
//! about both. This mirrors `tests/tla/MultiPaxosExec.tla`.
//!
//! A state is packed into one integer, the `key`. Values are numbered from 1, with the no-op after the commands, and
//! `bit(v)` is the bit set that contains only value `v`. Replica `n` also leads ballot `n`.

use crate::protocol::multi::{Mutation, Property};

use super::super::key::{Key, each_bit};
use super::layout::replicas;
use super::state::{MAX_SIZE, State, bit};
use super::{Log, LogAction};

/// The entries that a replica has executed, in execution order. Each is a slot, from 0, and a value.
#[derive(Clone, Copy, Default)]
struct Executed {
    entries: [(u8, u8); MAX_SIZE],
    count: usize,
}

impl Executed {
    fn all(&self) -> &[(u8, u8)] {
        &self.entries[..self.count]
    }
}

impl<K: Key> Log<K> {
    /// Unpacks the entries that a replica has executed.
    fn executed(&self, key: K, replica: u32) -> Executed {
        let mut executed = Executed::default();
        for place in 0..self.model.slots {
            let at = self.layout.executed(replica, place);
            let value = key.field(at + self.layout.slot, self.layout.value) as u8;
            if value == 0 {
                break;
            }
            let slot = match self.layout.slot {
                0 => place as u8,
                width => key.field(at, width) as u8,
            };
            executed.entries[executed.count] = (slot, value);
            executed.count += 1;
        }
        executed
    }

    /// Returns the bit set of the commands that were answered, which is empty if the model has no replicas.
    fn answered(&self, key: K) -> u8 {
        match self.executes {
            true => key.field(self.layout.answered, self.model.commands) as u8,
            false => 0,
        }
    }

    /// Returns the bit set of the values that leaders may propose. If real-time order is checked, one client issues the
    /// first two commands, and the second only after the first was answered.
    pub(super) fn issued(&self, key: K) -> u8 {
        match self.is_sequential && self.answered(key) & bit(1) == 0 {
            true => self.values & !bit(2),
            false => self.values,
        }
    }

    /// Generates the replicas' steps: executing a slot, answering a client and answering a read.
    pub(super) fn execute(&self, key: K, state: &State, each: &mut dyn FnMut(LogAction, K)) {
        let out_of_order = self.has(Mutation::ExecutesOutOfOrder);
        for replica in 0..replicas(&self.model) {
            let executed = self.executed(key, replica);
            let place = executed.count as u32;
            for slot in 0..self.model.slots {
                let is_next = match out_of_order {
                    true => executed
                        .all()
                        .iter()
                        .all(|(other, _)| u32::from(*other) != slot),
                    false => slot == place,
                };
                if !is_next {
                    continue;
                }
                let at = self.layout.executed(replica, place);
                let entry = key.with(at, if out_of_order { slot.into() } else { 0 });
                for value in each_bit(self.chosen_in(state, slot as usize).into()) {
                    let next = entry.with(at + self.layout.slot, u64::from(value) + 1);
                    let command = self.command(value as u8 + 1);
                    let action = LogAction::Execute {
                        replica,
                        slot,
                        command,
                    };
                    each(action, next);
                }
            }
            if replica < self.model.ballots {
                self.answer(key, state, replica, &executed, each);
            }
            if replica + 1 == self.model.ballots && self.model.property == Property::FreshReads {
                self.read(key, state, replica, &executed, each);
            }
        }
    }

    /// Generates the step in which the last ballot's leader answers a stale read from its own state. Fresh reads change
    /// no state, so they are left out.
    fn read(
        &self,
        key: K,
        state: &State,
        ballot: u32,
        executed: &Executed,
        each: &mut dyn FnMut(LogAction, K),
    ) {
        // The leader may read once it has a quorum of promises that report no vote beyond the slots that it has
        // executed.
        let has_caught_up = |acceptor: &u32| {
            let disk = state.disk_before(*acceptor, ballot as usize, self.model.slots as usize);
            self.model.reads_before_recovery
                || disk.votes[executed.count..].iter().all(|vote| *vote == 0)
        };
        let promisers = each_bit(state.promised[ballot as usize].into()).filter(has_caught_up);
        let quorum = promisers.fold(0, |all, acceptor| all | 1 << acceptor);
        let seen = executed
            .all()
            .iter()
            .fold(0, |all, (_, value)| all | bit(*value));
        if self.elects >> quorum & 1 == 1
            && self.answered(key) & !seen != 0
            && key.field(self.layout.stale, 1) == 0
        {
            each(LogAction::Read { ballot }, key.with(self.layout.stale, 1));
        }
    }

    /// Generates the steps in which a leader tells the client that a command is done. Unless a rule is broken, the
    /// command must be chosen in the leader's ballot, and the leader must have executed it.
    fn answer(
        &self,
        key: K,
        state: &State,
        ballot: u32,
        executed: &Executed,
        each: &mut dyn FnMut(LogAction, K),
    ) {
        let answered = self.answered(key);
        for slot in 0..self.model.slots {
            let value = state.sent[ballot as usize][slot as usize];
            let votes = state.voted[ballot as usize][slot as usize];
            // Skip an empty slot, a no-op, and a command that was already answered.
            if bit(value) & self.commands & !answered == 0 {
                continue;
            }
            let chosen = self.chooses >> votes & 1 == 1;
            let may = if self.has(Mutation::AckAtFirstVote) {
                votes > 0
            } else if self.has(Mutation::AckWhenChosen) {
                chosen
            } else {
                chosen && executed.all().contains(&(slot as u8, value))
            };
            if may {
                let command = u32::from(value) - 1;
                let next = key.with(self.layout.answered + command, 1);
                let action = LogAction::Answer {
                    ballot,
                    slot,
                    command,
                };
                each(action, next);
            }
        }
    }

    /// Returns whether the executed and answered commands violate a property.
    pub(super) fn execution_violates(&self, property: Property, key: K, state: &State) -> bool {
        let replicas = 0..replicas(&self.model);
        let mut logs = replicas.map(|replica| self.executed(key, replica));
        let chosen_below = |command: u8, slots: usize| {
            let mut chosen = self.chosen(state).take(slots);
            chosen.any(|chosen| chosen & bit(command) != 0)
        };
        match property {
            Property::PrefixConsistency => {
                let mut all = [Executed::default(); MAX_SIZE];
                let count = all
                    .iter_mut()
                    .zip(logs)
                    .map(|(place, log)| *place = log)
                    .count();
                let logs = &all[..count];
                let differ = |one: &Executed, other: &Executed| {
                    let both = one.all().iter().zip(other.all());
                    both.into_iter().any(|(one, other)| one != other)
                };
                logs.iter()
                    .any(|one| logs.iter().any(|other| differ(one, other)))
            }
            // A replica skips a command that it has already executed, so a repeated entry is a violation only under the
            // broken rule `NoSessions`.
            Property::ExactlyOnce => {
                self.has(Mutation::NoSessions)
                    && logs.any(|log| {
                        let mut seen = 0;
                        log.all().iter().any(|(_, value)| {
                            let again = seen & bit(*value) & self.commands != 0;
                            seen |= bit(*value);
                            again
                        })
                    })
            }
            Property::AckedIsChosen => {
                let mut answered = each_bit(self.answered(key).into());
                answered.any(|command| !chosen_below(command as u8 + 1, MAX_SIZE))
            }
            // Command 2 is issued only after command 1 was answered, so command 1 must be chosen in a lower slot.
            Property::RealTimeOrder => {
                let mut chosen = self.chosen(state).enumerate();
                chosen.any(|(slot, chosen)| chosen & bit(2) != 0 && !chosen_below(1, slot))
            }
            Property::FreshReads => key.field(self.layout.stale, 1) == 1,
            Property::Agreement
            | Property::CommandsOnce
            | Property::Decides
            | Property::All
            | Property::Reach => false,
        }
    }

    /// Returns the offsets of the values in all replicas' executed entries.
    pub(super) fn executed_values(&self) -> impl Iterator<Item = u32> {
        let replicas = match self.executes {
            true => replicas(&self.model),
            false => 0,
        };
        let slots = self.model.slots;
        let places = (0..replicas).flat_map(move |replica| (0..slots).map(move |at| (replica, at)));
        places.map(|(replica, place)| self.layout.executed(replica, place) + self.layout.slot)
    }

    /// Renames the commands in the set of answered commands: value `v` becomes `names[v]`.
    pub(super) fn rename_answered(&self, key: K, names: &[u64; 8]) -> K {
        let answered = self.answered(key);
        if answered == 0 {
            return key;
        }
        let renamed =
            each_bit(answered.into()).map(|command| 1 << (names[command as usize + 1] - 1));
        key.put(self.layout.answered, self.model.commands, renamed.sum())
    }
}
