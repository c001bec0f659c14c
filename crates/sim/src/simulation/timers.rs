//! Runs handlers with a [`Context`] and applies their effects: timers, backoff and extra messages.
//!
//! Safety never depends on timers (*Paxos Made Simple*, §2.4): a retry is just one more ballot.

use crate::base::{Ballot, ProcessId};
use crate::protocol::{CannotTry, Context, Effect, Protocol, TimerName, Timing};

use super::workload::PAUSE;
use super::{Backoff, Cluster, Command, Event, Fact, Millis, Refusal};

/// The maximum number of times that the range of the random backoff doubles.
const MAX_DOUBLINGS: u32 = 6;

impl<P: Protocol> Cluster<P> {
    /// Calls a handler of a process, and returns its result and the effects that it requested.
    pub(super) fn call_handler<T>(
        &mut self,
        process: ProcessId,
        handler: impl FnOnce(&P::Config, &mut P::Node, &mut Context<P::Message>) -> T,
    ) -> (T, Vec<Effect<P::Message>>) {
        let machine = &mut self.processes[usize::from(process.0)];
        let heartbeat = self.setup.heartbeat.map(|every| every.0);
        let mut context = Context::new(self.now.0, heartbeat, &machine.timers);
        let result = handler(&self.setup.protocol, &mut machine.node, &mut context);
        (result, context.into_effects())
    }

    /// Applies a handler's effects in order. `by_command` is true if the handler ran for a `timeout` command, rather
    /// than for an expired timer or a step.
    pub(super) fn apply_effects(
        &mut self,
        process: ProcessId,
        effects: Vec<Effect<P::Message>>,
        by_command: bool,
        events: &mut Vec<Event<P>>,
    ) {
        for effect in effects {
            match effect {
                Effect::Send(to, message) if self.process(to).is_some() => {
                    self.send_to(process, to, message, events)
                }
                Effect::Send(..) | Effect::Retry(Timing::Unchanged) => {}
                Effect::SetTimer(name, after) => self.set_timer(process, name, Millis(after)),
                Effect::CancelTimer(name) => self.cancel_timer(process, name),
                Effect::Retry(Timing::Begins) => {
                    self.cancel_timer(process, PAUSE);
                    let backoff = match self.setup.retry.backoff {
                        // No other process would resend a client's command, so a client always retries.
                        Backoff::None if self.roles(process).client => Backoff::Fixed,
                        backoff => backoff,
                    };
                    self.start_retry(process, backoff);
                }
                Effect::Retry(Timing::Ends) => {
                    self.process_mut(process).retries = 0;
                    self.cancel_timer(process, TimerName::RETRY);
                    self.pause_client(process);
                }
                Effect::Retry(Timing::Hopeless(ballot)) => {
                    self.back_off_early(process, ballot, events)
                }
                Effect::RetryAtRandom => self.start_retry(process, Backoff::Random),
                Effect::ResetBackoff => self.process_mut(process).retries = 0,
                Effect::TimedOut(left) => {
                    let retries = &mut self.process_mut(process).retries;
                    *retries = retries.saturating_add(1);
                    self.record(
                        events,
                        Fact::TimedOut {
                            process,
                            left,
                            by_hand: by_command,
                        },
                    );
                }
            }
        }
    }

    /// Runs the start handler of a process that has started, restarted or joined.
    pub(super) fn start(&mut self, process: ProcessId, events: &mut Vec<Event<P>>) {
        let ((), effects) = self.call_handler(process, P::on_start);
        self.apply_effects(process, effects, false, events);
        self.pause_client(process);
    }

    /// Handles a timer that has expired.
    pub(super) fn timer_fires(
        &mut self,
        process: ProcessId,
        name: TimerName,
        events: &mut Vec<Event<P>>,
    ) {
        self.cancel_timer(process, name);
        if name == PAUSE {
            self.send_workload(process, events);
        } else if let Err(why) = self.fire(process, name, false, events) {
            let command = Command::Timeout { process };
            self.record(events, Fact::Refused { command, why });
        }
    }

