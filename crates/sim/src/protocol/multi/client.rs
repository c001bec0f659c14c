//! The Multi-Paxos client, which sends one command at a time and tries the next server after a timeout.

use std::collections::VecDeque;

use crate::base::{ProcessId, Value};

use super::Message;

/// The state of a client. A client knows nothing about ballots or slots, and a crash erases all of its state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Client {
    id: ProcessId,
    /// The commands that have no reply yet. The first is the current command.
    wanted: VecDeque<Value>,
    /// Whether the current command was sent and awaits its reply.
    awaits_reply: bool,
    /// The index in the list of servers to which requests go.
    server: usize,
}

/// What a client did, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientStep {
    /// The client sent a command to a server.
    Asked {
        /// The client's own id.
        client: ProcessId,
        /// The command.
        command: Value,
        /// The server.
        of: ProcessId,
        /// Whether this is a retry after a timeout.
        again: bool,
    },
    /// The client queued a command, because an earlier one has no reply yet.
    Queued {
        /// The command.
        command: Value,
    },
    /// The client received the reply to its current command.
    Told {
        /// The command.
        command: Value,
        /// The server that replied.
        by: ProcessId,
        /// The number of commands that the server had executed. The simulator uses this to look up the command's
        /// result.
        after: u32,
    },
    /// The client ignored a reply to a command for which it is no longer waiting.
    Ignored {
        /// The command.
        command: Value,
    },
}

impl ClientStep {
    /// Returns the message that the step sends, if any.
    pub fn message(&self) -> Option<Message> {
        match *self {
            ClientStep::Asked {
                client,
                command,
                of,
                again,
            } => Some(Message::Request {
                to: of,
                client,
                command,
                again,
            }),
            _ => None,
        }
    }
}

impl Client {
    /// Creates a client without commands.
    pub fn new(id: ProcessId) -> Self {
        Self {
            id,
            wanted: VecDeque::new(),
            awaits_reply: false,
            server: 0,
        }
    }

    /// Iterates over the commands that have no reply yet, in sending order.
    pub fn wanted(&self) -> impl Iterator<Item = Value> {
        self.wanted.iter().copied()
    }

    /// Queues a command, and sends it unless an earlier one awaits its reply. Returns `None` if `servers` is empty.
    pub fn want(&mut self, command: Value, servers: &[ProcessId]) -> Option<ClientStep> {
        if servers.is_empty() {
            return None;
        }
        self.wanted.push_back(command);
        let asked = self.next(servers);
        asked.or(Some(ClientStep::Queued { command }))
    }

    /// Sends the next queued command, if there is one and no reply is outstanding.
    pub fn next(&mut self, servers: &[ProcessId]) -> Option<ClientStep> {
        match self.awaits_reply {
            true => None,
            false => self.send_request(false, servers),
        }
    }

    /// Sends the current command again, to the next server.
    pub fn retry(&mut self, servers: &[ProcessId]) -> Option<ClientStep> {
        self.server += 1;
        self.send_request(true, servers)
    }

    fn send_request(&mut self, again: bool, servers: &[ProcessId]) -> Option<ClientStep> {
        let command = *self.wanted.front()?;
        self.server %= servers.len().max(1);
        let of = *servers.get(self.server)?;
        self.awaits_reply = true;
        Some(ClientStep::Asked {
            client: self.id,
            command,
            of,
            again,
        })
    }

    /// Handles the reply to a command from the server `by`, which had executed `after` commands.
    pub fn on_reply(
        &mut self,
        by: ProcessId,
        command: Value,
        after: u32,
        servers: &[ProcessId],
    ) -> ClientStep {
        if self.wanted.front() != Some(&command) {
            return ClientStep::Ignored { command };
        }
        self.wanted.pop_front();
        self.awaits_reply = false;
        // The server that replied is probably the leader, so it gets the next command.
        let place = servers.iter().position(|server| *server == by);
        self.server = place.unwrap_or(self.server);
        ClientStep::Told { command, by, after }
    }

    /// Switches to a new list of servers. The client stays with its server if that is still listed.
    pub(super) fn update_servers(&mut self, old: &[ProcessId], new: &[ProcessId]) {
        let place = new
            .iter()
            .position(|server| Some(server) == old.get(self.server));
        self.server = place.unwrap_or(0);
    }

    /// Erases all state, as a crash does.
    pub fn forget(&mut self) {
        *self = Self::new(self.id);
    }
}
