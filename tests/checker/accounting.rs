//! Checks that a model accounts for every setting of its scenario, and that the report names whatever the model leaves
//! out. Random clusters are run under faults, and no check may pass for one that violated an invariant.

use std::collections::BTreeMap;

use paxos_playground::base::{Amnesia, ProcessId};
use paxos_playground::checker::Limits;
use paxos_playground::protocol::multi::Leader;
use paxos_playground::protocol::{Change, LeaseTerms, ProtocolName};
use paxos_playground::question::{Check, Query};
use paxos_playground::scenario::{Scenario, built_in};
use paxos_playground::simulation::{Command, Millis, Process, ProcessSpec, Roles};

use crate::support::nemesis::Nemesis;
use crate::support::seeds::{seeds, tries_all};

/// The time at which all script commands of a random cluster are due.
const SCRIPTED_AT: Millis = Millis(2_000);

/// Runs a check on at most 100,000 states, or returns `None` if the query is refused.
fn run_check(query: &Query, scenario: Option<&Scenario>) -> Option<Box<dyn Check>> {
    let limits = Limits {
        states: 100_000,
        ..Limits::default()
    };
    let mut check = query.start(scenario.cloned(), limits, 1).ok()?;
    while !check.advance(100_000) {}
    Some(check)
}

/// Returns the reason why the check is inconclusive (`vacuous`), or else its verdict, or "refused". For `paxos check`,
/// only "holds" and "reachable" count as success.
fn outcome(query: &Query, scenario: Option<&Scenario>) -> String {
    run_check(query, scenario).map_or("refused".into(), |check| {
        let report = check.report(0.0).unwrap();
        report.vacuous.unwrap_or(report.verdict.into())
    })
}

fn client(number: u16) -> ProcessSpec {
    ProcessSpec {
        name: format!("C{number}").into(),
        roles: Roles::CLIENT,
    }
}

fn server(number: u16) -> ProcessSpec {
    ProcessSpec {
        name: format!("S{number}").into(),
        roles: Roles::PROPOSER.and(Roles::ACCEPTOR).and(Roles::LEARNER),
    }
}

/// Returns a scenario with random sizes, quorums, changed rules and extensions (leases and reconfiguration). Its script
/// may slow a clock, wipe a disk and change the membership.
fn random_cluster(random: &mut Nemesis) -> Scenario {
    let mut chance = Nemesis::new(random.between(0, u32::MAX).into());
    let mut one_in = |count: u32| chance.between(1, count) == 1;
    // `min` skews these draws: most clusters have three servers and run Multi-Paxos, the last protocol.
    let servers = random.between(2, 6).min(3) as u16;
    let mut setup = Nemesis::setup(0, 2, servers, 1);
    setup.protocol = ProtocolName::ALL[random.between(0, 9).min(2) as usize];
    // `first` is the id of the acceptor that the script's faults hit. Ids 0 and 1 are the proposers or clients.
    let (mut first, mut script) = (2, Vec::new());
    if setup.protocol.has_log() {
        setup.processes = (0..2).map(client).chain((0..servers).map(server)).collect();
        // A leaseholder answers no read while a write is pending, so stale reads need a client that pauses.
        let pause = Millis(if one_in(3) { 40 } else { 600 });
        (setup.heartbeat, setup.workload) = (Some(Millis(100)), Some(pause));
        setup.extensions.lease = (!one_in(4)).then_some(LeaseTerms {
            duration: 800,
            clock_error: 80,
        });
        if one_in(4) {
            setup.extensions.window = Some(random.between(1, 2));
            setup.processes.push(server(servers));
            setup.late.insert(ProcessId(2 + servers));
            let change = Change {
                add: vec![ProcessId(2 + servers)],
                remove: vec![ProcessId(2)],
            };
            script.push(Command::Reconfigure {
                process: None,
                change,
            });
            first += 1;
        }
    }
    if setup.extensions.window.is_none() && one_in(4) {
        let mut size = || Some(random.between(1, servers.into()) as u16);
        (setup.phase1, setup.phase2) = (size(), size());
    }
    for _ in 0..random.between(0, 3).saturating_sub(1) {
        let rules = setup.possible_rules();
        setup.set_rule(
            rules[random.between(0, rules.len() as u32 - 1) as usize],
            true,
        );
    }
    if setup.extensions.lease.is_some() && one_in(2) {
        let speed = [0, 10, 90][random.between(0, 2) as usize];
        script.push(Command::Clock {
            process: ProcessId(first),
            speed,
        });
    }
    if one_in(6) {
        let process = ProcessId(first);
        script.extend([
            Command::Crash {
                process,
                amnesia: Amnesia::ALL,
            },
            Command::Restart { process },
        ]);
    }
    Scenario::new(
        setup,
        script
            .into_iter()
            .map(|command| (SCRIPTED_AT, command))
            .collect(),
    )
}

