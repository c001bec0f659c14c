//! Passes each process its local time, and reports the running leases and grants.
//!
//! A *lease* lets the leader answer reads from its own state. It needs a quorum of *grants*, in which acceptors pledge
//! to serve no other leader for a fixed time.

use crate::base::ProcessId;
use crate::protocol::{Countdown, Notice, Protocol};

use super::Cluster;
use super::clock::Clock;

impl<P: Protocol> Cluster<P> {
    /// Returns the speed of a process's clock, as a percentage of real time.
    pub fn clock_speed(&self, id: ProcessId) -> u8 {
        self.process(id)
            .map_or(Clock::EXACT.speed, |process| process.clock.speed)
    }

    /// Tells a process the time, before one of its handlers runs. There is no time under manual delivery
    /// (`network.hand`).
    pub(super) fn update_clock(&mut self, id: ProcessId) {
        let process = &mut self.processes[usize::from(id.0)];
        let now = (!self.network.hand).then_some(self.now.0);
        P::set_time(&mut process.node, &self.observer, now);
        if self.setup.extensions.lease.is_some() {
            P::notify(
                &self.setup.protocol,
                &mut process.node,
                &Notice::Clock(process.clock.read(self.now)),
            );
        }
    }
}

impl Cluster {
    /// Returns the remaining milliseconds of a server's lease by its own clock, if it leads and holds one.
    pub fn lease_of(&self, id: ProcessId) -> Option<u64> {
        let process = self.process(id)?;
        let node = process.node.multi()?;
        let leader = node.leader.as_ref().filter(|leader| leader.leads())?;
        node.lease
            .as_ref()?
            .left(leader.ballot()?, process.clock.read(self.now))
    }

    /// Returns an acceptor's running grant, if it has one.
    pub fn grant_of(&self, id: ProcessId) -> Option<Countdown> {
        let process = self.process(id)?;
        process
            .node
            .multi()?
            .lease
            .as_ref()?
            .grant(process.clock.read(self.now))
    }
}
