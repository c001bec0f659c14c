//! The client: it has its commands done, one after the other, by whichever server answers.

use std::collections::VecDeque;

use crate::base::{ProcessId, Value};

use super::Message;

/// Who wants commands done. It knows nothing of ballots and slots, and forgets everything in a crash.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Client {
    id: ProcessId,
    /// What it wants: first of all what it asks for now.
    wanted: VecDeque<Value>,
    /// Whether it has asked for that, and waits for the answer.
    waits: bool,
    /// Which server it asks, by its place among them.
    server: usize,
}

/// What a client did, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientStep {
    /// It asks a server.
    Asked {
        /// Who asks.
        client: ProcessId,
        /// For what.
        command: Value,
        /// Whom.
        of: ProcessId,
        /// Whether it has asked for that before, and heard nothing.
        again: bool,
    },
    /// It wants one more command, and waits for an answer first.
    Queued {
        /// The command.
        command: Value,
    },
    /// It hears that its command is done.
    Told {
        /// The command.
        command: Value,
        /// By whom.
        by: ProcessId,
        /// How many commands that server had carried out by then: what it says follows from them.
        after: u32,
    },
    /// It hears of a command for which it does not wait any more.
    Ignored {
        /// The command.
        command: Value,
    },
}

impl ClientStep {
    /// The message that the step sends, if any.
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
    /// One that wants nothing yet.
    pub fn new(id: ProcessId) -> Self {
        Self {
            id,
            wanted: VecDeque::new(),
            waits: false,
            server: 0,
        }
    }

    /// What it wants and has no answer for, in the order in which it asks.
    pub fn wanted(&self) -> impl Iterator<Item = Value> {
        self.wanted.iter().copied()
    }

    /// It wants one more command done. Nothing if there is no server.
    pub fn want(&mut self, command: Value, servers: &[ProcessId]) -> Option<ClientStep> {
        if servers.is_empty() {
            return None;
        }
        self.wanted.push_back(command);
        let asked = self.next(servers);
        asked.or(Some(ClientStep::Queued { command }))
    }

    /// Asks for the next command, if there is one and it waits for no answer.
    pub fn next(&mut self, servers: &[ProcessId]) -> Option<ClientStep> {
        match self.waits {
            true => None,
            false => self.ask(false, servers),
        }
    }

    /// It has heard nothing for too long, and asks the next server.
    pub fn retry(&mut self, servers: &[ProcessId]) -> Option<ClientStep> {
        self.server += 1;
        self.ask(true, servers)
    }

    fn ask(&mut self, again: bool, servers: &[ProcessId]) -> Option<ClientStep> {
        let command = *self.wanted.front()?;
        self.server %= servers.len().max(1);
        let of = *servers.get(self.server)?;
        self.waits = true;
        Some(ClientStep::Asked {
            client: self.id,
            command,
            of,
            again,
        })
    }

    /// A server says that a command is done.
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
        self.waits = false;
        // Who answers is the one to ask next.
        let place = servers.iter().position(|server| *server == by);
        self.server = place.unwrap_or(self.server);
        ClientStep::Told { command, by, after }
    }

    /// The list of servers changes. The client stays with its server if that is still listed.
    pub(super) fn relist(&mut self, old: &[ProcessId], new: &[ProcessId]) {
        let place = new
            .iter()
            .position(|server| Some(server) == old.get(self.server));
        self.server = place.unwrap_or(0);
    }

    /// A crash.
    pub fn forget(&mut self) {
        *self = Self::new(self.id);
    }
}
