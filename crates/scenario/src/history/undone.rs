//! The entries of a run's redo stack.

use crate::simulation::Command;

use super::branch::BranchId;
use super::position::Position;

/// An undone command, and the place in the run that redo returns to.
#[derive(Clone, Debug)]
pub(super) struct Undone {
    pub(super) from: Bookmark,
    pub(super) command: Command,
}

/// What the user is looking at in a run: a branch, the position from which undo has hidden the rest of it (if any), and
/// the position shown.
#[derive(Clone, Copy, Debug)]
pub(super) struct Bookmark {
    pub(super) branch: BranchId,
    pub(super) cut: Option<Position>,
    pub(super) cursor: Position,
}