    /// Calls the handler of a timer, whether or not the timer was running.
    pub(super) fn fire(
        &mut self,
        process: ProcessId,
        name: TimerName,
        by_command: bool,
        events: &mut Vec<Event<P>>,
    ) -> Result<(), Refusal> {
        self.update_clock(process);
        self.count_ballot(process);
        let (step, effects) = self.call_handler(process, |config, node, context| {
            P::on_timer(config, node, name, context)
        });
        let step = step?;
        self.apply_effects(process, effects, by_command, events);
        self.process_step(process, step, events);
        Ok(())
    }

    /// Stops every timer of a process.
    pub(super) fn cancel_timers(&mut self, process: ProcessId) {
        self.stopped_timers.retain(|timer| timer.0 != process);
        while let Some(&(name, _)) = self.process_mut(process).timers.last() {
            self.cancel_timer(process, name);
        }
    }

    fn cancel_timer(&mut self, process: ProcessId, name: TimerName) {
        self.stopped_timers
            .retain(|timer| (timer.0, timer.1) != (process, name));
        let machine = self.process_mut(process);
        // Canceling the retry timer also clears `backs_off`, the flag that this timer was shortened.
        machine.backs_off &= name != TimerName::RETRY;
        if let Some(place) = machine.timers.iter().position(|(its, _)| *its == name) {
            let (_, (at, order)) = machine.timers.remove(place);
            self.timers.remove(&(Millis(at), order));
        }
    }

    /// Starts or restarts a timer. No timer runs under manual delivery (`network.hand`), where the user picks each
    /// action.
    pub(super) fn set_timer(&mut self, process: ProcessId, name: TimerName, after: Millis) {
        self.cancel_timer(process, name);
        if self.network.hand {
            self.stopped_timers.push((process, name, after));
        } else {
            // Each timer gets its own order within its instant, so the keys of two timers never collide.
            let (at, order) = (self.now.after(after), self.next_order());
            self.timers.insert((at, order), (process, name));
            self.process_mut(process).timers.push((name, (at.0, order)));
        }
    }

    fn start_retry(&mut self, process: ProcessId, backoff: Backoff) {
        // Draw the random delay even if it is not used, so that changing the backoff does not change the message delays
        // that follow.
        let extra = self.draw_backoff(process);
        let timeout = self.setup.retry.timeout;
        match backoff {
            Backoff::None => self.cancel_timer(process, TimerName::RETRY),
            Backoff::Fixed => self.set_timer(process, TimerName::RETRY, timeout),
            Backoff::Random => self.set_timer(process, TimerName::RETRY, timeout.after(extra)),
        }
    }

    /// Shortens the retry timer when too many acceptors have refused a ballot. This happens once per ballot, and only
    /// with random backoff, because a fixed wait would make two proposers retry together again.
    fn back_off_early(&mut self, process: ProcessId, ballot: Ballot, events: &mut Vec<Event<P>>) {
        let extra = self.draw_backoff(process);
        let until = self.now.after(extra);
        let is_random = self.setup.retry.backoff == Backoff::Random;
        let machine = self.process_mut(process);
        if is_random && !machine.backs_off && machine.retries_at().is_some_and(|due| until < due) {
            self.set_timer(process, TimerName::RETRY, extra);
            self.process_mut(process).backs_off = true;
            self.record(
                events,
                Fact::BacksOff {
                    process,
                    ballot,
                    until,
                },
            );
        }
    }

    /// Draws the random part of the backoff. Its limit starts at one timeout, and doubles with each retry.
    fn draw_backoff(&mut self, process: ProcessId) -> Millis {
        let retries = self.process_mut(process).retries;
        let timeout = self.setup.retry.timeout.0;
        // Two proposers that keep interrupting each other wait longer and longer, until one finishes before the other
        // retries.
        let longest = timeout.saturating_mul(1 << retries.min(MAX_DOUBLINGS));
        let longest = u32::try_from(longest).unwrap_or(u32::MAX);
        Millis(u64::from(self.rng.between(0, longest)))
    }
}

impl From<CannotTry> for Refusal {
    fn from(why: CannotTry) -> Self {
        match why {
            CannotTry::NotAProposer => Refusal::NotAProposer,
            CannotTry::NoServer => Refusal::NoServer,
            CannotTry::NothingToTry => Refusal::NothingToRetry,
            CannotTry::OutOfRounds => Refusal::OutOfRounds,
        }
    }
}
