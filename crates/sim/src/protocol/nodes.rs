//! The nodes of a run, as an observer sees them.

use crate::base::ProcessId;

/// All nodes of a run.
pub trait Nodes<Node> {
    /// The node with this number, if there is one.
    fn get(&self, index: usize) -> Option<One<'_, Node>>;
}

/// One node of a run.
pub struct One<'a, Node> {
    /// The node.
    pub node: &'a Node,
    /// Whether it is there yet: some join later.
    pub joined: bool,
    /// Whether it runs.
    pub up: bool,
}

impl<'a, Node> dyn Nodes<Node> + 'a {
    /// All of them, with their ids.
    pub fn all(&self) -> impl Iterator<Item = (ProcessId, One<'_, Node>)> {
        (0..u16::MAX).map_while(|index| Some((ProcessId(index), self.get(usize::from(index))?)))
    }

    /// Whether this one is there and runs.
    pub fn is_up(&self, id: ProcessId) -> bool {
        let one = self.get(usize::from(id.0));
        // Who is to join later has a machine that counts as up all the while.
        one.is_some_and(|one| one.joined && one.up)
    }
}
