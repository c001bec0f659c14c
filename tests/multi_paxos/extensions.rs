//! Tests membership changes and leases in the simulator, with scripted scenarios and with random faults.

use paxos_playground::base::{Amnesia, ProcessId};
use paxos_playground::clients::{History, Linearizability};
use paxos_playground::history::Run;
use paxos_playground::protocol::{Change, ExtensionRule, Invariant, LeaseTerms};
use paxos_playground::scenario::{Place, Scenario, built_in};
use paxos_playground::simulation::{
    Cluster, Command, Event, Fact, Link, Millis, Refusal, Roles, Selector,
};

use super::live_cluster::{live, until};
use super::violated_invariants;
use crate::support::nemesis::Nemesis;
use crate::support::seeds::{seeds, tries_all};

const SERVER: Roles = Roles {
    proposer: true,
    acceptor: true,
    learner: true,
    client: false,
};
const TERMS: LeaseTerms = LeaseTerms {
    duration: 400,
    clock_error: 200,
};
const PLACE: Place = Place { x: 500.0, y: 300.0 };

/// Returns a command that changes the membership, given the ids of the servers to add and to remove.
fn change(add: &[u16], remove: &[u16]) -> Command {
    let ids = |ids: &[u16]| ids.iter().copied().map(ProcessId).collect();
    Command::Reconfigure {
        process: None,
        change: Change {
            add: ids(add),
            remove: ids(remove),
        },
    }
}

fn members(cluster: &Cluster) -> Vec<u16> {
    cluster
        .quorums()
        .acceptors()
        .iter()
        .map(|id| id.0)
        .collect()
}

/// Returns the number of client operations that have a reply.
fn answers(cluster: &Cluster) -> usize {
    cluster
        .operations()
        .iter()
        .filter(|its| its.told.is_some())
        .count()
}

/// Returns the number of protocol steps of the kind `name` in `events`.
fn count_steps(events: &[Event], name: &str) -> usize {
    let has_name = |event: &&Event| matches!(&event.fact, Fact::Step { step, .. } if step.summary().name == name);
    events.iter().filter(has_name).count()
}

/// Returns the built-in cluster whose client sends commands continuously, reduced to the servers 0 to 2 and the client
/// 3.
fn three_servers() -> Scenario {
    let mut scenario = live();
    scenario.remove(ProcessId(4));
    scenario.remove(ProcessId(3));
    scenario
}

#[test]
fn all_original_servers_can_be_replaced_while_a_client_gets_answers() {
    for (seed, lease) in (0..10).flat_map(|seed| [(seed, None), (seed, Some(TERMS))]) {
        let mut scenario = three_servers();
        (scenario.setup.seed, scenario.setup.extensions.lease) = (seed, lease);
        let mut run = until(scenario, 1_500);
        for old in (0..3).map(ProcessId) {
            let (before, past) = (answers(run.cluster()), run.recorded().to_vec());
            run.add_server(SERVER, PLACE, Some(old)).unwrap();
            assert_eq!(
                run.recorded().to_vec()[..past.len()],
                past,
                "the past is unchanged"
            );
            run.run_until(run.cluster().now().after(Millis(3_000)));
            assert!(answers(run.cluster()) > before + 3, "seed {seed}");
            assert!(
                run.cluster()
                    .process(old)
                    .unwrap()
                    .node
                    .multi()
                    .unwrap()
                    .has_left()
            );
        }
        assert_eq!(members(run.cluster()), [4, 5, 6]);
        assert!(violated_invariants(run.cluster()).is_empty());
        assert_eq!(History::checked(run.cluster()).1, Linearizability::Holds);
        let opened = Run::from_link(&run.to_link()).unwrap();
        assert_eq!(opened.recorded().to_vec(), run.recorded().to_vec());
        let file = Scenario::parse(&run.played().unwrap().scenario().to_json()).unwrap();
        assert_eq!(members(&file.play(|_, _| {}).unwrap()), [4, 5, 6]);
    }
}

