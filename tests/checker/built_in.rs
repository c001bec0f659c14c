//! Model-checks the built-in scenarios, both unchanged and with each rule broken, against a table of expected results.

use paxos_playground::checker::{Limits, ModelError, Outcome, Verdict, check};
use paxos_playground::protocol::single::Mutation;
use paxos_playground::question::{LogQuestion, Posed, Question, Report};
use paxos_playground::scenario::{BUILT_IN, built_in};

use crate::support::seeds::is_long_run;

/// Searches the model that a question resolved to (`posed`), visiting at most `states` states.
fn outcome(posed: &Posed, states: u64) -> Outcome {
    let limits = Limits {
        states,
        ..Limits::default()
    };
    check(&posed.model, limits).unwrap()
}

/// Scenarios with five acceptors and three ballots. Their models have nearly two million states, too many to search
/// here.
const LARGE: [&str; 2] = ["cs-104890", "ps-five-acceptors"];

/// Returns the ids of the scenarios to search. Multi-Paxos scenarios use another model and have their own test below.
fn searchable() -> impl Iterator<Item = &'static str> {
    let ids = BUILT_IN.iter().map(|(id, _)| *id);
    ids.filter(|id| !built_in(id).unwrap().setup.protocol.has_log() && !LARGE.contains(id))
}

#[test]
fn each_single_decree_scenario_gets_its_expected_conclusive_verdict() {
    let mut lines = Vec::new();
    for id in searchable() {
        let posed = Question::default().pose(built_in(id).as_ref()).unwrap();
        let report = Report::of(&posed, &outcome(&posed, 1_000_000), 0.0);
        let (wanted, mut line) = match report.steps {
            Some(steps) => (
                "violated",
                format!("{id}: violates {} in {steps} steps", report.property),
            ),
            None => ("holds", format!("{id}: holds")),
        };
        assert_eq!(
            (report.verdict, &report.vacuous),
            (wanted, &None),
            "{id}; if its model is too large, add it to LARGE"
        );
        let about = report.about;
        // The check adds proposers so that two values compete.
        for added in &about.added {
            line += &format!(", with {} added", added.proposer);
        }
        assert!(about.values >= 2 && about.ballots >= 2, "{id}: {about:?}");
        lines.push(line + "\n");
    }
    lines.sort();
    expect_test::expect_file!["verdicts.txt"].assert_eq(&lines.concat());
}

#[test]
#[ignore = "slow"]
fn no_scenario_passes_with_a_broken_rule() {
    let mut violated = 0;
    for id in searchable() {
        // `FirstVoteOnly` can split the votes forever, but that violates no invariant, so it is left out.
        let is_unsafe = |rule: &Mutation| *rule != Mutation::FirstVoteOnly;
        for mutation in Mutation::broken_rules().filter(is_unsafe) {
            let question = Question {
                mutations: vec![mutation],
                ..Question::default()
            };
            let scenario = built_in(id).unwrap();
            // With `FirstVoteOnly` an acceptor votes only once, so breaking another rule as well cannot cause a
            // violation. Skip such scenarios.
            if scenario.setup.mutations.has(Mutation::FirstVoteOnly) {
                continue;
            }
            let posed = question.pose(Some(&scenario));
            if !scenario.setup.protocol.has_rule_of(mutation) {
                let why = posed.unwrap_err().to_string();
                assert!(why.ends_with(" has no such rule"), "{why}");
                continue;
            }
            let posed = posed.unwrap();
            let report = Report::of(&posed, &outcome(&posed, 20_000), 0.0);
            let passes = report.verdict == "holds" && report.vacuous.is_none();
            assert!(!passes, "{id} {mutation:?}: {report:?}");
            violated += usize::from(report.verdict == "violated");
        }
    }
    assert!(violated > 150, "{violated}");
}

#[test]
fn each_multi_paxos_scenario_gets_its_expected_verdict() {
    let logs = BUILT_IN
        .iter()
        .map(|(id, _)| *id)
        .filter(|id| built_in(id).unwrap().setup.protocol.has_log());
    // A few searches take seconds, so only the long test run (`is_long_run`) lets them finish. Many scenarios share a
    // model, so `outcomes` caches the results.
    let mut limits = Limits::default();
    if !is_long_run() {
        limits.states = 400_000;
    }
    let (mut outcomes, mut decided) = (Vec::new(), 0);
    for id in logs {
        let scenario = built_in(id).unwrap();
        // Skip scenarios that break a rule of leases or reconfiguration, which
        // `extensions::a_scenario_selects_its_model` covers.
        if scenario.setup.extensions.broken != Default::default() {
            continue;
        }
        let posed = LogQuestion::default().pose(Some(&scenario)).unwrap();
        if outcomes.iter().all(|(model, _)| *model != posed.model) {
            let outcome = check(&posed.model, limits).unwrap();
            outcomes.push((posed.model.clone(), outcome));
        }
        let known = outcomes.iter().find(|(model, _)| *model == posed.model);
        let outcome = &known.unwrap().1;
        if matches!(outcome.verdict, Verdict::Incomplete(_)) && !is_long_run() {
            continue;
        }
        decided += 1;
        let report = Report::of_log(&posed, outcome, 0.0);
        let expected = scenario.expected_violation().map(|its| its.name());
        let broken = report.steps.map(|_| report.property);
        assert_eq!(broken, expected, "{id}");
        let single_decree = Question::default().pose(Some(&scenario));
        assert_eq!(single_decree.err(), Some(ModelError::OfALog));
    }
    assert!(decided >= 8, "{decided}");
}
