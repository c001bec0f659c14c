//! Which future is shown: branches, undo and redo.

use crate::protocol::Protocol;
use crate::simulation::{Cluster, Command, Event};

use super::super::branch::{Branch, BranchError, BranchId, Recorded, commands_before};
use super::super::line::replay;
use super::super::position::Position;
use super::super::undone::{Place, Undone};
use super::Run;

impl<P: Protocol> Run<P> {
    /// Returns the command that undo would take back.
    pub fn undoable(&self) -> Option<&Command> {
        self.last_command().map(|recorded| &recorded.command)
    }

    /// Takes back the last command at the cursor, and shows the moment in which it was given.
    /// Returns `false` if there is none.
    pub fn undo(&mut self) -> bool {
        let Some(last) = self.last_command().cloned() else {
            return false;
        };
        let from = self.place();
        self.leave();
        // The branch that the command had left may be deleted by now.
        let opened_from = last.opened_from.filter(|&id| self.index(id).is_ok());
        self.undone.push(Undone {
            from,
            command: last.command,
        });
        self.show(Place {
            branch: opened_from.unwrap_or(from.branch),
            // Back on the branch that it left, nothing has to be cut: the command was never there.
            cut: opened_from.is_none().then_some(last.at),
            cursor: last.at,
        });
        true
    }

    /// Takes back the command that was given after so many steps on the shown branch, as undo does,
    /// and lets time pass without it. Nothing changes if there is none.
    pub(super) fn cut_at(&mut self, at: Position) {
        let commands = &self.branch().commands;
        let next = commands.get(commands_before(commands, at.steps)).cloned();
        let Some(next) = next.filter(|next| next.at.steps == at.steps) else {
            return;
        };
        self.undone.push(Undone {
            from: Place {
                cursor: self.line.stop(at.steps + 1),
                ..self.place()
            },
            command: next.command,
        });
        self.cut = Some(next.at);
        self.go(next.at);
        if self.next_due().is_none_or(|due| due > at.time) {
            self.run_until(at.time);
        }
    }

    /// Returns the command that redo would bring back.
    pub fn redoable(&self) -> Option<&Command> {
        self.undone.last().map(|undone| &undone.command)
    }

    /// Goes back to where the last undo was asked for. Returns `false` if nothing is undone.
    pub fn redo(&mut self) -> bool {
        let Some(undone) = self.undone.pop() else {
            return false;
        };
        self.leave();
        self.show(undone.from);
        true
    }

    /// Returns all branches, in the order in which they were opened.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// Returns the branch that is shown.
    pub fn branch(&self) -> &Branch {
        &self.branches[self.shown]
    }

    /// Leaves the shown branch for another one, whole, at the moment at which that was left.
    ///
    /// # Errors
    /// If there is no such branch; then nothing changes.
    pub fn switch(&mut self, id: BranchId) -> Result<(), BranchError> {
        let index = self.index(id)?;
        self.leave();
        // Whoever goes to a branch by hand has another way in mind than back and on.
        self.undone.clear();
        self.show(Place {
            branch: id,
            cut: None,
            cursor: self.branches[index].left_at,
        });
        Ok(())
    }

    /// Gives a branch a name; an empty one takes the name away.
    ///
    /// # Errors
    /// If there is no such branch.
    pub fn rename_branch(&mut self, id: BranchId, name: &str) -> Result<(), BranchError> {
        let index = self.index(id)?;
        self.branches[index].rename(name);
        Ok(())
    }

    /// Deletes a branch for good. Branches that left it stay whole, and now leave its parent. If it
    /// is shown, its parent is shown instead, or the oldest of the others.
    ///
    /// # Errors
    /// If there is no such branch, or no other one; then nothing changes.
    pub fn delete(&mut self, id: BranchId) -> Result<(), BranchError> {
        let index = self.index(id)?;
        let others = self.branches.iter().map(Branch::id);
        let oldest = others.clone().find(|&other| other != id);
        let oldest = oldest.ok_or(BranchError::Only(id))?;
        let Branch { parent, fork, .. } = self.branches[index];
        if index == self.shown {
            self.switch(parent.unwrap_or(oldest))?;
        }
        let shown = self.branch().id;
        self.branches.remove(index);
        for child in &mut self.branches {
            if child.parent == Some(id) {
                // They have all their commands themselves, so nothing of them is lost.
                child.parent = parent;
                child.fork = child.fork.min(fork);
            }
        }
        // Redo would lead to what is not there any more.
        self.undone.retain(|undone| undone.from.branch != id);
        self.shown = self.index(shown)?;
        Ok(())
    }

    pub(super) fn index(&self, id: BranchId) -> Result<usize, BranchError> {
        let found = self.branches.binary_search_by_key(&id, Branch::id);
        found.map_err(|_| BranchError::Unknown(id))
    }

    pub(super) fn place(&self) -> Place {
        Place {
            branch: self.branch().id,
            cut: self.cut,
            cursor: self.cursor,
        }
    }

    /// Returns how many of the user's commands lie before the cursor.
    #[doc(hidden)]
    pub fn commands_done(&self) -> usize {
        // Without the command that was taken back, the past is the same as that of the branch in
        // question.
        commands_before(&self.branch().commands, self.cursor.steps)
    }

