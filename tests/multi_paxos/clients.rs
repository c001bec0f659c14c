//! Tests Multi-Paxos from the clients' point of view: under random faults, the replies that they get must be
//! linearizable, as if from a single server.

use std::sync::Arc;

use paxos_playground::clients::{History, Linearizability};
use paxos_playground::protocol::Invariant;
use paxos_playground::protocol::multi::{Mutation, Mutations};
use paxos_playground::simulation::{Cluster, Command, Event, Millis, ProcessSpec, Roles, Setup};

use crate::multi_paxos::{setup, violated_invariants};
use crate::support::nemesis::Nemesis;

const COMMANDS: [&str; 6] = [
    "set x 1",
    "add x 1",
    "get x",
    "cas x 1 2",
    "set y 2",
    "get y",
];

/// Returns a setup with three to five acceptors and one to five clients.
pub fn with_clients(seed: u64) -> Setup {
    let mut setup = setup(seed, 3 + (seed / 2 % 3) as u16);
    setup
        .processes
        .extend((0..1 + seed % 5).map(|number| ProcessSpec {
            name: format!("client {number}").into(),
            roles: Roles::CLIENT,
        }));
    setup
}

/// Runs random faults while the clients send random commands.
pub fn run_with_faults(setup: &Setup, seed: u64) -> (Cluster, Vec<Event>) {
    let mut cluster = Cluster::new(setup).unwrap();
    let (mut nemesis, mut events) = (Nemesis::new(seed), Vec::new());
    let clients: Vec<_> = setup
        .ids()
        .filter(|id| setup.spec(*id).roles.client)
        .collect();
    for _ in 0..60 {
        nemesis.inject(60, &mut cluster, &mut events);
        let any =
            |nemesis: &mut Nemesis, count: usize| nemesis.between(0, count as u32 - 1) as usize;
        let process = clients[any(&mut nemesis, clients.len())];
        let value = Arc::from(COMMANDS[any(&mut nemesis, COMMANDS.len())]);
        let request = Command::Propose { process, value };
        if nemesis.between(0, 2) == 0 && cluster.check(&request).is_ok() {
            cluster.apply(request, &mut events);
        }
    }
    (cluster, events)
}

#[test]
fn client_replies_are_linearizable_in_every_schedule() {
    let (mut answered, mut overlapping) = (0, 0);
    for seed in 0..2_000 {
        let (cluster, _) = run_with_faults(&with_clients(seed), seed);
        assert!(violated_invariants(&cluster).is_empty(), "seed {seed}");
        let (history, verdict) = History::checked(&cluster);
        assert_ne!(verdict, Linearizability::Unknown, "seed {seed}");
        assert_eq!(history.wrong, None, "seed {seed}: {history:?}");
        answered += history
            .commands
            .iter()
            .filter(|its| its.answer.is_some())
            .count();
        let operations = cluster.operations();
        // Count the operations that began (`asked`) before the previous one got its reply (`told`).
        overlapping += operations
            .windows(2)
            .filter(|two| two[0].told.is_none_or(|told| told.at > two[1].asked))
            .count();
    }
    assert!(answered > 3_000, "only {answered} answers");
    assert!(
        overlapping > 1_000,
        "only {overlapping} commands overlapped"
    );
}

#[test]
fn after_healing_every_client_gets_its_replies() {
    for seed in 0..300 {
        let setup = with_clients(seed);
        let (mut cluster, mut events) = run_with_faults(&setup, seed);
        Nemesis::heal(&mut cluster, &mut events);
        let until = cluster.now().after(Millis(600_000));
        cluster.run_until(until, &mut events);
        for (_, process) in cluster.processes() {
            let client = process.node.multi().and_then(|node| node.client.as_ref());
            // `wanted` lists the commands that still await a reply.
            let waits = client
                .into_iter()
                .flat_map(|client| client.wanted())
                .count();
            assert_eq!(waits, 0, "seed {seed}");
        }
        assert_eq!(History::of(&cluster).wrong, None, "seed {seed}");
    }
}

#[test]
fn broken_rules_are_visible_in_client_replies() {
    // No invariant is consulted: the bug must be visible in the clients' replies alone.
    for rule in [
        Mutation::NoSessions,
        Mutation::OwnValueAlways,
        Mutation::TakesOneWholeLog,
    ] {
        let notices = |seed: &u64| {
            let mut setup = with_clients(*seed);
            setup.log_mutations = Mutations::of([rule]);
            History::of(&run_with_faults(&setup, *seed).0)
                .wrong
                .is_some()
        };
        assert!((0..20_000).any(|seed| notices(&seed)), "{}", rule.name());
    }
}

#[test]
fn early_answers_and_commands_in_gaps_together_reorder_commands() {
    // One rule fills gaps with new commands instead of no-ops. The other answers before a command is executed.
    let both = Mutations::of([Mutation::GapGetsCommand, Mutation::AckWhenChosen]);
    let reorders = |seed: &u64| {
        let mut setup = with_clients(*seed);
        setup.log_mutations = both;
        violated_invariants(&run_with_faults(&setup, *seed).0).contains(&Invariant::RealTimeOrder)
    };
    assert!((0..50_000).any(|seed| reorders(&seed)));
}

#[test]
fn a_client_retries_even_if_servers_never_do() {
    let mut setup = setup(1, 3);
    setup.retry = Default::default();
    setup.processes.push(ProcessSpec {
        name: "Ann".into(),
        roles: Roles::CLIENT,
    });
    let mut cluster = Cluster::new(&setup).unwrap();
    let (ann, mut events) = (setup.id_of("Ann").unwrap(), Vec::new());
    let value: Arc<str> = "add x 5".into();
    let process = ann;
    let request = Command::Propose {
        process,
        value: value.clone(),
    };
    cluster.apply(request, &mut events);
    let server = cluster.in_flight().next().unwrap().to;
    let (process, amnesia) = (server, Default::default());
    cluster.apply(Command::Crash { process, amnesia }, &mut events);
    cluster.run_until(Millis(10_000), &mut events);
    let asked = &History::of(&cluster).commands[0];
    assert!(asked.answer.is_some(), "{asked:?}");
    // Proposing an executed command again makes it a new command, with a number appended. `asked_anew` returns the text
    // that the command would get.
    let other = setup.ids().find(|id| *id != server && *id != ann).unwrap();
    assert_eq!(&*cluster.asked_anew(other, &value), "add x 5 #2");
    assert_eq!(&*cluster.asked_anew(other, &"add y 5".into()), "add y 5");
}
