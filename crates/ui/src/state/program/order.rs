//! The order in which the user has changed the code and the run.

use std::rc::Rc;

use super::action::Rewind;

/// Something that the user has changed.
#[derive(Clone, PartialEq)]
pub(super) enum Change {
    Run,
    /// A series of edits, with the code before it.
    Code(Rc<str>),
}

/// What was changed and what was undone, the latest last.
#[derive(Clone, Default)]
pub(super) struct Order {
    pub done: Vec<Change>,
    pub undone: Vec<Change>,
}

impl Order {
    pub fn on_run_changed(&mut self) {
        self.done.push(Change::Run);
        self.undone.clear();
    }

    /// Notes an edit. `step` says whether it comes from Undo or Redo.
    pub fn on_edit(&mut self, before: &Rc<str>, after: &str, step: Option<Rewind>) {
        match (step, self.done.last()) {
            (Some(Rewind::Undo), Some(Change::Code(start))) if **start == *after => {
                drop(self.done.pop())
            }
            (Some(Rewind::Undo), _) | (_, Some(Change::Code(_))) => {}
            _ => self.done.push(Change::Code(before.clone())),
        }
        match step {
            Some(Rewind::Undo) => self.undone.push(Change::Code(before.clone())),
            Some(_) => drop(self.undone.pop()),
            None => self.undone.clear(),
        }
    }
}
