//! Checks that the sentences which explain events to the user are true, over random schedules with faults, broken rules
//! and quorums of every size.
//!
//! An oracle ([`record`]) reimplements Paxos from the papers, follows the delivered messages, and computes the expected
//! sentences for protocol steps, chosen values, crashes and timeouts. It also evaluates some invariants itself, and
//! compares the results with the violations that the simulator reports. `PAXOS_SEEDS=100000` tries more schedules, and
//! `PAXOS_SEED=17` just one.

mod learners;
mod obstacles;
mod proposers;
mod record;
mod safety;
use crate::support;

use std::collections::BTreeSet;

use paxos_playground::base::ProcessId;
use paxos_playground::protocol::single::{Amnesia, LearnerStep, Mutation, Mutations};
use paxos_playground::protocol::{AnyStep, single};
use paxos_playground::simulation::{
    Backoff, Cluster, Command, Event, Fact, Names, PrepareTo, Setup,
};
use record::Record;
use support::nemesis::Nemesis;
use support::seeds::seeds;

/// Returns a setup with random sizes and options. Its quorums need not intersect.
fn random_setup(seed: u64, mutations: Mutations) -> Setup {
    let mut random = Nemesis::with_every_fault(seed);
    let mut up_to = |most: u32| random.between(1, most) as u16;
    let acceptors = 1 + up_to(4);
    let mut setup = Nemesis::setup(seed, up_to(3), acceptors, up_to(2));
    setup.mutations = mutations;
    setup.nack = up_to(4) > 1;
    if up_to(2) == 1 {
        setup.prepare_to = PrepareTo::Majority;
    }
    if up_to(3) == 1 {
        (setup.phase1, setup.phase2) = (
            Some(up_to(u32::from(acceptors))),
            Some(up_to(u32::from(acceptors))),
        );
    }
    setup.retry.backoff = match up_to(3) {
        1 => Backoff::None,
        2 => Backoff::Fixed,
        _ => Backoff::Random,
    };
    setup
}

/// The kinds of sentences compared so far, to show that the schedules cover every kind in `record::KINDS`.
type Seen = BTreeSet<&'static str>;

/// Runs one random schedule, and compares each sentence that the oracle predicts with the simulator's.
fn compare_sentences(seed: u64, mutations: Mutations, seen: &mut Seen) {
    let setup = random_setup(seed, mutations);
    let mut cluster = Cluster::new(&setup).unwrap();
    let mut record = Record::new(&setup);
    let mut nemesis = Nemesis::new(!seed);
    let mut events: Vec<Event> = Vec::new();
    for round in 0..60 {
        events.clear();
        if round % 12 == 11 {
            forget(&mut nemesis, &mut cluster, &mut events);
        } else {
            nemesis.inject(120, &mut cluster, &mut events);
        }
        let names = Names::new(&setup, &cluster);
        for (index, event) in events.iter().enumerate() {
            let actual = names.fact(&event.fact).to_string();
            let next = events.get(index + 1).map(|event| &event.fact);
            let expected = record.observe(event, next, &names);
            if let Some((kind, expected)) = expected {
                assert_eq!(actual, expected, "PAXOS_SEED={seed}, {:?}", event);
                seen.insert(kind);
            }
        }
    }
}

/// Crashes and restarts a random process with a random kind of amnesia, even if no storage rule is broken.
fn forget(nemesis: &mut Nemesis, cluster: &mut Cluster, events: &mut Vec<Event>) {
    let count = cluster.processes().count() as u32;
    let process = ProcessId(nemesis.between(0, count - 1) as u16);
    let lost = nemesis.between(0, 3);
    let amnesia = Amnesia {
        promise: lost & 1 == 1,
        vote: lost & 2 == 2,
    };
    for command in [
        Command::Crash { process, amnesia },
        Command::Restart { process },
    ] {
        if cluster.check(&command).is_ok() {
            cluster.apply(command, events);
        }
    }
}

/// The number of schedules for each changed rule.
const SEEDS_PER_RULE: u64 = 300;

#[test]
fn sentences_match_the_oracle_with_any_one_rule_changed() {
    let mut seen = Seen::new();
    let single = Mutation::ALL.map(|mutation| Mutations::of([mutation]));
    for (number, mutations) in (0..).zip([Mutations::NONE].into_iter().chain(single)) {
        for seed in seeds(SEEDS_PER_RULE) {
            compare_sentences(number * 1_000_000 + seed, mutations, &mut seen);
        }
    }
    let missing: Vec<_> = record::KINDS
        .iter()
        .filter(|kind| !seen.contains(**kind))
        .collect();
    assert!(missing.is_empty(), "never compared: {missing:?}");
}

#[test]
fn sentences_match_the_oracle_with_any_two_rules_changed() {
    let mut seen = Seen::new();
    for (first, one) in (0..).zip(Mutation::ALL) {
        for (second, two) in (0..first).zip(Mutation::ALL) {
            for seed in seeds(6) {
                // Spread the pairs of rules over different ranges of seeds.
                let seed = (100 + 20 * first + second) * 1_000_000 + seed;
                compare_sentences(seed, Mutations::of([one, two]), &mut seen);
            }
        }
    }
    assert!(seen.len() > 20, "{seen:?}");
}

/// Shows that the comparison can fail: a sentence that hides that the votes came from different ballots must differ
/// from the oracle's.
#[test]
fn a_sentence_that_hides_mixed_ballots_differs_from_the_oracle() {
    let mutations = Mutations::of([Mutation::LearnerAddsBallots]);
    let mut found = 0;
    for seed in 0..100 {
        let setup = random_setup(seed, mutations);
        let mut trial = support::trial::Trial::new(setup.clone());
        trial.run(&mut Nemesis::new(!seed), 60, 120);
        let names = Names::new(&setup, &trial.cluster);
        let mut record = Record::new(&setup);
        for (index, event) in trial.events.iter().enumerate() {
            let next = trial.events.get(index + 1).map(|event| &event.fact);
            let expected = record.observe(event, next, &names);
            let mut falsified = event.fact.clone();
            if let Fact::Step {
                step: AnyStep::Single(single::Step::Learner(step)),
                ..
            } = &mut falsified
                && let LearnerStep::Learned { elsewhere, .. } = step
                && !std::mem::take(elsewhere).is_empty()
            {
                let (kind, expected) = expected.expect("a learner's step has an expected sentence");
                assert_eq!(kind, "learned-across");
                assert_ne!(names.fact(&falsified).to_string(), expected);
                found += 1;
            }
        }
    }
    assert!(found > 0);
}
