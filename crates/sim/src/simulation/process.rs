//! A machine that takes part in a protocol.

use crate::base::Amnesia;
use crate::protocol::{Any, Nodes, One, Protocol, Running, TimerName};

use super::clock::Clock;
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
    /// Its running timers. Volatile.
    pub(super) timers: Vec<Running>,
    /// Whether the retry timer was shortened because the ballot became hopeless. Volatile.
    pub(super) backs_off: bool,
    /// How many attempts in a row it has started because one before timed out. Volatile.
    pub(super) retries: u32,
    /// What the last crash did to the storage.
    pub(super) stored: Stored,
    pub(super) clock: Clock,
}

impl<P: Protocol> Process<P> {
    /// A process that has done nothing.
    pub(super) fn new(node: P::Node) -> Self {
        Self {
            joined: true,
            up: true,
            node,
            timers: Vec::new(),
            backs_off: false,
            retries: 0,
            stored: Stored::default(),
            clock: Clock::EXACT,
        }
    }

    /// Whether its last crash lost a promise or a vote.
    pub fn has_lost_state(&self) -> bool {
        !self.stored.is_unharmed()
    }

    /// When it starts the next attempt unless this one is finished by then, or it hears from who leads.
    pub fn retries_at(&self) -> Option<Millis> {
        let mut timers = self.timers.iter();
        timers.find_map(|&(name, (at, _))| (name == TimerName::RETRY).then_some(Millis(at)))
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

impl<P: Protocol> Process<P> {
    /// Whether it makes sense to fire its retry timer now.
    #[doc(hidden)]
    pub fn may_retry(&self) -> bool {
        self.up && (P::unfinished(&self.node).is_some() || P::has_timer(&self.node))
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
