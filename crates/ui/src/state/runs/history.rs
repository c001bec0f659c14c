//! Undo and Redo, and switching between branches and runs.
//!
//! A run undoes its own commands. Other edits, such as changes to the processes, rules or names, are on the page's undo
//! stack. This file interleaves the two.
//!
//! A *run* is a scenario plus the user's commands. A command given in the past opens a new *branch* of the run. The
//! *session* holds all runs, of which one is shown. A *draft* is a value that is typed on a process but not proposed
//! yet.

use std::cell::RefMut;
use std::ops::Range;
use std::sync::Arc;

use crate::base::i18n::translate;
use crate::base::{ProcessId, mark, t};
use crate::history::{Run, RunId, Session};
use crate::simulation::{Command, NAME_LIMIT, Names, shorten};

use crate::state::runs::undo_step::{Renaming, Replaced, SavedState, UndoStep, pop_last_possible};
use crate::state::{Build, Editing, HistoryAction, Page, Runs};

/// The undo label for opening another run. A switch of runs with this label also switches to the new run's drafts, so
/// it is translated only where it is shown.
pub(in crate::state) const OPEN: &str = mark!("open another run");

impl Page {
    /// Returns a description of what Undo or Redo would change, or `None` if there is nothing to change.
    pub fn undo_label(&self, action: &HistoryAction) -> Option<String> {
        if self.is_for_code(action) {
            return Some("edit the code".into());
        }
        match action {
            HistoryAction::Undo => self.undoable(),
            _ => self.redoable(),
        }
    }

    /// Calls `apply` to undo or redo the `edit`, and tells screen readers. A move to another branch, which changes the
    /// whole picture, gets a notice instead.
    fn apply_edit(&mut self, label: &str, edit: Option<String>, apply: fn(&mut Self)) {
        let (run, branch) = (self.run().id(), self.run().branch().id());
        apply(self);
        let Some(text) = edit else { return };
        let text = t!("{label}: {text}");
        if self.run().id() == run && self.run().branch().id() != branch {
            return self.notify(text);
        }
        self.feedback.live_region = text.into();
    }

    pub(in crate::state) fn reduce_history(&mut self, action: HistoryAction) {
        match action {
            HistoryAction::Undo => self.apply_edit(t!("Undo"), self.undoable(), Self::undo),
            HistoryAction::Redo => self.apply_edit(t!("Redo"), self.redoable(), Self::redo),
            HistoryAction::ShowBranch(branch) => self.seek_with(|run| {
                // Do nothing if the branch has been deleted in the meantime.
                let _ = run.switch(branch);
            }),
            HistoryAction::NameBranch(id, name) => {
                // Do nothing if the branch has been deleted in the meantime.
                let _ = self.run_mut().rename_branch(id, &name);
            }
            HistoryAction::DeleteBranch(id) => {
                let deleted = self.run_mut().delete(id);
                match deleted {
                    Ok(()) => self.pause(),
                    Err(error) => self.refuse(&error),
                }
            }
            HistoryAction::ShowRun(run) => {
                self.dialog = None;
                let (left, is_back) = (self.run().id(), self.checked_run() == Some(run));
                self.switch_run(OPEN, |session| session.show(run));
                // Looking at a counterexample and coming back is not an edit.
                if is_back {
                    let is_own = |step: &UndoStep| step.shown != left && step.target.run() != left;
                    self.history.undo_stack.retain(is_own);
                }
            }
            HistoryAction::Replay(run) => self.replay(run),
        }
    }

    /// Calls `select` to show another run of the session, and returns whether it did. The switch becomes an undo step
    /// with the label `what`, which returns to the previous run.
    pub(in crate::state) fn switch_run(
        &mut self,
        what: &str,
        select: impl FnOnce(&mut Session) -> bool,
    ) -> bool {
        let left = self.run().id();
        let is_switched = select(&mut self.session.borrow_mut());
        if is_switched {
            self.record_switch(what, left);
            if what == OPEN {
                self.switch_drafts(left);
            }
            self.on_run_switched();
        }
        is_switched
    }

    /// Resets the selection after a switch to another run, and pauses where that run was left.
    pub(in crate::state) fn on_run_switched(&mut self) {
        self.stage.selected = None;
        self.stage.picked.clear();
        self.drop_proposed_drafts();
        // If the user had already played past the scenario's end, do not stop there again.
        let is_past_end = self.run().cursor().time > self.scenario().until;
        self.time.past_end = is_past_end;
        self.pause();
    }

    /// Returns a description of what Undo would take back.
    pub fn undoable(&self) -> Option<String> {
        let (session, stack) = (self.session.borrow(), &self.history.undo_stack);
        describe(&session, self.command_to_undo(&session), stack)
    }

    /// Returns a description of what Redo would bring back.
    pub fn redoable(&self) -> Option<String> {
        let (session, stack) = (self.session.borrow(), &self.history.redo_stack);
        describe(&session, self.command_to_redo(&session), stack)
    }

