//! Runs users' programs whose JavaScript engine is on another thread, so that no program can block the web page.
//!
//! The page's thread has the [history](crate::history) of each program, which holds the result of every step taken so
//! far. For any other step, the program records a *missing* [`Request`] and fails, and its runs do not advance. The
//! caller takes the request, has the engine answer it, and tries again. The engine's thread has no state beyond one
//! engine: each [`Batch`] contains everything that the thread needs.

use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};

use paxos_sim::simulation::ProcessSpec;

use crate::engine::Engine;
use crate::error::ProgramError;
use crate::file::ProgramFile;
use crate::program::{Outbox, Program, Query};
use crate::protocol::find_rows;

/// How many recent programs stay loaded, besides those that runs refer to.
const MAX_RECENT: usize = 4;

/// Requests for an engine. The reply to the last one, or else the first error, answers the batch.
pub struct Batch {
    /// Whether the requests need a fresh engine.
    pub is_first: bool,
    /// The requests, in order.
    pub requests: Vec<String>,
}

/// Something that a program needs from the engine.
pub struct Request(Rc<Instance>, Need);

/// What a request is for: loading the program, or a query for a step or the `disk` of a loaded program's process.
enum Need {
    Loading(String),
    Step(Query),
}

/// A recently used instance, with its program once that is loaded.
type Recent = (Rc<Instance>, Option<Rc<Program>>);

/// One program's source for one cluster, during and after loading.
struct Instance {
    source: Rc<str>,
    /// The cluster, or `None` for the program's default cluster.
    processes: Option<Vec<ProcessSpec>>,
    /// The requests that load the program, and their replies so far.
    transcript: RefCell<Vec<(String, Result<String, String>)>>,
    program: RefCell<Weak<Program>>,
    /// The slot in [`Remote`] for the first missing request.
    missing: Weak<RefCell<Option<Request>>>,
}

impl Instance {
    /// Records a missing request, unless an earlier one is still waiting.
    fn need(self: &Rc<Self>, need: Need) {
        if let Some(missing) = self.missing.upgrade() {
            missing
                .borrow_mut()
                .get_or_insert(Request(self.clone(), need));
        }
    }
}

impl Outbox for Rc<Instance> {
    fn post(&self, query: Query) {
        self.need(Need::Step(query));
    }

    fn is_waiting(&self) -> bool {
        self.missing
            .upgrade()
            .is_some_and(|it| it.borrow().is_some())
    }
}

/// An [`Engine`] that answers the loading requests from the instance's transcript, in order. The number is the index of
/// the next request. Beyond the transcript, a call fails and its request is recorded as missing, so loading starts over
/// once per request.
struct Replay(Rc<Instance>, Cell<usize>);

impl Engine for Replay {
    fn call(&self, request: &str) -> Result<String, String> {
        let (Self(instance, _), index) = (self, self.1.replace(self.1.get() + 1));
        let transcript = instance.transcript.borrow();
        // Once loading has succeeded or failed, record no further request as missing.
        let has_ended = instance.program.borrow().strong_count() > 0
            || transcript.iter().any(|it| it.1.is_err());
        if index == transcript.len() && !has_ended {
            instance.need(Need::Loading(request.into()));
        }
        transcript
            .get(index)
            .map_or(Err(String::new()), |it| it.1.clone())
    }
}

/// Loads programs, and turns their missing requests into batches for the engine.
#[derive(Default)]
pub struct Remote {
    missing: Rc<RefCell<Option<Request>>>,
    /// The recently used programs, most recent last.
    recent: RefCell<Vec<Recent>>,
    /// The request whose batch has no answer yet.
    sent: RefCell<Option<Request>>,
    /// The program that the engine has loaded.
    owner: RefCell<Weak<Instance>>,
}

