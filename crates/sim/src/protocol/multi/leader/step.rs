//! The steps of a Multi-Paxos leader, and the message that each sends. A step records what one handler did, and why.

use crate::base::{Ballot, ProcessId, ProcessSet, Value};
use crate::protocol::multi::Message;

use super::Source;

/// What a leader did, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LeaderStep {
    /// The server started a ballot, because it got a command, a command timed out, or it heard from no leader.
    Began {
        /// The new ballot.
        ballot: Ballot,
        /// The command that it wants to get chosen, if any.
        command: Option<Value>,
        /// The first slot that it does not know to be chosen.
        from: u32,
        /// The previous ballot, if commands were still waiting in it.
        abandoned: Option<Ballot>,
    },
    /// The server queued a command, because it is still in phase 1.
    Queued {
        /// The ballot that is in phase 1.
        ballot: Ballot,
        /// The command.
        command: Value,
    },
    /// The server counted a promise, but does not have a quorum yet.
    PromiseCounted {
        /// The ballot.
        ballot: Ballot,
        /// The acceptor that promised.
        from: ProcessId,
        /// The number of votes that the promise reports.
        votes: usize,
        /// The promises so far and the promises needed, as `(have, need)`.
        counted: (u16, u16),
    },
    /// The server became leader, because a quorum has promised.
    Elected {
        /// The ballot.
        ballot: Ballot,
        /// The acceptors that promised.
        promised_by: ProcessSet,
        /// The last slot with a reported vote, or `from - 1` if no vote was reported.
        reported: u32,
        /// The first slot of the ballot.
        from: u32,
    },
    /// The server ignored a promise or refusal that is for another ballot or no longer needed.
    Ignored {
        /// The ballot of the ignored message.
        ballot: Ballot,
    },
    /// The leader proposed a command in a slot, by sending `Accept`.
    Asked {
        /// The ballot.
        ballot: Ballot,
        /// The slot.
        slot: u32,
        /// The proposed command.
        value: Value,
        /// The reason for this command.
        source: Source,
        /// The last slot up to which the leader knows the log to be chosen.
        chosen: u32,
    },
    /// The leader held a command back. A possible membership change could give the command's slot other acceptors, so
    /// the leader may not use that slot yet.
    Deferred {
        /// The slot.
        slot: u32,
        /// The command.
        command: Value,
    },
    /// The server received a refusal of its ballot.
    Refused {
        /// The refused ballot.
        ballot: Ballot,
        /// The acceptor that refused.
        from: ProcessId,
        /// The higher ballot that the acceptor has promised.
        promised: Ballot,
        /// Whether this is the refusal that leaves too few acceptors for a quorum.
        hopeless: bool,
    },
    /// The server forwarded a command to the leader.
    PassedOn {
        /// The command.
        command: Value,
        /// The client that gets the reply, or this server if the command has no client.
        client: ProcessId,
        /// The leader.
        to: ProcessId,
    },
    /// The server replied that a command is done.
    Answered {
        /// The command.
        command: Value,
        /// The client, or `None` if the command was proposed directly to a server.
        to: Option<ProcessId>,
        /// The number of commands that the server has executed.
        after: u32,
        /// The number of commands that still await a reply.
        left: usize,
    },
    /// The leader sent a heartbeat.
    Beat {
        /// The leader's ballot.
        ballot: Ballot,
        /// The last slot up to which the leader knows the log to be chosen.
        chosen: u32,
    },
    /// The server received a heartbeat, and follows its sender.
    Heard {
        /// The leader's ballot.
        ballot: Ballot,
        /// Whether the server was not following this ballot before.
        is_new: bool,
    },
    /// The server ignored a heartbeat from an outdated leader.
    Unheeded {
        /// The ballot of the heartbeat.
        ballot: Ballot,
        /// The higher ballot that the server has heard of.
        higher: Ballot,
    },
}

impl LeaderStep {
    /// Returns the message that the step sends, if any.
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
