//! The entries of a run's redo stack.

use crate::simulation::Command;

use super::branch::BranchId;
use super::position::Position;

/// An undone command, and the view that redo returns to.
#[derive(Clone, Debug)]
pub(super) struct Undone {
    pub(super) from: Bookmark,
    pub(super) command: Command,
}

/// What the user is looking at in a run: a branch, the position where undo has cut it (if any), and the cursor.
#[derive(Clone, Copy, Debug)]
pub(super) struct Bookmark {
    pub(super) branch: BranchId,
    pub(super) cut: Option<Position>,
    pub(super) cursor: Position,
}
