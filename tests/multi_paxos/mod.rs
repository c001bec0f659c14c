//! Tests Multi-Paxos in the simulator. Under random faults, the replicated log must stay consistent, and once the
//! faults are healed, every command must be executed. This file also has the helpers that the submodules share.
//! `Nemesis` injects the random faults, and a `Mutation` breaks a rule.

mod chaos;
mod clients;
mod drawing;
mod extensions;
mod heartbeats;
mod live_cluster;
mod progress;
mod record;
mod replies;
mod shared_features;
use crate::support;

use std::collections::BTreeSet;
use std::sync::Arc;

use paxos_playground::base::ProcessId;
use paxos_playground::protocol::multi::{Mutation, Mutations, Replica, Slot};
use paxos_playground::protocol::{Invariant, ProtocolName};
use paxos_playground::simulation::{
    Backoff, Cluster, Command, Event, Fact, Millis, ProcessSpec, Retry, Roles, Setup,
};
use record::Record;
use support::nemesis::Nemesis;
use support::seeds::{seeds, tries_all};

/// Returns a cluster with `servers` acceptors. With an even seed each has all roles; with an odd seed, proposers and
/// learners are separate processes.
fn setup(seed: u64, servers: u16) -> Setup {
    let mut setup = match seed % 2 {
        0 => Setup {
            processes: (0..servers)
                .map(|place| ProcessSpec {
                    name: format!("S{}", place + 1).into(),
                    roles: Roles::PROPOSER.and(Roles::ACCEPTOR).and(Roles::LEARNER),
                })
                .collect(),
            ..Nemesis::setup(seed, 0, 0, 0)
        },
        _ => Nemesis::setup(seed, 2, servers, 1),
    };
    setup.protocol = ProtocolName::MultiPaxos;
    setup.retry = Retry {
        timeout: Millis(300),
        backoff: Backoff::Random,
    };
    setup
}

/// Runs `commands` random commands, including faults, up to 60 ms apart. Returns the cluster and its events.
fn run_with_faults(setup: &Setup, seed: u64, commands: u32) -> (Cluster, Vec<Event>) {
    let mut cluster = Cluster::new(setup).unwrap();
    let (mut nemesis, mut events) = (Nemesis::new(seed), Vec::new());
    for _ in 0..commands {
        nemesis.inject(60, &mut cluster, &mut events);
    }
    (cluster, events)
}

/// Returns the invariants that the cluster has violated.
fn violated_invariants(cluster: &Cluster) -> BTreeSet<Invariant> {
    let invariants = cluster.invariants();
    let broken = invariants.filter(|(_, failure)| failure.is_some());
    broken.map(|(invariant, _)| invariant).collect()
}

/// Returns each replica with the id of its process.
fn replicas(cluster: &Cluster) -> Vec<(ProcessId, &Replica)> {
    let replica = |(id, process): (ProcessId, _)| {
        let process: &paxos_playground::simulation::Process = process;
        Some((id, process.node.multi()?.replica.as_ref()?))
    };
    cluster.processes().filter_map(replica).collect()
}

#[test]
fn no_schedule_violates_an_invariant() {
    let mut chosen = 0;
    for seed in seeds(3_000) {
        // The lowest bit of the seed picks how roles are distributed, so the cluster size (3 to 5) uses the other bits.
        let setup = setup(seed, 3 + (seed / 2 % 3) as u16);
        let (cluster, events) = run_with_faults(&setup, seed, 60);
        assert_eq!(
            violated_invariants(&cluster),
            BTreeSet::new(),
            "seed {seed}"
        );
        // Check the run independently, with a record that is built from its messages alone.
        let record = Record::of(&setup, &events);
        assert_eq!(record.problems, Vec::<String>::new(), "seed {seed}");
        chosen += record.chosen();
    }
    assert!(
        !tries_all(3_000) || chosen > 5_000,
        "only {chosen} slots were ever chosen"
    );
}

#[test]
fn after_healing_every_command_is_executed_and_answered() {
    for seed in seeds(300) {
        let setup = setup(seed, 3 + (seed / 2 % 3) as u16);
        let (mut cluster, mut events) = run_with_faults(&setup, seed, 60);
        let ids: Vec<ProcessId> = setup.ids().collect();
        Nemesis::heal(&mut cluster, &mut events);
        // Commands proposed after healing must be answered.
        let leads = |id: &&ProcessId| setup.spec(**id).roles.proposer;
        let process = *ids.iter().find(leads).unwrap();
        let before = events.len();
        for value in ["last", "one more"].map(Arc::from) {
            cluster.apply(Command::Propose { process, value }, &mut events);
            let until = cluster.now().after(Millis(60_000));
            cluster.run_until(until, &mut events);
        }
        let answered = events[before..].iter().filter(|event| match &event.fact {
            Fact::Step { step, .. } => step.summary().name == "client-answered",
            _ => false,
        });
        assert!(answered.count() >= 2, "seed {seed}");
        assert_eq!(cluster.next_due(), None, "seed {seed}: no event remains");
        let (_, replica_of_proposer) = replicas(&cluster)
            .into_iter()
            .find(|(id, _)| *id == process)
            .unwrap();
        let is_done = |slot: &Slot| matches!(slot, Slot::Chosen(_, true));
        // Count only the leading slots that are chosen and executed. A later slot may still hold a leftover vote that
        // no quorum of promises reported.
        assert_eq!(
            replica_of_proposer
                .slots()
                .iter()
                .take_while(|its| is_done(its))
                .count(),
            Record::of(&setup, &events).chosen(),
            "seed {seed}: the proposer has executed every chosen slot"
        );
    }
}

#[test]
fn random_schedules_expose_the_listed_broken_rules() {
    let cases = [
        (Mutation::NoPhase1, Invariant::Agreement),
        (Mutation::OwnValueAlways, Invariant::Agreement),
        (Mutation::LeaderReadsOneSlot, Invariant::Agreement),
        (Mutation::PromiseReportsLastSlot, Invariant::Agreement),
        (Mutation::TakesOneWholeLog, Invariant::Agreement),
        (Mutation::LowestVote, Invariant::Agreement),
        (Mutation::AnyVote, Invariant::Agreement),
        (Mutation::PromiseAsVoteBallot, Invariant::Agreement),
        (Mutation::OneVoteBallotForAll, Invariant::Agreement),
        (Mutation::AcceptIgnoresPromise, Invariant::Agreement),
        (Mutation::PromiseForFirstSlotOnly, Invariant::Agreement),
        (Mutation::ExecutesOutOfOrder, Invariant::PrefixConsistency),
        (Mutation::NoSessions, Invariant::ExactlyOnce),
        (Mutation::AckAtFirstVote, Invariant::AckedIsChosen),
    ];
    for (mutation, invariant) in cases {
        let found = (0..20_000).find(|&seed| {
            let mut setup = setup(seed, 3);
            setup.log_mutations = Mutations::of([mutation]);
            let (cluster, _) = run_with_faults(&setup, seed, 80);
            violated_invariants(&cluster).contains(&invariant)
        });
        assert!(found.is_some(), "{mutation:?} never breaks {invariant:?}");
    }
}
