//! The Multi-Paxos replica, which learns the log slot by slot, catches up on missing slots, and executes them in order.
//!
//! A *slot* is a position in the replicated log, counted from 1. A *broken rule* is a deliberate bug that can be
//! switched on, to show why the rule is needed.

use crate::base::{ProcessId, ProcessSet, Quorums, Value, Vote};
use crate::protocol::single::{self, Learner, LearnerStep};

use super::{Message, Mutation, Mutations, NOOP};

/// The state of a replica. Its chosen slots and executed commands are durable.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Replica {
    /// What the replica knows about each slot. Index 0 is slot 1.
    slots: Vec<Slot>,
    /// The number of slots that the replica knows to be chosen, up to the first gap.
    chosen: u32,
    /// The number of slots that the replica has executed, up to the first gap.
    executed: u32,
    /// The executed commands in order, without no-ops and skipped duplicates.
    done: Vec<Value>,
    /// The progress of each command, indexed by value.
    commands: Vec<Progress>,
    /// The first slot of the replica's latest catch-up request, or 0.
    requested_from: u32,
    /// The first slot that the replica lacked at the last heartbeat. It is 0 if the replica sent a catch-up request at
    /// that heartbeat.
    missing_at_heartbeat: u32,
}

/// A replica's knowledge of one slot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Slot {
    /// The slot is not known to be chosen. The learner holds the votes so far, and is volatile.
    Open(Learner),
    /// The chosen vote, and whether the replica has executed the slot.
    Chosen(Vote, bool),
}

impl Slot {
    /// Returns the vote that the replica knows to be chosen in this slot.
    pub fn learned(&self) -> Option<Vote> {
        match self {
            Slot::Open(_) => None,
            Slot::Chosen(vote, _) => Some(*vote),
        }
    }
}

/// The furthest stage that a replica has seen a command reach.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
enum Progress {
    #[default]
    Unknown,
    Voted,
    Chosen,
    Executed,
}

/// What a replica did, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReplicaStep {
    /// The replica counted a vote, but does not have a quorum yet.
    Counted {
        /// The slot.
        slot: u32,
        /// The vote.
        vote: Vote,
        /// The acceptor that voted.
        from: ProcessId,
        /// The votes so far and the votes needed, as `(have, need)`.
        counted: (u16, u16),
    },
    /// The replica counted the vote that completes a quorum, and learned the slot.
    Learned {
        /// The slot.
        slot: u32,
        /// The ballot and the command.
        vote: Vote,
        /// The acceptors that voted.
        voted_by: ProcessSet,
    },
    /// The replica ignored a duplicate vote, or a message about a slot that it has already learned.
    Unneeded {
        /// The slot.
        slot: u32,
        /// The vote.
        vote: Vote,
    },
    /// The replica executed the command in the next slot.
    Executed {
        /// The slot.
        slot: u32,
        /// The command.
        command: Value,
    },
    /// The replica skipped the next slot, because it has already executed that command in another slot.
    Skipped {
        /// The slot.
        slot: u32,
        /// The command.
        command: Value,
    },
    /// The replica skipped the next slot, because it holds a no-op.
    Passed {
        /// The slot.
        slot: u32,
    },
    /// The replica asked another for slots that it is missing.
    Asked {
        /// The replica that it asked.
        of: ProcessId,
        /// The first missing slot.
        from: u32,
    },
    /// The replica sent a chosen slot to another that is missing it.
    Told {
        /// The receiver.
        to: ProcessId,
        /// The slot.
        slot: u32,
        /// The chosen command, with its ballot.
        vote: Vote,
    },
    /// The replica learned a slot from another replica.
    Heard {
        /// The slot.
        slot: u32,
        /// The chosen command, with its ballot.
        vote: Vote,
    },
}

impl ReplicaStep {
    /// Returns the message that the step sends, if any.
    pub fn message(&self) -> Option<Message> {
        match *self {
            ReplicaStep::Asked { of, from } => Some(Message::Ask { of, from }),
            ReplicaStep::Told { to, slot, vote } => Some(Message::Tell { to, slot, vote }),
            _ => None,
        }
    }
}

