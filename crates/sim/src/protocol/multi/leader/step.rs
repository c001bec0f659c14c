//! The steps of a leader, and the message that each sends.

use crate::base::{Ballot, ProcessId, ProcessSet, Value};
use crate::protocol::multi::Message;

use super::Source;

/// What a leader did, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LeaderStep {
    /// It was asked for a command, has waited too long for one, or has heard from no leader, and begins a ballot.
    Began {
        /// The ballot.
        ballot: Ballot,
        /// The command that is wanted, if there is one.
        command: Option<Value>,
        /// The first slot that it does not know to be chosen.
        from: u32,
        /// The ballot that it leaves behind, if that was unfinished.
        abandoned: Option<Ballot>,
    },
    /// It was asked for a command before it leads.
    Queued {
        /// The ballot that it prepares.
        ballot: Ballot,
        /// The command.
        command: Value,
    },
    /// One more promise, not yet enough.
    PromiseCounted {
        /// The ballot.
        ballot: Ballot,
        /// Who promised.
        from: ProcessId,
        /// How many votes that reports.
        votes: usize,
        /// How many promises there are now, and how many it takes.
        counted: (u16, u16),
    },
    /// It leads: a quorum has promised, once for all slots.
    Elected {
        /// The ballot.
        ballot: Ballot,
        /// Who promised.
        promised_by: ProcessSet,
        /// The last slot that anybody has reported a vote for; one below the first if nobody has.
        reported: u32,
        /// The first slot that it is about.
        from: u32,
    },
    /// A promise or a refusal of another ballot than its own, or one that is not needed any more.
    Ignored {
        /// The ballot.
        ballot: Ballot,
    },
    /// It asks for votes in a slot.
    Asked {
        /// The ballot.
        ballot: Ballot,
        /// The slot.
        slot: u32,
        /// What is to be there.
        value: Value,
        /// Why this.
        source: Source,
        /// Up to which slot it knows the log to be chosen.
        chosen: u32,
    },
    /// It holds a command back, because it may not use the command's slot yet.
    Deferred {
        /// The slot.
        slot: u32,
        /// The command.
        command: Value,
    },
    /// An acceptor has refused.
    Refused {
        /// The ballot.
        ballot: Ballot,
        /// Who.
        from: ProcessId,
        /// The higher ballot that it has promised.
        promised: Ballot,
        /// Whether the others are too few for a quorum, and were not before.
        hopeless: bool,
    },
    /// It knows of a leader, and passes the command on to it.
    PassedOn {
        /// The command.
        command: Value,
        /// Who wants it.
        client: ProcessId,
        /// Whom.
        to: ProcessId,
    },
    /// It tells the client that its command is done.
    Answered {
        /// The command.
        command: Value,
        /// The client, if that is a process.
        to: Option<ProcessId>,
        /// How many commands it has carried out by now.
        after: u32,
        /// How many commands clients still wait for.
        left: usize,
    },
    /// It leads, and says so.
    Beat {
        /// The ballot.
        ballot: Ballot,
        /// Up to which slot it knows the log to be chosen.
        chosen: u32,
    },
    /// It hears from who leads.
    Heard {
        /// The ballot of that leader.
        ballot: Ballot,
        /// Whether it has followed somebody else until now, or nobody.
        is_new: bool,
    },
    /// It hears from who led before.
    Unheeded {
        /// The ballot of that leader.
        ballot: Ballot,
        /// The higher one that it has heard of.
        higher: Ballot,
    },
}

impl LeaderStep {
    /// The message that the step sends, if any.
    pub fn message(&self) -> Option<Message> {
        match *self {
            LeaderStep::Began { ballot, from, .. } => Some(Message::Prepare { ballot, from }),
            LeaderStep::Asked {
                ballot,
                slot,
                value,
                chosen,
                ..
            } => Some(Message::Accept {
                ballot,
                slot,
                value,
                chosen,
            }),
            LeaderStep::PassedOn {
                command,
                client,
                to,
            } => Some(Message::Request {
                to,
                client,
                command,
                again: false,
            }),
            LeaderStep::Answered {
                command,
                to: Some(to),
                after,
                ..
            } => Some(Message::Reply { to, command, after }),
            LeaderStep::Beat { ballot, chosen } => Some(Message::Heartbeat { ballot, chosen }),
            _ => None,
        }
    }
}
