//! Checks that the simulator refines Lamport's specification of Paxos: each step of the simulator is a step of the
//! specification, or leaves the specification's variables unchanged.
//!
//! Random runs with faults are mapped, event by event, to the variables `maxBal`, `maxVBal`, `maxVal` and `msgs` (see
//! `mapping`), and each step is checked against the specification's `Next` (see `spec`). A value that a process
//! believes to be chosen must be chosen in the specification. With `forgets`, the specification also has a `Forget`
//! step, in which an acceptor loses stored state.
//!
//! `PAXOS_SEEDS=100000` tries more runs, and `PAXOS_SEED=17` just one. A failure is printed with its seed.

pub mod mapping;
pub mod spec;
use crate::support;

use std::collections::BTreeMap;

use mapping::Shadow;
use paxos_playground::protocol::single::{Amnesia, Mutation, Mutations};
use paxos_playground::simulation::{Cluster, Command, Event, Fact, LossReason, Millis, Setup};
use spec::Step;
use support::nemesis::Nemesis;
use support::seeds::{seeds, tries_all};
use support::trial::{fragile, is_found_by_random_runs, random_setup};

/// A cluster, its state in the specification, and how often each kind of fault has occurred.
struct Session {
    cluster: Cluster,
    shadow: Shadow,
    faults: BTreeMap<&'static str, u32>,
}

impl Session {
    fn new(setup: &Setup, forgets: bool) -> Self {
        let cluster = Cluster::new(setup).expect("the setup is valid");
        Self {
            shadow: Shadow::new(&cluster, forgets),
            cluster,
            faults: BTreeMap::new(),
        }
    }

    /// Does the same as `Nemesis::inject`, but checks each step: runs for up to `longest` milliseconds, and applies a
    /// random command. With `loses_state`, crashes may lose stored state.
    fn inject(
        &mut self,
        nemesis: &mut Nemesis,
        longest: u32,
        loses_state: bool,
    ) -> Result<(), String> {
        let pause = Millis(u64::from(nemesis.between(0, longest)));
        let until = self.cluster.now().after(pause);
        let mut events = Vec::new();
        while self.cluster.next_due().is_some_and(|due| due < until) {
            self.cluster.step(&mut events);
            self.apply(&mut events)?;
        }
        self.cluster.run_before(until, &mut events);
        let mut command = nemesis.command(&self.cluster);
        if let Command::Crash { amnesia, .. } = &mut command
            && loses_state
        {
            let kinds = [Amnesia::NONE, Amnesia::ALL, Amnesia::PROMISE, Amnesia::VOTE];
            *amnesia = kinds[nemesis.between(0, 3) as usize];
        }
        self.cluster.apply(command, &mut events);
        self.apply(&mut events)
    }

    /// Counts the faults among `events`, checks the events against the specification, and clears the list.
    fn apply(&mut self, events: &mut Vec<Event>) -> Result<(), String> {
        for event in events.iter() {
            if let Some(fault) = fault(&event.fact) {
                *self.faults.entry(fault).or_default() += 1;
            }
        }
        self.shadow.apply(&self.cluster, events)?;
        events.clear();
        Ok(())
    }

    /// Injects `commands` random commands. The error says where the cluster departed from the specification.
    fn run(
        &mut self,
        seed: u64,
        commands: u32,
        longest: u32,
        loses_state: bool,
    ) -> Result<(), String> {
        let mut nemesis = Nemesis::new(seed);
        for _ in 0..commands {
            self.inject(&mut nemesis, longest, loses_state)?;
        }
        Ok(())
    }
}

/// Returns the name under which an event is counted, if it is of a kind that the runs must cover.
fn fault(fact: &Fact) -> Option<&'static str> {
    Some(match fact {
        Fact::Lost { why, .. } => match why {
            LossReason::ReceiverDown => "receiver down",
            LossReason::CutWhenSent => "cut when sent",
            LossReason::CutOnTheWay => "cut on the way",
            LossReason::Chance => "lost",
            LossReason::ByHand => "taken out",
        },
        Fact::Duplicated { .. } => "duplicated",
        Fact::Held { .. } => "held",
        Fact::Released { .. } => "released",
        Fact::Delayed { .. } => "delayed",
        Fact::TimedOut { .. } => "timed out",
        Fact::BacksOff { .. } => "backs off",
        Fact::Crashed { .. } => "crashed",
        Fact::Restarted { .. } => "restarted",
        Fact::Partitioned { .. } => "partitioned",
        Fact::Chosen { .. } => "chosen",
        _ => return None,
    })
}