#[test]
fn a_bad_change_is_refused_and_changes_nothing() {
    let mut scenario = three_servers();
    scenario.add_late(SERVER, PLACE);
    let mut run = until(scenario, 1_000);
    let refuses = |run: &Run, command: Command, why| {
        assert_eq!(run.cluster().check(&command), Err(why));
        let (after, events) = run.cluster().foresee(command);
        assert!(matches!(
            events[..],
            [Event {
                fact: Fact::Refused { .. },
                ..
            }]
        ));
        assert_eq!(
            (after.values(), after.processes().count()),
            (run.cluster().values(), run.cluster().processes().count())
        );
    };
    refuses(&run, change(&[], &[0, 1, 2]), Refusal::EmptyConfiguration);
    refuses(&run, change(&[1], &[]), Refusal::AlreadyAMember);
    refuses(&run, change(&[], &[4]), Refusal::NotAMember);
    refuses(&run, change(&[3], &[]), Refusal::NotAnAcceptor);
    refuses(&run, change(&[9], &[]), Refusal::UnknownProcess);
    refuses(
        &run,
        Command::Clock {
            process: ProcessId(0),
            speed: 50,
        },
        Refusal::NoLeases,
    );
    run.apply(change(&[], &[2]));
    while members(run.cluster()).len() == 3 {
        refuses(&run, change(&[4], &[]), Refusal::ChangePending);
        run.step();
    }
    run.run_until(Millis(3_000));
    refuses(&run, change(&[2], &[]), Refusal::ReusedName);
    refuses(
        &until(built_in("log-gap").unwrap(), 0),
        change(&[], &[2]),
        Refusal::FixedMembership,
    );
}