/// Runs the scenario with random faults and long partitions, and returns the name of a violated invariant, if any.
fn violated_under_faults(scenario: &Scenario, nemesis: &mut Nemesis) -> Option<&'static str> {
    let (mut cluster, mut events) = (scenario.cluster().unwrap(), Vec::new());
    for _ in 0..4 {
        for _ in 0..15 * nemesis.between(0, 1) {
            nemesis.inject(100, &mut cluster, &mut events);
        }
        Nemesis::heal(&mut cluster, &mut events);
        // The partition below isolates the leader. A leader whose clock slows down is soon replaced, so wait exactly
        // `SCRIPTED_AT`: if no faults were injected above, the first partition then coincides with the script's clock
        // change.
        cluster.run_until(cluster.now().after(SCRIPTED_AT), &mut events);
        let leads = |its: &Process| {
            its.node
                .multi()
                .and_then(|node| node.leader.as_ref())
                .is_some_and(Leader::leads)
        };
        let leader = cluster.processes().find(|(_, its)| leads(its));
        let leader = leader.map_or(ProcessId(2), |(id, _)| id);
        // Cut off the leader, either alone or together with process 0.
        let alone = &[leader, ProcessId(0)][..nemesis.between(1, 2) as usize];
        let (near, far) = cluster
            .processes()
            .map(|(id, _)| id)
            .partition(|id| alone.contains(id));
        cluster.apply(
            Command::Partition {
                groups: vec![near, far],
            },
            &mut events,
        );
        cluster.run_until(cluster.now().after(Millis(2_500)), &mut events);
        cluster.apply(
            Command::Propose {
                process: leader,
                value: "get x".into(),
            },
            &mut events,
        );
        events.clear();
    }
    cluster
        .invariants()
        .find_map(|(invariant, failure)| failure.map(|_| invariant.name()))
}

#[test]
fn no_check_passes_for_a_cluster_that_some_fault_schedule_breaks() {
    let mut found = BTreeMap::<_, u32>::new();
    for seed in seeds(500) {
        let mut nemesis = Nemesis::new(seed).proposing(["add x 1", "get x", "set x 5", "add y 1"]);
        let mut scenario = random_cluster(&mut nemesis);
        let Some(violated) = (0..3).find_map(|_| violated_under_faults(&scenario, &mut nemesis))
        else {
            continue;
        };
        // The check must detect the problem from the settings, not by running the scenario.
        scenario.until = Millis(0);
        let mut targeted = Query::default();
        targeted.property = Some(violated.into());
        for query in [Query::default(), targeted] {
            let outcome = outcome(&query, Some(&scenario));
            assert_ne!(
                outcome,
                "holds",
                "PAXOS_SEED={seed}: {violated}\n{query:?}\n{}",
                scenario.to_json()
            );
            *found
                .entry((violated, outcome.contains("leaves out")))
                .or_default() += 1;
        }
    }
    // The seeds must cover both a violation of agreement that the model includes and a stale read that the model leaves
    // out. Skip this when running fewer seeds than usual.
    let is_exercised = |key| found.get(&key).is_some_and(|count| *count >= 3);
    let kinds = [("agreement", false), ("fresh-reads", true)];
    assert!(
        !tries_all(500) || kinds.into_iter().all(is_exercised),
        "{found:?}"
    );
}

/// Returns the built-in lease scenario with `edit` applied and a run length of zero.
fn lease_scenario(edit: impl FnOnce(&mut Scenario)) -> Scenario {
    let mut scenario = built_in("log-lease").unwrap();
    scenario.until = Millis(0);
    edit(&mut scenario);
    scenario
}

#[test]
fn a_report_names_the_settings_that_the_model_leaves_out() {
    let clock = |speed| {
        lease_scenario(|its| {
            its.script.push((
                Millis(9),
                Command::Clock {
                    process: ProcessId(0),
                    speed,
                },
            ))
        })
    };
    let quorums = |one, two| {
        lease_scenario(|its| (its.setup.phase1, its.setup.phase2) = (Some(one), Some(two)))
    };
    for (scenario, expected) in [
        (lease_scenario(|_| {}), "holds"),
        (quorums(2, 2), "holds"),
        (quorums(1, 1), "violated"),
        (quorums(3, 1), "quorums of 3 and 1 among 3"),
        (clock(90), "holds"),
        (
            clock(25),
            "clock of A at 25% speed (beyond the clock error)",
        ),
        (
            lease_scenario(|its| its.setup.processes[3].roles = Roles::PROPOSER),
            "which is not an acceptor",
        ),
        (
            built_in("log-replace").unwrap(),
            "change from {A, B, C} to {A, B, D}",
        ),
    ] {
        let outcome = outcome(&Query::default(), Some(&scenario));
        assert!(outcome.contains(expected), "{expected}: {outcome}");
    }
}

