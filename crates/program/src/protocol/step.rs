//! One step of a process in the simulator, and its description.

use std::rc::Rc;
use std::sync::Arc;

use hashbrown::DefaultHashBuilder;
use indexmap::IndexMap;
use paxos_sim::base::{ProcessId, Value, shorten, shorten_name};
use paxos_sim::protocol::multi::ClientStep;
use paxos_sim::simulation::{Event, Fact};
use serde_json::json;

use super::Programmed;
use super::message::Message;
use crate::error::ProgramError;
use crate::live::command_id;
use crate::monitor::describe_key;
use crate::program::Program;
use crate::property::Property;
use crate::reply::{Effects, Response};
use crate::words::{MAX_SHOWN, command, list};

/// The cause of a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    /// A call of `propose`, or of `request` without a client.
    Proposal(Value, Arc<str>),
    Delivery(ProcessId, Message),
    Timer,
    Restart,
    /// A step of a client, with the text of its command and the reply that it has received.
    Client(ClientStep, Arc<str>, Option<Response>),
}

/// One call of a handler or a timer, one run of the top-level code, or one step of a client.
#[derive(Debug, PartialEq, Eq)]
pub struct Step {
    pub cause: Cause,
    /// The time on the program's clock.
    pub clock: u64,
    /// The name and line of the function that runs. A restart and a client have none.
    pub handler: Option<(String, u32)>,
    /// The name and new text of each variable that has changed.
    pub changes: Vec<(String, String)>,
    pub messages: Vec<(ProcessId, Message)>,
    pub outcome: Rc<Effects>,
    /// Why the step has failed with an error in the program, such as an exceeded limit. The step then has no effect,
    /// and playback ends.
    pub error: Option<ProgramError>,
}

impl Step {
    /// Returns whether this is a *tick*: a timer that does nothing outside its process.
    pub fn is_tick(&self) -> bool {
        self.cause == Cause::Timer && self.outcome.is_silent() && self.error.is_none()
    }

    /// Describes what the process does, such as “runs receivePrepare(2)”.
    pub fn action(&self, program: &Program) -> String {
        let name = self.handler.as_ref().map_or("", |(name, _)| name);
        match &self.cause {
            Cause::Proposal(value, text) if program.traits.takes_requests => {
                format!("runs {name}({})", command(command_id(*value), text))
            }
            Cause::Proposal(_, value) => format!(
                "runs {name}({})",
                shorten(&json!(&**value).to_string(), MAX_SHOWN)
            ),
            Cause::Delivery(_, message) if program.handlers[message.payload.handler].is_result => {
                format!(
                    "gets {} for its call of {name}",
                    shorten(&message.args, MAX_SHOWN)
                )
            }
            Cause::Delivery(_, message) => {
                format!("runs {name}({})", shorten(&message.args, MAX_SHOWN))
            }
            Cause::Timer if name.is_empty() => "runs a timer".into(),
            Cause::Timer => format!("runs {}() on a timer", shorten(name, MAX_SHOWN)),
            Cause::Restart => "runs the file again".into(),
            Cause::Client(step, command, reply) => match step {
                ClientStep::Asked { of, again, .. } => {
                    let again = if *again { " instead" } else { "" };
                    format!("asks {} for “{command}”{again}", program.name(*of))
                }
                ClientStep::Queued { .. } => format!("queues “{command}”"),
                ClientStep::Told { .. } => {
                    format!(
                        "gets the answer {} to “{command}”",
                        json!(reply.and_then(|it| it.result))
                    )
                }
                ClientStep::Ignored { .. } => "ignores a reply that it no longer waits for".into(),
            },
        }
    }

    /// Like [`Step::action`], with the sender of a message.
    pub fn action_with_sender(&self, program: &Program) -> String {
        match self.cause {
            Cause::Delivery(from, _) => {
                format!("{} from {}", self.action(program), program.name(from))
            }
            _ => self.action(program),
        }
    }

