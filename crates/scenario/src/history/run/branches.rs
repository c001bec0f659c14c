//! The methods of [`Run`] that open, switch and delete branches, and implement undo and redo.
//!
//! A *branch* is one version of the run, and the *cursor* is the position that the user sees. Undo either returns to
//! the branch from which a command forked, or *cuts* the current branch: it hides the command and everything after it.

use crate::protocol::Protocol;
use crate::simulation::{Cluster, Command, Event};

use super::super::branch::{Branch, BranchError, BranchId, Recorded, commands_before};
use super::super::position::Position;
use super::super::recording::replay;
use super::super::undone::{Bookmark, Undone};
use super::Run;

impl<P: Protocol> Run<P> {
    /// Returns the command that undo would take back.
    pub fn undoable(&self) -> Option<&Command> {
        self.last_command().map(|recorded| &recorded.command)
    }

    /// Takes back the user's last command before the cursor, and moves the cursor to just before it. Returns `false` if
    /// there is no such command.
    pub fn undo(&mut self) -> bool {
        let Some(last) = self.last_command().cloned() else {
            return false;
        };
        let from = self.bookmark();
        self.leave();
        // The branch from which the command forked may have been deleted since.
        let opened_from = last.opened_from.filter(|&id| self.index(id).is_ok());
        self.undone.push(Undone {
            from,
            command: last.command,
        });
        self.show(Bookmark {
            branch: opened_from.unwrap_or(from.branch),
            // The original branch never had the command, so it needs no cut.
            cut: opened_from.is_none().then_some(last.at),
            cursor: last.at,
        });
        true
    }

    /// Restores a cut from a share link or saved session: undoes the command at step `at.steps` of the current branch,
    /// and then advances the clock to `at.time` unless a step is due by then. Does nothing if that step is not a
    /// command.
    pub(super) fn cut_at(&mut self, at: Position) {
        let commands = &self.branch().commands;
        let next = commands.get(commands_before(commands, at.steps)).cloned();
        let Some(next) = next.filter(|next| next.at.steps == at.steps) else {
            return;
        };
        self.undone.push(Undone {
            from: Bookmark {
                cursor: self.recording.after_steps(at.steps + 1),
                ..self.bookmark()
            },
            command: next.command,
        });
        self.cut = Some(next.at);
        self.move_cursor(next.at);
        if self.next_due().is_none_or(|due| due > at.time) {
            self.run_until(at.time);
        }
    }

    /// Returns the command that redo would bring back.
    pub fn redoable(&self) -> Option<&Command> {
        self.undone.last().map(|undone| &undone.command)
    }

    /// Returns to the branch and position at which undo was last called. Returns `false` if there is nothing to redo.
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

    /// Returns the current branch.
    pub fn branch(&self) -> &Branch {
        &self.branches[self.shown]
    }

    /// Switches to a branch, without any cut, at the position where the user last left it.
    ///
    /// # Errors
    /// Fails without changing anything if there is no such branch.
    pub fn switch(&mut self, id: BranchId) -> Result<(), BranchError> {
        let index = self.index(id)?;
        self.leave();
        // An explicit switch clears the redo stack.
        self.undone.clear();
        self.show(Bookmark {
            branch: id,
            cut: None,
            cursor: self.branches[index].left_at,
        });
        Ok(())
    }

    /// Names a branch. An empty name makes the branch unnamed again.
    ///
    /// # Errors
    /// Fails if there is no such branch.
    pub fn rename_branch(&mut self, id: BranchId, name: &str) -> Result<(), BranchError> {
        let index = self.index(id)?;
        self.branches[index].rename(name);
        Ok(())
    }

