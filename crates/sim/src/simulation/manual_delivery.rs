//! Manual delivery, in which the user decides which message arrives next.
//!
//! Time is logical in this mode: nothing happens by itself, and each action takes one unit. Releasing all
//! messages ends the mode, and the run continues in milliseconds.
//!
//! The public API calls this mode `hand` or `in_hand`. The *script* is the list of commands that are scheduled for
//! later.

use crate::base::ProcessId;
use crate::protocol::Protocol;

use super::transit::Due;
use super::{Cluster, Command, Event, MessageId, Millis, Selector};

/// When manual delivery ends, the script's overdue commands follow each other at this interval.
const OVERDUE_INTERVAL: Millis = Millis(350);

impl<P: Protocol> Cluster<P> {
    /// Returns whether the run uses manual delivery ([`Network::hand`](super::Network::hand)).
    pub fn is_in_hand(&self) -> bool {
        self.network.hand
    }

    /// Returns whether the run's times mean anything. In a text script or a manual run, they only put events in order.
    #[doc(hidden)]
    pub fn is_timed(&self) -> bool {
        !self.is_scripted() && !self.is_in_hand()
    }

    /// Formats a time of this run: "120 ms", or "action 3" under manual delivery.
    pub fn moment(&self, at: Millis) -> String {
        self.network.moment(at)
    }

    /// Returns every action that can come next, apart from a new fault: delivering a message, firing a process's
    /// timeout, or executing any scripted command, which may itself be a fault. Messages come first, in sending order.
    ///
    /// Every schedule without other faults is a sequence of such actions.
    pub fn possible(&self) -> Vec<Command> {
        let mut messages: Vec<MessageId> = self.under_way().map(|envelope| envelope.id).collect();
        messages.sort_by_cached_key(|id| id.0);
        let arrives = |id| Command::Deliver {
            message: Selector::Id(id),
        };
        let waits = |&id: &ProcessId| self.check(&Command::Timeout { process: id }).is_ok();
        let can_retry = self.processes().map(|(id, _)| id).filter(waits);
        let retries = can_retry.map(|process| Command::Timeout { process });
        let scripted = self.planned().map(|(_, _, command)| command.clone());
        let scripted = scripted.filter(|command| self.check(command).is_ok());
        messages
            .into_iter()
            .map(arrives)
            .chain(retries)
            .chain(scripted)
            .collect()
    }

    /// Applies a command to a copy of the cluster, and returns the copy and the resulting events.
    pub fn foresee(&self, command: Command) -> (Self, Vec<Event<P>>) {
        let (mut after, mut events) = (self.clone(), Vec::new());
        after.apply(command, &mut events);
        (after, events)
    }

    /// Under manual delivery, advances time by one unit if the command can be executed.
    pub(super) fn count_action(&mut self, command: &Command) {
        if self.network.hand && self.check(command).is_ok() {
            self.now = self.now.after(Millis(1));
        }
    }

    /// Under manual delivery, removes a command from the script when the user gives it, so that it does not run twice.
    pub(super) fn take_from_script(&mut self, command: &Command) {
        let is_same = |(_, planned): &super::queue::Scheduled| planned == command;
        if self.network.hand
            && let Some(place) = self.script.remaining().iter().position(is_same)
        {
            self.script.remaining_mut().remove(place);
        }
    }

    /// Returns when a script entry actually runs. Under manual delivery no two actions share a time, so an overdue
    /// entry runs one unit after the latest action.
    pub(super) fn script_due(&self, (at, order): Due) -> Due {
        // Before the first event there has been no action, so an entry may still run at time 0.
        let earliest = match self.network.hand && self.recorded > 0 {
            true => self.now.after(Millis(1)),
            false => Millis(0),
        };
        (at.max(earliest), order)
    }

    /// Ends manual delivery: starts the timers, and gives new times to the commands that were waiting for the user.
    pub(super) fn end_manual_delivery(&mut self) {
        self.network.hand = false;
        for (process, name, after) in std::mem::take(&mut self.stopped_timers) {
            self.set_timer(process, name, after);
        }
        let (now, script) = (self.now, self.script.remaining_mut());
        // The network now decides what happens to each message.
        script.retain(|((at, _), command)| *at >= now || command.message().is_none());
        let mut next = now;
        for ((at, _), _) in script.iter_mut().filter(|((at, _), _)| *at < now) {
            (*at, next) = (next, next.after(OVERDUE_INTERVAL));
        }
        self.sort_script();
    }

    /// Under manual delivery, delivers the messages that processes have sent to themselves, as part of the current
    /// action. These are the only messages in flight, because all others are held at their sender.
    pub(super) fn deliver_loopback(&mut self, events: &mut Vec<Event<P>>) {
        while self.network.hand
            && let Some(envelope) = self.transit.pop_next()
        {
            self.deliver(envelope, events);
            self.run_ready_commands(events);
        }
    }
}
