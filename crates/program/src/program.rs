//! A user's program, loaded into a JavaScript engine. It sends JSON requests to the *harness*, the JavaScript that
//! calls the program's handlers inside the engine, where `harness/main.js` answers them.
//!
//! Several requests pass 1 as the line to blame for an error, because they concern the whole file. The `false` in a
//! request leaves out the details that only the simulator shows.

use std::cell::{Cell, OnceCell, RefCell};
use std::fmt;
use std::rc::Rc;

use paxos_sim::base::{ProcessId, Roles, shorten};
use paxos_sim::simulation::ProcessSpec;
use serde_json::json;

use crate::engine::{Engine, STOPPED};
use crate::error::ProgramError;
use crate::history::{Entry, History, Key, Stepped};
use crate::live::{Call, Slot};
use crate::reply::{Effects, Failure, Handler, Reply, Traits};
use crate::stored_state::{Boots, State};

/// The limit on the total size of the messages that a program sends in the web page's simulator, in MiB.
const MAX_TRAFFIC_MIB: usize = 64;

/// A request to the engine whose reply is recorded in the [`History`].
#[derive(Clone)]
pub(crate) struct Query {
    pub process: ProcessId,
    pub key: Key,
    /// The source line in which the step's code starts. `None` marks a request for the process's `disk` instead of a
    /// step.
    pub line: Option<u32>,
}

/// Passes queries to an engine on another thread.
pub(crate) trait Outbox {
    fn post(&self, query: Query);
    /// Returns whether a query is waiting for its reply.
    fn is_waiting(&self) -> bool;
}

/// A program that is loaded for one cluster.
pub struct Program {
    pub(crate) file: String,
    pub(crate) traits: Traits,
    pub(crate) processes: Vec<ProcessSpec>,
    /// The name of each process as JSON.
    quoted_names: Vec<String>,
    /// The handlers: `propose` or `request`, and then one for each kind of message. A client's request and its reply
    /// come last.
    pub(crate) handlers: Vec<Handler>,
    pub(crate) source: Rc<str>,
    pub(crate) history: RefCell<History>,
    /// For each set of roles, the variables to draw for a process with those roles. `find_rows` gets them from a sample
    /// run.
    pub(crate) rows: OnceCell<Vec<(Roles, Vec<String>)>>,
    /// The pairs of roles that exchange messages in the sample run of `find_rows`, sender first.
    pub(crate) links: OnceCell<Vec<[Roles; 2]>>,
    /// If the engine is on another thread, the queries whose replies are not in `history` yet are posted here.
    pub(crate) outbox: Option<Box<dyn Outbox>>,
    /// The distinct results of running the program's top-level code. Each state of the exhaustive search refers to one.
    pub(crate) boots: RefCell<Boots>,
    /// The stored initial state of each process, once requested.
    pub(crate) initial: OnceCell<Vec<State>>,
    engine: Rc<SharedEngine>,
    /// The engine's number for this cluster.
    cluster: usize,
}

/// An engine with one program, which it may have loaded for several clusters.
struct SharedEngine {
    engine: Box<dyn Engine>,
    clusters: Cell<usize>,
    selected: Cell<usize>,
}

impl Program {
    /// Returns the index of the handler for a message name. Case is ignored, unless it distinguishes two handlers.
    pub(crate) fn receiver(&self, message: &str) -> Option<usize> {
        let names = || self.handlers.iter().map(Handler::message);
        let is_similar = |name: &str| name.eq_ignore_ascii_case(message);
        let exact = names().position(|name| name == Some(message));
        exact.or_else(|| names().position(|name| name.is_some_and(is_similar)))
    }

    /// If a handler takes the results of a `call`, returns the index of the handler that gives them.
    pub(crate) fn callee(&self, handler: usize) -> Option<usize> {
        let handler = &self.handlers[handler];
        self.receiver(&handler.name).filter(|_| handler.is_result)
    }

