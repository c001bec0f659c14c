//! A process's state as JSON, which the exhaustive search stores and compares.

use std::rc::Rc;

use indexmap::IndexMap;
use paxos_sim::base::ProcessId;

use crate::error::ProgramError;

/// The variables and the disk of one process. Equal states behave alike.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// The *boot* (run of the top-level code) that the state descends from, as an index into the program's [`Boots`].
    pub(crate) boot: u32,
    pub(crate) json: Rc<str>,
}

impl State {
    pub(crate) fn bytes(&self) -> usize {
        self.json.len()
    }
}

/// The distinct boots. Each key has a process, a bit mask of the kinds of container (`Set`, `Map` or object) that stay
/// in insertion order, and the boot's *shape*: a text that describes what it has created apart from the state, such as
/// functions. Each value has the request arguments that repeat the boot, or why its state cannot be stored.
pub type Boots = IndexMap<(ProcessId, u32, String), Result<String, ProgramError>>;
