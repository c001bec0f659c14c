//! The replica: it learns the log slot by slot, and executes it in order.

use crate::base::{ProcessId, ProcessSet, Quorums, Value, Vote};
use crate::protocol::single::{self, Learner, LearnerStep};

use super::{Message, Mutation, Mutations, NOOP};

/// Who executes the log. What it knows to be chosen is its database, and so durable.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Replica {
    /// What it knows of each slot, from slot 1.
    slots: Vec<Slot>,
    /// How many slots it knows to be chosen without a gap.
    chosen: u32,
    /// How far it has executed the log.
    executed: u32,
    /// The commands that it has carried out, in their order.
    done: Vec<Value>,
    /// How far each command is, by its number.
    commands: Vec<Progress>,
    /// From where on it has asked for slots.
    asked: u32,
    /// The first slot that it lacked at the last heartbeat, unless it asked then.
    lacked: u32,
}

/// What a replica knows of a slot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Slot {
    /// Votes, and not yet enough. Volatile.
    Open(Learner),
    /// What is chosen there, and whether it has executed that.
    Chosen(Vote, bool),
}

impl Slot {
    /// The vote that the replica knows to be chosen here.
    pub fn learned(&self) -> Option<Vote> {
        match self {
            Slot::Open(_) => None,
            Slot::Chosen(vote, _) => Some(*vote),
        }
    }
}

/// How far a command is, as a replica knows it.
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
    /// One more vote, not yet enough.
    Counted {
        /// The slot.
        slot: u32,
        /// The vote.
        vote: Vote,
        /// Whose.
        from: ProcessId,
        /// How many there are now, and how many it takes.
        counted: (u16, u16),
    },
    /// The last vote that was missing: this command is chosen for the slot.
    Learned {
        /// The slot.
        slot: u32,
        /// The ballot and the command.
        vote: Vote,
        /// Who voted.
        voted_by: ProcessSet,
    },
    /// A vote that is not needed any more.
    Unneeded {
        /// The slot.
        slot: u32,
        /// The vote.
        vote: Vote,
    },
    /// It executes the next slot.
    Executed {
        /// The slot.
        slot: u32,
        /// The command.
        command: Value,
    },
    /// The command of the next slot was executed before: the client has asked twice.
    Skipped {
        /// The slot.
        slot: u32,
        /// The command.
        command: Value,
    },
    /// The next slot has a no-op.
    Passed {
        /// The slot.
        slot: u32,
    },
    /// It lacks slots that others know, and asks for them.
    Asked {
        /// Whom.
        of: ProcessId,
        /// The first that it lacks.
        from: u32,
    },
    /// It tells somebody what is chosen.
    Told {
        /// Whom.
        to: ProcessId,
        /// For which slot.
        slot: u32,
        /// What.
        vote: Vote,
    },
    /// It was told what is chosen.
    Heard {
        /// For which slot.
        slot: u32,
        /// What.
        vote: Vote,
    },
}

impl ReplicaStep {
    /// The message that the step sends, if any.
    pub fn message(&self) -> Option<Message> {
        match *self {
            ReplicaStep::Asked { of, from } => Some(Message::Ask { of, from }),
            ReplicaStep::Told { to, slot, vote } => Some(Message::Tell { to, slot, vote }),
            _ => None,
        }
    }
}

impl Replica {
    /// How many slots it knows to be chosen without a gap.
    pub fn chosen(&self) -> u32 {
        self.chosen
    }

    /// How many slots it has executed without a gap.
    pub fn executed(&self) -> u32 {
        self.executed
    }

    /// The commands that it has carried out, in their order.
    pub fn done(&self) -> &[Value] {
        &self.done
    }

    /// What it knows of each slot, from slot 1.
    pub fn slots(&self) -> &[Slot] {
        &self.slots
    }

