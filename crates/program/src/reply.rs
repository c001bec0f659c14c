//! The reply of the *harness*, the JavaScript that runs a user's program inside the engine, to a request.
//! `harness/step.js` writes it.
//!
//! A step in the simulator is *detailed*: its reply also has values as text, source lines, `console.log` output and the
//! variables. Steps of random tests and of the exhaustive search are not.

use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};
use std::rc::Rc;

use paxos_sim::base::{ProcessId, shorten_name};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

use crate::property::Property;
use crate::status::Status;
use crate::typos::Word;

/// The work of a program that takes as long as an ordinary step. `harness/budget.js` counts it.
pub const WORK_PER_STEP: u64 = 256;

/// The maximum length of an abridged text, in characters.
const MAX_LENGTH: usize = 5_000;

/// Which of the names in `docs/programs.md`, such as `request`, `disk` and `learn`, a program's source defines or
/// mentions.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Traits {
    /// Whether the program defines `propose` or `request`. Otherwise only its timers make it run.
    pub has_entry: bool,
    /// Whether the program defines `request`, and so takes clients' commands.
    pub takes_requests: bool,
    pub uses_servers: bool,
    /// Whether the code reads `servers.length`.
    pub counts_servers: bool,
    pub uses_disk: bool,
    pub uses_timers: bool,
    pub uses_learn: bool,
    pub uses_commit: bool,
    pub uses_reply: bool,
    pub uses_assert: bool,
    pub has_undefined_names: bool,
    /// Whether the program's own declaration hides `reply`, and `commit`.
    pub hides_reply: bool,
    pub hides_commit: bool,
    /// Whether the program uses promises, which only the engine's host can run.
    pub is_async: bool,
}

impl Traits {
    /// Returns whether the program mentions `learn`, `commit` or `reply`. If not, a check can only find exceptions and
    /// failed assertions.
    pub fn decides(self) -> bool {
        self.uses_learn || self.uses_commit || self.uses_reply
    }
}

/// The code that receives an input: `propose` or `request`, a message's `receive…` function, or the promise that a
/// `call` (a remote procedure call) has returned.
#[derive(Clone, Debug, Deserialize, PartialEq, Eq)]
pub struct Handler {
    /// The function's name, or for a `call`'s promise, the name of the message that was called.
    pub name: String,
    /// The name of the message that the handler receives. `propose` and `request` have none.
    pub message: Option<String>,
    pub line: u32,
    /// Whether this is the promise of a `call`.
    pub is_result: bool,
    /// The top-level variables that the function's own code assigns.
    pub assigns: Vec<String>,
}

impl Handler {
    pub fn message(&self) -> Option<&str> {
        self.message.as_deref()
    }
}

/// A message's handler, as an index into the program's handlers, and its encoded arguments.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Payload {
    /// The index of the handler.
    pub handler: usize,
    /// The encoded arguments.
    pub args: Rc<str>,
}

/// A message that a step has sent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sent {
    pub to: ProcessId,
    pub payload: Payload,
    /// The arguments as text, in a detailed step.
    pub text: String,
    /// The arguments as shorter text, for the message's label in the picture of the cluster.
    pub brief: String,
    /// The line of the `send`, in a detailed step.
    pub line: Option<u32>,
}

/// A value that a step has learned or committed.
#[derive(Clone, Debug, Deserialize, PartialEq, Eq)]
pub struct Learned {
    /// The value's encoding, which for a string is its JSON.
    pub json: String,
    /// The value as text, in a detailed step.
    pub text: String,
    /// The line of the call, in a detailed step.
    pub line: Option<u32>,
    /// The id and the text of the first client command in the value, in a detailed step.
    #[serde(default)]
    pub(crate) command: Option<Box<[String; 2]>>,
}

impl Learned {
    /// Returns a string's contents, or the text of any other value.
    pub fn value(&self) -> String {
        serde_json::from_str(&self.json).unwrap_or_else(|_| self.text.clone())
    }
}

/// An exception or a failed assertion.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    pub property: Property,
    pub text: String,
    pub line: u32,
}

/// A variable and its value, as full text and as shorter text for the picture of the cluster.
#[derive(Clone, Debug, Deserialize, PartialEq, Eq)]
pub struct Variable {
    pub name: String,
    pub text: String,
    pub brief: String,
    /// The fields of a large record, which a card shows in its place.
    #[serde(default)]
    pub fields: Vec<Variable>,
    /// The hash of the whole text if that is abridged, so that a change in its middle still counts.
    #[serde(skip)]
    hash: Option<u64>,
}

fn abridge(text: &mut String) {
    if text.len() > MAX_LENGTH {
        *text = shorten_name(text, MAX_LENGTH);
    }
}

impl Variable {
    fn abridge(&mut self) {
        let hasher = BuildHasherDefault::<DefaultHasher>::new();
        self.hash = (self.text.len() > MAX_LENGTH).then(|| hasher.hash_one(&self.text));
        abridge(&mut self.text);
        abridge(&mut self.brief);
        self.fields.iter_mut().for_each(Self::abridge);
    }

