//! A branch of a run: the user's commands from the start of the run, and how far the simulation has advanced.
//!
//! Giving a command in the past opens a new branch, so that the old future is not lost. A *step* is one command of the
//! user, or one thing that the simulator does by itself. *Work* is the cost of a replay: the number of events, plus a
//! surcharge for expensive operations.

use std::fmt;

use crate::base::t;
use crate::simulation::{Command, shorten};

use super::position::Position;
use super::shared_list::SharedList;

/// The work that is charged for replaying a branch, however short it is. Each process in the cluster adds 1 to this.
pub(super) const BRANCH_COST: u64 = 4;

/// The maximum length of a branch's name, in characters. Longer names are shortened.
pub const BRANCH_NAME_LIMIT: usize = 60;

/// Identifies a branch within its run. Ids count from 0, in the order in which the branches were opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BranchId(pub u32);

impl BranchId {
    /// The highest id that a share link may contain. It is far below [`Self::MAX_IN_SESSION`], so that the user can
    /// open a link, add more branches and still save them.
    pub(super) const MAX_IN_LINK: Self = Self(1_000_000);
    /// The highest id that a saved session may contain. It leaves room for new branches without overflow.
    pub(super) const MAX_IN_SESSION: Self = Self(u32::MAX / 2);
}

/// A command of the user, with the position at which it was given.
#[derive(Clone, Debug)]
pub(super) struct Recorded {
    pub(super) at: Position,
    pub(super) command: Command,
    /// If this command opened a new branch, the branch that was current when it was given.
    pub(super) opened_from: Option<BranchId>,
}

impl Recorded {
    pub(super) fn is_same(&self, other: &Self) -> bool {
        self.at == other.at && self.command == other.command
    }
}

/// One version of a run: the user's commands and the position reached. All events and states follow from those.
#[derive(Clone, Debug)]
pub struct Branch {
    pub(super) id: BranchId,
    pub(super) name: Option<String>,
    pub(super) parent: Option<BranchId>,
    pub(super) fork: Position,
    pub(super) end: Position,
    /// All commands from the start of the run, including those before the fork.
    pub(super) commands: SharedList<Recorded>,
    /// The position that was shown when the user last left this branch.
    pub(super) left_at: Position,
    /// The work of replaying the branch.
    pub(super) work: u64,
}

/// The reason why a branch cannot be switched to, renamed or deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BranchError {
    /// There is no such branch.
    Unknown(BranchId),
    /// The run's only branch cannot be deleted.
    Only(BranchId),
}

impl fmt::Display for BranchError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&match self {
            BranchError::Unknown(id) => t!("there is no branch {number}", number = id.0),
            BranchError::Only(id) => t!(
                "branch {number} is the only one and cannot be removed",
                number = id.0
            ),
        })
    }
}

impl std::error::Error for BranchError {}

impl Branch {
    pub(super) fn first() -> Self {
        Self {
            id: BranchId(0),
            name: None,
            parent: None,
            fork: Position::default(),
            end: Position::default(),
            commands: SharedList::default(),
            left_at: Position::default(),
            work: 0,
        }
    }

    /// Returns the branch's id within its run.
    pub fn id(&self) -> BranchId {
        self.id
    }

    /// Returns the name that the user gave the branch, if any.
    pub fn name(&self) -> Option<&str> {
        self.name.as_deref()
    }

    /// Returns the branch from which this one forked, or `None` if it has no parent.
    pub fn parent(&self) -> Option<BranchId> {
        self.parent
    }

    /// Returns the position at which the branch forked from its parent.
    pub fn fork(&self) -> Position {
        self.fork
    }

    /// Returns the command that opened the branch. The first branch has none.
    #[doc(hidden)]
    pub fn opening_command(&self) -> Option<&Command> {
        self.parent?;
        let first = self
            .commands
            .get(commands_before(&self.commands, self.fork.steps))?;
        Some(&first.command)
    }

    /// Returns the position up to which the branch has been played.
    pub fn end(&self) -> Position {
        self.end
    }

    pub(super) fn rename(&mut self, name: &str) {
        // Strip the Unicode bidirectional isolates that `shorten` may have added to this name before.
        let name = name.trim().trim_start_matches('\u{2068}');
        let name = shorten(name.trim_end_matches('\u{2069}'), BRANCH_NAME_LIMIT);
        // `shorten` turns line breaks into spaces, which may now be at either end.
        let name = name.trim();
        self.name = (!name.is_empty()).then(|| name.into());
    }

    /// Returns the number of steps that two branches share: those before their first differing command, or all steps of
    /// the shorter branch.
    pub(super) fn common_steps(&self, other: &Self) -> u64 {
        // The steps between commands are deterministic, so it is enough to compare the commands.
        let same = self
            .commands
            .common_prefix_len(&other.commands, Recorded::is_same);
        // A branch shares its steps up to its next command, or up to its end if it has no more commands.
        let shared_until = |branch: &Self| {
            let next = branch.commands.get(same);
            next.map_or(branch.end.steps, |recorded| recorded.at.steps)
        };
        shared_until(self).min(shared_until(other))
    }

    /// Returns whether this branch's commands are exactly the first `count` of `commands`.
    pub(super) fn has_only(&self, commands: &SharedList<Recorded>, count: usize) -> bool {
        self.commands.len() == count
            && self.commands.common_prefix_len(commands, Recorded::is_same) >= count
    }
}

/// Returns how many of the commands lie within the first `steps` steps. Each command is itself one step.
pub(super) fn commands_before(commands: &SharedList<Recorded>, steps: u64) -> usize {
    commands.partition_point(commands.len(), |recorded| recorded.at.steps < steps)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn renaming_a_branch_is_idempotent() {
        let long = "x".repeat(BRANCH_NAME_LIMIT + 5);
        for name in ["C is down", "שלום", "\u{7}bell\u{7}", "a\u{202e}b", &long] {
            let mut branch = Branch::first();
            branch.rename(name);
            let given = branch.name.clone().unwrap();
            branch.rename(&given);
            assert_eq!(branch.name.as_deref(), Some(&*given), "{name:?}");
        }
    }
}
