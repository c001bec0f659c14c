//! Makes a *live* process, whose state is inside the JavaScript engine, a value that the simulator can copy, so that a
//! run can seek and branch.
//!
//! A process is a function of its inputs since its last start. This module keeps the tree of those inputs, with each
//! step's effects, and one live instance per process. A known step needs no engine. For a new step on another branch,
//! the instance first replays the inputs that lead there.

use std::rc::Rc;

use hashbrown::{DefaultHashBuilder, HashMap};
use indexmap::IndexMap;
use paxos_sim::base::ProcessId;

use crate::error::ProgramError;
use crate::reply::Effects;

/// An entry of the tree. It identifies the state of a process by the steps that lead to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Entry(usize);

/// An edge of the tree: the parent entry, and the request to the engine. A start request has no parent.
pub type Key = (Option<Entry>, String);

/// The result of a step: the entry that it leads to, and its effects.
pub type Stepped = Result<(Entry, Rc<Effects>), ProgramError>;

#[derive(Default)]
pub struct History {
    /// The edges of the tree, each with its effects. An edge's index is the [`Entry`] that it leads to.
    steps: IndexMap<Key, Rc<Effects>, DefaultHashBuilder>,
    /// The steps that the engine has refused or stopped.
    errors: HashMap<Key, ProgramError>,
    /// The process's `disk` at an entry, as JSON, for each entry at which it has been requested.
    pub disks: HashMap<Entry, Result<Rc<str>, ProgramError>>,
    /// The bytes of all messages that the steps have sent, counted for each recipient.
    pub traffic: usize,
    /// For each process, the entry that describes the current state of its live instance.
    live: HashMap<ProcessId, Entry>,
}

impl History {
    /// Returns the result of a step, if it has been recorded.
    pub fn get(&self, key: &Key) -> Option<Stepped> {
        match self.steps.get_full(key) {
            Some((index, _, effects)) => Some(Ok((Entry(index), effects.clone()))),
            None => self.errors.get(key).cloned().map(Err),
        }
    }

    /// Returns the requests that bring the live instance of a process to `entry`. The caller is about to step that
    /// instance, so its recorded position is dropped.
    pub fn path(&mut self, process: ProcessId, entry: Option<Entry>) -> Vec<String> {
        let live = self.live.remove(&process);
        let key = |entry: Entry| self.steps.get_index(entry.0).expect("it was numbered").0;
        let entries = std::iter::successors(entry, |&it| key(it).0);
        let missing = entries.take_while(|it| Some(*it) != live);
        let mut path = Vec::from_iter(missing.map(|it| key(it).1.clone()));
        path.reverse();
        path
    }

    /// Forgets the positions of all live instances, after their engine has been replaced.
    pub fn forget_instances(&mut self) {
        self.live.clear();
    }

    /// Records the step that the live instance of a process has just taken.
    pub fn record(
        &mut self,
        process: ProcessId,
        key: Key,
        effects: Result<Effects, ProgramError>,
    ) -> Stepped {
        let mut effects =
            effects.inspect_err(|why| drop(self.errors.insert(key.clone(), why.clone())))?;
        if let Some(before) = key.0 {
            effects.share_unchanged(&self.steps[before.0]);
        }
        self.traffic += effects
            .sends
            .iter()
            .map(|it| it.payload.args.len())
            .sum::<usize>();
        let effects = Rc::new(effects);
        let after = Entry(self.steps.insert_full(key, effects.clone()).0);
        self.live.insert(process, after);
        Ok((after, effects))
    }
}
