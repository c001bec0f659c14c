//! Progress: when a proposer tries again.
//!
//! Safety never depends on any of this (PMS §2.4): a retry is one more ballot. Where leaders send heartbeats, so is an
//! election: a server has one timer, for its next heartbeat if it leads, and otherwise for its patience.

use crate::base::{Ballot, ProcessId};

use crate::protocol::{CannotTry, Protocol, Pulse, Unfinished};

use super::process::{Purpose, Timer};
use super::{Backoff, Cluster, Command, Event, Fact, Millis, Refusal};

/// How often the random time is doubled at most.
const DOUBLINGS: u32 = 6;

impl<P: Protocol> Cluster<P> {
    /// A ballot began: its time begins. One draw, whatever the setting.
    pub(super) fn start_timer(&mut self, process: ProcessId) {
        self.stop_timer(process);
        // Drawn even where the setting does not need it: another back-off must not change the delays that
        // are drawn next.
        let extra = self.draw_extra(process);
        let timeout = self.setup.retry.timeout;
        // Servers that wait for heartbeats always wait for a random time: otherwise all would begin together.
        let is_client = self.roles(process).client;
        let listens = self.setup.heartbeat.is_some() && !is_client;
        let backoff = match self.setup.retry.backoff {
            _ if listens => Backoff::Random,
            // Nobody else would ever ask for what a client wants, so it asks again whatever servers do.
            Backoff::None if is_client => Backoff::Fixed,
            backoff => backoff,
        };
        let due = match backoff {
            // In hand nobody loses patience by themselves.
            _ if self.network.hand => return,
            Backoff::None => return,
            Backoff::Fixed => self.now.after(timeout),
            Backoff::Random => self.now.after(timeout).after(extra),
        };
        self.set_timer(process, due, Purpose::Retry);
    }

    /// A ballot cannot succeed any more: with random back-off the random time begins now. One
    /// draw, whatever the setting.
    pub(super) fn give_up_early(&mut self, process: ProcessId, ballot: Ballot) -> Option<Fact<P>> {
        let extra = self.draw_extra(process);
        let timer = self.process_mut(process).timer?;
        // Once for a ballot: further refusals find the timer set early, and do not put it off
        // again.
        let until = self.now.after(extra);
        let random = self.setup.retry.backoff == Backoff::Random;
        // At a fixed time both would retry together again, which is the duel that random times are there to
        // end.
        if !random || timer.purpose != Purpose::Retry || until >= timer.due.0 {
            return None;
        }
        self.stop_timer(process);
        self.set_timer(process, until, Purpose::EarlyRetry);
        Some(Fact::BacksOff {
            process,
            ballot,
            until,
        })
    }

    /// Somebody is there from now on. Where leaders send heartbeats, servers wait for them.
    pub(super) fn begin_to_wait(&mut self, process: ProcessId) {
        let waits = P::unfinished(&self.process_mut(process).node).is_some();
        if waits && self.setup.heartbeat.is_some() {
            self.start_timer(process);
        }
    }

    /// Where leaders send heartbeats, the time of a server goes by who leads.
    pub(super) fn keep_pulse(&mut self, process: ProcessId, pulse: Pulse) {
        let machine = self.process_mut(process);
        let timer = machine.timer.map(|timer| timer.purpose);
        let leads = timer == Some(Purpose::Heartbeat);
        if matches!(pulse, Pulse::Leads | Pulse::Hears) {
            machine.retries = 0;
        }
        match pulse {
            Pulse::Leads if leads => {}
            // The others are to know at once.
            Pulse::Leads => self.beat_at(process, self.now),
            Pulse::Waits if !leads => {}
            Pulse::Waits | Pulse::Hears | Pulse::Begins => self.start_timer(process),
        }
    }

    /// Sets the time of a leader's next heartbeat. In hand none comes by itself.
    fn beat_at(&mut self, process: ProcessId, at: Millis) {
        self.stop_timer(process);
        if !self.network.hand {
            self.set_timer(process, at, Purpose::Heartbeat);
        }
    }

    pub(super) fn stop_timer(&mut self, process: ProcessId) {
        if let Some(timer) = self.process_mut(process).timer.take() {
            self.timers.remove(&timer.due);
        }
    }

    /// The timer, already taken off the list, has run out.
    pub(super) fn timer_fires(&mut self, process: ProcessId, events: &mut Vec<Event<P>>) {
        self.process_mut(process).timer = None;
        // A timer runs only while a ballot is unfinished, so what can be in the way is that the
        // rounds are used up.
        if let Err(why) = self.time_out(process, false, events) {
            let command = Command::Timeout { process };
            self.record(events, Fact::Refused { command, why });
        }
    }

    /// Leaves the unfinished ballot behind and starts the next one with the same value of its own; or lets a leader send
    /// its next heartbeat.
    pub(super) fn time_out(
        &mut self,
        process: ProcessId,
        by_hand: bool,
        events: &mut Vec<Event<P>>,
    ) -> Result<(), Refusal> {
        let machine = &mut self.processes[usize::from(process.0)];
        // Asked for before the next attempt begins, which leaves this one behind.
        let left = P::unfinished(&machine.node).ok_or(Refusal::NothingToRetry)?;
        let step = P::retry(&self.setup.protocol, &mut machine.node)?;
        if let (Unfinished::Heartbeat, Some(every)) = (left, self.setup.heartbeat) {
            self.beat_at(process, self.now.after(every));
            self.did(process, step, events);
            return Ok(());
        }
        let retries = &mut self.process_mut(process).retries;
        *retries = retries.saturating_add(1);
        let timed_out = Fact::TimedOut {
            process,
            left,
            by_hand,
        };
        self.record(events, timed_out);
        self.did(process, step, events);
        Ok(())
    }

    fn set_timer(&mut self, process: ProcessId, at: Millis, purpose: Purpose) {
        // With its own place among what happens at that instant: two timers never fire as one.
        let due = (at, self.next_order());
        self.timers.insert(due, process);
        self.process_mut(process).timer = Some(Timer { due, purpose });
    }

    /// From nothing to one timeout, twice as much with each retry.
    fn draw_extra(&mut self, process: ProcessId) -> Millis {
        let retries = self.process_mut(process).retries;
        let timeout = self.setup.retry.timeout.0;
        // Two proposers that keep outbidding each other draw from ever longer times, until one is done
        // before the other begins.
        let longest = timeout.saturating_mul(1 << retries.min(DOUBLINGS));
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
