//! A program's messages in the simulator, and how a scenario's script names them.

use std::rc::Rc;
use std::sync::Arc;

use paxos_sim::base::{ProcessId, Value, shorten, shorten_name};
use paxos_sim::protocol::{HasKind, Kind};
use serde_json::json;

use crate::live::command_id;
use crate::program::Program;
use crate::reply::{Payload, Response, Sent};
use crate::support::Topic;
use crate::values::Values;
use crate::words::{MAX_SHOWN, command, without_number};

/// Returns the [`Kind`] that stands for a handler's messages, and whether no other handler shares it.
///
/// The simulator counts the messages between two processes by kind, and knows only the built-in protocols' kinds. A
/// program borrows them in order, from handler 1 on, and any surplus handlers share the last kind.
pub fn kind_of(program: &Program, handler: usize) -> (Kind, bool) {
    let last = Kind::ALL.len() - 1;
    let is_unique = handler <= last || program.handlers.len() <= last + 2;
    (Kind::ALL[(handler - 1).min(last)], is_unique)
}

/// Returns the JSON by which a script names the `nth` message from a sender to a receiver's handler. If the handler
/// shares its kind with another, the JSON has the message's `id` instead.
pub fn name_message(
    program: &Program,
    (from, to, handler): (ProcessId, ProcessId, usize),
    nth: u32,
    id: u64,
) -> serde_json::Value {
    let (kind, from, to) = (
        program.handlers[handler].message(),
        program.name(from),
        program.name(to),
    );
    match kind_of(program, handler) {
        (_, true) => json!({"kind": kind, "from": from, "to": to, "nth": nth}),
        (_, false) => json!({"id": id}),
    }
}

/// A message between a client and a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Exchange {
    Request(Value, Arc<str>),
    Reply(Response),
}

/// A message between two processes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    kind: Kind,
    pub payload: Payload,
    /// The message's name, such as `Prepare`.
    pub name: Rc<str>,
    /// The arguments as text.
    pub args: Rc<str>,
    /// The arguments as shorter text, for the message's label in the picture of the cluster.
    pub brief: Rc<str>,
    /// The line that sends it, or that names its kind for a helper that does.
    pub line: Option<u32>,
    /// The request or the reply, if the message is between a client and a server.
    pub exchange: Option<Exchange>,
    /// The hue (color index) of the proposed value that the message carries, or else of its sender's term.
    pub hue: Option<usize>,
    /// Whether the message is a heartbeat or the answer to one, which are drawn less prominently.
    pub is_quiet: bool,
}

impl Message {
    pub fn sent(program: &Program, sent: &Sent) -> Self {
        let handler = sent.payload.handler;
        Self {
            kind: kind_of(program, handler).0,
            payload: sent.payload.clone(),
            name: program.handlers[handler]
                .message()
                .unwrap_or_default()
                .into(),
            args: sent.text.as_str().into(),
            brief: sent.brief.as_str().into(),
            line: sent.line,
            exchange: None,
            hue: None,
            is_quiet: false,
        }
    }

    /// Creates a client's request or a server's reply. Their handlers are the program's last two.
    pub fn of_exchange(program: &Program, exchange: Exchange) -> Self {
        let (handler, text) = match &exchange {
            Exchange::Request(value, text) => (
                program.handlers.len() - 2,
                command(command_id(*value), text),
            ),
            Exchange::Reply(it) => (program.handlers.len() - 1, json!(it.result).to_string()),
        };
        let sent = Sent {
            // A placeholder: `Self::sent` does not read the recipient.
            to: ProcessId(0),
            payload: Payload {
                handler,
                args: "".into(),
            },
            brief: match &exchange {
                Exchange::Request(_, text) => without_number(text).into(),
                Exchange::Reply(_) => text.clone(),
            },
            text,
            line: None,
        };
        Self {
            exchange: Some(exchange),
            ..Self::sent(program, &sent)
        }
    }

    /// Sets the message's style: the hue of the value that it mentions, or else `hue`.
    pub(crate) fn styled(self, values: &Values, hue: Option<usize>, is_quiet: bool) -> Self {
        Self {
            hue: values.hue(&self.args).or(hue),
            is_quiet,
            ..self
        }
    }

    /// Returns the kind that stands for the message's handler.
    pub fn kind(&self) -> Kind {
        self.kind
    }

    /// Returns the first argument if it is an integer, as a ballot usually is.
    pub fn number(&self) -> Option<i64> {
        self.args.split(',').next()?.parse().ok()
    }

    /// Returns the key by which messages count toward the same quorum in a drawing.
    pub(crate) fn topic(&self) -> Topic {
        (self.payload.handler, self.hue, self.number())
    }

    /// Formats the message as `Name(arguments)`, with at most `length` characters of arguments. The middle is
    /// left out, because short fields often follow a long list.
    pub fn label(&self, length: usize) -> String {
        format!(
            "{}({})",
            shorten(&self.name, MAX_SHOWN),
            shorten_name(&self.args, length)
        )
    }
}

impl HasKind for Message {
    fn kind(&self) -> Kind {
        self.kind
    }
}