impl Remote {
    /// Loads a program for these processes, or else for its default cluster. The result is valid only if no request is
    /// missing afterward.
    pub fn load(
        &self,
        source: &Rc<str>,
        processes: Option<&[ProcessSpec]>,
    ) -> Result<Rc<Program>, ProgramError> {
        let mut recent = self.recent.borrow_mut();
        let is_wanted = |(instance, program): &(Rc<Instance>, Option<Rc<Program>>)| {
            let is_loaded_for = |it: &Rc<Program>| Some(&*it.processes) == processes;
            instance.source == *source
                && (instance.processes.as_deref() == processes
                    || program.as_ref().is_some_and(is_loaded_for))
        };
        let known = recent
            .iter()
            .position(is_wanted)
            .map(|it| recent.remove(it));
        let (instance, program) = known.unwrap_or_else(|| {
            let instance = Instance {
                source: source.clone(),
                processes: processes.map(Vec::from),
                transcript: RefCell::default(),
                program: RefCell::default(),
                missing: Rc::downgrade(&self.missing),
            };
            (instance.into(), None)
        });
        let program = program.map_or_else(|| Self::load_instance(&instance), Ok);
        if recent.len() == MAX_RECENT {
            recent.remove(0);
        }
        recent.push((instance, program.clone().ok()));
        program.inspect(find_rows)
    }

    fn load_instance(instance: &Rc<Instance>) -> Result<Rc<Program>, ProgramError> {
        let engine = Box::new(Replay(instance.clone(), Cell::new(0)));
        let file = ProgramFile::of_source(&instance.source)?;
        let mut program = file.load_for(instance.processes.as_deref(), engine)?;
        program.source = instance.source.clone();
        program.outbox = Some(Box::new(instance.clone()));
        let program = Rc::new(program);
        instance.program.replace(Rc::downgrade(&program));
        Ok(program)
    }

    /// Returns whether a program is waiting for a request to be answered.
    pub fn is_missing(&self) -> bool {
        self.missing.borrow().is_some()
    }

    /// Takes the first request that was recorded as missing since the last call.
    pub fn take_missing(&self) -> Option<Request> {
        self.missing.take()
    }

    /// Returns whether a batch has no answer yet.
    pub fn is_busy(&self) -> bool {
        self.sent.borrow().is_some()
    }

    /// Returns the batch for a request, or `None` if another batch has no answer yet.
    pub fn send(&self, request: Request) -> Option<Batch> {
        if self.is_busy() {
            return None;
        }
        let Request(instance, need) = &request;
        // If the engine has another program, a fresh engine must first repeat this one's loading requests.
        let is_first = !self
            .owner
            .replace(Rc::downgrade(instance))
            .ptr_eq(&Rc::downgrade(instance));
        let mut requests = Vec::new();
        if is_first {
            requests.extend(instance.transcript.borrow().iter().map(|it| it.0.clone()));
        }
        match need {
            Need::Loading(request) => requests.push(request.clone()),
            Need::Step(query) => {
                let program = instance.program.borrow().upgrade()?;
                if is_first {
                    program.history.borrow_mut().forget_instances();
                }
                requests.extend(program.requests(query));
            }
        }
        self.sent.replace(Some(request));
        Some(Batch { is_first, requests })
    }

    /// Records the answer to the last batch.
    pub fn receive(&self, reply: Result<String, String>) {
        // An engine that has been stopped may be in any state, so make the next batch start a fresh one.
        if reply.is_err() {
            self.owner.take();
        }
        match self.sent.take() {
            Some(Request(instance, Need::Loading(request))) => {
                instance.transcript.borrow_mut().push((request, reply))
            }
            Some(Request(instance, Need::Step(query))) => {
                let program = instance.program.borrow().upgrade();
                program.inspect(|it| it.record(&query, reply));
            }
            None => {}
        }
    }

    /// Forgets the programs that have failed to load, because the engine may have been at fault.
    pub fn forget_failures(&self) {
        self.recent
            .borrow_mut()
            .retain(|(_, program)| program.is_some());
    }
}
