//! Checks `Cluster::obstacle`, which reports why the processes that are up cannot choose a value. Whenever there is an
//! obstacle, the test heals the network and lets the run continue without restarts, and still no ballot may succeed.

use paxos_playground::protocol::single::{Mutation, Mutations};
use paxos_playground::simulation::{Cluster, Command, Event, Fact, Selector};

use super::random_setup;
use super::support::nemesis::Nemesis;
use super::support::seeds::seeds;

/// Continues a copy of the cluster with a healed network but no restarts, and returns its events.
fn continue_without_restarts(cluster: &Cluster, seed: u64) -> Vec<Event> {
    let (mut cluster, mut events) = (cluster.clone(), Vec::new());
    for command in [
        Command::Heal { link: None },
        Command::Release { message: None },
    ] {
        if cluster.check(&command).is_ok() {
            cluster.apply(command, &mut events);
        }
    }
    // The nemesis injects no faults here. It is only a source of random numbers.
    let mut nemesis = Nemesis::with_every_fault(seed);
    for _ in 0..300 {
        // Sometimes deliver a message early, so that it overtakes others.
        let some = cluster.in_flight().nth(nemesis.between(0, 20) as usize);
        if let Some(id) = some.map(|envelope| envelope.id) {
            let message = Selector::Id(id);
            cluster.apply(Command::Deliver { message }, &mut events);
        }
        if !cluster.step(&mut events) {
            break;
        }
    }
    events
}

#[test]
fn no_value_is_chosen_while_an_obstacle_is_reported() {
    let single = Mutation::ALL.map(|mutation| Mutations::of([mutation]));
    let (mut seen, mut chosen_before) = (0, 0);
    for (number, mutations) in (0..).zip([Mutations::NONE].into_iter().chain(single)) {
        for seed in seeds(100) {
            let seed = number * 1_000_000 + seed;
            let mut cluster = Cluster::new(&random_setup(seed, mutations)).unwrap();
            let (mut nemesis, mut events) = (Nemesis::new(!seed), Vec::new());
            for _ in 0..60 {
                // Run for up to 40 ms, and then apply a random command.
                nemesis.inject(40, &mut cluster, &mut events);
                let Some(obstacle) = cluster.obstacle() else {
                    continue;
                };
                seen += 1;
                chosen_before += u32::from(cluster.chosen().is_some());
                let later = continue_without_restarts(&cluster, seed);
                let chosen = later
                    .iter()
                    .find(|event| matches!(event.fact, Fact::Chosen { .. }));
                assert_eq!(chosen, None, "PAXOS_SEED={seed}: {obstacle}");
            }
        }
    }
    // The seeds must cover many obstacles, including some that arise after a value has been chosen.
    assert!(
        seen > 1_000 && chosen_before > 50,
        "{seen}, {chosen_before}"
    );
}
