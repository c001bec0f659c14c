//! What a handler can do besides changing its node: read the clock, send messages and set timers.
//!
//! A [`Context`] only collects effects. The simulator applies them in order after the handler returns, so handlers do
//! no I/O.
//!
//! A *node* is the protocol state of one process. A *step* records what one handler did, and why.

use crate::base::{Ballot, ProcessId};

/// The name of a timer. A process has at most one running timer of each name, and a crash cancels all of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimerName(pub &'static str);

impl TimerName {
    /// The timer that [`Context::retry`] controls. The simulator's `timeout` command fires it, whether or not it is
    /// running.
    pub const RETRY: Self = Self("retry");
}

/// What a node is waiting for, which determines what it does when its timer fires.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unfinished {
    /// A proposer waits for this ballot to finish.
    Ballot(Ballot),
    /// A client waits for the reply to this command.
    Command(crate::base::Value),
    /// A server waits to hear from the leader.
    Leader,
    /// A leader waits to send its next heartbeat.
    Heartbeat,
}

/// The effect of a step on the retry timer, whose duration and backoff are settings of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timing {
    /// The timer keeps running, or stays off.
    Unchanged,
    /// An attempt began, so the timer restarts.
    Begins,
    /// The attempt is finished, so the timer stops.
    Ends,
    /// Too many acceptors have refused this ballot for it to be likely to succeed. With random backoff, the timer may
    /// be shortened to just the random delay. Otherwise it keeps running.
    Hopeless(Ballot),
}

/// One action that a handler requested through its [`Context`].
#[derive(Debug)]
pub(crate) enum Effect<M> {
    Send(ProcessId, M),
    SetTimer(TimerName, u64),
    CancelTimer(TimerName),
    Retry(Timing),
    RetryAtRandom,
    ResetBackoff,
    TimedOut(Unfinished),
}

/// A running timer: its name, and when it fires as `(milliseconds, order within that instant)`.
pub(crate) type Running = (TimerName, (u64, u64));

/// A process's access to time and the network during one call of a handler. Times are in milliseconds.
#[derive(Debug)]
pub struct Context<'a, M> {
    now: u64,
    heartbeat: Option<u64>,
    running: &'a [Running],
    effects: Vec<Effect<M>>,
}

impl<'a, M> Context<'a, M> {
    pub(crate) fn new(now: u64, heartbeat: Option<u64>, running: &'a [Running]) -> Self {
        Self {
            now,
            heartbeat,
            running,
            effects: Vec::new(),
        }
    }

    pub(crate) fn into_effects(self) -> Vec<Effect<M>> {
        self.effects
    }

    /// Returns the virtual time of the simulation.
    pub fn now(&self) -> u64 {
        self.now
    }

    /// Returns the run's heartbeat interval, if it has one.
    pub fn heartbeat(&self) -> Option<u64> {
        self.heartbeat
    }

    /// Sends a message. A step can also imply a message, which `Protocol::message` returns. That one is sent without a
    /// call to this method.
    pub fn send(&mut self, to: ProcessId, message: M) {
        self.effects.push(Effect::Send(to, message));
    }

    /// Starts or restarts a timer. Timers do not run under manual delivery, where the user picks each message to
    /// deliver.
    pub fn set_timer(&mut self, name: TimerName, after: u64) {
        self.effects.push(Effect::SetTimer(name, after));
    }

    /// Stops a timer if it is running.
    pub fn cancel_timer(&mut self, name: TimerName) {
        self.effects.push(Effect::CancelTimer(name));
    }

    /// Returns whether a timer was running when the handler was called.
    pub fn is_running(&self, name: TimerName) -> bool {
        self.running.iter().any(|(running, _)| *running == name)
    }

    /// Updates the retry timer according to the run's backoff setting.
    pub fn retry(&mut self, timing: Timing) {
        if timing != Timing::Unchanged {
            self.effects.push(Effect::Retry(timing));
        }
    }

    /// Restarts the retry timer with random backoff, whatever the run's setting.
    pub fn retry_at_random(&mut self) {
        self.effects.push(Effect::RetryAtRandom);
    }

    /// Resets the range of the random backoff to its initial size.
    pub fn reset_backoff(&mut self) {
        self.effects.push(Effect::ResetBackoff);
    }

    /// Records that the process timed out while waiting for `left`. This doubles the range of its next random backoff,
    /// up to a limit.
    pub fn timed_out(&mut self, left: Unfinished) {
        self.effects.push(Effect::TimedOut(left));
    }

    /// Runs a handler of a wrapped protocol with a context of its own. Then adds the handler's effects to this context,
    /// converting its messages.
    pub fn within<N: Into<M>, T>(&mut self, handler: impl FnOnce(&mut Context<N>) -> T) -> T {
        let mut inner = Context::new(self.now, self.heartbeat, self.running);
        let result = handler(&mut inner);
        for effect in inner.effects {
            self.effects.push(match effect {
                Effect::Send(to, message) => Effect::Send(to, message.into()),
                Effect::SetTimer(name, after) => Effect::SetTimer(name, after),
                Effect::CancelTimer(name) => Effect::CancelTimer(name),
                Effect::Retry(timing) => Effect::Retry(timing),
                Effect::RetryAtRandom => Effect::RetryAtRandom,
                Effect::ResetBackoff => Effect::ResetBackoff,
                Effect::TimedOut(left) => Effect::TimedOut(left),
            });
        }
        result
    }
}
