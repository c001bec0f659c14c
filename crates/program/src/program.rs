//! A loaded program, whose handlers are pure functions. `harness/main.js` answers its requests.

use std::cell::RefCell;
use std::fmt;
use std::rc::Rc;

use indexmap::IndexMap;
use paxos_sim::base::{ProcessId, Roles, shorten};
use paxos_sim::simulation::ProcessSpec;
use serde::Deserialize;
use serde_json::json;
use serde_json::value::RawValue;

use crate::engine::Engine;
use crate::error::ProgramError;
use crate::property::Property;

/// The variables and the disk of one process. Equal states behave alike.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// The run of the top-level code that the state belongs to, as an index into [`Program::boots`].
    boot: u32,
    json: Rc<str>,
}

impl State {
    pub(crate) fn bytes(&self) -> usize {
        self.json.len()
    }
}

/// What makes a process take a step.
#[derive(Clone, Copy, Debug)]
pub enum Input<'a> {
    /// A call of `propose` with this value.
    Propose(&'a str),
    /// A message from this sender.
    Deliver(ProcessId, &'a Payload),
    /// A crash and the restart after it.
    Restart,
}

/// A message's handler, as an index into the program's handlers, and its encoded arguments.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Payload {
    /// The handler.
    pub handler: usize,
    /// The arguments.
    pub args: Rc<str>,
}

/// A message that a step has sent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sent {
    pub to: ProcessId,
    pub payload: Payload,
    /// The arguments as text, in a detailed step.
    pub text: String,
    /// The same for pictures.
    pub brief: String,
    /// The line of the `send`, in a detailed step.
    pub line: Option<u32>,
}

/// A value that a step has learned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Learned {
    /// Its encoding, which for a string is its JSON.
    pub json: String,
    /// Its text, in a detailed step.
    pub text: String,
    /// The line of the `learn`, in a detailed step.
    pub line: Option<u32>,
}

impl Learned {
    /// A string is itself, and any other value is its text.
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

/// The result of a step. A step that fails has no effect except its log lines.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outcome {
    /// The state after the step.
    pub state: State,
    /// The messages, in the order in which they were sent.
    pub sends: Vec<Sent>,
    /// The arguments of `learn`.
    pub learns: Vec<Learned>,
    /// The output of `console.log`, in a detailed step.
    pub logs: Vec<String>,
    /// Why the step failed, if it did.
    pub failure: Option<Failure>,
}

impl Outcome {
    pub(crate) fn unchanged(state: &State) -> Self {
        Self {
            state: state.clone(),
            sends: Vec::new(),
            learns: Vec::new(),
            logs: Vec::new(),
            failure: None,
        }
    }
}

/// A variable, and its value as text in full and for pictures.
#[derive(Clone, Debug, Deserialize, PartialEq, Eq)]
pub struct Variable {
    pub name: String,
    pub text: String,
    pub brief: String,
}

/// `propose`, or the function that receives a message.
#[derive(Debug, Deserialize, PartialEq, Eq)]
pub struct Handler {
    pub name: String,
    pub line: u32,
}

impl Handler {
    /// The name of the message that it receives.
    pub fn message(&self) -> Option<&str> {
        self.name.strip_prefix("receive")
    }
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Reply {
    state: Option<Box<RawValue>>,
    sends: Vec<RawSent>,
    learns: Vec<RawLearned>,
    logs: Vec<String>,
    failure: Option<RawFailure>,
    handlers: Vec<Handler>,
    shape: String,
    variables: Vec<Variable>,
    order_line: Option<u32>,
    refusal: Option<Refusal>,
    /// The name of a message that has no handler, and all top-level names.
    unhandled: Option<(String, Vec<String>)>,
}

#[derive(Deserialize)]
struct RawSent {
    to: u16,
    name: String,
    args: Box<RawValue>,
    #[serde(default)]
    text: String,
    #[serde(default)]
    brief: String,
    line: Option<u32>,
}

#[derive(Deserialize)]
struct RawLearned {
    value: Box<RawValue>,
    text: String,
    line: Option<u32>,
}

#[derive(Deserialize)]
struct RawFailure {
    property: String,
    text: String,
    line: Option<u32>,
}

#[derive(Deserialize)]
struct Refusal {
    message: String,
    line: Option<u32>,
    oversized: Option<String>,
}

/// A program that is loaded for one cluster.
pub struct Program {
    pub(crate) file: String,
    pub(crate) processes: Vec<ProcessSpec>,
    /// `propose`, and then the handlers of messages.
    pub(crate) handlers: Vec<Handler>,
    /// The first state of each process, and what its top-level code has logged.
    pub(crate) starts: Vec<Outcome>,
    /// The first line that may rely on the order of insertion.
    pub(crate) order_line: Option<u32>,
    engine: Box<dyn Engine>,
    /// For each process and result of its top-level code, the request that reproduces that result.
    boots: RefCell<IndexMap<(ProcessId, String), String>>,
}

impl Program {
    /// The index of the handler for a message that a script names. Case matters only between two such handlers.
    pub(crate) fn receiver(&self, message: &str) -> Option<usize> {
        let names = || self.handlers.iter().map(Handler::message);
        let is_similar = |name: &str| name.eq_ignore_ascii_case(message);
        let exact = names().position(|name| name == Some(message));
        exact.or_else(|| names().position(|name| name.is_some_and(is_similar)))
    }