impl Replica {
    /// Returns the number of slots that the replica knows to be chosen, up to the first gap.
    pub fn chosen(&self) -> u32 {
        self.chosen
    }

    /// Returns the number of slots that the replica has executed, up to the first gap.
    pub fn executed(&self) -> u32 {
        self.executed
    }

    /// Returns the executed commands in order, without no-ops and skipped duplicates.
    pub fn done(&self) -> &[Value] {
        &self.done
    }

    /// Returns the replica's knowledge of each slot. Index 0 is slot 1.
    pub fn slots(&self) -> &[Slot] {
        &self.slots
    }

    /// Counts an acceptor's vote, and learns the slot once a quorum has voted in one ballot.
    pub fn on_accepted(
        &mut self,
        from: ProcessId,
        slot: u32,
        vote: Vote,
        quorums: &Quorums,
    ) -> ReplicaStep {
        let Vote { ballot, value } = vote;
        self.advance(value, Progress::Voted);
        let Slot::Open(learner) = self.slot_mut(slot) else {
            return ReplicaStep::Unneeded { slot, vote };
        };
        match learner.on_accepted(from, ballot, value, quorums, single::Mutations::NONE) {
            LearnerStep::Counted { have, need, .. } => ReplicaStep::Counted {
                slot,
                vote,
                from,
                counted: (have, need),
            },
            LearnerStep::Learned { voted_by, .. } => {
                self.learn(slot, vote);
                ReplicaStep::Learned {
                    slot,
                    vote,
                    voted_by,
                }
            }
            _ => ReplicaStep::Unneeded { slot, vote },
        }
    }

    /// Learns a slot that another replica reports as chosen.
    pub fn on_tell(&mut self, slot: u32, vote: Vote) -> ReplicaStep {
        if let Slot::Chosen(..) = self.slot_mut(slot) {
            return ReplicaStep::Unneeded { slot, vote };
        }
        self.learn(slot, vote);
        ReplicaStep::Heard { slot, vote }
    }

    /// Handles a leader's report that the log is chosen up to slot `chosen`. Returns a catch-up request if this replica
    /// is behind and has not asked yet.
    pub fn on_chosen(&mut self, leader: ProcessId, chosen: u32) -> Option<ReplicaStep> {
        let from = self.chosen + 1;
        // Votes may still be in flight. So ask only if no vote for the next slot has arrived, or if more than one slot
        // is missing.
        let has_no_vote = match self.slots.get(self.chosen as usize) {
            Some(Slot::Open(learner)) => learner.tallies().is_empty(),
            _ => true,
        };
        if chosen < from || self.requested_from >= from || !has_no_vote && chosen == from {
            return None;
        }
        self.requested_from = from;
        Some(ReplicaStep::Asked { of: leader, from })
    }

    /// Like [`Replica::on_chosen`], for a heartbeat. If the same slot is missing at two heartbeats in a row, the
    /// replica asks even if it has asked before, because that request may have been lost.
    pub fn on_heartbeat(&mut self, leader: ProcessId, chosen: u32) -> Option<ReplicaStep> {
        let from = self.chosen + 1;
        if chosen < from {
            return None;
        }
        let request = match self.missing_at_heartbeat == from {
            true => {
                self.requested_from = from;
                Some(ReplicaStep::Asked { of: leader, from })
            }
            false => self.on_chosen(leader, chosen),
        };
        self.missing_at_heartbeat = if request.is_none() { from } else { 0 };
        request
    }

    /// Returns the step that sends a slot to another replica, if that slot and all earlier ones are known to be chosen.
    pub fn tell(&self, to: ProcessId, slot: u32) -> Option<ReplicaStep> {
        match self.slots.get(slot.checked_sub(1)? as usize) {
            Some(&Slot::Chosen(vote, _)) if slot <= self.chosen => {
                Some(ReplicaStep::Told { to, slot, vote })
            }
            _ => None,
        }
    }

