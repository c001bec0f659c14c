//! Tests the models of leases and reconfiguration, and replays their counterexamples in the simulator. The expected
//! state counts and trace lengths are those of TLC, the TLA+ model checker; `script/validate-exports` compares more of
//! them.

use paxos_playground::checker::{Limits, LogModel, Verdict, check};
use paxos_playground::protocol::multi::Property;
use paxos_playground::protocol::{Invariant, ProtocolName};
use paxos_playground::question::{Check, Extension, Query};
use paxos_playground::scenario::{Scenario, built_in};

/// Returns a lease query. The lease lasts `ticks`, and `clock_error` is in ticks too.
fn lease(acceptors: u32, ticks: u32, clock_error: u32) -> Query {
    let mut query = Query::default();
    query.extension = Some(Extension::Lease);
    (query.acceptors, query.lease, query.clock_error) =
        (Some(acceptors), Some(ticks), Some(clock_error));
    query
}

/// Returns a reconfiguration query. Each character of `old` and `new` names an acceptor.
fn change(old: &str, new: &str) -> Query {
    let names = |names: &str| Some(names.chars().map(String::from).collect());
    let mut query = Query::default();
    query.extension = Some(Extension::Reconfiguration);
    (query.old, query.new) = (names(old), names(new));
    query
}

fn with_broken_rule(mut query: Query, rule: &str) -> Query {
    query.broken.push(rule.into());
    query
}

/// Runs the check as two workers ("parts") and a coordinator, passing messages between them as the page does with its
/// web workers.
fn run_in_parts(query: &Query) -> Box<dyn Check> {
    let mut check = query.start(None, Limits::default(), 1).unwrap();
    check.divide(2).unwrap();
    let mut parts = [0, 1].map(|me| query.part(None, Limits::default(), me, 2).unwrap());
    let (mut received, mut reports) = ([Vec::new(), Vec::new()], Vec::new());
    // Each worker's answer is its report to the coordinator, followed by its new states for each worker.
    while let Some(order) = check.lead(&reports, 500) {
        let answers = [0, 1].map(|me| parts[me].round(&order, &received[me]));
        let sent_to = |to: usize| answers.iter().map(|answer| answer[to].clone()).collect();
        (reports, received) = (sent_to(0), [sent_to(1), sent_to(2)]);
    }
    check
}

fn run_check(query: &Query, threads: usize) -> Box<dyn Check> {
    let mut check = query.start(None, Limits::default(), threads).unwrap();
    while !check.advance(100_000) {}
    check
}

/// Runs the check on one thread, on two threads and in two parts.
fn every_search(query: &Query) -> [Box<dyn Check>; 3] {
    [
        run_check(query, 1),
        run_check(query, 2),
        run_in_parts(query),
    ]
}

/// Asserts that the counterexample violates `property` in the simulator after a round trip through JSON, and that it
/// does not once the broken rule is restored.
fn assert_replays(check: &dyn Check, property: &str) {
    let found = check.counterexample().unwrap().unwrap();
    let mut scenario = Scenario::parse(&found.to_json()).unwrap();
    assert_eq!(scenario.story().left_out, []);
    let invariant = Invariant::named(property).unwrap();
    assert!(
        scenario
            .play(|_, _| {})
            .unwrap()
            .failure(invariant)
            .is_some()
    );
    scenario.setup.extensions.broken = Default::default();
    assert_eq!(scenario.play(|_, _| {}).unwrap().failure(invariant), None);
}

#[test]
fn counterexamples_of_various_model_sizes_replay() {
    let mut played = 0;
    // A membership change takes effect `alpha` slots after the slot in which it is chosen, so the model needs `alpha +
    // 1` slots.
    let wide = |alpha| {
        let mut query = change("A", "B");
        (query.alpha, query.slots, query.values) = (Some(alpha), Some(alpha + 1), Some(1));
        query
    };
    for query in [
        lease(3, 4, 2),
        lease(4, 2, 1),
        lease(3, 1, 0),
        change("AB", "C"),
        change("A", "BC"),
        change("ABC", "A"),
        wide(2),
    ] {
        let extension = query.extension.unwrap();
        for (rule, _) in extension.rules() {
            let mut query = with_broken_rule(query.clone(), rule);
            // Reconfiguration is checked with one value. The lease model takes no number of values.
            query.values = query
                .values
                .or(Some(1))
                .filter(|_| extension == Extension::Reconfiguration);
            if rule == "reads-before-recovery" {
                (query.lease, query.clock_error) = (None, None);
            }
            let check = run_check(&query, 1);
            let report = check.report(0.0).unwrap();
            if report.verdict == "violated" {
                assert_replays(&*check, report.property);
                played += 1;
            }
        }
    }
    assert!(played >= 30, "{played}");
}

#[test]
fn a_leader_that_recovers_first_never_reads_a_stale_value() {
    let model = LogModel {
        property: Property::FreshReads,
        ..LogModel::new(3, 1, 2, 2)
    };
    assert_eq!(
        check(&model, Limits::default()).unwrap().verdict,
        Verdict::Holds
    );
}

#[test]
fn a_scenario_selects_its_model() {
    for (id, verdict, property) in [
        ("log-replace", "holds", "agreement"),
        ("log-window", "violated", "agreement"),
        ("log-old-promises", "violated", "agreement"),
        ("log-forgotten-grant", "violated", "fresh-reads"),
        ("log-lease", "holds", "fresh-reads"),
        ("log-slow-clock", "violated", "fresh-reads"),
        ("log-early-read", "violated", "fresh-reads"),
    ] {
        let mut check = Query::default()
            .start(built_in(id), Limits::default(), 1)
            .unwrap();
        while !check.advance(100_000) {}
        let report = check.report(0.0).unwrap();
        assert_eq!(
            (report.verdict, report.property),
            (verdict, property),
            "{id}"
        );
    }
    // The plain Multi-Paxos model has no leases, so it must not pass a scenario that breaks a lease rule.
    let mut query = Query::default();
    (query.protocol, query.slots) = (Some(ProtocolName::MultiPaxos), Some(1));
    let mut check = query
        .start(built_in("log-slow-clock"), Limits::default(), 1)
        .unwrap();
    while !check.advance(100_000) {}
    assert!(check.report(0.0).unwrap().vacuous.is_some());
}