    pub(crate) fn load(
        file: &str,
        source: &str,
        processes: &[ProcessSpec],
        engine: Box<dyn Engine>,
    ) -> Result<Self, ProgramError> {
        let mut program = Self {
            file: file.to_owned(),
            processes: processes.to_vec(),
            handlers: Vec::new(),
            starts: Vec::new(),
            order_line: None,
            engine,
            boots: RefCell::default(),
        };
        let names = |has: fn(Roles) -> bool| {
            let some = processes.iter().filter(|spec| has(spec.roles));
            Vec::from_iter(some.map(|spec| &*spec.name))
        };
        let cluster = json!({
            "processes": names(|_| true),
            "proposers": names(|roles| roles.proposer),
            "acceptors": names(|roles| roles.acceptor),
            "learners": names(|roles| roles.learner),
        });
        program.order_line = program
            .ask(&json!(["load", false, source, cluster]).to_string(), 1)?
            .order_line;
        for id in program.ids() {
            let (state, reply) = program.start(id, "null", true)?;
            let Some(state) = state else {
                let failure = reply.failure.map(|it| (it.text, it.line));
                let (text, line) = failure.unwrap_or_default();
                let cause = format!("the top-level code fails on {}: {text}", program.name(id));
                return Err(ProgramError::new(file, line.or(Some(1)), cause));
            };
            program.starts.push(Outcome {
                logs: reply.logs,
                ..Outcome::unchanged(&state)
            });
            for handler in reply.handlers {
                if program.handlers.iter().all(|it| it.name != handler.name) {
                    program.handlers.push(handler);
                }
            }
        }
        program.handlers.sort_by_key(|it| it.message().is_some());
        match program
            .handlers
            .first()
            .is_some_and(|it| it.name == "propose")
        {
            true => Ok(program),
            false => Err(ProgramError::new(
                file,
                Some(1),
                "`propose` is not a function. Write `function propose(value) { … }`",
            )),
        }
    }

    /// The processes.
    pub fn ids(&self) -> impl Iterator<Item = ProcessId> + use<> {
        (0..self.processes.len() as u16).map(ProcessId)
    }

    /// The roles of a process.
    pub fn roles(&self, id: ProcessId) -> Roles {
        self.processes[usize::from(id.0)].roles
    }

    pub(crate) fn name(&self, id: ProcessId) -> &str {
        &self.processes[usize::from(id.0)].name
    }

    /// The state of a process that has taken no step.
    pub fn initial(&self, id: ProcessId) -> &State {
        &self.starts[usize::from(id.0)].state
    }

