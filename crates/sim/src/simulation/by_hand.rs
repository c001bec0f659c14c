//! The network in somebody's hand: time is logical, each act is one unit of it, and what may happen next is a list.

use crate::base::ProcessId;
use crate::protocol::Protocol;

use super::transit::Due;
use super::{Cluster, Command, Event, MessageId, Millis, Selector};

impl<P: Protocol> Cluster<P> {
    /// Whether somebody has the network in hand ([`Network::hand`](super::Network::hand)).
    pub fn is_in_hand(&self) -> bool {
        self.network.hand
    }

    /// A moment of the run in words: "120 ms", or "act 3" if the network is in hand.
    pub fn moment(&self, at: Millis) -> String {
        self.network.moment(at)
    }

    /// What may happen next without a fault: any message arrives, a proposer loses patience and tries a higher ballot,
    /// or the script gets what it wants. Messages come first, in the order in which they were sent.
    ///
    /// Every schedule without faults is a sequence of these.
    pub fn possible(&self) -> Vec<Command> {
        let mut messages: Vec<MessageId> = self.under_way().map(|envelope| envelope.id).collect();
        messages.sort_by_cached_key(|id| id.0);
        let arrives = |id| Command::Deliver {
            message: Selector::Id(id),
        };
        let waits = |&id: &ProcessId| self.check(&Command::Timeout { process: id }).is_ok();
        let impatient = self.processes().map(|(id, _)| id).filter(waits);
        let retries = impatient.map(|process| Command::Timeout { process });
        let wanted = self.planned().map(|(_, _, command)| command.clone());
        let wanted = wanted.filter(|command| self.check(command).is_ok());
        messages
            .into_iter()
            .map(arrives)
            .chain(retries)
            .chain(wanted)
            .collect()
    }

    /// The cluster as it would be if this were done now, and what would follow. Nothing changes.
    pub fn foresee(&self, command: Command) -> (Self, Vec<Event<P>>) {
        let (mut after, mut events) = (self.clone(), Vec::new());
        after.apply(command, &mut events);
        (after, events)
    }

    /// With the network in hand, an act takes one unit of time. What cannot be followed is none.
    pub(super) fn count_act(&mut self, command: &Command) {
        if self.network.hand && self.check(command).is_ok() {
            self.now = self.now.after(Millis(1));
        }
    }

    /// With the network in hand, who does what the script still wants has done it for the script.
    pub(super) fn take_from_script(&mut self, command: &Command) {
        let wanted = |(_, planned): &super::plan::Scheduled| planned == command;
        if self.network.hand
            && let Some(place) = self.script.left().iter().position(wanted)
        {
            self.script.rest_mut().remove(place);
        }
    }

    /// When an entry of the script has its turn. With the network in hand no two acts share a time, so one that would
    /// be too early comes directly after the last one.
    pub(super) fn turn(&self, (at, order): Due) -> Due {
        let earliest = match self.network.hand && self.recorded > 0 {
            true => self.now.after(Millis(1)),
            false => Millis(0),
        };
        (at.max(earliest), order)
    }

    /// With the network in hand, what a process says to itself has arrived when the act is over.
    pub(super) fn deliver_own(&mut self, events: &mut Vec<Event<P>>) {
        while self.network.hand
            && let Some(envelope) = self.transit.pop_next()
        {
            self.deliver(envelope, events);
            self.run_ready_commands(events);
        }
    }
}