    /// Deletes a branch permanently. Its children keep all their commands and become children of its parent. If it is
    /// the current branch, the run switches to its parent, or else to the oldest other branch.
    ///
    /// # Errors
    /// Fails without changing anything if there is no such branch, or if it is the only one.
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
                // Each branch stores all of its commands, so the child loses nothing.
                child.parent = parent;
                child.fork = child.fork.min(fork);
            }
        }
        // Redo must not lead to the deleted branch.
        self.undone.retain(|undone| undone.from.branch != id);
        self.shown = self.index(shown)?;
        Ok(())
    }

    pub(super) fn index(&self, id: BranchId) -> Result<usize, BranchError> {
        let found = self.branches.binary_search_by_key(&id, Branch::id);
        found.map_err(|_| BranchError::Unknown(id))
    }

    pub(super) fn bookmark(&self) -> Bookmark {
        Bookmark {
            branch: self.branch().id,
            cut: self.cut,
            cursor: self.cursor,
        }
    }

    /// Returns how many of the user's commands lie before the cursor.
    #[doc(hidden)]
    pub fn commands_done(&self) -> usize {
        commands_before(&self.branch().commands, self.cursor.steps)
    }

    fn last_command(&self) -> Option<&Recorded> {
        self.branch()
            .commands
            .get(self.commands_done().checked_sub(1)?)
    }

    /// Remembers the cursor in the current branch, so that switching back returns to it. Does nothing while the branch
    /// is cut, because a cut is only temporary.
    fn leave(&mut self) {
        if self.cut.is_none() {
            self.branch_mut().left_at = self.cursor;
        }
    }

    /// Opens a new branch at the cursor and makes it current.
    pub(super) fn open_branch(&mut self) {
        self.leave();
        let at = self.cursor;
        let mut parent = self.branch();
        // Up to its fork, a branch is identical to its parent. So if the cursor is at or before the fork, go up to the
        // ancestor that has this position after its own fork.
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
            // `Run::record`, the caller, sets the replay cost when it records the branch's first step.
            work: 0,
        };
        self.next_branch += 1;
        self.branches.push(branch);
        self.shown = self.branches.len() - 1;
        self.cut = None;
        self.recording.truncate(at.steps);
        // The cached texts of proposed values may include some that were proposed after the cursor on the old branch.
        // Clear them: `Run::record`, the caller, refills them from the cluster.
        self.values.clear();
        self.known_slots.clear();
    }

    /// At a cut, switches to an existing branch that continues from here without a further command, so that stepping
    /// does not open a duplicate.
    pub(super) fn reuse_matching_branch(&mut self) {
        if self.cut.is_none() || self.cursor.steps < self.end().steps {
            return;
        }
        let commands = &self.branch().commands;
        // A matching branch has exactly the commands before the cursor, and has steps beyond the cursor.
        let count = commands_before(commands, self.cursor.steps);
        let mut branches = self.branches.iter();
        let known = branches.find(|branch| {
            branch.end.steps > self.cursor.steps && branch.has_only(commands, count)
        });
        if let Some(branch) = known.map(Branch::id) {
            self.show(Bookmark {
                branch,
                cut: None,
                cursor: self.cursor,
            });
        }
    }

    /// Shows a branch with the given cut and cursor. If it is not the current branch, replays it from the point where
    /// the two differ.
    fn show(&mut self, bookmark: Bookmark) {
        let index = self.index(bookmark.branch);
        let index = index.expect("deleting a branch removes its bookmarks");
        if index != self.shown {
            let branch = &self.branches[index];
            // Reuse the recording up to the first differing command.
            self.recording.truncate(self.branch().common_steps(branch));
            let frame = self.recording.keyframes.before(self.recording.steps());
            let (mut cluster, steps) = (frame.cluster.clone(), frame.steps);
            let common = self.recording.after_steps(self.recording.steps());
            // First catch up from the keyframe to the end of the shared part, which is already recorded.
            replay(&mut cluster, steps, common, &branch.commands, |_, _| ());
            // Then replay the rest of the branch, and record it.
            let recording = &mut self.recording;
            let record =
                |cluster: &Cluster<P>, events: &mut Vec<Event<P>>| recording.push(events, cluster);
            replay(
                &mut cluster,
                common.steps,
                branch.end,
                &branch.commands,
                record,
            );
            self.shown = index;
            self.values = cluster.values().to_vec();
            self.known_slots = cluster.known_slots().to_vec();
            self.cluster = cluster;
            self.cursor = branch.end;
        }
        self.cut = bookmark.cut;
        self.on_events_changed();
        // Clamp the cursor, because a share link or file may name a position that is not on this branch.
        self.move_cursor(self.nearest(bookmark.cursor));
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

    /// Opens a branch in which this process crashes.
    fn crash_in_new_branch(run: &mut Run, process: u16) {
        run.run_until(Millis(500));
        run.seek(Millis(20));
        let (process, amnesia) = (ProcessId(process), Amnesia::NONE);
        run.apply(Command::Crash { process, amnesia });
    }

    /// Returns a run whose second branch has this id.
    fn with_branch(id: BranchId) -> Run {
        let mut run = Run::new(Arc::new(built_in("hello").unwrap())).unwrap();
        crash_in_new_branch(&mut run, 1);
        assert_eq!(run.branches.len(), 2);
        run.branches[1].id = id;
        run
    }

    #[test]
    fn id_limits_leave_room_for_another_branch() {
        let after = |BranchId(id)| BranchId(id + 1);
        let linked = |id| Run::from_link(&with_branch(id).to_link());
        assert!(linked(after(BranchId::MAX_IN_LINK)).is_err());
        let mut run = linked(BranchId::MAX_IN_LINK).unwrap();
        crash_in_new_branch(&mut run, 2);
        let restored = |run| Session::restore(&Session::from_run(run).save());
        let session = restored(run).unwrap();
        let ids: Vec<BranchId> = session.run().branches.iter().map(Branch::id).collect();
        assert_eq!(
            ids,
            [
                BranchId(0),
                BranchId::MAX_IN_LINK,
                after(BranchId::MAX_IN_LINK)
            ]
        );

        assert!(restored(with_branch(BranchId::MAX_IN_SESSION)).is_ok());
        let why = restored(with_branch(after(BranchId::MAX_IN_SESSION))).unwrap_err();
        assert!(
            why.to_string().contains("numbers that are too high"),
            "{why}"
        );
    }
}