    /// Runs one step. A detailed one also has texts, lines and log output.
    ///
    /// # Errors
    /// If the step exceeds a budget or breaks the contract.
    pub fn step(
        &self,
        state: &State,
        input: Input,
        is_detailed: bool,
    ) -> Result<Outcome, ProgramError> {
        let (handler, sender, args) = match input {
            Input::Propose(value) => (0, None, json!(value).to_string().into()),
            Input::Deliver(from, it) => (it.handler, Some(self.name(from)), it.args.clone()),
            Input::Restart => return self.restart(state, is_detailed),
        };
        let Handler { name, line } = &self.handlers[handler];
        let (of, name, sender) = (self.locate(state), json!(name), json!(sender));
        let request = format!(r#"["call",{is_detailed},{of},{name},{sender},{args}]"#);
        let reply = self.ask(&request, *line)?;
        let after = reply.state.as_ref().map(|json| State {
            boot: state.boot,
            json: json.get().into(),
        });
        self.outcome(after.unwrap_or_else(|| state.clone()), reply, *line)
    }

    /// The name and text of each variable.
    pub(crate) fn variables(&self, state: &State) -> Result<Vec<Variable>, ProgramError> {
        let request = format!(r#"["variables",false,{}]"#, self.locate(state));
        Ok(self.ask(&request, 1)?.variables)
    }

    fn restart(&self, state: &State, is_detailed: bool) -> Result<Outcome, ProgramError> {
        let disk = self.ask(&format!(r#"["disk",false,{}]"#, self.locate(state)), 1)?;
        let boots = self.boots.borrow();
        let (&(id, _), _) = boots
            .get_index(state.boot as usize)
            .expect("it was started");
        drop(boots);
        let disk = disk.state.as_deref().map_or("null", RawValue::get);
        let (after, reply) = self.start(id, disk, is_detailed)?;
        self.outcome(after.unwrap_or_else(|| state.clone()), reply, 1)
    }

    /// Runs the top-level code. There is no state if it fails.
    fn start(
        &self,
        id: ProcessId,
        disk: &str,
        is_detailed: bool,
    ) -> Result<(Option<State>, Reply), ProgramError> {
        let me = json!(self.name(id));
        let mut reply = self.ask(&format!(r#"["start",{is_detailed},{me},{disk}]"#), 1)?;
        let state = reply.state.as_ref().map(|json| {
            let mut boots = self.boots.borrow_mut();
            let entry = boots.entry((id, std::mem::take(&mut reply.shape)));
            let boot = entry.index() as u32;
            entry.or_insert_with(|| format!("[{boot},{me},{disk}]"));
            let json = json.get().into();
            State { boot, json }
        });
        Ok((state, reply))
    }

    /// The two arguments of a request that say which state it is about.
    fn locate(&self, state: &State) -> String {
        [&self.boots.borrow()[state.boot as usize], ",", &state.json].concat()
    }

    fn outcome(&self, state: State, reply: Reply, line: u32) -> Result<Outcome, ProgramError> {
        let mut outcome = Outcome {
            logs: reply.logs,
            ..Outcome::unchanged(&state)
        };
        if let Some(failure) = reply.failure {
            outcome.failure = Some(Failure {
                property: match &*failure.property {
                    "assertion" => Property::Assertion,
                    _ => Property::Exception,
                },
                text: failure.text,
                line: failure.line.unwrap_or(line),
            });
            return Ok(outcome);
        }
        for sent in reply.sends {
            let mut handlers = self.handlers.iter();
            let Some(handler) = handlers.position(|it| it.message() == Some(&sent.name)) else {
                let cause = format!("`receive{}` must be a function", sent.name);
                return Err(ProgramError::new(&self.file, Some(line), cause));
            };
            let args = sent.args.get().into();
            outcome.sends.push(Sent {
                to: ProcessId(sent.to),
                payload: Payload { handler, args },
                text: sent.text,
                brief: sent.brief,
                line: sent.line,
            });
        }
        outcome
            .learns
            .extend(reply.learns.into_iter().map(|it| Learned {
                json: it.value.get().into(),
                text: it.text,
                line: it.line,
            }));
        Ok(outcome)
    }

    /// Sends a request. An error without a line of its own gets this one.
    fn ask(&self, request: &str, line: u32) -> Result<Reply, ProgramError> {
        let error = |line, cause: &str| ProgramError::new(&self.file, Some(line), cause);
        let text = self.engine.call(request).map_err(|why| {
            if why.contains("interrupted") {
                error(line, "this code does not finish within its budget of steps. Look for recursion that branches, or a slow regular expression")
            } else if why.contains("stack") || why.contains("recursion") {
                error(line, "the recursion is too deep. Give it a base case, or use a loop")
            } else {
                let last_loop = self.engine.call("last loop").ok().and_then(|it| it.parse().ok());
                error(last_loop.unwrap_or(line), "the program ran out of memory. Keep only the data that the protocol needs")
            }
        })?;
        let mut reply: Reply = serde_json::from_str(&text)
            .map_err(|why| error(line, &format!("the engine's reply is invalid: {why}")))?;
        let Some(refusal) = reply.refusal.take() else {
            return Ok(reply);
        };
        let mut cause = refusal.message;
        if let Some((name, declared)) = &reply.unhandled {
            cause += &suggest_handler(name, declared);
        }
        Err(ProgramError {
            oversized: refusal.oversized,
            ..error(refusal.line.unwrap_or(line), &cause)
        })
    }
}

/// What to do about a message without a handler.
fn suggest_handler(name: &str, declared: &[String]) -> String {
    let typed = shorten(name.trim_start_matches("receive"), 40);
    let wanted = format!("receive{typed}");
    let distance =
        |known: &&String| strsim::osa_distance(&known.to_lowercase(), &wanted.to_lowercase());
    let nearest = declared
        .iter()
        .min_by_key(distance)
        .filter(|known| distance(known) <= typed.len().div_ceil(3));
    let renamed = declared.iter().find(|known| {
        ["on", "handle"]
            .iter()
            .any(|it| known.strip_prefix(it) == Some(&typed))
    });
    match renamed
        .or(nearest)
        .map(|known| (known, known.strip_prefix("receive")))
    {
        Some((known, Some(message))) => format!(
            ". Did you mean \"{message}\"? If not, rename `{known}` to `{wanted}`, or add that function"
        ),
        Some((known, None)) => format!(". Rename `{known}` to `{wanted}`"),
        None => format!(". Add a top-level `function {wanted}(…)`"),
    }
}

impl fmt::Debug for Program {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Program").field(&self.file).finish()
    }
}

/// States of one loaded program mean nothing to another.
impl PartialEq for Program {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Eq for Program {}