    /// Returns whether it is a field of `disk`, and so survives a crash.
    pub(crate) fn is_on_disk(&self) -> bool {
        self.name.starts_with("disk.")
    }

    /// Returns what a card can show of it: its fields, or else itself.
    pub fn rows(&self) -> &[Self] {
        if self.fields.is_empty() {
            std::slice::from_ref(self)
        } else {
            &self.fields
        }
    }
}

/// A changed variable or a part of one, such as `state.mode`, with its new text and the line that wrote it.
pub type Change = (String, String, Option<u32>);

/// What a detailed step of a live process has done besides its effects.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Trail {
    /// A start lists none.
    pub paths: Vec<Change>,
    /// The first and last line of the function that the step has called.
    pub span: Option<(u32, u32)>,
    /// Whether the step's `return_line` has a `continue` instead.
    pub continues: bool,
    /// The name and line of the first thing that it has written in place, which may be a local variable.
    pub mutation: Option<(String, u32)>,
    /// The code and line of a read of `length` on a `Set` or a `Map`, or of `size` on an array.
    pub miscount: Option<(String, u32)>,
}

/// A call of `reply`.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Eq)]
pub struct Response {
    /// The command's id.
    pub id: i64,
    pub result: Option<i64>,
    /// Whether the program has passed a result, which is a number or `null`.
    pub has_result: bool,
}

/// The effects of one step. A step that fails has none except its log lines.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Effects {
    /// The messages, in the order in which they were sent.
    pub sends: Vec<Sent>,
    pub learns: Vec<Learned>,
    /// The keys and values passed to `commit`.
    pub commits: Vec<(String, Learned)>,
    pub replies: Vec<Response>,
    /// The command and the text of each result that is neither a number nor `null`, and so cannot be checked.
    pub unchecked: Vec<(i64, String)>,
    /// The output of `console.log`, in a detailed step.
    pub logs: Vec<String>,
    pub failure: Option<Failure>,
    /// When the process's earliest timer is due.
    pub due: Option<u64>,
    /// Whether the step has reached an `assert`.
    pub asserts: bool,
    /// Whether the step has passed a second argument to `learn`, in a detailed step.
    pub learns_pairs: bool,
    /// How much JavaScript the step has executed, as a multiple of an ordinary step.
    pub cost: u64,
    /// The work that `cost` has rounded down, of which [`WORK_PER_STEP`] makes a step.
    pub spare_work: u64,
    /// In a detailed step that a timer has caused, the name and line of the timer's function. If the step settles a
    /// `call`, the line is that of the `call`.
    pub callback: Option<(String, u32)>,
    /// In a detailed step, the line of the `return` that has ended the handler, or the function that it delegates to.
    pub return_line: Option<u32>,
    pub trail: Trail,
    /// The variables after a detailed step of a *live* process, whose state stays in the engine.
    pub variables: Rc<[Rc<Variable>]>,
    /// The result of `status()` after a detailed step of a live process.
    pub status: Option<Rc<Status>>,
}

impl Effects {
    /// Returns whether the step has done nothing that another process or a client could notice.
    pub fn is_silent(&self) -> bool {
        self.sends.is_empty() && !self.has_outcome()
    }

    /// Returns whether the step has learned, committed, replied or failed.
    pub fn has_outcome(&self) -> bool {
        self.learns.len() + self.commits.len() + self.replies.len() > 0 || self.failure.is_some()
    }

    /// Shares the allocations of whatever is unchanged since the previous step. Most steps change little or nothing.
    pub fn share_unchanged(&mut self, before: &Self) {
        if self.status == before.status {
            self.status.clone_from(&before.status);
        }
        if self.variables == before.variables {
            return self.variables.clone_from(&before.variables);
        }
        let shared = |new| {
            before
                .variables
                .iter()
                .find(|old| *old == new)
                .unwrap_or(new)
                .clone()
        };
        self.variables = self.variables.iter().map(shared).collect();
    }

    /// Removes the middle of each very long text. The encoded values stay whole.
    pub fn abridged(mut self) -> Self {
        for variable in Rc::make_mut(&mut self.variables) {
            Rc::make_mut(variable).abridge();
        }
        let messages = self
            .sends
            .iter_mut()
            .flat_map(|it| [&mut it.text, &mut it.brief]);
        messages.chain(&mut self.logs).for_each(abridge);
        self
    }
}

/// The result of firing the timers of several processes in one request.
#[derive(Default, Deserialize)]
pub struct Waited {
    pub fired: u32,
    /// The place, among those processes, of the one whose timer fired last.
    pub last: usize,
    pub clock: u64,
    pub dues: Vec<Option<u64>>,
}

