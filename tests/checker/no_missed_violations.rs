//! Checks that the model checker misses no violation: if a random run of a small cluster violates an invariant, a check
//! of that cluster must report a violation too.

use std::collections::BTreeSet;

use paxos_playground::checker::{Limits, Property, Verdict, check};
use paxos_playground::protocol::single::{Invariant, Mutation};
use paxos_playground::question::Question;
use paxos_playground::scenario::Scenario;
use paxos_playground::simulation::{Cluster, Command};

use crate::support::nemesis::Nemesis;
use crate::support::seeds::seeds;

/// Returns a small random cluster in which each proposer proposes once and never retries, so that a run uses no more
/// ballots than the check does.
fn random_scenario(nemesis: &mut Nemesis) -> Scenario {
    let acceptors = nemesis.between(1, 3);
    let proposers = nemesis.between(1, 3);
    let mut pick = |all: &[&str]| all[nemesis.between(0, all.len() as u32 - 1) as usize].to_owned();
    let rules: Vec<&str> = Mutation::broken_rules().map(Mutation::name).collect();
    let broken = match pick(&["none", "one", "one", "one", "two"]).as_str() {
        "none" => Vec::new(),
        "one" => vec![pick(&rules)],
        _ => vec![pick(&rules), pick(&rules)],
    };
    let broken: BTreeSet<String> = broken.into_iter().collect();
    let processes = (0..proposers).map(|n| (format!("P{n}"), "proposer"));
    let processes = processes.chain((0..acceptors).map(|n| (format!("A{n}"), "acceptor")));
    let processes = processes.chain([("L".to_owned(), "learner")]);
    let processes = processes.map(|(id, role)| serde_json::json!({"id": id, "roles": [role]}));
    let processes: Vec<_> = processes.collect();
    let script = (0..proposers).map(|n| {
        let value = pick(&["x", "y", "z"]);
        let at = pick(&["0", "0", "30", "100"]).parse::<u32>().unwrap();
        serde_json::json!({"at": at, "do": "propose", "process": format!("P{n}"), "value": value})
    });
    let script: Vec<_> = script.collect();
    let mut sizes = || nemesis.between(1, acceptors);
    let text = serde_json::json!({
        "version": 1, "processes": processes, "script": script,
        "quorum": {"phase1": sizes(), "phase2": sizes()},
        "network": {"delay": [1, 60]}, "retry": {"backoff": "none"},
        "rules": {"break": broken}
    });
    Scenario::parse(&text.to_string()).unwrap()
}

/// Runs the scenario under random faults and returns the violated invariants.
fn violated_in_random_run(scenario: &Scenario, seed: u64) -> Vec<Invariant> {
    let mut setup = scenario.setup.clone();
    setup.seed = seed;
    let mut cluster = Cluster::new(&setup).unwrap();
    cluster.schedule_all(scenario.script.iter().cloned());
    // Inverting the seed keeps these draws independent of those that built the scenario.
    let (mut nemesis, mut events) = (Nemesis::new(!seed), Vec::new());
    for _ in 0..30 {
        let pause = u64::from(nemesis.between(0, 30));
        cluster.run_until(
            cluster
                .now()
                .after(paxos_playground::simulation::Millis(pause)),
            &mut events,
        );
        let command = nemesis.command(&cluster);
        // Skip the commands that would start more ballots than the check has.
        if !matches!(command, Command::Propose { .. } | Command::Timeout { .. }) {
            cluster.apply(command, &mut events);
        }
        events.clear();
    }
    let failed = cluster
        .invariants()
        .filter(|(_, failure)| failure.is_some());
    failed.map(|(invariant, _)| invariant).collect()
}

#[test]
fn the_checker_finds_every_violation_that_a_random_run_finds() {
    let mut found = BTreeSet::new();
    for seed in seeds(6_000) {
        let mut nemesis = Nemesis::with_every_fault(seed);
        let scenario = random_scenario(&mut nemesis);
        for invariant in violated_in_random_run(&scenario, seed) {
            let question = Question {
                property: Some(Property::One(invariant)),
                ..Question::default()
            };
            let (model, _) = question.model(Some(&scenario)).unwrap();
            let verdict = check(&model, Limits::default()).unwrap().verdict;
            assert!(
                matches!(verdict, Verdict::Violated { .. }),
                "PAXOS_SEED={seed}: a run violated {}, but the check did not\n{}",
                invariant.name(),
                scenario.to_json()
            );
            found.insert(invariant.name());
        }
    }
    assert!(found.len() >= 6, "{found:?}");
}
