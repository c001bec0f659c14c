//! A machine that takes part in a protocol.

use crate::base::Amnesia;
use crate::protocol::{Any, Nodes, One, Protocol};

use super::{Millis, Stored};

/// A process: the roles that its protocol gives it, on one machine, which crash together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Process<P: Protocol = Any> {
    /// Whether it has joined: some do so only later.
    pub(super) joined: bool,
    /// Whether it runs.
    pub up: bool,
    /// Its state.
    pub node: P::Node,
    /// The retry timer of its attempt, if it runs. Volatile.
    pub(super) timer: Option<Timer>,
    /// How many attempts in a row it has started because one before timed out. Volatile.
    pub(super) retries: u32,
    /// What the last crash did to the storage.
    pub(super) stored: Stored,
}

/// A running retry timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Timer {
    /// When it fires, and its place among what happens at that instant.
    pub(super) due: (Millis, u64),
    /// What it is for.
    pub(super) purpose: Purpose,
}

/// What a timer is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Purpose {
    /// What is unfinished has so much time.
    Retry,
    /// It was set anew because the ballot has become hopeless.
    EarlyRetry,
    /// The next heartbeat of a leader.
    Heartbeat,
}

impl<P: Protocol> Process<P> {
    /// A process that has done nothing.
    pub(super) fn new(node: P::Node) -> Self {
        Self {
            joined: true,
            up: true,
            node,
            timer: None,
            retries: 0,
            stored: Stored::default(),
        }
    }

    /// When it starts the next attempt unless this one is finished by then, or it hears from who leads.
    pub fn retries_at(&self) -> Option<Millis> {
        let timer = self.timer.filter(|its| its.purpose != Purpose::Heartbeat);
        timer.map(|timer| timer.due.0)
    }

    /// Stops: what is durable stays, except for what of it is lost; the rest goes.
    pub(super) fn crash(&mut self, config: &P::Config, lost: Amnesia) {
        self.up = false;
        // How long it has been waiting is volatile: it begins with short times again.
        self.retries = 0;
        // Only acceptors store what a crash could take, so the others have nothing to tell.
        if let Some((before, after)) = P::crash(config, &mut self.node, lost) {
            self.stored = Stored { before, after };
        }
    }
}

/// The processes of a cluster, as a protocol sees them.
pub(super) struct All<'a, P: Protocol>(pub(super) &'a [Process<P>]);

impl<P: Protocol> Nodes<P::Node> for All<'_, P> {
    fn get(&self, index: usize) -> Option<One<'_, P::Node>> {
        let process = self.0.get(index)?;
        Some(One {
            node: &process.node,
            joined: process.joined,
            up: process.up,
        })
    }
}
