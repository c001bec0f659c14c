//! What redo returns to.

use crate::simulation::Command;

use super::branch::BranchId;
use super::position::Position;

/// Where one was when undoing a command.
#[derive(Clone, Debug)]
pub(super) struct Undone {
    pub(super) from: Place,
    pub(super) command: Command,
}

/// A branch and a moment of it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Place {
    pub(super) branch: BranchId,
    pub(super) cut: Option<Position>,
    pub(super) cursor: Position,
}