    fn last_command(&self) -> Option<&Recorded> {
        self.branch()
            .commands
            .get(self.commands_done().checked_sub(1)?)
    }

    /// Notes where the user was. A line that is cut is only a view of its branch.
    fn leave(&mut self) {
        if self.cut.is_none() {
            self.branch_mut().left_at = self.cursor;
        }
    }

    /// Leaves the future that is known, for one that begins at the cursor.
    pub(super) fn open_branch(&mut self) {
        self.leave();
        let at = self.cursor;
        let mut parent = self.branch();
        // Before the fork of a branch its past is its parent's, so it is the parent that is left.
        while let Some(id) = parent.parent
            && at <= parent.fork
            && let Ok(index) = self.index(id)
        {
            parent = &self.branches[index];
        }
        let commands = &self.branch().commands;
        let branch = Branch {
            id: BranchId(self.next_branch),
            name: None,
            parent: Some(parent.id),
            fork: at,
            end: at,
            commands: commands.prefix(commands_before(commands, at.steps)),
            left_at: at,
            work: 0,
        };
        self.next_branch += 1;
        self.branches.push(branch);
        self.shown = self.branches.len() - 1;
        self.cut = None;
        self.line.truncate(at.steps);
        // They are those of another future.
        self.values.clear();
    }

    /// At the end of a line that undo has cut: if what comes next without any command is known as
    /// a branch, go on there instead of opening it again.
    pub(super) fn join_known_future(&mut self) {
        if self.cut.is_none() || self.cursor.steps < self.end().steps {
            return;
        }
        let commands = &self.branch().commands;
        // The branch in question has done all that was done here, and nothing since.
        let count = commands_before(commands, self.cursor.steps);
        let mut branches = self.branches.iter();
        let known = branches.find(|branch| {
            branch.end.steps > self.cursor.steps && branch.has_only(commands, count)
        });
        if let Some(branch) = known.map(Branch::id) {
            self.show(Place {
                branch,
                cut: None,
                cursor: self.cursor,
            });
        }
    }

    /// Shows this place. Of another branch than the one that is shown, everything beyond what the
    /// two have in common is played again.
    fn show(&mut self, place: Place) {
        let index = self.index(place.branch);
        let index = index.expect("places of a deleted branch are forgotten with it");
        if index != self.shown {
            let branch = &self.branches[index];
            // Both lines are the same up to their first different command: that much is not played again.
            self.line.truncate(self.branch().common_steps(branch));
            let frame = self.line.keyframes.before(self.line.steps());
            let (mut cluster, steps) = (frame.cluster.clone(), frame.steps);
            let common = self.line.stop(self.line.steps());
            replay(&mut cluster, steps, common, &branch.commands, |_, _| ());
            let line = &mut self.line;
            let record =
                |cluster: &Cluster<P>, events: &mut Vec<Event<P>>| line.push(events, cluster);
            replay(
                &mut cluster,
                common.steps,
                branch.end,
                &branch.commands,
                record,
            );
            self.shown = index;
            self.values = cluster.values().to_vec();
            self.cluster = cluster;
            self.cursor = branch.end;
        }
        self.cut = place.cut;
        self.on_events_changed();
        // A run from elsewhere may name a branch on which that place is not.
        self.go(self.nearest(place.cursor));
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use crate::base::ProcessId;
    use crate::history::{Branch, BranchId, Run, Session};
    use crate::protocol::single::Amnesia;
    use crate::scenario::built_in;
    use crate::simulation::{Command, Millis};

    /// Another future, in which this process is down.
    fn act(run: &mut Run, process: u16) {
        run.run_until(Millis(500));
        run.seek(Millis(20));
        let (process, amnesia) = (ProcessId(process), Amnesia::NONE);
        run.apply(Command::Crash { process, amnesia });
    }

    /// A run with a second branch, whose number is changed to this one.
    fn with_branch(id: BranchId) -> Run {
        let mut run = Run::new(Arc::new(built_in("hello").unwrap())).unwrap();
        act(&mut run, 1);
        assert_eq!(run.branches.len(), 2);
        run.branches[1].id = id;
        run
    }

    #[test]
    fn there_is_always_a_number_for_one_more_branch() {
        let after = |BranchId(id)| BranchId(id + 1);
        let linked = |id| Run::from_link(&with_branch(id).to_link());
        assert!(linked(after(BranchId::LINKED)).is_err());
        let mut run = linked(BranchId::LINKED).unwrap();
        act(&mut run, 2);
        let kept = |run| Session::restore(&Session::from_run(run).save());
        let session = kept(run).unwrap();
        let ids: Vec<BranchId> = session.run().branches.iter().map(Branch::id).collect();
        assert_eq!(
            ids,
            [BranchId(0), BranchId::LINKED, after(BranchId::LINKED)]
        );

        assert!(kept(with_branch(BranchId::KEPT)).is_ok());
        let why = kept(with_branch(after(BranchId::KEPT))).unwrap_err();
        assert!(
            why.to_string().contains("numbers that are too high"),
            "{why}"
        );
    }
}
