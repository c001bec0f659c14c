//! One order of Undo for the code and the run. The code editor and the page each keep their own history.

use std::rc::Rc;

use super::action::Request;
use super::order::{Change, Order};
use crate::state::{Action, HistoryAction, Page};

impl Page {
    /// Grows with each change of the run or the cluster that can be undone.
    pub(super) fn undo_depth(&self) -> (usize, usize) {
        (
            self.history.undo_stack.len(),
            self.session.borrow().run().commands().count(),
        )
    }

    /// Whether this is Undo or Redo, and it is the code's turn.
    pub fn is_for_code(&self, action: &HistoryAction) -> bool {
        let (changes, for_run) = match action {
            HistoryAction::Undo => (&self.editor.order.done, self.undoable()),
            HistoryAction::Redo => (&self.editor.order.undone, self.redoable()),
            _ => return false,
        };
        // The editor's history outlasts a reload, so it may have more than this order knows.
        matches!(changes.last(), Some(Change::Code(_))) || for_run.is_none()
    }

    /// Whether Undo or Redo is known to change the code.
    pub fn changes_code(&self, action: &HistoryAction) -> bool {
        let order = &self.editor.order;
        let changes = if matches!(action, HistoryAction::Undo) {
            &order.done
        } else {
            &order.undone
        };
        self.is_for_code(action) && changes.iter().any(|it| *it != Change::Run)
    }

    pub(super) fn undo_code(&mut self, action: &HistoryAction) {
        self.editor
            .request(if matches!(action, HistoryAction::Undo) {
                Request::Undo
            } else {
                Request::Redo
            });
    }

    /// Notes what an action has done to the run. `before` is the depth before it.
    pub(super) fn after_action(
        mut self: Rc<Self>,
        action: &Action,
        before: (usize, usize),
    ) -> Rc<Self> {
        let after = self.undo_depth();
        let is_note = matches!(action, Action::Narrate(_)) && after != before;
        if after == before
            || matches!(action, Action::Time(_) | Action::Story(_)) && after.0 == before.0
        {
            return self;
        }
        let editor = &mut Rc::make_mut(&mut self).editor;
        editor.is_written |= is_note;
        let Order { done, undone } = &mut editor.order;
        match action {
            Action::History(HistoryAction::Undo) => {
                undone.extend(done.pop_if(|it| *it == Change::Run))
            }
            Action::History(HistoryAction::Redo) => {
                done.extend(undone.pop_if(|it| *it == Change::Run))
            }
            _ => editor.order.on_run_changed(),
        }
        self
    }
}
