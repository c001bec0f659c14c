//! Regression tests for mistakes that other web pages about Paxos have made. Each test asserts the correct behavior.
//!
//! Two such mistakes concern only the page, so the end-to-end tests in `tests/site` cover them:
//! - Pictures of a fixed 450 × 430 pixels: those tests check that everything fits on phone and desktop screens.
//! - Red and green as the only distinction: those tests find what is chosen, learned or down by its text, never by its
//!   color.

use crate::support;

use std::collections::BTreeSet;

use paxos_playground::base::{Ballot, ProcessId, Round, Value};
use paxos_playground::protocol::single::{
    Acceptor, Invariant, Mutation, Mutations, Phase, ProposerStep,
};
use paxos_playground::protocol::{AnyStep, single};
use paxos_playground::scenario::{Scenario, built_in};
use paxos_playground::simulation::{Cluster, Command, DelayRange, Fact, Link, MessageId};
use support::library::run_scenario;
use support::test_cluster::TestCluster;
use support::trial::{Trial, replay};

const PROCESSES: &str = "P proposer, Q proposer, A acceptor, B acceptor, C acceptor, L learner";

/// Returns the cluster at the end of a built-in scenario.
fn cluster_after(id: &str) -> Cluster {
    run_scenario(&built_in(id).unwrap()).1
}

/// Returns the ballots that were started in a random run, including repeats.
fn ballots(trial: &Trial) -> Vec<Ballot> {
    let facts = trial.events.iter().map(|event| &event.fact);
    facts
        .filter_map(|fact| match fact {
            Fact::Step {
                step: AnyStep::Single(single::Step::Proposer(ProposerStep::Started { ballot, .. })),
                ..
            } => Some(*ballot),
            _ => None,
        })
        .collect()
}

#[test]
fn proposers_never_share_a_ballot_unless_that_rule_is_broken() {
    // Returns whether some random run starts the same ballot twice. `of_fragile` uses a cluster that is set up to
    // expose broken rules quickly.
    let shared = |mutations| {
        let trials = (0..200).map(|seed| ballots(&Trial::of_fragile(seed, mutations)));
        let mut again = trials.map(|all| {
            let different: BTreeSet<Ballot> = all.iter().copied().collect();
            all.len() - different.len()
        });
        again.any(|twice| twice > 0)
    };
    assert!(!shared(Mutations::NONE));
    assert!(shared(Mutations::of([Mutation::SharedBallots])));
    assert!(
        cluster_after("shared-ballots")
            .failure(Invariant::Agreement)
            .is_some()
    );
}

#[test]
fn an_acceptor_that_has_voted_raises_its_promise_on_a_later_prepare() {
    let n = |round| Ballot {
        round: Round(round),
        proposer: ProcessId(0),
    };
    let (first, other) = (Value(0), Value(1));
    let mut acceptor = Acceptor::default();
    acceptor.on_accept(n(1), first, Mutations::NONE);
    let vote = acceptor.vote();
    acceptor.on_prepare(n(3), Mutations::NONE);
    assert_eq!((acceptor.promised(), acceptor.vote()), (Some(n(3)), vote));
    acceptor.on_accept(n(2), other, Mutations::NONE);
    assert_eq!((acceptor.promised(), acceptor.vote()), (Some(n(3)), vote));
}

#[test]
fn a_proposer_that_adopts_a_vote_still_runs_phase_2() {
    let mut sim = TestCluster::new(PROCESSES);
    sim.propose("P", "Hello");
    sim.until(25);
    // Only A gets P's Accept, so nothing is chosen.
    for name in ["P", "B", "C"] {
        sim.crash(name);
    }
    sim.until(35);
    sim.restart("B");
    sim.propose("Q", "World");
    sim.until(56);
    assert!(sim.has_sentence("so it must send Accept(1.Q, Hello) instead of “World”"));
    assert_eq!(sim.chosen(), None);
    let q = sim.cluster.process(sim.id("Q")).unwrap();
    let phase = q.node.proposer().unwrap().phase();
    assert!(matches!(phase, Phase::Accepting { .. }), "{phase:?}");
    let l = sim.cluster.process(sim.id("L")).unwrap();
    assert_eq!(l.node.learner().unwrap().learned(), None);
    sim.finish();
    assert_eq!(sim.chosen(), Some("Hello"));
    assert!(sim.has_sentence("A and B, 2 of 3, voted in ballot 1.Q"));
}