#[test]
fn correct_rules_hold_in_as_many_states_as_tlc_finds() {
    for (query, distinct, depth) in [(lease(3, 2, 1), 4_566, 16), (change("A", "B"), 36_937, 21)] {
        for check in every_search(&query) {
            let report = check.report(0.0).unwrap();
            assert_eq!((report.verdict, report.vacuous), ("holds", None));
            assert_eq!((report.distinct, report.depth), (distinct, depth));
            assert!(report.stuck.is_none() && check.counterexample().is_none());
        }
    }
}

#[test]
fn every_broken_rule_has_its_shortest_counterexample() {
    let lease_rules = [
        ("reads-without-lease", 6),
        ("reads-before-recovery", 12),
        ("no-guard", 13),
        ("promise-ignores-lease", 11),
        ("restart-forgets-grant", 12),
        ("counts-from-the-answer", 13),
    ];
    let change_rules = [
        ("takes-effect-at-once", 10),
        ("window-ignored", 13),
        ("old-config-for-one-more-slot", 13),
        ("phase-1-in-old-config", 13),
    ];
    for (query, rules, property, last) in [
        (lease(3, 2, 1), &lease_rules[..], "fresh-reads", "Read"),
        (change("A", "B"), &change_rules[..], "agreement", "Decide"),
    ] {
        assert_eq!(rules.len(), query.extension.unwrap().rules().len());
        for &(rule, steps) in rules {
            let mut query = with_broken_rule(query.clone(), rule);
            if rule == "reads-before-recovery" {
                (query.lease, query.clock_error) = (None, None);
            }
            for check in every_search(&query) {
                let report = check.report(0.0).unwrap();
                assert_eq!(
                    (report.verdict, report.property, report.steps),
                    ("violated", property, Some(steps)),
                    "{rule}"
                );
                assert!(report.trace[steps - 1].action.contains(last), "{rule}");
                assert_replays(&*check, property);
            }
        }
    }
}

#[test]
fn counting_from_the_answer_fails_even_with_perfect_clocks() {
    let check = run_check(
        &with_broken_rule(lease(3, 2, 0), "counts-from-the-answer"),
        1,
    );
    let report = check.report(0.0).unwrap();
    assert_eq!(report.verdict, "violated");
    assert!(report.trace.iter().all(|step| step.action != "SlowTick"));
}

#[test]
fn a_decision_names_the_configuration_that_made_it() {
    let check = run_check(&with_broken_rule(change("A", "B"), "window-ignored"), 1);
    let trace = check.report(0.0).unwrap().trace;
    let decisions = trace
        .iter()
        .filter(|step| step.action == "Decide" && step.slot == Some(1));
    let mut by_new: Vec<bool> = decisions
        .map(|step| step.says.contains("the new configuration"))
        .collect();
    by_new.sort_unstable();
    assert_eq!(by_new, [false, true]);
}

#[test]
fn a_check_that_could_not_fail_is_reported_as_vacuous() {
    let with = |edit: fn(&mut Query)| {
        let mut query = change("A", "B");
        edit(&mut query);
        query
    };
    for (query, why) in [
        (lease(2, 2, 1), "every majority includes the leaseholder"),
        (
            with_broken_rule(lease(3, 2, 0), "no-guard"),
            "no-guard is unsafe in general",
        ),
        (change("A", "A"), "are the same"),
        (with(|query| query.ballots = Some(1)), "one ballot"),
        (
            with(|query| query.alpha = Some(2)),
            "in slot 3 at the earliest",
        ),
        // Every majority of the new configuration contains a majority of the old one, so even the broken rule cannot
        // cause a violation here.
        (
            with_broken_rule(change("A", "AB"), "takes-effect-at-once"),
            "unsafe in general",
        ),
    ] {
        let check = run_check(&query, 1);
        let vacuous = check.report(0.0).unwrap().vacuous;
        assert!(
            vacuous.as_ref().is_some_and(|its| its.contains(why)),
            "{why}: {vacuous:?}"
        );
    }
}

#[test]
fn extreme_sizes_are_searched_or_refused_without_panicking() {
    let limits = Limits {
        states: 300,
        ..Limits::default()
    };
    let sizes = [0, 1, 2, 3, 6, 7, 8, 9, 62, 63, 64, u32::MAX];
    let (mut searched, mut refused) = (0, 0);
    for (one, two, three) in sizes.into_iter().flat_map(|one| {
        sizes
            .into_iter()
            .flat_map(move |two| sizes.map(|three| (one, two, three)))
    }) {
        let mut changed = change("ABC", "BCD");
        (
            changed.slots,
            changed.ballots,
            changed.values,
            changed.alpha,
        ) = (Some(one), Some(two), Some(three), Some(three));
        for query in [lease(one, two, three), changed] {
            let Ok(mut check) = query.start(None, limits, 1) else {
                refused += 1;
                continue;
            };
            while !check.advance(1_000) {}
            assert_ne!(check.report(0.0).unwrap().verdict, "violated", "{query:?}");
            searched += 1;
        }
    }
    assert!(searched > 100 && refused > 100, "{searched} {refused}");
}
