//! Tests the memory use of very long runs, and seeking far within them. A run stores keyframes, which are copies of the
//! cluster to seek from. The oracle instead replays all commands from the start.

use paxos_playground::history::{BranchId, Run};
use paxos_playground::simulation::{Command, Millis};

use super::oracle::{Dice, commands, crash, oracle, random_command, restart, scenario};

/// Returns a run of at least `events` events, from random proposals, crashes and restarts.
fn long_run(events: usize) -> Run {
    let mut run = Run::new(scenario(1)).unwrap();
    let dice = &mut Dice(7);
    while run.recorded().len() < events {
        let at = run.cursor().time.0;
        run.run_until(Millis(at + 20 + dice.below(200)));
        let given = random_command(dice);
        let too_many_down = run
            .cluster()
            .processes()
            .filter(|(_, process)| process.up)
            .count()
            < 6;
        match given {
            Command::Crash { .. } if too_many_down => (0..8).for_each(|id| run.apply(restart(id))),
            other => run.apply(other),
        }
    }
    run
}

#[test]
fn a_session_of_a_hundred_thousand_events_stays_within_its_memory() {
    let run = long_run(100_000);
    let memory = run.memory();
    assert!(memory < 48 << 20, "{memory} bytes");
    assert!(run.keyframes() > 16, "{} keyframes", run.keyframes());
    // Branches are cheap, because they share almost all their data.
    let mut many = run.clone();
    for index in 0..100 {
        many.switch(BranchId(0)).unwrap();
        many.seek_event(99_000 + index);
        many.apply(crash(1));
    }
    assert!(
        many.memory() < memory + (2 << 20),
        "{} bytes",
        many.memory()
    );
}

#[test]
fn seeking_far_in_a_long_run_matches_the_oracle() {
    let mut run = long_run(10_000);
    let commands = commands(&run);
    let dice = &mut Dice(3);
    for _ in 0..20 {
        run.seek(Millis(dice.below(run.end().time.0)));
        let (cluster, events) = oracle(run.scenario(), &commands, run.cursor());
        assert_eq!(run.cluster(), &cluster);
        assert_eq!(run.events(), events);
    }
}