/// Runs the same schedule as `Trial::of_fragile`, on a cluster that is set up to expose broken rules quickly, and
/// checks each step.
fn of_fragile(seed: u64, mutations: Mutations, forgets: bool) -> Result<Session, String> {
    let mut session = Session::new(&fragile(seed, mutations), forgets);
    session.run(!seed, 40, 150, false).map(|()| session)
}

fn add<K: Ord + Copy>(sum: &mut BTreeMap<K, u32>, more: &BTreeMap<K, u32>) {
    for (&what, &count) in more {
        *sum.entry(what).or_default() += count;
    }
}

#[test]
fn every_step_of_a_cluster_refines_the_specification() {
    let (mut taken, mut faults) = (BTreeMap::new(), BTreeMap::new());
    for seed in seeds(400) {
        let mut session = Session::new(&random_setup(seed, Mutations::NONE), false);
        if let Err(why) = session.run(!seed, 120, 100, false) {
            panic!("PAXOS_SEED={seed}: {why}");
        }
        add(&mut taken, &session.shadow.taken);
        add(&mut faults, &session.faults);
    }
    println!("{taken:?}\n{faults:?}");
    if tries_all(400) {
        assert_eq!(taken.len(), 5, "all actions, and steps that change nothing");
        assert_eq!(faults.len(), 15, "all faults: {faults:?}");
    }
}

#[test]
fn every_step_of_a_fragile_cluster_refines_the_specification() {
    for seed in seeds(1_000) {
        if let Err(why) = of_fragile(seed, Mutations::NONE, false) {
            panic!("PAXOS_SEED={seed}: {why}");
        }
    }
}

/// Safety needs quorums to intersect, but the definition of the specification's steps does not, so these unsafe
/// clusters pass too.
#[test]
fn non_intersecting_quorums_still_refine_the_specification() {
    for seed in seeds(300) {
        let mut setup = random_setup(seed, Mutations::NONE);
        (setup.phase1, setup.phase2) = (Some(1), Some(1));
        let mut session = Session::new(&setup, false);
        if let Err(why) = session.run(!seed, 120, 100, false) {
            panic!("PAXOS_SEED={seed}: {why}");
        }
    }
}

#[test]
fn a_crash_with_amnesia_refines_the_forget_step() {
    let mut taken = BTreeMap::new();
    for seed in seeds(500) {
        let mut session = Session::new(&random_setup(seed, Mutations::NONE), true);
        if let Err(why) = session.run(!seed, 120, 100, true) {
            panic!("PAXOS_SEED={seed}: {why}");
        }
        add(&mut taken, &session.shadow.taken);
    }
    assert!(!tries_all(500) || taken[&Step::Forget] > 100);
}

#[test]
fn broken_storage_rules_refine_the_forget_step() {
    for mutation in [
        Mutation::Amnesia,
        Mutation::AmnesiaPromise,
        Mutation::AmnesiaVote,
    ] {
        for seed in seeds(300) {
            if let Err(why) = of_fragile(seed, Mutations::of([mutation]), true) {
                panic!("PAXOS_SEED={seed} {mutation:?}: {why}");
            }
        }
    }
}

/// Returns whether, for some seed, breaking this rule makes the cluster depart from the specification.
fn departs_from_spec(mutation: Mutation, forgets: bool) -> bool {
    let found = (0..2_000).find_map(|seed| {
        let why = of_fragile(seed, Mutations::of([mutation]), forgets).err()?;
        Some((seed, why))
    });
    if let Some((seed, why)) = &found {
        println!("{} with seed {seed}: {why}", mutation.name());
    }
    found.is_some()
}

#[test]
fn each_broken_rule_departs_from_the_specification() {
    // `FirstVoteOnly` only withholds votes, which the specification allows, so it is left out.
    let does_more = |rule: &Mutation| *rule != Mutation::FirstVoteOnly;
    let rules = Mutation::broken_rules().filter(does_more);
    for mutation in rules.filter(is_found_by_random_runs) {
        assert!(departs_from_spec(mutation, false), "{}", mutation.name());
    }
}

#[test]
fn allowing_the_forget_step_excuses_no_other_broken_rule() {
    let exempt = [
        Mutation::Amnesia,
        Mutation::AmnesiaPromise,
        Mutation::AmnesiaVote,
        Mutation::FirstVoteOnly,
    ];
    let rules = Mutation::broken_rules().filter(|mutation| !exempt.contains(mutation));
    for mutation in rules.filter(is_found_by_random_runs) {
        assert!(departs_from_spec(mutation, true), "{}", mutation.name());
    }
}
