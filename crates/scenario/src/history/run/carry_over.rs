//! Carries a run's branches over to another version of its protocol: one with other rules, or an edited program.

use crate::protocol::Protocol;

use super::super::branch::{Branch, Recorded, commands_before};
use super::super::position::Position;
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
        // Maps a bookmark (a branch, a position and perhaps a cut) to the new run. A cut is the position from which
        // undo hides the rest of a branch.
        let moved = |bookmark: Bookmark| {
            let cut = bookmark.cut.and_then(|cut| {
                let index = self.index(bookmark.branch).ok()?;
                next_possible(&self.branches[index], &replays[index], cut)
            });
            Bookmark { cut, ..bookmark }
        };
        let mut run = self.rebuilt_from_replays(start, replays, moved(self.bookmark()).cut)?;
        // The new protocol may take other steps, so the old position may not exist. Show the same time instead.
        if run.cursor != self.cursor {
            run.seek(self.cursor.time);
        }
        run.id = self.id;
        run.narration.clone_from(&self.narration);
        (run.shows_table, run.view) = (self.shows_table, self.view);
        run.lang.clone_from(&self.lang);
        run.undone = Vec::from_iter(self.undone.iter().map(|it| Undone {
            from: moved(it.from),
            ..it.clone()
        }));
        Some(run)
    }

    /// Returns a run with the scenario of `start`, in which each of this run's branches has the commands of its replay.
    pub(super) fn rebuilt_from_replays(
        &self,
        start: &Self,
        replays: &[(Self, Vec<usize>)],
        cut: Option<Position>,
    ) -> Option<Self> {
        let branch = |(old, replay): (&Branch, &(Self, Vec<usize>))| {
            let (new, followed) = replay;
            let mut commands = SharedList::default();
            for ((at, command), &index) in new.commands().zip(followed) {
                commands.push(Recorded {
                    at,
                    command: command.clone(),
                    opened_from: old.commands.get(index).and_then(|it| it.opened_from),
                });
            }
            let fork = old
                .parent
                .and_then(|_| next_possible(old, replay, old.fork));
            Branch {
                commands,
                fork: fork.unwrap_or(old.fork),
                end: new.end(),
                ..old.clone()
            }
        };
        let inputs = RunInputs {
            scenario: start.scenario.clone(),
            branches: self.branches.iter().zip(replays).map(branch).collect(),
            shown: self.branch().id,
            cut,
            cursor: self.cursor,
        };
        let mut run =
            Self::rebuild_from(start, inputs, &mut ReplayBudget::at_most(u64::MAX)).ok()?;
        run.next_branch = self.next_branch;
        Some(run)
    }
}

/// Returns the position, in a branch's replay, of the branch's first command from `from` on that is still possible.
fn next_possible<P: Protocol>(
    old: &Branch,
    (new, followed): &(Run<P>, Vec<usize>),
    from: Position,
) -> Option<Position> {
    let done = commands_before(&old.commands, from.steps);
    let (at, _) = new
        .commands()
        .nth(followed.partition_point(|&it| it < done))?;
    Some(at)
}