#[test]
fn unusable_settings_are_refused_with_their_reason() {
    for (fields, why) in [
        (r#""window": 0"#, "window is 0"),
        (
            r#""window": 1, "quorum": {"phase1": 1}"#,
            "requires majority quorums",
        ),
        (
            r#""heartbeat": 50, "lease": {"duration": 100, "clockError": 100}"#,
            "must be less than the duration of 100",
        ),
        (
            r#""lease": {"duration": 100, "clockError": 0}"#,
            "lease requires heartbeat",
        ),
        (
            r#""heartbeat": 50, "network": {"hand": true}, "lease": {"duration": 9, "clockError": 0}"#,
            "running clocks",
        ),
        (
            r#""rules": {"break": ["no-guard"]}"#,
            "no-guard requires leases",
        ),
        (
            r#""window": 1, "script": [{"at": 0, "do": "reconfigure"}]"#,
            "must add or remove a server",
        ),
    ] {
        let file = format!(
            r#"{{"version": 1, "protocol": "multi-paxos", "processes": [{{"id": "A", "roles": ["acceptor"]}}], {fields}}}"#
        );
        let error = Scenario::parse(&file).unwrap_err().0;
        assert!(error.contains(why), "{fields}: {error}");
    }
}

#[test]
fn a_server_that_missed_its_removal_does_not_depose_the_leader() {
    let mut run = until(three_servers(), 1_000);
    let leads = |id: &ProcessId| {
        run.cluster()
            .process(*id)
            .unwrap()
            .node
            .multi()
            .unwrap()
            .leader
            .as_ref()
            .unwrap()
            .leads()
    };
    let process = (0..3).map(ProcessId).find(|id| !leads(id)).unwrap();
    run.apply(Command::Crash {
        process,
        amnesia: Amnesia::NONE,
    });
    run.apply(change(&[], &[process.0]));
    run.run_until(Millis(2_000));
    let before = run.recorded().len();
    run.apply(Command::Restart { process });
    run.run_until(Millis(5_000));
    let since = &run.recorded().to_vec()[before..];
    assert_eq!(
        (
            count_steps(since, "leader-elected"),
            count_steps(since, "server-left")
        ),
        (0, 1)
    );
}

#[test]
fn a_renamed_server_has_its_new_name_in_the_log() {
    let mut run = until(built_in("log-replace").unwrap(), 1_000);
    run.rename(ProcessId(3), "Z").unwrap();
    let cluster = run.cluster();
    assert_eq!(
        &**cluster.text(cluster.chosen_in(2).unwrap().value),
        "replace C with Z"
    );
}

#[test]
fn a_clock_that_is_slower_than_the_bound_causes_a_stale_read() {
    for (speed, is_stale) in [(90, false), (25, true)] {
        let mut scenario = built_in("log-lease").unwrap();
        scenario.insert_entry(
            0,
            Millis(0),
            Command::Clock {
                process: ProcessId(0),
                speed,
            },
        );
        let cluster = scenario.play(|_, _| {}).unwrap();
        assert_eq!(cluster.failure(Invariant::FreshReads).is_some(), is_stale);
        assert_eq!(
            History::checked(&cluster).1 == Linearizability::Violated,
            is_stale
        );
    }
}

#[test]
fn every_broken_rule_has_a_scenario_that_is_safe_without_it() {
    for rule in ExtensionRule::ALL {
        let id = match rule.name() {
            "takes-effect-at-once" | "window-ignored" | "old-config-for-one-more-slot" => {
                "log-window"
            }
            "phase-1-in-old-config" => "log-old-promises",
            "reads-without-lease" | "no-guard" | "counts-from-the-answer" => "log-slow-clock",
            "promise-ignores-lease" | "restart-forgets-grant" => "log-forgotten-grant",
            _ => "log-early-read",
        };
        let mut scenario = built_in(id).unwrap();
        scenario.setup.extensions.broken = Default::default();
        let correct = scenario.play(|_, _| {}).unwrap();
        assert!(violated_invariants(&correct).is_empty(), "{id}");
        scenario.setup.set_rule(rule.into(), true);
        let cluster = scenario.play(|_, _| {}).unwrap();
        let invariant = if rule.is_of_lease() {
            Invariant::FreshReads
        } else {
            Invariant::Agreement
        };
        assert!(cluster.failure(invariant).is_some(), "{rule:?}");
        assert_eq!(
            History::checked(&cluster).1 == Linearizability::Violated,
            rule.is_of_lease(),
            "{rule:?}"
        );
    }
}

/// Cuts off the server that holds the lease, perhaps slowing its clock and delaying the grants of its lease. Then all
/// servers get reads, and the other servers also get writes.
fn depose(nemesis: &mut Nemesis, cluster: &mut Cluster, events: &mut Vec<Event>) {
    Nemesis::heal(cluster, events);
    let servers: Vec<_> = members(cluster).into_iter().map(ProcessId).collect();
    // Cut the clients off first. Otherwise the leaseholder would have a write that it cannot finish, and would soon
    // step down by itself.
    cluster.apply(
        Command::Partition {
            groups: vec![servers.clone()],
        },
        events,
    );
    cluster.run_until(
        cluster
            .now()
            .after(Millis(nemesis.between(1_000, 2_000).into())),
        events,
    );
    let Some(&holder) = servers.iter().find(|id| cluster.lease_of(**id).is_some()) else {
        return;
    };
    let speed = [50, 50, 100][nemesis.between(0, 2) as usize];
    try_apply(
        cluster,
        events,
        Command::Clock {
            process: holder,
            speed,
        },
    );
    isolate(holder, &servers, nemesis, cluster, events);
    read_and_write(holder, &servers, nemesis, cluster, events);
    Nemesis::heal(cluster, events);
}

/// Cuts the network links from `holder` to the servers, and later the links in the other direction.
fn isolate(
    holder: ProcessId,
    servers: &[ProcessId],
    nemesis: &mut Nemesis,
    cluster: &mut Cluster,
    events: &mut Vec<Event>,
) {
    // Half the time, delay the lease grants that are in flight by `late` milliseconds. The links to the holder are cut
    // only after that, so the grants still arrive.
    let late = nemesis.between(0, 1) * nemesis.between(1, 1_500);
    let grants = cluster
        .under_way()
        .filter(|its| its.to == holder && !its.is_own());
    for id in grants.map(|its| its.id).collect::<Vec<_>>() {
        try_apply(
            cluster,
            events,
            Command::Delay {
                message: Selector::Id(id),
                by: late.max(1),
            },
        );
    }
    for &to in servers {
        try_apply(
            cluster,
            events,
            Command::Cut {
                link: Link {
                    from: holder,
                    to,
                    one_way: true,
                },
            },
        );
    }
    cluster.run_until(cluster.now().after(Millis(u64::from(late) + 80)), events);
    for &from in servers {
        try_apply(
            cluster,
            events,
            Command::Cut {
                link: Link {
                    from,
                    to: holder,
                    one_way: true,
                },
            },
        );
    }
}

/// Proposes reads at all servers, and writes at servers other than `holder`. Sometimes such a server is restarted
/// instead of getting a write.
fn read_and_write(
    holder: ProcessId,
    servers: &[ProcessId],
    nemesis: &mut Nemesis,
    cluster: &mut Cluster,
    events: &mut Vec<Event>,
) {
    for _ in 0..40 {
        cluster.run_until(
            cluster.now().after(Millis(nemesis.between(0, 150).into())),
            events,
        );
        let process = servers[nemesis.between(0, servers.len() as u32 - 1) as usize];
        let propose = |process, what: &str, number: usize| Command::Propose {
            process,
            value: format!("{what} #{number}").into(),
        };
        match nemesis.between(0, 9) {
            _ if process == holder => {}
            0 => {
                try_apply(
                    cluster,
                    events,
                    Command::Crash {
                        process,
                        amnesia: Amnesia::NONE,
                    },
                );
                try_apply(cluster, events, Command::Restart { process });
            }
            _ => try_apply(cluster, events, propose(process, "add y 1", events.len())),
        }
        for &reader in servers {
            try_apply(cluster, events, propose(reader, "get y", events.len()));
        }
    }
}

/// Applies a command unless the cluster would refuse it.
fn try_apply(cluster: &mut Cluster, events: &mut Vec<Event>, command: Command) {
    if cluster.check(&command).is_ok() {
        cluster.apply(command, events);
    }
}

/// Runs three servers and two busy clients under random faults, with `rule` broken. With `has_window`, membership
/// changes are enabled and bring in up to five spare servers; with `has_lease`, leaseholders are cut off.
fn run_with_faults(
    seed: u64,
    has_window: bool,
    has_lease: bool,
    rule: Option<ExtensionRule>,
) -> (Cluster, Vec<Event>) {
    let mut scenario = three_servers();
    scenario.add(Roles::CLIENT, PLACE);
    let setup = &mut scenario.setup;
    setup.seed = seed;
    setup.extensions.window = has_window.then_some(1 + (seed % 3) as u32);
    let duration = [400, 1_600][(seed % 2) as usize];
    setup.extensions.lease = has_lease.then_some(LeaseTerms {
        duration,
        clock_error: duration / 2,
    });
    rule.into_iter()
        .for_each(|rule| setup.set_rule(rule.into(), true));
    let mut spare: Vec<u16> = (0..5)
        .filter(|_| has_window)
        .map(|_| scenario.add_late(SERVER, PLACE).0)
        .collect();
    let (mut cluster, mut events) = (scenario.cluster().unwrap(), Vec::new());
    let mut nemesis = Nemesis::new(seed);
    for round in 0..80 {
        if has_lease && round % 20 == 2 {
            depose(&mut nemesis, &mut cluster, &mut events);
        }
        nemesis.inject(150, &mut cluster, &mut events);
        let now = members(&cluster);
        let old = now[nemesis.between(0, now.len() as u32 - 1) as usize];
        let command = match nemesis.between(0, 15) {
            0 => change(&spare[..spare.len().min(1)], &[old]),
            1 => change(&spare[..spare.len().min(2)], &now[..now.len().min(2)]),
            2 => change(&spare[..spare.len().min(1)], &[]),
            3 => change(&[], &[old]),
            // The clock error is half the lease's duration, so half speed is the slowest that is still safe.
            4..8 => Command::Clock {
                process: ProcessId(old),
                speed: [50, 50, 73, 100][nemesis.between(0, 3) as usize],
            },
            _ => continue,
        };
        if cluster.check(&command).is_ok() {
            cluster.apply(command, &mut events);
        }
        spare.retain(|id| cluster.process(ProcessId(*id)).is_none());
    }
    (cluster, events)
}

#[test]
fn random_runs_keep_all_invariants_and_recover() {
    let (mut changes, mut reads) = (0, 0);
    for seed in seeds(450) {
        let (has_window, has_lease) =
            [(true, false), (false, true), (true, true)][(seed / 3 % 3) as usize];
        let (mut cluster, mut events) = run_with_faults(seed, has_window, has_lease, None);
        Nemesis::heal(&mut cluster, &mut events);
        let (before, mut waited) = (answers(&cluster), 0);
        while answers(&cluster) < before + 10 {
            cluster.run_until(cluster.now().after(Millis(1_000)), &mut events);
            waited += 1;
            assert!(waited < 120, "seed {seed} does not recover");
        }
        assert_eq!(
            violated_invariants(&cluster),
            Default::default(),
            "seed {seed}"
        );
        assert_eq!(
            History::checked(&cluster).1,
            Linearizability::Holds,
            "seed {seed}"
        );
        assert!(
            !events.iter().any(|event| matches!(
                event.fact,
                Fact::Refused {
                    why: Refusal::NothingToRetry,
                    ..
                }
            )),
            "seed {seed}"
        );
        changes += cluster
            .membership()
            .map_or(0, |all| all.configurations().len() - 1);
        reads += count_steps(&events, "read-locally");
    }
    assert!(
        !tries_all(450) || changes > 300 && reads > 1_000,
        "{changes} changes, {reads} local reads"
    );
}

#[test]
fn random_runs_catch_every_broken_rule() {
    let missed = ExtensionRule::ALL.into_iter().filter(|&rule| {
        let is_caught = |seed| {
            !violated_invariants(
                &run_with_faults(seed, !rule.is_of_lease(), rule.is_of_lease(), Some(rule)).0,
            )
            .is_empty()
        };
        !(0..300).any(is_caught)
    });
    assert_eq!(missed.collect::<Vec<_>>(), []);
}
