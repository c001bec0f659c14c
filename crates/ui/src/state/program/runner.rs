//! Drives the actions and tasks that need steps of a user's JavaScript program, which a worker computes.
//!
//! An action is a transaction. If it needs a step that is not known, the page is restored, the worker is asked, and the
//! action is tried again. A longer operation is a *task*: a future that is polled after each answer, and so never
//! starts over.

use std::rc::Rc;
use std::task::Poll;

use paxos_program::playground::Batch;

use super::action::CodeAction;
use super::loading::{Loaded, play_on};
use super::queues::{Runner, Task};
use crate::state::{Action, Build, HistoryAction, Page};

/// How many steps of a run's future are computed in the background, for the time slider and for exported files.
const FORECAST_STEPS: u64 = 400;

/// If an action has simulated this many new steps before it has to wait for the worker, a task fetches as many again in
/// advance.
const PREFETCH_AFTER_STEPS: u64 = 16;

impl Page {
    /// Returns the page after an action. If the action has to wait for the worker, the page stays unchanged until then.
    pub(super) fn reduce_or_wait(mut self: Rc<Self>, action: Action) -> Rc<Self> {
        let runner = self.editor.runner.clone();
        let is_passive = matches!(
            action,
            Action::View(_) | Action::Dialog(_) | Action::Notice(_)
        );
        // If the user has just typed, switch to the new code first. Otherwise the run would be replaced just after this
        // action changed it.
        let needs_code = matches!(
            action,
            Action::Code(CodeAction::Run)
                | Action::Cluster(_)
                | Action::Dialog(_)
                | Action::Time(_)
                | Action::Lesson(_)
        );
        if self.editor.is_typing && needs_code && !action.is_by_clock() {
            self = self.reduce(Action::Code(CodeAction::Settle));
        }
        // An Undo or Redo that is still waiting must not apply to what is typed after it.
        if let Action::Code(CodeAction::Edited(_, None)) = action {
            let mut actions = runner.actions.borrow_mut();
            actions.retain(|it| {
                !matches!(
                    it,
                    Action::History(HistoryAction::Undo | HistoryAction::Redo)
                )
            });
        }
        let is_next = runner.actions.borrow().iter().all(Action::is_by_clock);
        match action {
            Action::Code(CodeAction::Answered(reply)) => runner.remote.receive(reply),
            Action::Code(action) if !action.needs_run() => {
                self = self.changed(|page| page.reduce_code(action))
            }
            // The code editor's own history does not need the worker.
            Action::History(action) if is_next && self.is_for_code(&action) => {
                self = self.changed(|page| page.undo_code(&action))
            }
            // Drop the clock's ticks while waiting, so that they do not pile up.
            action if action.is_by_clock() && self.is_stalled() => {}
            // An action that changes only the view need not wait for the urgent task, so apply it now.
            action
                if is_passive && self.time.mode.is_still() && runner.urgent.borrow().is_some() =>
            {
                self = self.reduce_now(action);
                runner.remote.take_missing();
            }
            action => runner.actions.borrow_mut().push_back(action),
        }
        while let Some(page) = self.clone().advance(&runner) {
            self = page;
        }
        self
    }

    /// Does the next piece of work that does not need the worker, most urgent first. Returns `None` if there is none.
    fn advance(self: Rc<Self>, runner: &Runner) -> Option<Rc<Self>> {
        let finished = |page: Rc<Self>, loaded: Option<Loaded>| match loaded {
            Some(loaded) => page.changed(|page| page.on_loaded(loaded)),
            None => page,
        };
        let Poll::Ready(urgent) = runner.poll(&runner.urgent) else {
            return None;
        };
        if let Some(loaded) = urgent {
            return Some(finished(self, loaded));
        }
        let action = runner.actions.borrow_mut().pop_front();
        if let Some(action) = action {
            return self.attempt(runner, action);
        }
        if self.start_loading() {
            return Some(self);
        }
        if self.are_checks_stale() {
            return Some(self.changed(Self::start_checks));
        }
        let Poll::Ready(background) = runner.poll(&runner.background) else {
            return None;
        };
        if let Some(loaded) = background {
            return Some(finished(self, loaded));
        }
        self.start_forecast(runner);
        matches!(runner.poll(&runner.forecast), Poll::Ready(Some(_))).then(|| {
            self.time.forecast.take();
            self.changed(|_| {})
        })
    }

    /// Applies an action. If it needs a step from the worker, leaves the page as it was, puts the action back at the
    /// front of the queue, and returns `None`.
    fn attempt(self: Rc<Self>, runner: &Runner, action: Action) -> Option<Rc<Self>> {
        // Save everything that clones of the page share, to roll it back below.
        let (session, time) = (self.session.borrow().clone(), &self.time);
        let clock = [&time.instant, &time.pace, &time.next_note_at].map(|it| (it, it.get()));
        let (mode, before) = (time.latest_mode.get(), self.undo_depth());
        let page = match action.clone() {
            Action::History(action) if self.is_for_code(&action) => {
                self.clone().changed(|page| page.undo_code(&action))
            }
            action => self.clone().reduce_now(action),
        };
        // Drawing needs the moments of the run's captions, which may lie in the future. Compute them now, so that any
        // missing step is requested.
        page.run().stops();
        if !runner.request_missing() {
            return Some(page.after_action(&action, before));
        }
        let (run, recorded) = (page.run().clone(), session.run().end().steps);
        let gain = run.end().steps.saturating_sub(recorded);
        if gain >= PREFETCH_AFTER_STEPS && !action.is_by_clock() {
            let task = play_on(runner.remote.clone(), run, gain);
            runner.urgent.replace(Some(Box::pin(task)));
        }
        *self.session.borrow_mut() = session;
        clock.into_iter().for_each(|(cell, value)| cell.set(value));
        time.latest_mode.set(mode);
        time.forecast.take();
        runner.do_next(action);
        None
    }

    /// Starts the *forecast*, which computes the run's future in the background, once for each branch and last command.
    /// A run with random faults, or a long one with timers, has no end and is skipped: its forecast would only make the
    /// worker replay the run after each fault.
    fn start_forecast(&self, runner: &Runner) {
        let run = &*self.run();
        let subject = Some((run.line_id(), run.commands().last().map(|(at, _)| at)));
        let is_long = run.end().steps > FORECAST_STEPS && !self.is_manual();
        let is_endless = self.has_chaos(run) || is_long && self.program().uses_timers();
        if runner.forecast_of.replace(subject) != subject {
            let task =
                (!is_endless).then(|| play_on(runner.remote.clone(), run.clone(), FORECAST_STEPS));
            runner.forecast.replace(task.map(|it| Box::pin(it) as Task));
        }
    }

    /// Discards the forecast, because the run has another program.
    pub(super) fn forget_forecast(&self) {
        self.editor.runner.forecast_of.take();
        self.time.forecast.take();
    }

    /// Returns a new revision of the page with this change.
    pub(super) fn changed(self: Rc<Self>, change: impl FnOnce(&mut Self)) -> Rc<Self> {
        let mut page = Self::clone(&self);
        page.revision += 1;
        change(&mut page);
        page.time.latest_mode.set(page.clock_mode());
        page.without_waiting(|| page.update_clock());
        page.into()
    }

    /// Takes the batch that the worker has to answer with [`CodeAction::Answered`].
    pub fn take_batch(&self) -> Option<Batch> {
        self.editor.runner.outgoing.take()
    }
}
