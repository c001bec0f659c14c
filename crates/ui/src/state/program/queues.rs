//! The queues of actions and tasks that wait for a worker to compute the steps of a user's JavaScript program.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

use paxos_program::playground::{Batch, Remote};

use super::loading::Loaded;
use crate::history::{LineId, Position};
use crate::state::Action;

/// A future that is polled after each answer from the worker. It yields something to show, or `None` if it only
/// computed steps in advance.
pub(super) type Task = Pin<Box<dyn Future<Output = Option<Loaded>>>>;

/// The queues, from the most urgent one to the least.
#[derive(Default)]
pub(super) struct Runner {
    /// The connection to the worker. When a run needs a step (the result of a handler) that the worker has not computed
    /// yet, this records it as *missing*.
    pub remote: Rc<Remote>,
    /// A task that replaces the shown run, or computes steps for the first queued action.
    pub urgent: RefCell<Option<Task>>,
    /// The actions that have not been applied yet, oldest first.
    pub actions: RefCell<VecDeque<Action>>,
    /// A task that opens another run of the document, which is the program together with its saved runs.
    pub background: RefCell<Option<Task>>,
    /// A task that computes the shown run's future steps, so that the time slider can show where the run ends.
    pub forecast: RefCell<Option<Task>>,
    /// The branch of the run, and the position of its last command, for which `forecast` was last started.
    pub forecast_of: Cell<Option<(LineId, Option<Position>)>>,
    /// The requests that the page has yet to send to the worker.
    pub outgoing: Cell<Option<Batch>>,
}

impl Runner {
    /// Requests the missing step from the worker, unless that is still busy with an earlier request. Returns `false` if
    /// no step is missing.
    pub fn request_missing(&self) -> bool {
        let Some(request) = self.remote.take_missing() else {
            return false;
        };
        if let Some(batch) = self.remote.send(request) {
            self.outgoing.set(Some(batch));
        }
        true
    }

    /// Polls the task in a slot, and asks the worker for the missing step if it is pending. Returns `Ready(None)` if
    /// the slot is empty.
    pub fn poll(&self, slot: &RefCell<Option<Task>>) -> Poll<Option<Option<Loaded>>> {
        let Some(mut task) = slot.take() else {
            return Poll::Ready(None);
        };
        let result = task.as_mut().poll(&mut Context::from_waker(Waker::noop()));
        if result.is_pending() {
            slot.replace(Some(task));
            self.request_missing();
        }
        result.map(Some)
    }

    /// Queues an action ahead of all others.
    pub fn do_next(&self, action: Action) {
        self.actions.borrow_mut().push_front(action);
    }

    /// Cancels all actions and tasks, because the shown run is about to be replaced.
    pub fn cancel(&self) {
        self.actions.take();
        self.forecast_of.take();
        drop([&self.urgent, &self.background, &self.forecast].map(RefCell::take));
    }
}