#[test]
fn proposers_retry_so_that_a_duel_can_happen() {
    let (transcript, duel) = run_scenario(&built_in("duel").unwrap());
    assert_eq!(duel.chosen(), None);
    for ballot in ["1.P", "1.Q", "2.P", "2.Q", "3.P", "3.Q"] {
        assert!(
            transcript.contains(&format!("starts ballot {ballot}")),
            "{ballot}"
        );
    }
    assert!(cluster_after("duel-ends").chosen().is_some());
}

#[test]
fn messages_of_a_delayed_process_are_all_delivered() {
    let mut sim = TestCluster::new(PROCESSES);
    for other in ["P", "Q", "B", "C", "L"] {
        let link = Link::one_way(sim.id("A"), sim.id(other));
        let delay = DelayRange::new(3_000, 3_000).ok();
        sim.apply(Command::Link { link, delay });
    }
    sim.propose("P", "Hello");
    sim.until(15);
    sim.apply(Command::Hold { message: None });
    sim.until(10_000);
    sim.apply(Command::Release { message: None });
    sim.finish();
    let ids = |wanted: fn(&Fact) -> Option<MessageId>| {
        let facts = sim.events.iter().map(|event| &event.fact);
        let mut ids: Vec<MessageId> = facts.filter_map(wanted).collect();
        ids.sort();
        ids
    };
    let sent = ids(|fact| match fact {
        Fact::Sent(envelope) => Some(envelope.id),
        _ => None,
    });
    let delivered = ids(|fact| match fact {
        Fact::Delivered(envelope) => Some(envelope.id),
        _ => None,
    });
    assert_eq!(sent, delivered);
    assert!(sim.has_sentence("from A reaches L"));
    assert_eq!(sim.chosen(), Some("Hello"));
}

#[test]
fn the_same_seed_replays_the_same_run() {
    let rough = |seed| {
        let mut scenario = built_in("rough-network").unwrap();
        scenario.setup.seed = seed;
        run_scenario(&scenario).0
    };
    assert_eq!(rough(1), rough(1));
    assert_ne!(rough(1), rough(2));
    let trial = Trial::of_fragile(1, Mutations::NONE);
    let (_, again) = replay(&trial.scenario().to_json());
    assert!(again.starts_with(&trial.events));
}

#[test]
fn learners_do_not_add_up_votes_of_different_ballots() {
    let mut scenario = built_in("learner-adds-ballots").unwrap();
    let fails = |scenario: &Scenario| {
        let (_, cluster) = run_scenario(scenario);
        cluster.failure(Invariant::LearnedImpliesChosen).is_some()
    };
    assert!(fails(&scenario));
    scenario.setup.mutations = Mutations::NONE;
    assert!(!fails(&scenario));
}

#[test]
fn breaking_a_rule_can_cause_a_violation() {
    // `FirstVoteOnly` can split the votes forever, but that violates no invariant, so it is left out.
    let is_unsafe = |rule: &Mutation| *rule != Mutation::FirstVoteOnly;
    let rules = Mutation::broken_rules().filter(is_unsafe);
    for mutation in rules.filter(support::trial::is_found_by_random_runs) {
        let mutations = Mutations::of([mutation]);
        let mut trials = (0..2_000).map(|seed| Trial::of_fragile(seed, mutations));
        let is_violated = trials.any(|trial| trial.first_failure().is_some());
        assert!(is_violated, "{}", mutation.name());
    }
}