    /// Executes the next slot, if it is chosen.
    pub fn execute(&mut self, mutations: Mutations) -> Option<ReplicaStep> {
        let chosen_here = |slot: &Slot| matches!(slot, Slot::Chosen(_, false));
        let place = match mutations.has(Mutation::ExecutesOutOfOrder) {
            true => self.slots.iter().position(chosen_here)?,
            false => self.executed as usize,
        };
        let Some(Slot::Chosen(vote, done @ false)) = self.slots.get_mut(place) else {
            return None;
        };
        *done = true;
        let (slot, command) = (place as u32 + 1, vote.value);
        let done = |slot: &Slot| matches!(slot, Slot::Chosen(_, true));
        // Extend the executed prefix. It grows by exactly one slot, unless a broken rule executes slots out of order.
        let newly_executed = self.slots[self.executed as usize..]
            .iter()
            .take_while(|it| done(it));
        self.executed += newly_executed.count() as u32;
        if command == NOOP {
            return Some(ReplicaStep::Passed { slot });
        }
        let was_executed = self.has_executed(command);
        self.advance(command, Progress::Executed);
        // A retried command that was chosen twice is executed only once.
        if was_executed && !mutations.has(Mutation::NoSessions) {
            return Some(ReplicaStep::Skipped { slot, command });
        }
        self.done.push(command);
        Some(ReplicaStep::Executed { slot, command })
    }

    /// Returns whether the replica has executed this command.
    pub fn has_executed(&self, command: Value) -> bool {
        self.progress(command) >= Progress::Executed
    }

    /// Forgets that the replica has seen a command, for [`Mutation::NoSessions`].
    pub fn overlook(&mut self, command: Value) {
        if let Some(known) = self.commands.get_mut(command.0 as usize) {
            *known = Progress::Unknown;
        }
    }

    /// Returns whether a client may be told that this command is done. Unless a rule is broken, it must be executed.
    pub fn may_answer(&self, command: Value, mutations: Mutations) -> bool {
        let enough = if mutations.has(Mutation::AckAtFirstVote) {
            Progress::Voted
        } else if mutations.has(Mutation::AckWhenChosen) {
            Progress::Chosen
        } else {
            Progress::Executed
        };
        self.progress(command) >= enough
    }

    /// Erases the volatile state, as a crash does: the votes in open slots, and the record of catch-up requests.
    pub fn forget(&mut self) {
        for slot in &mut self.slots {
            if let Slot::Open(learner) = slot {
                learner.forget();
            }
        }
        self.requested_from = 0;
        self.missing_at_heartbeat = 0;
    }

    /// Marks a slot as chosen, and extends the chosen prefix as far as possible.
    fn learn(&mut self, slot: u32, vote: Vote) {
        *self.slot_mut(slot) = Slot::Chosen(vote, false);
        self.advance(vote.value, Progress::Chosen);
        let is_chosen = |slot: &&Slot| matches!(slot, Slot::Chosen(..));
        let more = self.slots[self.chosen as usize..]
            .iter()
            .take_while(is_chosen);
        self.chosen += more.count() as u32;
    }

    fn slot_mut(&mut self, slot: u32) -> &mut Slot {
        let place = slot.saturating_sub(1) as usize;
        if self.slots.len() <= place {
            let open = || Slot::Open(Learner::default());
            self.slots.resize_with(place + 1, open);
        }
        &mut self.slots[place]
    }

    fn progress(&self, command: Value) -> Progress {
        let known = self.commands.get(command.0 as usize);
        known.copied().unwrap_or_default()
    }

    /// Raises a command's progress to at least this stage.
    fn advance(&mut self, command: Value, progress: Progress) {
        let place = command.0 as usize;
        if self.commands.len() <= place {
            self.commands.resize(place + 1, Progress::Unknown);
        }
        let known = &mut self.commands[place];
        *known = progress.max(*known);
    }
}