    /// Describes the step's [effects](Step::effects) and its messages, in one text.
    pub fn effects_and_sends(&self, program: &Program) -> String {
        let broadcasts = self.messages.chunk_by(|(_, one), (_, other)| one == other);
        let sends = broadcasts.map(|same| {
            let recipients = Vec::from_iter(same.iter().map(|(to, _)| program.name(*to)));
            // If the line that sends is above the handler, it is in a function that the handler has called, so name
            // that line.
            let is_elsewhere =
                |line: &u32| self.handler.as_ref().is_some_and(|(_, start)| line < start);
            let line = same[0]
                .1
                .line
                .filter(is_elsewhere)
                .map(|line| format!(" (line {line})"));
            format!(
                "sends {} to {}{}",
                same[0].1.label(MAX_SHOWN),
                list(&recipients),
                line.unwrap_or_default()
            )
        });
        let all = Vec::from_iter(self.effects().into_iter().chain(sends));
        match self.outcome.return_line.filter(|_| all.is_empty()) {
            Some(line) => format!("returns at line {line}"),
            None => all.join("; "),
        }
    }

    /// Describes what the step changed, learned, committed and replied, or why it failed.
    pub fn effects(&self) -> Vec<String> {
        let failure = self.outcome.failure.iter().map(|it| match it.property {
            Property::Assertion => format!("the assertion in line {} fails", it.line),
            _ => format!("line {} throws", it.line),
        });
        describe_changes(self.changes.iter().map(|(name, text)| (name, text)))
            .into_iter()
            .chain(self.decisions())
            .chain(failure)
            .collect()
    }

    /// Describes what the step learned, committed and replied.
    pub fn decisions(&self) -> impl Iterator<Item = String> {
        let learns = self.outcome.learns.iter();
        let learns = learns.map(|value| format!("learns {}", shorten(&value.text, MAX_SHOWN)));
        let commits = self.outcome.commits.iter();
        let commits = commits.map(|(key, it)| {
            format!(
                "commits {} for {}",
                shorten(&it.text, MAX_SHOWN),
                describe_key(key)
            )
        });
        let replies = self.outcome.replies.iter();
        learns.chain(commits).chain(replies.map(|reply| {
            let unchecked = self
                .outcome
                .unchecked
                .iter()
                .find(|(id, _)| *id == reply.id);
            format!(
                "replies {} to #{}",
                unchecked.map_or_else(|| json!(reply.result).to_string(), |(_, text)| text.clone()),
                reply.id
            )
        }))
    }
}

fn describe_changes<'a>(
    changes: impl IntoIterator<Item = (&'a String, &'a String)>,
) -> Option<String> {
    let changes = changes.into_iter().map(|(name, text)| {
        format!(
            "{} = {}",
            shorten(name, MAX_SHOWN),
            shorten_name(text, MAX_SHOWN)
        )
    });
    Some(Vec::from_iter(changes).join(", ")).filter(|text| !text.is_empty())
}

/// Describes consecutive ticks in one sentence, with the final values of the variables that they change.
pub fn describe_ticks(program: &Program, ticks: &[(ProcessId, &Step)]) -> String {
    let of_process = |process| {
        let own = || ticks.iter().filter(|tick| tick.0 == process);
        let times = match own().count() {
            0 => return None,
            1 => "once".into(),
            2 => "twice".into(),
            count => format!("{count} times"),
        };
        let changes = own()
            .flat_map(|(_, step)| &step.changes)
            .map(|(name, text)| (name, text));
        let changes = describe_changes(IndexMap::<_, _, DefaultHashBuilder>::from_iter(changes));
        let changes = changes.map(|text| format!(": {text}")).unwrap_or_default();
        Some(format!("{} ticks {times}{changes}", program.name(process)))
    };
    Vec::from_iter(program.ids().filter_map(of_process)).join("; ")
}

/// Returns the process and the handler call of an event, if it is a step.
pub fn step_of(event: &Event<Programmed>) -> Option<(ProcessId, &Step)> {
    match &event.fact {
        Fact::Step { process, step } => Some((*process, step)),
        _ => None,
    }
}
