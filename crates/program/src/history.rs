//! Makes a live process a value that the simulator can copy, so that a run can seek and branch.
//!
//! A process is a function of its inputs since its last start. This module keeps the tree of those inputs, with each
//! step's effects, and one live instance per process. A known step needs no engine, and a branch replays one history.

use std::rc::Rc;

use hashbrown::{DefaultHashBuilder, HashMap};
use indexmap::IndexMap;
use paxos_sim::base::ProcessId;

use crate::error::ProgramError;
use crate::live::Slot;
use crate::reply::{Effects, Reply};

/// A process after the steps that lead to this entry of the tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Entry(usize);

#[derive(Default)]
pub struct History {
    /// The effects of each request after the entry before it. A start has none before it.
    steps: IndexMap<(Option<Entry>, String), Rc<Effects>, DefaultHashBuilder>,
    disks: HashMap<Entry, Rc<str>>,
    /// The entry at which each process's live instance is.
    live: HashMap<ProcessId, Entry>,
}

/// Sends a request to the engine, with the line for an error that has none.
type Ask<'a> = &'a dyn Fn(&str, u32) -> Result<Reply, ProgramError>;

impl History {
    /// Brings the live instance of a process to an entry. Its next request leaves that entry, so it is forgotten.
    fn replay(
        &mut self,
        ask: Ask,
        process: ProcessId,
        entry: Option<Entry>,
    ) -> Result<(), ProgramError> {
        if self.live.remove(&process) == entry {
            return Ok(());
        }
        let key = |entry: Entry| self.steps.get_index(entry.0).expect("it was numbered").0;
        let path = Vec::from_iter(std::iter::successors(entry, |&it| key(it).0));
        path.into_iter()
            .rev()
            .try_for_each(|it| ask(&key(it).1, 1).map(drop))
    }

    /// Runs one step of a process at an entry, or its start without one. The step's code starts in `line`.
    pub fn advance(
        &mut self,
        ask: Ask,
        process: ProcessId,
        entry: Option<Entry>,
        request: String,
        line: u32,
    ) -> Result<(Entry, Rc<Effects>), ProgramError> {
        let key = (entry, request);
        if let Some((index, _, effects)) = self.steps.get_full(&key) {
            return Ok((Entry(index), effects.clone()));
        }
        self.replay(ask, process, entry)?;
        let mut effects = ask(&key.1, line)?.effects(line);
        // Most steps change no variable.
        let before = entry.map(|it| &self.steps[it.0].variables);
        if let Some(same) = before.filter(|it| **it == effects.variables) {
            effects.variables = same.clone();
        }
        let effects = Rc::new(effects);
        let after = Entry(self.steps.insert_full(key, effects.clone()).0);
        self.live.insert(process, after);
        Ok((after, effects))
    }

    /// The encoded disk of a process at an entry.
    pub fn disk_at(
        &mut self,
        ask: Ask,
        process: ProcessId,
        entry: Entry,
    ) -> Result<Rc<str>, ProgramError> {
        if let Some(disk) = self.disks.get(&entry) {
            return Ok(disk.clone());
        }
        self.replay(ask, process, Some(entry))?;
        let reply = ask(&Slot::of_simulation(process).disk_request(), 1)?;
        let disk: Rc<str> = reply.state.unwrap_or_default().into();
        self.disks.insert(entry, disk.clone());
        Ok(disk)
    }
}
