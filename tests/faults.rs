//! Runs single-decree Paxos under random schedules with every kind of fault.
//!
//! With correct rules, no invariant may fail, and every learner must learn once the faults are healed. With a broken
//! rule (a `Mutation`), the same random search must find a violation, which shows that it can detect one. A `Trial` is
//! one random run. A "fragile" trial uses a cluster that is set up to expose broken rules quickly.
//!
//! `PAXOS_SEEDS=100000` runs more schedules in the safety tests. `PAXOS_SEED=17` runs one and prints its events. A
//! failure is printed with its seed and shrunk to a small scenario file, which `paxos run` and the page can open.

use crate::support;

use std::panic::AssertUnwindSafe;

use paxos_playground::protocol::single::{Invariant, Mutation, Mutations};
use paxos_playground::scenario::Scenario;
use paxos_playground::simulation::{Backoff, Cluster, Millis, Names, Network, Setup};
use support::nemesis::Nemesis;
use support::seeds::{number, seeds, some_seeds};
use support::shrink::shrink;
use support::trial::{Trial, is_found_by_random_runs, random_setup, replay};

/// The number of random commands in a trial.
const COMMANDS: u32 = 120;

/// Runs [`COMMANDS`] random commands, up to 100 ms apart, on a cluster with this setup.
fn trial(seed: u64, setup: Setup) -> Trial {
    let mut trial = Trial::new(setup);
    // Inverting the seed keeps the commands independent of the setup, which was drawn from the same seed.
    trial.run(&mut Nemesis::new(!seed), COMMANDS, 100);
    if number("PAXOS_SEED").is_some() {
        let names = Names::new(&trial.setup, &trial.cluster);
        for event in &trial.events {
            println!("{:>6} {}", event.at, names.fact(&event.fact));
        }
    }
    trial
}

fn all_learners_learned(cluster: &Cluster) -> bool {
    let mut learners = cluster
        .processes()
        .filter_map(|(_, its)| its.node.learner());
    learners.all(|learner| learner.learned().is_some())
}

/// Heals all faults and then, as a client would, keeps proposing until every learner has learned. Returns whether that
/// took at most nine proposals.
fn heal_and_learn(trial: &mut Trial) -> bool {
    trial.heal();
    let mut client = Nemesis::new(7);
    for _ in 0..10 {
        if all_learners_learned(&trial.cluster) {
            return true;
        }
        let proposal = loop {
            let command = client.command(&trial.cluster);
            if command.name() == "propose" {
                break command;
            }
        };
        trial.apply_and_run_a_minute(proposal);
    }
    false
}

#[test]
fn a_fragile_cluster_is_safe_with_correct_rules() {
    for seed in seeds(5_000) {
        Trial::of_fragile(seed, Mutations::NONE).assert_safe();
    }
}

#[test]
fn no_schedule_violates_an_invariant_and_all_learners_learn_after_healing() {
    let mut chosen = 0;
    let seeds = seeds(2_000);
    let count = seeds.end - seeds.start;
    for seed in seeds {
        let mut trial = trial(seed, random_setup(seed, Mutations::NONE));
        trial.assert_safe();
        chosen += u64::from(trial.cluster.chosen().is_some());
        let learned = heal_and_learn(&mut trial);
        trial.assert_safe();
        assert!(learned, "PAXOS_SEED={seed}: a learner never learns");
    }
    println!("{chosen} of {count} schedules chose a value before they were over");
    assert!(
        count < 100 || chosen * 2 > count,
        "most schedules must choose a value"
    );
}

#[test]
fn the_same_seed_gives_the_same_events() {
    for seed in some_seeds(200) {
        let one = trial(seed, random_setup(seed, Mutations::NONE));
        let two = trial(seed, random_setup(seed, Mutations::NONE));
        assert_eq!(one.events, two.events, "PAXOS_SEED={seed}");
        assert_eq!(one.cluster.recorded(), one.events.len() as u64);
        assert_eq!(two.cluster.now(), one.cluster.now());
    }
}

