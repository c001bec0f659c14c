//! Read-only access to all nodes of a run, for a protocol's observer.
//!
//! A *node* is the protocol state of one process. The *observer* sees every step of every process, so it knows which
//! values are chosen and which invariants hold.

use crate::base::ProcessId;

/// Read-only access to all nodes of a run.
pub trait Nodes<Node> {
    /// Returns the node whose process id is `index`, if there is one.
    fn get(&self, index: usize) -> Option<One<'_, Node>>;
}

/// One node, with the status of its process.
pub struct One<'a, Node> {
    /// The protocol state.
    pub node: &'a Node,
    /// Whether the process has joined the cluster. A setup can keep a process out until a command adds it.
    pub joined: bool,
    /// Whether the process has not crashed. This is also true for a process that has not joined yet.
    pub up: bool,
}

impl<'a, Node> dyn Nodes<Node> + 'a {
    /// Iterates over all nodes with their ids, including those that have not joined.
    pub fn all(&self) -> impl Iterator<Item = (ProcessId, One<'_, Node>)> {
        (0..u16::MAX).map_while(|index| Some((ProcessId(index), self.get(usize::from(index))?)))
    }

    /// Returns whether a process has joined and is running.
    pub fn is_up(&self, id: ProcessId) -> bool {
        let one = self.get(usize::from(id.0));
        // Check `joined` too, because `up` alone does not exclude a process that has not joined.
        one.is_some_and(|one| one.joined && one.up)
    }
}
