//! `Storm`, the old interface of the fault injector that is now called `Nemesis`.

use crate::nemesis::Nemesis;
use crate::simulation::{Cluster, Command, Event, Millis, Setup};

const VALUES: [&str; 4] = ["red", "green", "blue", "grey"];

/// A seeded source of random simulator commands, such as crashes and proposals.
#[deprecated(note = "inject faults with `Cluster::apply`")]
#[derive(Clone, Debug)]
pub struct Storm(Nemesis);

impl Storm {
    /// Creates a fault injector that uses a random subset of the faults.
    pub fn new(seed: u64) -> Self {
        Self(Nemesis::new(seed).proposing(VALUES))
    }

    /// Creates a fault injector that uses every fault.
    pub fn full(seed: u64) -> Self {
        Self(Nemesis::with_every_fault(seed).proposing(VALUES))
    }

    /// Returns a random number in `low..=high`.
    pub fn between(&mut self, low: u32, high: u32) -> u32 {
        self.0.between(low, high)
    }

    /// Returns a setup with lossy network links and random backoff.
    pub fn setup(seed: u64, proposers: u16, acceptors: u16, learners: u16) -> Setup {
        Nemesis::setup(seed, proposers, acceptors, learners)
    }

    /// Runs the cluster for up to `longest` milliseconds, then applies a random command.
    pub fn blow(
        &mut self,
        longest: u32,
        cluster: &mut Cluster,
        events: &mut Vec<Event>,
    ) -> (Millis, Command) {
        self.0.inject(longest, cluster, events)
    }

    /// Returns a random command that the cluster accepts.
    pub fn command(&mut self, cluster: &Cluster) -> Command {
        self.0.command(cluster)
    }

    /// Heals every fault and returns the commands that did so.
    pub fn calm(cluster: &mut Cluster, events: &mut Vec<Event>) -> Vec<Command> {
        Nemesis::heal(cluster, events)
    }

    /// Simulates `at_least` events, checking the invariants only if `watched` is true. Returns the number of events,
    /// and how many times a ballot chose a value.
    pub fn sail(seed: u64, at_least: u64, watched: bool) -> (u64, u64) {
        Nemesis::run(seed, at_least, watched)
    }
}
