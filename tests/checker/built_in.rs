//! Model-checks the built-in scenarios, both unchanged and with each rule broken, against a table of expected results.

use std::collections::BTreeSet;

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

/// A scenario's id; the invariant that it violates, if any, with the counterexample's length; and the proposers that
/// the check adds so that two values compete.
type Known = (
    &'static str,
    Option<(&'static str, usize)>,
    &'static [&'static str],
);

const KNOWN: [Known; 55] = [
    ("accept-ignores-promise", Some(("agreement", 12)), &[]),
    ("accept-keeps-promise", Some(("agreement", 17)), &[]),
    ("amnesia", Some(("agreement", 13)), &[]),
    ("answers-any-prepare", None, &[]),
    ("answers-equal-prepare", None, &["Q"]),
    ("chained", None, &[]),
    ("chosen-is-not-learned", None, &["Q"]),
    ("counts-messages", Some(("agreement", 10)), &[]),
    ("crash-with-storage", None, &[]),
    (
        "cs-104890-adding",
        Some(("learned-implies-chosen", 13)),
        &[],
    ),
    ("delayed-accept", None, &[]),
    ("duel", None, &[]),
    ("duel-ends", None, &[]),
    ("first-vote-only", None, &[]),
    ("first-vote-wins", None, &[]),
    ("flexible-quorums", None, &[]),
    ("forgetful-proposer", Some(("agreement", 9)), &[]),
    ("four-2-2", Some(("agreement", 12)), &[]),
    ("four-2-3", None, &[]),
    ("four-3-2", None, &[]),
    ("hello", None, &["Q"]),
    ("highest-ballot-wins", None, &[]),
    ("highest-vote", None, &[]),
    ("keeps-highest-vote", None, &[]),
    ("late-and-double-promise", None, &["Q"]),
    ("late-proposer", None, &[]),
    (
        "learner-adds-ballots",
        Some(("learned-implies-chosen", 10)),
        &[],
    ),
    ("majority-down", None, &["Q"]),
    ("minority-down", None, &["Q"]),
    ("minority-partition", None, &[]),
    ("mit-homework", None, &[]),
    ("mit-same-value", None, &[]),
    ("most-votes", Some(("agreement", 22)), &[]),
    ("mypaxos-18", None, &[]),
    ("one-boss", None, &[]),
    ("one-vote-learns", Some(("learned-implies-chosen", 5)), &[]),
    ("one-vote-per-ballot", Some(("agreement", 14)), &[]),
    ("one-way-link", None, &["Q"]),
    ("ongaro-chosen", None, &[]),
    ("ongaro-seen", None, &[]),
    ("ongaro-unseen", None, &[]),
    ("own-value-always", Some(("agreement", 12)), &[]),
    ("promise-as-vote-ballot", Some(("agreement", 18)), &[]),
    ("proposer-dies", None, &[]),
    ("quorum-loss", None, &[]),
    ("quorums-that-do-not-meet", Some(("agreement", 12)), &[]),
    ("rough-network", None, &[]),
    ("scylla-6299-ab", None, &[]),
    ("scylla-6299-bc", None, &[]),
    ("shared-ballots", Some(("agreement", 9)), &[]),
    ("so-29880949", None, &[]),
    ("so-29880949-broken", Some(("agreement", 17)), &[]),
    ("stale-promise", Some(("agreement", 10)), &[]),
    ("strict-accept", None, &["Q"]),
    ("why-promise", Some(("agreement", 12)), &[]),
];

/// Scenarios with five acceptors and three ballots. Their models have nearly two million states, too many to search
/// here.
const LARGE: [&str; 2] = ["cs-104890", "ps-five-acceptors"];

#[test]
fn each_single_decree_scenario_gets_its_expected_conclusive_verdict() {
    let known = KNOWN.iter().map(|(id, ..)| *id).chain(LARGE);
    // Multi-Paxos scenarios use another model and have their own test below.
    let built_in_ids = BUILT_IN.iter().map(|(id, _)| *id);
    let built_in_ids = built_in_ids.filter(|id| !built_in(id).unwrap().setup.protocol.has_log());
    assert_eq!(
        known.collect::<BTreeSet<_>>(),
        built_in_ids.collect::<BTreeSet<_>>()
    );
    for (id, broken, added) in KNOWN {
        let posed = Question::default().pose(built_in(id).as_ref()).unwrap();
        let report = Report::of(&posed, &outcome(&posed, 1_000_000), 0.0);
        let found = report.steps.map(|steps| (report.property, steps));
        assert_eq!(found, broken, "{id}");
        let wanted = if broken.is_some() {
            "violated"
        } else {
            "holds"
        };
        assert_eq!((report.verdict, &report.vacuous), (wanted, &None), "{id}");
        let about = report.about;
        let who: Vec<&str> = about.added.iter().map(|one| &*one.proposer).collect();
        assert_eq!(who, added, "{id}");
        assert!(about.values >= 2 && about.ballots >= 2, "{id}: {about:?}");
    }
}

#[test]
#[ignore = "slow"]
fn no_scenario_passes_with_a_broken_rule() {
    let mut violated = 0;
    for (id, ..) in KNOWN {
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