/// A function of the program that has never run.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[non_exhaustive]
pub struct Unreached {
    #[serde(skip_serializing)]
    pub(crate) number: u32,
    /// Its name, or an empty string.
    pub name: String,
    /// The line in which it starts.
    pub line: u32,
    /// The number of the function that contains it.
    #[serde(skip_serializing)]
    pub(crate) outer: Option<u32>,
}

/// Everything that a reply can have. Each kind of request fills in only some fields.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct Reply {
    /// A process's state for the exhaustive search, or its disk, as JSON.
    pub state: Option<String>,
    /// What the top-level code has created apart from the stored state, such as functions and constants.
    pub shape: String,
    /// Bit mask of the kinds of container (`Set`, `Map` or object) whose iteration order has affected a step of the
    /// exhaustive search.
    pub depends_on_order: u32,
    /// Whether a step of the exhaustive search may have inspected a proposed value.
    pub compares_values: bool,
    pub variables: Vec<Variable>,
    pub traits: Traits,
    pub handlers: Vec<Handler>,
    pub refusal: Option<Refusal>,
    /// The name of a message that has no handler, and all top-level names.
    pub unhandled: Option<(String, Vec<String>)>,
    pub waited: Waited,
    /// When the short timers of a process will have fired.
    pub horizon: Option<u64>,
    pub unreached: Vec<Unreached>,
    pub words: Vec<Word>,
    unchecked: Vec<(i64, String)>,
    #[serde(skip)]
    sends: Vec<Sent>,
    learns: Vec<Learned>,
    commits: Vec<(String, Learned)>,
    replies: Vec<Response>,
    logs: Vec<String>,
    failure: Option<RawFailure>,
    due: Option<u64>,
    asserts: bool,
    learns_pairs: bool,
    work: u64,
    return_line: Option<u32>,
    paths: Vec<Change>,
    span: Option<(u32, u32)>,
    continues: bool,
    mutation: Option<(String, u32)>,
    miscount: Option<(String, u32)>,
    callback: Option<(String, u32)>,
    status: Option<Status>,
}

/// One message, and all its recipients.
#[derive(Deserialize)]
struct Broadcast<'a> {
    to: Vec<u16>,
    handler: usize,
    #[serde(borrow)]
    args: &'a RawValue,
    /// The id of the `call` that the message makes or answers.
    call: Option<u64>,
    /// The arguments as text, in full and in brief, and the line that sends them.
    details: Option<(String, String, Option<u32>)>,
}

#[derive(Deserialize)]
struct RawFailure {
    property: String,
    text: String,
    line: Option<u32>,
}

/// Why the harness rejects the program. It becomes a `ProgramError`.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Refusal {
    pub message: String,
    pub line: Option<u32>,
    pub oversized: Option<String>,
    pub needs_live_state: bool,
    pub is_burst: bool,
}

impl Reply {
    pub fn parse(text: &str) -> serde_json::Result<Self> {
        let (broadcasts, due, work, rest): (Vec<Broadcast>, _, _, Option<Self>) =
            serde_json::from_str(text)?;
        let mut reply = Self {
            due,
            work,
            ..rest.unwrap_or_default()
        };
        for Broadcast {
            to,
            handler,
            args,
            call,
            details,
        } in broadcasts
        {
            // The request that delivers the message expects the call's id after the arguments.
            let args = call.map_or_else(
                || args.get().into(),
                |id| format!("{},{id}", args.get()).into(),
            );
            let (payload, (text, brief, line)) =
                (Payload { handler, args }, details.unwrap_or_default());
            reply.sends.extend(to.into_iter().map(|to| Sent {
                to: ProcessId(to),
                payload: payload.clone(),
                text: text.clone(),
                brief: brief.clone(),
                line,
            }));
        }
        Ok(reply)
    }

    /// Returns the step's effects. `line` is where its code starts, for a failure without a line of its own.
    pub fn effects(self, line: u32) -> Effects {
        let line = self.callback.as_ref().map_or(line, |(_, line)| *line);
        let mut effects = Effects {
            logs: self.logs,
            asserts: self.asserts,
            cost: 1 + self.work / WORK_PER_STEP,
            spare_work: self.work % WORK_PER_STEP,
            callback: self.callback,
            return_line: self.return_line,
            trail: Trail {
                paths: self.paths,
                span: self.span,
                continues: self.continues,
                mutation: self.mutation,
                miscount: self.miscount,
            },
            ..Effects::default()
        };
        if let Some(failure) = self.failure {
            effects.failure = Some(Failure {
                property: match &*failure.property {
                    "assertion" => Property::Assertion,
                    _ => Property::Exception,
                },
                text: failure.text,
                line: failure.line.unwrap_or(line),
            });
            return effects;
        }
        Effects {
            sends: self.sends,
            learns: self.learns,
            commits: self.commits,
            replies: self.replies,
            unchecked: self.unchecked,
            due: self.due,
            learns_pairs: self.learns_pairs,
            variables: self.variables.into_iter().map(Rc::new).collect(),
            status: self.status.map(Rc::new),
            ..effects
        }
    }
}
