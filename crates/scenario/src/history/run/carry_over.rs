//! Carries a run's branches and redo stack over to another version of its protocol, after the user edits the JavaScript
//! program that defines the protocol.

use crate::protocol::Protocol;

use super::super::branch::{Branch, Recorded, commands_before};
use super::super::shared_list::SharedList;
use super::super::undone::{Bookmark, Undone};
use super::Run;
use super::restore::{ReplayBudget, RunInputs};

impl<P: Protocol> Run<P> {
    /// Returns this run with the protocol of `start`, or `None` if a branch cannot be replayed.
    ///
    /// `replays` has one pair per branch: a copy of `start` in which the branch's commands were repeated, and the
    /// indices of those commands that were still possible.
    #[doc(hidden)]
    pub fn carried_over(&self, start: &Self, replays: &[(Self, Vec<usize>)]) -> Option<Self> {
        let branch = |(old, (new, followed)): (&Branch, &(Self, Vec<usize>))| {
            let mut commands = SharedList::default();
            for ((at, command), &index) in new.commands().zip(followed) {
                commands.push(Recorded {
                    at,
                    command: command.clone(),
                    opened_from: old.commands.get(index).and_then(|it| it.opened_from),
                });
            }
            Branch {
                commands,
                end: new.end(),
                ..old.clone()
            }
        };
        // Maps a bookmark (a branch, a position and perhaps a cut) to the new run. A cut is the position from which
        // undo hides the rest of a branch. It moves to the first of the hidden commands that is still possible.
        let moved = |bookmark: Bookmark| {
            let cut = bookmark.cut.and_then(|cut| {
                let index = self.index(bookmark.branch).ok()?;
                let done = commands_before(&self.branches[index].commands, cut.steps);
                let (new, followed) = &replays[index];
                Some(
                    new.commands()
                        .nth(followed.partition_point(|&it| it < done))?
                        .0,
                )
            });
            Bookmark { cut, ..bookmark }
        };
        let inputs = RunInputs {
            scenario: start.scenario.clone(),
            branches: self.branches.iter().zip(replays).map(branch).collect(),
            shown: self.branch().id,
            cut: moved(self.bookmark()).cut,
            cursor: self.cursor,
        };
        let mut run =
            Self::rebuild_from(start, inputs, &mut ReplayBudget::at_most(u64::MAX)).ok()?;
        // The new protocol may take other steps, so the old position may not exist. Show the same time instead.
        if run.cursor != self.cursor {
            run.seek(self.cursor.time);
        }
        (run.id, run.next_branch) = (self.id, self.next_branch);
        run.narration.clone_from(&self.narration);
        (run.shows_table, run.view) = (self.shows_table, self.view);
        run.lang.clone_from(&self.lang);
        run.undone = Vec::from_iter(self.undone.iter().map(|it| Undone {
            from: moved(it.from),
            ..it.clone()
        }));
        Some(run)
    }
}
