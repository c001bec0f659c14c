//! One Undo for both the code and the run. The code editor and the page each keep their own history, and this file
//! decides whose turn it is.

use std::rc::Rc;

use super::action::Request;
use super::order::{Change, Order};
use crate::state::{Action, HistoryAction, Page};

impl Page {
    /// Returns the number of undoable edits and the number of commands. An action that can be undone changes one of
    /// these numbers.
    pub(super) fn undo_depth(&self) -> (usize, usize) {
        (self.history.undo_stack.len(), self.run().commands().count())
    }

    /// Returns whether this is an Undo or Redo that the code editor must handle: a code edit is next in order, or the
    /// run has nothing to undo or redo.
    pub(super) fn is_code_next(&self, action: &HistoryAction) -> bool {
        let (changes, for_run) = match action {
            HistoryAction::Undo => (&self.editor.order.done, self.undoable()),
            HistoryAction::Redo => (&self.editor.order.undone, self.redoable()),
            _ => return false,
        };
        match for_run {
            Some(_) => changes.last().is_some_and(Change::is_code),
            None => changes.iter().any(Change::is_code),
        }
    }

    pub(super) fn undo_code(&mut self, action: &HistoryAction) {
        self.editor.request(match action {
            HistoryAction::Undo => Request::Undo,
            _ => Request::Redo,
        });
    }

    /// Records in the undo order what an action has done to the run. `before` is the earlier `undo_depth`.
    pub(super) fn after_action(
        mut self: Rc<Self>,
        action: &Action,
        before: (usize, usize),
    ) -> Rc<Self> {
        let after = self.undo_depth();
        let is_note = matches!(action, Action::Narrate(_)) && after != before;
        // Playback may add commands, such as random faults or automatic deliveries. They are not changes by the user,
        // so do not record them.
        if after == before
            || matches!(action, Action::Time(_) | Action::Lesson(_)) && after.0 == before.0
        {
            return self;
        }
        let editor = &mut Rc::make_mut(&mut self).editor;
        editor.is_written |= is_note;
        let Order { done, undone } = &mut editor.order;
        match action {
            Action::History(HistoryAction::Undo) => undone.extend(done.pop_if(|it| !it.is_code())),
            Action::History(HistoryAction::Redo) => done.extend(undone.pop_if(|it| !it.is_code())),
            _ if after.0 == before.0 => editor.order.push(Change::Command),
            _ => editor.order.push(Change::Setup),
        }
        self
    }
}
