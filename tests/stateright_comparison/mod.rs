//! Compares the model checker with the crate `stateright`, which searches an independently written model of Paxos. Both
//! must find the same numbers of states and transitions, and counterexamples of the same length.
#![cfg(not(target_arch = "wasm32"))]

mod counts;
mod paxos;
mod shortest;

use paxos::Paxos;
use paxos_playground::checker::{Limits, Model, Outcome, Property, check};
use paxos_playground::protocol::single::{Invariant, Mutation, Mutations};
use stateright::{Checker, Model as _};

/// The broken rules that both models have: seven about messages, three about storage and one about learning.
const RULES: [&str; 11] = [
    "shared-ballots",
    "accept-ignores-promise",
    "accept-keeps-promise",
    "own-value-always",
    "lowest-vote",
    "any-vote",
    "promise-hides-vote",
    "amnesia",
    "amnesia-promise",
    "amnesia-vote",
    "learner-adds-ballots",
];

/// The bounds and rules of a model, for both checkers.
#[derive(Clone, Debug)]
struct Question {
    acceptors: u32,
    values: u32,
    ballots: u32,
    quorums: Option<(u32, u32)>,
    own_values: Option<Vec<u32>>,
    broken: Vec<&'static str>,
}

impl Question {
    fn new(acceptors: u32, values: u32, ballots: u32) -> Self {
        Self {
            acceptors,
            values,
            ballots,
            quorums: None,
            own_values: None,
            broken: Vec::new(),
        }
    }

    fn quorums(mut self, phase1: u32, phase2: u32) -> Self {
        self.quorums = Some((phase1, phase2));
        self
    }

    fn own_values(mut self, own_values: &[u32]) -> Self {
        self.own_values = Some(own_values.to_vec());
        self
    }

    fn breaking(mut self, rules: &[&'static str]) -> Self {
        self.broken = rules.to_vec();
        self
    }

    /// Runs this project's checker.
    fn ours(&self, property: Invariant) -> Outcome {
        let rules = self
            .broken
            .iter()
            .map(|name| Mutation::named(name).unwrap());
        let mut model = Model::new(self.acceptors, self.values, self.ballots);
        if let Some((phase1, phase2)) = self.quorums {
            (model.phase1, model.phase2) = (phase1, phase2);
        }
        model.own_values = self.own_values.clone();
        model.mutations = Mutations::of(rules);
        model.property = Property::One(property);
        check(&model, Limits::default()).unwrap()
    }

    /// Runs `stateright` on one thread, because with more threads its search is not strictly breadth-first. If
    /// `agreement` is false, the search checks nothing and visits all states.
    fn theirs(&self, agreement: bool) -> impl Checker<Paxos> + use<> {
        let acceptors = self.acceptors as usize;
        let majority = acceptors / 2 + 1;
        let (phase1, phase2) = match self.quorums {
            Some((phase1, phase2)) => (phase1 as usize, phase2 as usize),
            None => (majority, majority),
        };
        let paxos = Paxos {
            acceptors,
            values: self.values,
            ballots: self.ballots,
            quorums1: paxos::quorums(acceptors, phase1),
            quorums2: paxos::quorums(acceptors, phase2),
            own_values: self.own_values.clone(),
            broken: self.broken.clone(),
            agreement,
        };
        paxos.checker().threads(1).spawn_bfs().join()
    }
}
