//! The stored state of a process.

use std::rc::Rc;

use indexmap::IndexMap;
use paxos_sim::base::ProcessId;

use crate::error::ProgramError;

/// The variables and the disk of one process. Equal states behave alike.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// The run of the top-level code that the state belongs to, as an index into the program's boots.
    pub(crate) boot: u32,
    pub(crate) json: Rc<str>,
}

impl State {
    pub(crate) fn bytes(&self) -> usize {
        self.json.len()
    }
}

/// For each process, set of ordered containers and result of the top-level code: the request that reproduces that
/// result, or why it cannot be stored.
pub type Boots = IndexMap<(ProcessId, u32, String), Result<String, ProgramError>>;