/// The replay must also reproduce simultaneous commands, and commands that wait for a message to be sent.
#[test]
fn a_schedule_saved_as_a_scenario_replays_with_the_same_events() {
    for seed in some_seeds(500) {
        let mut trial = trial(seed, random_setup(seed, Mutations::NONE));
        heal_and_learn(&mut trial);
        let (_, events) = replay(&trial.scenario().to_json());
        // The replay also runs the events that were still due at the last instant, so it may be longer.
        let same = events.starts_with(&trial.events);
        assert!(same, "PAXOS_SEED={seed}");
    }
}

#[test]
fn a_cloned_cluster_produces_the_same_events() {
    for seed in some_seeds(200) {
        let mut one = trial(seed, random_setup(seed, Mutations::NONE)).cluster;
        let mut two = one.clone();
        let (mut first, mut second) = (Vec::new(), Vec::new());
        for (cluster, events) in [(&mut one, &mut first), (&mut two, &mut second)] {
            let mut nemesis = Nemesis::new(seed);
            for _ in 0..20 {
                nemesis.inject(100, cluster, events);
            }
        }
        assert_eq!(first, second, "PAXOS_SEED={seed}");
    }
}

/// Returns whether any of the trials violates `invariant`. Shrinks the first that does, prints it, and asserts that the
/// shrunk scenario still violates `invariant`.
fn find_and_shrink_violation(
    invariant: Invariant,
    mut trials: impl Iterator<Item = Trial>,
) -> bool {
    let found = trials.find_map(|trial| {
        let failure = trial.cluster.failure(invariant)?;
        Some((trial, failure))
    });
    let Some((trial, failure)) = found else {
        return false;
    };
    let whole = trial.scenario_of(invariant, failure);
    trial.assert_reproduced_by(&whole.to_json(), invariant);
    let file = shrink(&whole, invariant).to_json();
    println!("seed {}:\n{file}", trial.setup.seed);
    assert_eq!(replay_failing_file(&file).1, Some(invariant));
    true
}

/// Replays a scenario file and asserts that it meets its expectations. Returns its number of commands and the violation
/// that it expects.
fn replay_failing_file(file: &str) -> (usize, Option<Invariant>) {
    let (cluster, _) = replay(file);
    let scenario = Scenario::parse(file).unwrap();
    assert_eq!(scenario.expect.missed(&cluster), [], "{file}");
    (scenario.script.len(), scenario.expected_violation())
}

#[test]
fn a_failing_schedule_is_printed_as_a_shrunk_file_that_still_fails() {
    let planted = Mutations::of([Mutation::OwnValueAlways]);
    let mut trials = (0..2_000).map(|seed| Trial::of_fragile(seed, planted));
    let failed = trials.find(|trial| trial.first_failure().is_some());
    let failed = failed.expect("some seed exposes the broken rule");
    let panic = std::panic::catch_unwind(AssertUnwindSafe(|| failed.assert_safe()));
    let message = panic.unwrap_err().downcast::<String>().unwrap();
    let (_, file) = message.split_once(":\n").unwrap();
    let (commands, violated) = replay_failing_file(file);
    assert_eq!(
        violated,
        failed.first_failure().map(|(invariant, _)| invariant)
    );
    assert!(
        commands < failed.script.len() / 4 && commands <= 4,
        "{file}"
    );
}