    /// Loads a program. `cluster` chooses the processes, given the program's traits (the features that its code uses).
    pub(crate) fn load(
        file: &str,
        source: &str,
        engine: Box<dyn Engine>,
        cluster: impl FnOnce(Traits) -> Result<Vec<ProcessSpec>, ProgramError>,
    ) -> Result<Self, ProgramError> {
        let engine = SharedEngine {
            engine,
            clusters: Cell::new(0),
            selected: Cell::new(0),
        };
        let mut program = Self::unassigned(file, source.into(), engine.into());
        program.traits = program
            .ask(&json!(["compile", false, source]).to_string(), 1)?
            .traits;
        program.assign(cluster(program.traits)?)?;
        // Start every process once, because the top-level code may define different handlers on each.
        for id in program.ids().filter(|id| !program.roles(*id).client) {
            let slot = Slot::of_test(id);
            let effects = program.call(slot, 0, Call::first_start(0))?;
            if effects.failure.is_some() {
                return Err(program.start_error(id, effects.failure));
            }
            program.ask(&format!(r#"["findHandlers",false,{}]"#, slot.index), 1)?;
        }
        program.handlers = program.ask(r#"["listHandlers",false]"#, 1)?.handlers;
        // Add handlers for the messages between clients and servers. Underscores keep their names distinct from the
        // program's own messages.
        for message in ["Request", "Reply"]
            .iter()
            .filter(|_| program.traits.takes_requests)
        {
            let mut names =
                std::iter::successors(Some((*message).to_owned()), |it| Some(format!("{it}_")));
            let handler = Handler {
                assigns: Vec::new(),
                name: "request".into(),
                message: names.find(|it| program.receiver(it).is_none()),
                line: program.handlers[0].line,
                is_result: false,
            };
            program.handlers.push(handler);
        }
        Ok(program)
    }

    fn unassigned(file: &str, source: Rc<str>, engine: Rc<SharedEngine>) -> Self {
        Self {
            file: file.to_owned(),
            traits: Traits::default(),
            processes: Vec::new(),
            quoted_names: Vec::new(),
            handlers: Vec::new(),
            source,
            cluster: engine.selected.get(),
            history: RefCell::default(),
            rows: OnceCell::new(),
            links: OnceCell::new(),
            outbox: None,
            boots: RefCell::default(),
            initial: OnceCell::new(),
            engine,
        }
    }

    /// Returns the same program on another cluster. The two share their engine, so their runs must not interleave.
    pub(crate) fn on_cluster(&self, processes: Vec<ProcessSpec>) -> Result<Self, ProgramError> {
        let mut program = Self::unassigned(&self.file, self.source.clone(), self.engine.clone());
        (program.traits, program.handlers) = (self.traits, self.handlers.clone());
        program.assign(processes)?;
        Ok(program)
    }

    /// Sends a request to the engine, on behalf of this cluster.
    fn send(&self, request: &str) -> Result<String, String> {
        let SharedEngine {
            engine, selected, ..
        } = &*self.engine;
        if selected.replace(self.cluster) != self.cluster {
            engine.call(&format!(r#"["select",false,{}]"#, self.cluster))?;
        }
        engine.call(request)
    }

    /// Tells the harness the names and roles of the processes.
    fn assign(&mut self, processes: Vec<ProcessSpec>) -> Result<(), ProgramError> {
        let names = |has: fn(Roles) -> bool| {
            let some = processes.iter().filter(|spec| has(spec.roles));
            Vec::from_iter(some.map(|spec| &*spec.name))
        };
        let running = processes
            .iter()
            .map(|it| (!it.roles.client).then_some(&*it.name));
        let cluster = json!({
            "processes": Vec::from_iter(running),
            "proposers": names(|roles| roles.proposer),
            "acceptors": names(|roles| roles.acceptor),
            "learners": names(|roles| roles.learner),
            "servers": names(|roles| !roles.client),
        });
        self.ask(&json!(["assign", false, cluster]).to_string(), 1)?;
        self.quoted_names = processes
            .iter()
            .map(|it| json!(&*it.name).to_string())
            .collect();
        self.processes = processes;
        self.cluster = self.engine.clusters.replace(self.engine.clusters.get() + 1);
        self.engine.selected.set(self.cluster);
        Ok(())
    }

    /// Returns the error for top-level code that fails when a process first starts.
    pub(crate) fn start_error(&self, id: ProcessId, failure: Option<Failure>) -> ProgramError {
        let (text, line) = failure.map_or((String::new(), 1), |it| (it.text, it.line));
        let cause = format!("the top-level code fails on {}: {text}", self.name(id));
        ProgramError::new(&self.file, Some(line), cause)
    }

    /// Returns the program's code.
    #[doc(hidden)]
    pub fn source(&self) -> &Rc<str> {
        &self.source
    }

    /// Returns whether the program defines `propose` or `request`.
    #[doc(hidden)]
    pub fn has_entry(&self) -> bool {
        self.traits.has_entry
    }

    /// Returns whether the program defines `request` in place of `propose`.
    #[doc(hidden)]
    pub fn takes_requests(&self) -> bool {
        self.traits.takes_requests
    }

    /// Returns whether the program sets timers, in which case its runs may never end.
    #[doc(hidden)]
    pub fn uses_timers(&self) -> bool {
        self.traits.uses_timers
    }

    /// Returns whether the program stores anything that survives a crash.
    #[doc(hidden)]
    pub fn uses_disk(&self) -> bool {
        self.traits.uses_disk
    }

    /// Returns whether the code uses a name that neither it nor the contract declares, as pseudocode does.
    #[doc(hidden)]
    pub fn has_undefined_names(&self) -> bool {
        self.traits.has_undefined_names
    }

    /// Returns whether the program needs processes that have every role.
    #[doc(hidden)]
    pub fn uses_servers(&self) -> bool {
        self.traits.uses_servers
    }

    /// Returns the ids of all processes.
    pub fn ids(&self) -> impl Iterator<Item = ProcessId> + use<> {
        (0..self.processes.len() as u16).map(ProcessId)
    }

    /// Returns the roles of a process.
    pub fn roles(&self, id: ProcessId) -> Roles {
        self.processes[usize::from(id.0)].roles
    }

    /// Returns the name of a process.
    #[doc(hidden)]
    pub fn name(&self, id: ProcessId) -> &str {
        &self.processes[usize::from(id.0)].name
    }

    /// Returns the processes whose roles satisfy a predicate.
    pub(crate) fn having(&self, role: impl Fn(Roles) -> bool) -> Vec<ProcessId> {
        self.ids().filter(|id| role(self.roles(*id))).collect()
    }

    /// Returns the line to report for an error in a call, if the error has no line of its own.
    fn line_of(&self, call: Call) -> u32 {
        match call {
            Call::Handle { handler, .. } => self.handlers[handler].line,
            Call::Start { .. } | Call::Fire => 1,
        }
    }

    /// Runs one step of a process whose state stays in the engine. `slot` is the engine's index for that process.
    pub(crate) fn call(&self, slot: Slot, clock: u64, call: Call) -> Result<Effects, ProgramError> {
        let (request, line) = (
            slot.request(clock, call, &self.quoted_names),
            self.line_of(call),
        );
        Ok(self.ask(&request, line)?.effects(line))
    }

    /// Runs one step of a process from an entry of its history. Without an entry, the step is the process's start.
    pub(crate) fn advance(
        &self,
        process: ProcessId,
        entry: Option<Entry>,
        clock: u64,
        call: Call,
    ) -> Stepped {
        let key = (
            entry,
            Slot::of_simulation(process).request(clock, call, &self.quoted_names),
        );
        if let Some(known) = self.history.borrow().get(&key) {
            return known;
        }
        self.run(&Query {
            process,
            key: key.clone(),
            line: Some(self.line_of(call)),
        });
        self.history
            .borrow()
            .get(&key)
            .unwrap_or_else(|| Err(self.unanswered()))
    }

    /// Returns the encoded disk of a process at an entry of its history.
    pub(crate) fn disk_at(
        &self,
        process: ProcessId,
        entry: Entry,
    ) -> Result<Rc<str>, ProgramError> {
        let known = || self.history.borrow().disks.get(&entry).cloned();
        if known().is_none() {
            let key = (Some(entry), Slot::of_simulation(process).disk_request());
            self.run(&Query {
                process,
                key,
                line: None,
            });
        }
        known().unwrap_or_else(|| Err(self.unanswered()))
    }

    fn unanswered(&self) -> ProgramError {
        ProgramError::new(&self.file, None, "the engine has not answered yet")
    }

    /// Runs a query and records its reply, or posts it to the outbox if the engine is on another thread.
    fn run(&self, query: &Query) {
        if let Some(outbox) = &self.outbox {
            return outbox.post(query.clone());
        }
        let requests = self.requests(query);
        self.record(
            query,
            requests
                .iter()
                .try_fold(String::new(), |_, it| self.send(it)),
        );
    }

    /// Returns the requests that replay the engine's instance of the process up to the query's history entry, followed
    /// by the query's own request.
    pub(crate) fn requests(&self, Query { process, key, .. }: &Query) -> Vec<String> {
        let mut requests = self.history.borrow_mut().path(*process, key.0);
        requests.push(key.1.clone());
        requests
    }

    /// Records the engine's reply to the last of [`Program::requests`].
    pub(crate) fn record(
        &self,
        Query { process, key, line }: &Query,
        reply: Result<String, String>,
    ) {
        let (reply, mut history) = (
            self.read(reply, line.unwrap_or(1)),
            self.history.borrow_mut(),
        );
        // A query with a line is a step, and one without asks for the disk.
        match (line, key.0) {
            (Some(line), _) => {
                let effects =
                    reply.and_then(|it| self.bounded(it.effects(*line), history.traffic, *line));
                drop(history.record(*process, key.clone(), effects))
            }
            (None, entry) => {
                let disk = reply.map(|it| it.state.unwrap_or_default().into());
                history.disks.extend(entry.zip(Some(disk)));
            }
        }
    }

    /// Applies the web page's limits to a step: shortens its long texts, and fails once `traffic`, the bytes sent so
    /// far, is over the limit. The page needs them because it replays steps on its main thread. Elsewhere this does
    /// nothing.
    fn bounded(
        &self,
        effects: Effects,
        traffic: usize,
        line: u32,
    ) -> Result<Effects, ProgramError> {
        if self.outbox.is_none() {
            return Ok(effects);
        }
        if traffic > MAX_TRAFFIC_MIB << 20 {
            let cause = format!(
                "the messages add up to more than {MAX_TRAFFIC_MIB} MiB, which is the limit on this page. Send less data"
            );
            return Err(ProgramError::new(&self.file, Some(line), cause));
        }
        Ok(effects.abridged())
    }

    /// Sends a request to the engine. `line` is reported for an error that has no line of its own.
    pub(crate) fn ask(&self, request: &str, line: u32) -> Result<Reply, ProgramError> {
        self.read(self.send(request), line)
    }

    /// Parses the engine's reply. If the engine has stopped the call or the harness has refused it, returns an error
    /// that says why.
    fn read(&self, reply: Result<String, String>, line: u32) -> Result<Reply, ProgramError> {
        let error = |line, cause: &str| ProgramError::new(&self.file, Some(line), cause);
        let text = reply.map_err(|why| {
            if let Some(cause) = why.strip_prefix(STOPPED) {
                error(line, cause)
            } else if why.contains("interrupted") {
                error(line, "this code does not finish within its budget of steps. Look for recursion that branches, or a slow regular expression")
            } else if why.contains("stack") || why.contains("recursion") {
                error(line, "the recursion is too deep. Give it a base case, or use a loop")
            } else {
                // Any other error means that memory has run out. Blame the loop that ran last.
                let last_loop = self.send("last loop").ok().and_then(|it| it.parse().ok());
                error(last_loop.unwrap_or(line), "the program ran out of memory. Keep only the data that the protocol needs")
            }
        })?;
        let mut reply = Reply::parse(&text)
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
            needs_live_state: refusal.needs_live_state,
            is_burst: refusal.is_burst,
            ..error(refusal.line.unwrap_or(line), &cause)
        })
    }
}

/// Suggests a fix for a message without a handler, given the program's top-level names.
fn suggest_handler(name: &str, declared: &[String]) -> String {
    let typed = shorten(name.trim_start_matches("receive"), 40);
    let wanted = format!("receive{typed}");
    let distance =
        |known: &&String| strsim::osa_distance(&known.to_lowercase(), &wanted.to_lowercase());
    let nearest = declared
        .iter()
        .min_by_key(distance)
        .filter(|known| distance(known) <= typed.len().div_ceil(3));
    // Prefer a function such as `onPrepare` or `handlePrepare` to the nearest misspelling.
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

/// Programs are compared by identity, because the states of one loaded program mean nothing to another.
impl PartialEq for Program {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Eq for Program {}