    /// An acceptor has voted in a slot.
    pub fn on_accepted(
        &mut self,
        from: ProcessId,
        slot: u32,
        vote: Vote,
        quorums: &Quorums,
    ) -> ReplicaStep {
        let Vote { ballot, value } = vote;
        self.reaches(value, Progress::Voted);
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

    /// Somebody has told it what is chosen.
    pub fn on_tell(&mut self, slot: u32, vote: Vote) -> ReplicaStep {
        if let Slot::Chosen(..) = self.slot_mut(slot) {
            return ReplicaStep::Unneeded { slot, vote };
        }
        self.learn(slot, vote);
        ReplicaStep::Heard { slot, vote }
    }

    /// A leader says how far the log is chosen: whether to ask it for what is missing here.
    pub fn on_chosen(&mut self, leader: ProcessId, chosen: u32) -> Option<ReplicaStep> {
        let from = self.chosen + 1;
        // Votes may still be on their way, so it asks for what it has heard nothing of, or what is behind by more than
        // a slot.
        let silent = match self.slots.get(self.chosen as usize) {
            Some(Slot::Open(learner)) => learner.tallies().is_empty(),
            _ => true,
        };
        if chosen < from || self.asked >= from || !silent && chosen == from {
            return None;
        }
        self.asked = from;
        Some(ReplicaStep::Asked { of: leader, from })
    }

    /// The same with a heartbeat. Those go on, so it asks again once it has lacked the same slot for two of them.
    pub fn on_heartbeat(&mut self, leader: ProcessId, chosen: u32) -> Option<ReplicaStep> {
        let from = self.chosen + 1;
        if chosen < from {
            return None;
        }
        let asks = match self.lacked == from {
            true => {
                self.asked = from;
                Some(ReplicaStep::Asked { of: leader, from })
            }
            false => self.on_chosen(leader, chosen),
        };
        self.lacked = if asks.is_none() { from } else { 0 };
        asks
    }

    /// What it can tell of a slot, if it knows that and all below.
    pub fn tell(&self, to: ProcessId, slot: u32) -> Option<ReplicaStep> {
        match self.slots.get(slot.checked_sub(1)? as usize) {
            Some(&Slot::Chosen(vote, _)) if slot <= self.chosen => {
                Some(ReplicaStep::Told { to, slot, vote })
            }
            _ => None,
        }
    }

    /// Executes the next slot, if that is chosen.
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
        let whole = self.slots[self.executed as usize..]
            .iter()
            .take_while(|it| done(it));
        self.executed += whole.count() as u32;
        if command == NOOP {
            return Some(ReplicaStep::Passed { slot });
        }
        let before = self.has_executed(command);
        self.reaches(command, Progress::Executed);
        // This is the session table: whoever asks twice gets it once.
        if before && !mutations.has(Mutation::NoSessions) {
            return Some(ReplicaStep::Skipped { slot, command });
        }
        self.done.push(command);
        Some(ReplicaStep::Executed { slot, command })
    }

    /// Whether it has executed this command.
    pub fn has_executed(&self, command: Value) -> bool {
        self.progress(command) >= Progress::Executed
    }

    /// Takes a command for one that it has never seen, by [`Mutation::NoSessions`].
    pub fn overlook(&mut self, command: Value) {
        if let Some(known) = self.commands.get_mut(command.0 as usize) {
            *known = Progress::Unknown;
        }
    }

    /// Whether a client may be told that this command is done.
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

    /// A crash: votes that were not enough are forgotten.
    pub fn forget(&mut self) {
        for slot in &mut self.slots {
            if let Slot::Open(learner) = slot {
                learner.forget();
            }
        }
        self.asked = 0;
        self.lacked = 0;
    }

    fn learn(&mut self, slot: u32, vote: Vote) {
        *self.slot_mut(slot) = Slot::Chosen(vote, false);
        self.reaches(vote.value, Progress::Chosen);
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

    fn reaches(&mut self, command: Value, progress: Progress) {
        let place = command.0 as usize;
        if self.commands.len() <= place {
            self.commands.resize(place + 1, Progress::Unknown);
        }
        let known = &mut self.commands[place];
        *known = progress.max(*known);
    }
}
