//! Carries a run's branches and redo stack over to another version of its protocol, after the user edits a program.

use crate::protocol::Protocol;

use super::super::branch::{Branch, Recorded, commands_before};
use super::super::log::Log;
use super::super::undone::{Place, Undone};
use super::Run;
use super::restore::{Choices, Playing};

impl<P: Protocol> Run<P> {
    /// Returns this run with the protocol of `start`.
    ///
    /// For each branch, `lines` has a run that began as `start` and repeated the branch's commands, and the indices of
    /// the commands that were still possible.
    #[doc(hidden)]
    pub fn carried_over(&self, start: &Self, lines: &[(Self, Vec<usize>)]) -> Option<Self> {
        let branch = |(old, (new, followed)): (&Branch, &(Self, Vec<usize>))| {
            let mut commands = Log::default();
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
        // A cut moves to the first of the undone commands that is still possible.
        let moved = |place: Place| {
            let cut = place.cut.and_then(|cut| {
                let index = self.index(place.branch).ok()?;
                let done = commands_before(&self.branches[index].commands, cut.steps);
                let (new, followed) = &lines[index];
                Some(
                    new.commands()
                        .nth(followed.partition_point(|&it| it < done))?
                        .0,
                )
            });
            Place { cut, ..place }
        };
        let choices = Choices {
            scenario: start.scenario.clone(),
            branches: self.branches.iter().zip(lines).map(branch).collect(),
            shown: self.branch().id,
            cut: moved(self.place()).cut,
            cursor: self.cursor,
        };
        let mut run = Self::rebuild_from(start, choices, &mut Playing::at_most(u64::MAX)).ok()?;
        if run.cursor != self.cursor {
            run.seek(self.cursor.time);
        }
        (run.id, run.next_branch) = (self.id, self.next_branch);
        run.narration.clone_from(&self.narration);
        run.undone = Vec::from_iter(self.undone.iter().map(|it| Undone {
            from: moved(it.from),
            ..it.clone()
        }));
        Some(run)
    }
}