#[test]
fn a_membership_change_passes_only_if_the_model_covers_its_window() {
    let file = |window: u32| {
        format!(
            r#"{{"version": 1, "protocol": "multi-paxos", "window": {window},
                "processes": [{{"id": "A", "roles": ["proposer", "acceptor"]}}, {{"id": "B", "roles": ["proposer", "acceptor"], "late": true}}],
                "script": [{{"at": 0, "do": "reconfigure", "add": ["B"], "remove": ["A"]}}]}}"#
        )
    };
    let checked = |window| {
        outcome(
            &Query::default(),
            Some(&Scenario::parse(&file(window)).unwrap()),
        )
    };
    assert_eq!(checked(1), "holds");
    assert!(checked(2).ends_with("with a window of 2"));
}

/// Returns a query for Multi-Paxos with one acceptor.
fn multi_paxos_query(values: u32, ballots: u32, slots: u32) -> Query {
    let mut query = Query::default();
    (query.protocol, query.acceptors) = (Some(ProtocolName::MultiPaxos), Some(1));
    (query.values, query.ballots, query.slots) = (Some(values), Some(ballots), Some(slots));
    query
}

#[test]
fn the_scope_says_when_the_search_cannot_fill_every_slot() {
    // `usable` is the most slots that a search with these numbers of values and ballots can fill.
    for (values, ballots, usable) in [(1, 2, 1), (2, 1, 2), (2, 2, 3), (3, 1, 3)] {
        let [fewer, exact, more] = [usable - 1, usable, usable + 1].map(|slots| {
            let check = run_check(&multi_paxos_query(values, ballots, slots), None)?;
            let report = check.report(0.0).unwrap();
            assert_eq!(report.verdict, "holds");
            Some((report.distinct, report.about.scope()))
        });
        let (exact, more) = (exact.unwrap(), more.unwrap());
        assert!(
            fewer.is_none_or(|fewer| fewer.0 < exact.0) && exact.0 == more.0,
            "{values} {ballots}"
        );
        assert!(!exact.1.contains("at most"), "{}", exact.1);
        assert!(
            more.1.contains(&format!(
                "fill at most {usable} of the {} slots",
                usable + 1
            )),
            "{}",
            more.1
        );
    }
}

#[test]
fn a_state_that_needs_more_commands_is_not_called_unreachable() {
    for (values, expected) in [
        (
            2,
            "one leader cannot fill 3 slots with 2 commands; set values to 3",
        ),
        (3, "reachable"),
    ] {
        let mut query = multi_paxos_query(values, 2, 3);
        query.reach = Some("A[3]=1:x".into());
        assert_eq!(outcome(&query, None), expected);
    }
}

#[test]
fn a_counterexample_explains_its_broken_rule() {
    for (rule, step, note) in [
        (
            "forgetful-proposer",
            "P crashes, forgets that it used ballot 1.P",
            "P crashes",
        ),
        (
            "shared-ballots",
            "a second proposer, which also uses ballot 1.P",
            "Q starts ballot",
        ),
        (
            "counts-messages",
            "promise more than once",
            "Broken rule: Proposers count messages",
        ),
        (
            "stale-promise",
            "promise for the older ballot 1.P",
            "Broken rule: Proposers count promises",
        ),
        (
            "own-value-always",
            "passes over the highest reported vote",
            "Broken rule: Proposers insist",
        ),
        (
            "accept-ignores-promise",
            "although it has promised 1.Q",
            "Broken rule: Acceptors ignore their promises",
        ),
        (
            "prepare-lowers-promise",
            "and promises, although it has promised 1.Q",
            "Broken rule: Acceptors promise lower",
        ),
        ("amnesia", "crashes, forgets", "crashes"),
    ] {
        let mut query = Query::default();
        query.broken.push(rule.into());
        let check = run_check(&query, None).unwrap();
        let trace = check.report(0.0).unwrap().trace;
        assert!(
            trace.iter().any(|its| its.says.contains(step)),
            "{trace:#?}"
        );
        let found = check.counterexample().unwrap().unwrap();
        let notes: Vec<_> = found
            .notes
            .iter()
            .map(|its| found.filled_in(&its.text))
            .collect();
        assert!(
            notes[1..].iter().any(|its| its.contains(note)),
            "{notes:#?}"
        );
        assert!(
            notes[0].contains(&format!(
                "Broken rule: {}",
                paxos_playground::protocol::AnyMutation::named(rule)
                    .unwrap()
                    .label()
            )),
            "{notes:#?}"
        );
        assert_eq!(found.story().left_out, []);
    }
}
