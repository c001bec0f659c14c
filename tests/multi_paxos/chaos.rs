//! Tests chaos mode, in which `Cluster::fault` picks the faults: a correct cluster must stay safe and make progress,
//! and broken rules must be exposed. `live()` returns the built-in Multi-Paxos cluster whose client sends commands
//! continuously.

use std::collections::BTreeSet;

use paxos_playground::clients::{History, Linearizability};
use paxos_playground::scenario::{Scenario, built_in};
use paxos_playground::simulation::{Backoff, Cluster};

use super::live_cluster::live;

/// Injects up to 400 faults, and stops at a violation. Returns the cluster and the kinds of the faults.
fn chaos(mut scenario: Scenario, seed: u64) -> (Cluster, BTreeSet<&'static str>) {
    scenario.setup.seed = seed;
    let (mut cluster, mut kinds) = (scenario.cluster().unwrap(), BTreeSet::new());
    for _ in 0..400 {
        cluster.run_until(cluster.next_fault_at(), &mut Vec::new());
        if is_violated(&cluster) {
            break;
        }
        // A copy of the cluster must pick the same fault.
        assert_eq!(cluster.fault(seed), cluster.clone().fault(seed));
        if let Some(fault) = cluster.fault(seed) {
            kinds.insert(fault.name());
            cluster.apply(fault, &mut Vec::new());
        }
    }
    (cluster, kinds)
}

fn is_violated(cluster: &Cluster) -> bool {
    cluster.invariants().any(|(_, failure)| failure.is_some())
}

fn hello() -> Scenario {
    let mut scenario = built_in("hello").unwrap();
    scenario.setup.retry.backoff = Backoff::Random;
    scenario
}

#[test]
fn a_correct_cluster_stays_safe_and_makes_progress() {
    for seed in 0..10 {
        let (cluster, kinds) = chaos(live(), seed);
        assert!(!is_violated(&cluster), "seed {seed}");
        assert_eq!(
            History::checked(&cluster).1,
            Linearizability::Holds,
            "seed {seed}"
        );
        assert!(cluster.operations().len() > 40, "seed {seed}");
        let all = [
            "crash",
            "cut",
            "delay",
            "drop",
            "duplicate",
            "heal",
            "partition",
            "restart",
            "timeout",
        ];
        assert_eq!(kinds, all.into(), "seed {seed}");
        let (cluster, kinds) = chaos(hello(), seed);
        assert!(
            !is_violated(&cluster) && cluster.chosen().is_some() && kinds.contains("propose"),
            "seed {seed}"
        );
    }
}

#[test]
fn broken_rules_are_found() {
    let rules = [
        (hello(), "own-value-always"),
        (hello(), "amnesia"),
        (live(), "no-sessions"),
        (live(), "own-value-always"),
    ];
    for (mut scenario, name) in rules {
        let rule = scenario.setup.protocol.rule_named(name).unwrap();
        scenario.setup.set_rule(rule, true);
        let found = (0..10)
            .filter(|seed| is_violated(&chaos(scenario.clone(), *seed).0))
            .count();
        assert!(found >= 5, "{name}: {found} of 10");
    }
}

#[test]
fn an_empty_cluster_gets_no_faults() {
    assert_eq!(Cluster::new(&Default::default()).unwrap().fault(1), None);
}