    /// Returns the command that Undo would take back: the run's last command, even if the user has rewound past it.
    /// Returns `None` if an edit came after that command, because the edit is undone first.
    fn command_to_undo<'s>(&self, session: &'s Session) -> Option<&'s Command> {
        let run = session.run();
        let edit = top(&self.history.undo_stack, session).filter(|step| step.shown == run.id());
        let (index, (_, last)) = run.commands().enumerate().last()?;
        edit.is_none_or(|edit| edit.commands <= index)
            .then_some(last)
    }

    /// Returns the command that Redo would bring back: the run's last undone command. Returns `None` if an edit was
    /// undone after it, because that edit is redone first.
    fn command_to_redo<'s>(&self, session: &'s Session) -> Option<&'s Command> {
        let run = session.run();
        let edit = top(&self.history.redo_stack, session).filter(|step| step.shown == run.id());
        run.redoable()
            .filter(|_| edit.is_none_or(|edit| edit.commands > run.commands().count()))
    }

    /// Makes the edit that was just made the next thing to undo.
    pub(in crate::state) fn record_edit(&mut self, what: String, target: SavedState) {
        let step = UndoStep::new(what, target, self.session.borrow().run());
        self.history.undo_stack.push(step);
        self.history.redo_stack.clear();
    }

    /// Records the switch away from the run `left` as the next thing to undo, if that run is still in the session.
    /// Without this step, Undo would go on to change `left` while it is not shown.
    pub(in crate::state) fn record_switch(&mut self, what: &str, left: RunId) {
        if self.run().id() != left && self.session.borrow().get(left).is_some() {
            self.record_edit(what.into(), SavedState::Run(left));
        }
    }

    /// Returns the run so that commands can be applied to it, and makes those commands the next to be undone, even if
    /// they are given in the past.
    pub(in crate::state) fn run_to_command(&mut self) -> RefMut<'_, Run> {
        let run = RefMut::map(self.session.borrow_mut(), Session::run_mut);
        // Each edit records how many commands preceded it. Cap that at the commands done so far, so that the new
        // commands count as later than all edits.
        let steps = self.history.undo_stack.iter_mut();
        for step in steps.filter(|step| step.shown == run.id()) {
            step.commands = step.commands.min(run.commands_done());
        }
        self.history.redo_stack.clear();
        self.history
            .started_together
            .retain(|(id, steps)| *id != run.id() || steps.end <= run.cursor().steps);
        run
    }

    /// Groups the commands after the first `count`, so that Undo takes them back at once.
    pub(in crate::state) fn group_commands_since(&mut self, count: usize) {
        let session = self.session.borrow();
        let run = session.run();
        if let Some((first, _)) = run.commands().nth(count) {
            let steps = first.steps..run.cursor().steps;
            self.history.started_together.push((run.id(), steps));
        }
    }

    /// Undoes or redoes a command with `step`, and then the other commands that were given together with it.
    fn repeat_within_group(&mut self, step: fn(&mut Run) -> bool) {
        let mut session = self.session.borrow_mut();
        let run = session.run_mut();
        while step(run) {
            let done = run.cursor().steps;
            let is_inside = |(id, steps): &(RunId, Range<u64>)| {
                *id == run.id() && steps.start < done && done < steps.end
            };
            if !self.history.started_together.iter().any(is_inside) {
                break;
            }
        }
        drop(session);
        self.pause();
    }

    pub(in crate::state) fn undo(&mut self) {
        if self.command_to_undo(&self.session.borrow()).is_some() {
            // Chaos would give the undone command again.
            self.sandbox.chaos = None;
            // The proposals of a picked future are not the user's.
            let is_own = self.future_caption(&self.run()).is_none();
            let before = if is_own { self.proposals() } else { Vec::new() };
            self.repeat_within_group(|run| {
                run.seek_to(run.end());
                run.undo()
            });
            // An undone proposal returns to its input field.
            for (id, value) in before.into_iter().skip(self.proposals().len()) {
                if !self.profile().input.is_sequence && self.draft(id).is_empty() {
                    self.set_draft(id, value.to_string());
                }
            }
            return;
        }
        let step = pop_last_possible(&mut self.history.undo_stack, &self.session.borrow());
        if let Some(step) = step {
            let back = self.restore(step);
            self.history.redo_stack.extend(back);
        }
    }

    /// Takes back the latest edit as a new edit with the label `what`, which can itself be undone.
    pub(in crate::state) fn reverse_last_edit(&mut self, what: &str) {
        let step = self.history.undo_stack.last().cloned();
        if let Some(back) = step.and_then(|step| self.restore(step)) {
            self.record_edit(what.into(), back.target);
        }
    }

    pub(in crate::state) fn redo(&mut self) {
        if self.command_to_redo(&self.session.borrow()).is_some() {
            self.repeat_within_group(Run::redo);
            return self.drop_proposed_drafts();
        }
        let step = pop_last_possible(&mut self.history.redo_stack, &self.session.borrow());
        if let Some(step) = step {
            // Redoing a change of the cluster turns the proposed values into drafts again, as the change itself did.
            let next = match &step.target {
                SavedState::Replaced(old) => Some(old.scenario.clone()),
                SavedState::Run(run) => self
                    .session
                    .borrow()
                    .get(*run)
                    .filter(|run| run.is_fresh())
                    .map(|run| run.scenario().clone()),
                _ => None,
            };
            if let Some(next) = next.filter(|next| next.script.is_empty()) {
                self.draft_proposals(&next);
            }
            let back = self.restore(step);
            self.history.undo_stack.extend(back);
        }
    }

    /// Applies an undo or redo step, and returns the step that reverses it.
    fn restore(&mut self, UndoStep { what, target, .. }: UndoStep) -> Option<UndoStep> {
        let current = self.run().id();
        if !self.session.borrow_mut().show(target.run()) {
            return None;
        }
        let narration = self.narration();
        let back = match target {
            SavedState::Renamed(run, Renaming { id, is, was }) => {
                self.set_name(id, &was)?;
                let (is, was) = (was, is);
                SavedState::Renamed(run, Renaming { id, is, was })
            }
            SavedState::Placed(run, places) => {
                let now = self.scenario().places.clone();
                for (id, place) in (0..).map(ProcessId).zip(places) {
                    self.run_mut().move_process(id, place);
                }
                SavedState::Placed(run, now)
            }
            SavedState::Narrated(run, narration) => {
                let now = self.narration();
                self.set_narration(*narration);
                self.notes.is_editing = self.is_narrated();
                SavedState::Narrated(run, now.into())
            }
            SavedState::Run(_) => {
                if what == OPEN {
                    self.switch_drafts(current);
                }
                SavedState::Run(current)
            }
            // The run that replaced the old one has made progress since. Keep it in the session (`true`), and add the
            // old run beside it.
            SavedState::Replaced(old) if !self.run().is_fresh() => {
                self.put_run(old.scenario, true).ok()?;
                self.set_narration(narration);
                self.substitute_run(old.was);
                SavedState::Run(old.by)
            }
            SavedState::Replaced(old) => {
                let scenario = self.scenario();
                self.put_run(old.scenario, false).ok()?;
                self.set_narration(narration);
                SavedState::Replaced(Replaced {
                    was: old.by,
                    by: self.substitute_run(old.was),
                    scenario,
                })
            }
        };
        self.on_run_switched();
        Some(UndoStep::new(what, back, self.session.borrow().run()))
    }

    /// Redirects all undo steps from a run that is gone to the shown run, so that they can still be undone. Returns the
    /// shown run's id.
    pub(in crate::state) fn substitute_run(&mut self, gone: RunId) -> RunId {
        let now = self.run().id();
        let history = &mut self.history;
        for step in history.undo_stack.iter_mut().chain(&mut history.redo_stack) {
            step.target.substitute(gone, now);
            if step.shown == gone {
                step.shown = now;
            }
        }
        now
    }

    /// Renames a process, as one step for Undo.
    pub(in crate::state) fn rename(&mut self, id: ProcessId, name: &str) {
        if let Some(old) = self.set_name(id, name) {
            let show = |name| shorten(name, usize::MAX);
            let what = t!(
                "{old} is renamed to {new}",
                old = show(&old),
                new = show(name)
            );
            let (is, was) = (name.into(), old);
            let run = self.run().id();
            let target = SavedState::Renamed(run, Renaming { id, is, was });
            self.record_edit(what, target);
            self.stage.selected = None;
        }
    }

    /// Renames a process and returns its old name. Returns `None` if the new name is invalid or the same.
    fn set_name(&mut self, id: ProcessId, name: &str) -> Option<Arc<str>> {
        let mut run = self.run_mut();
        let processes = &run.scenario().setup.processes;
        let old = processes.get(usize::from(id.0))?.name.clone();
        let taken = run.scenario().setup.id_of(name);
        let renamed = run.built_in_mut()?.rename(id, name);
        drop(run);
        match renamed {
            Ok(()) if *old == *name => None,
            Ok(()) => {
                for (known, _) in &mut self.sandbox.drafts {
                    if *known == old {
                        *known = name.into();
                    }
                }
                Some(old)
            }
            Err(_) if taken.is_some() => {
                let name = shorten(name, NAME_LIMIT);
                self.warn(t!("Another process is already named “{name}”."));
                None
            }
            Err(error) => {
                self.warn(t!("Invalid name: {reason}.", reason = error));
                None
            }
        }
    }
}

/// Returns the latest step that can still be applied.
fn top<'a>(stack: &'a [UndoStep], session: &Session) -> Option<&'a UndoStep> {
    stack.iter().rfind(|step| step.is_possible(session))
}

/// Describes the command, or else the top of the stack.
fn describe(session: &Session, command: Option<&Command>, stack: &[UndoStep]) -> Option<String> {
    let run = session.run();
    let names = Names::new(&run.scenario().setup, run.cluster());
    match command {
        Some(command) => Some(names.command(command).to_string()),
        None => top(stack, session).map(|step| match &*step.what {
            OPEN => translate(OPEN).into(),
            what => what.into(),
        }),
    }
}
