//! Tests of the simulator. Each gives a small cluster a few commands and checks the resulting events.
//!
//! This file has the fixture that they share.

mod context;
mod faults;
mod manual_delivery;
mod messages;
mod obstacles;
mod progress;
mod rules;
mod sentences;

use crate::base::ProcessId;
use crate::protocol::{Invariant, Kind, Mutation, Mutations};

use super::*;

/// A test cluster and its events. Each process is named by one letter: P, Q and R are proposers, L and M are learners,
/// and all others are acceptors. Every message takes 50 ms.
pub(super) struct Sim {
    setup: Setup,
    pub(super) cluster: Cluster,
    pub(super) events: Vec<Event>,
}

/// Creates a cluster with one process for each letter of `names`.
pub(super) fn sim(names: &str) -> Sim {
    sim_with(names, |_| {})
}

pub(super) fn sim_with(names: &str, change: impl FnOnce(&mut Setup)) -> Sim {
    let processes = names.chars().map(|name| ProcessSpec {
        name: name.to_string().into(),
        roles: match name {
            'P' | 'Q' | 'R' => Roles::PROPOSER,
            'L' | 'M' => Roles::LEARNER,
            _ => Roles::ACCEPTOR,
        },
    });
    let mut setup = Setup {
        processes: processes.collect(),
        network: Network::with_delay(50, 50).unwrap(),
        ..Setup::default()
    };
    change(&mut setup);
    let cluster = Cluster::new(&setup).unwrap();
    Sim {
        setup,
        cluster,
        events: Vec::new(),
    }
}

/// Returns a change to the setup that deliberately breaks this rule of Paxos.
pub(super) fn breaking(mutation: Mutation) -> impl FnOnce(&mut Setup) {
    move |setup| setup.mutations = Mutations::of([mutation])
}

impl Sim {
    pub(super) fn id(&self, name: char) -> ProcessId {
        self.setup.id_of(&name.to_string()).unwrap()
    }

    /// Selects the `nth` message of a kind between two processes, counted from 1.
    pub(super) fn nth(&self, kind: Kind, from: char, to: char, nth: u32) -> Selector {
        let (from, to) = (self.id(from), self.id(to));
        Selector::Nth(Nth {
            kind,
            from,
            to,
            nth,
        })
    }

    pub(super) fn both_ways(&self, one: char, other: char) -> Link {
        Link::both_ways(self.id(one), self.id(other))
    }

    pub(super) fn apply(&mut self, command: Command) {
        self.cluster.apply(command, &mut self.events);
    }

    pub(super) fn propose(&mut self, name: char, value: &str) {
        let process = self.id(name);
        let value = value.into();
        self.apply(Command::Propose { process, value });
    }

    pub(super) fn crash(&mut self, name: char) {
        let process = self.id(name);
        let amnesia = crate::protocol::single::Amnesia::NONE;
        self.apply(Command::Crash { process, amnesia });
    }

    pub(super) fn restart(&mut self, name: char) {
        let process = self.id(name);
        self.apply(Command::Restart { process });
    }

    pub(super) fn until(&mut self, time: u64) {
        self.cluster.run_until(Millis(time), &mut self.events);
    }

    /// Removes the events recorded so far, and returns the English description of each (its *sentence*), prefixed with
    /// its time.
    pub(super) fn sentences(&mut self) -> Vec<String> {
        let names = Names::new(&self.setup, &self.cluster);
        let events = self.events.drain(..);
        events
            .map(|event| format!("{} {}", event.at, names.fact(&event.fact)))
            .collect()
    }

    /// Like `sentences`, but returns only the sentences that contain `what`.
    pub(super) fn sentences_with(&mut self, what: &str) -> Vec<String> {
        let mut sentences = self.sentences();
        sentences.retain(|sentence| sentence.contains(what));
        sentences
    }

    pub(super) fn chosen(&self) -> Option<&str> {
        let chosen = self.cluster.chosen()?;
        Some(self.cluster.text(chosen.value))
    }

    pub(super) fn learned(&self, name: char) -> Option<&str> {
        let process = self.cluster.process(self.id(name))?;
        let learned = process.node.learner()?.learned()?;
        Some(self.cluster.text(learned.value))
    }

    /// Returns the names of the violated invariants.
    pub(super) fn violated(&self) -> Vec<&'static str> {
        let broken = self.cluster.invariants();
        broken
            .filter_map(|(invariant, failure)| failure.map(|_| invariant.name()))
            .collect()
    }

    pub(super) fn check(&self, command: Command) -> Result<(), Refusal> {
        self.cluster.check(&command)
    }

    pub(super) fn holds(&self, invariant: Invariant) -> bool {
        self.cluster.failure(invariant).is_none()
    }
}