#[test]
fn the_random_search_finds_and_shrinks_violations_caused_by_broken_rules() {
    let limit = number("PAXOS_SEEDS").unwrap_or(0).max(20_000);
    // Some broken rules need a schedule that random runs almost never produce, and are skipped.
    for mutation in Mutation::ALL.into_iter().filter(is_found_by_random_runs) {
        // The invariant that the broken rule violates directly.
        let direct_invariant = match mutation {
            Mutation::SharedBallots => Invariant::OneValuePerBallot,
            Mutation::AcceptIgnoresPromise | Mutation::Amnesia | Mutation::AmnesiaPromise => {
                Invariant::PromiseNeverFalls
            }
            Mutation::AcceptKeepsPromise => Invariant::PromiseAtLeastVote,
            Mutation::OwnValueAlways | Mutation::LowestVote | Mutation::AnyVote => {
                Invariant::AcceptIsSafe
            }
            Mutation::PromiseHidesVote | Mutation::AmnesiaVote => Invariant::ReportedVotesWereCast,
            Mutation::StalePromise | Mutation::CountsMessages | Mutation::MostVotes => {
                Invariant::AcceptIsSafe
            }
            Mutation::ForgetfulProposer => Invariant::OneValuePerBallot,
            Mutation::PromiseAsVoteBallot => Invariant::ReportedVotesWereCast,
            Mutation::LearnerAddsBallots | Mutation::OneVoteLearns => {
                Invariant::LearnedImpliesChosen
            }
            // This rule only prevents progress, so it violates no invariant.
            Mutation::FirstVoteOnly => continue,
            // These are safe variants, which the next test covers.
            Mutation::StrictAccept
            | Mutation::KeepsHighestVote
            | Mutation::AnswersEqualPrepare
            | Mutation::AnswersAnyPrepare
            | Mutation::OneVotePerBallot => continue,
        };
        // The broken rule must also violate agreement, unless it only makes a learner learn too early, which does not
        // affect the chosen value.
        let agreement =
            (direct_invariant != Invariant::LearnedImpliesChosen).then_some(Invariant::Agreement);
        for invariant in std::iter::once(direct_invariant).chain(agreement) {
            let trials = (0..limit).map(|seed| Trial::of_fragile(seed, Mutations::of([mutation])));
            let found = find_and_shrink_violation(invariant, trials);
            assert!(
                found,
                "{} never breaks {}",
                mutation.name(),
                invariant.name()
            );
        }
    }
}

/// A variant is a safe alternative to a rule, so the random search that catches broken rules must find no violation.
/// The same goes for `FirstVoteOnly`, which only prevents progress.
#[test]
fn no_variant_violates_agreement_or_learns_an_unchosen_value() {
    let harmless = [Mutation::FirstVoteOnly].into_iter();
    for mutation in Mutation::variants().chain(harmless) {
        for seed in seeds(2_000) {
            let trial = Trial::of_fragile(seed, Mutations::of([mutation]));
            for invariant in [Invariant::Agreement, Invariant::LearnedImpliesChosen] {
                let failure = trial.cluster.failure(invariant);
                assert_eq!(failure, None, "PAXOS_SEED={seed} {}", mutation.name());
            }
        }
    }
}

#[test]
fn the_random_search_catches_non_intersecting_quorums() {
    let trials = (0..2_000).map(|seed| {
        let mut setup = random_setup(seed, Mutations::NONE);
        (setup.phase1, setup.phase2) = (Some(1), Some(1));
        trial(seed, setup)
    });
    assert!(find_and_shrink_violation(Invariant::Agreement, trials));
}

#[test]
fn dueling_proposers_livelock_with_fixed_backoff_but_not_with_random_backoff() {
    // All delays are equal, so that only the backoff can break the tie.
    let stuck = |backoff| {
        let duels = (0..100).filter(|&seed| {
            let mut setup = Nemesis::setup(seed, 2, 3, 1);
            setup.network = Network::with_delay(50, 50).unwrap();
            setup.retry.backoff = backoff;
            setup.retry.timeout = Millis(160);
            let mut cluster = Cluster::new(&setup).unwrap();
            let mut events = Vec::new();
            for (at, process) in [(0, 0), (80, 1)] {
                let process = paxos_playground::base::ProcessId(process);
                let value = format!("of {at}").as_str().into();
                let propose = paxos_playground::simulation::Command::Propose { process, value };
                cluster.schedule(Millis(at), propose);
            }
            cluster.run_until(Millis(60_000), &mut events);
            cluster.chosen().is_none()
        });
        duels.count()
    };
    assert_eq!(stuck(Backoff::Fixed), 100);
    assert_eq!(stuck(Backoff::Random), 0);
}
