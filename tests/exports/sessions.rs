//! Checks that an interactive session, exported as a scenario file, replays with the same events.

use std::sync::Arc;

use paxos_playground::base::ProcessId;
use paxos_playground::export::{Format, export};
use paxos_playground::history::{Run, Session};
use paxos_playground::protocol::single::{Mutation, Mutations};
use paxos_playground::scenario::Played;
use paxos_playground::scenario::{Place, Scenario, built_in, limits};
use paxos_playground::simulation::{Cluster, Command, Millis};

use super::export_text;
use super::support::nemesis::Nemesis;
use super::support::seeds::{seeds, tries_all};
use super::support::trial::{random_setup, replay};

/// Returns a run after random user actions: playing, stepping, stepping back, undoing, and commands of every kind.
fn random_session(seed: u64) -> Run {
    // Every third seed changes one rule, cycling through all of them.
    let broken = match seed % 3 {
        0 => Mutations::of(
            Mutation::ALL
                .into_iter()
                .nth(seed as usize / 3 % Mutation::ALL.len()),
        ),
        _ => Mutations::NONE,
    };
    let mut random = Nemesis::with_every_fault(!seed);
    let script = vec![(Millis(30), random.command(&cluster_of(seed)))];
    let scenario = Scenario::new(random_setup(seed, broken), script);
    let mut run = Run::new(Arc::new(scenario)).unwrap();
    let mut nemesis = Nemesis::with_every_fault(seed);
    for _ in 0..60 {
        match random.between(0, 9) {
            0..=3 => {
                run.step();
            }
            4 => run.run_until(Millis(
                run.cursor().time.0 + u64::from(random.between(0, 90)),
            )),
            5 if random.between(0, 3) == 0 => {
                run.step_back();
            }
            6 if random.between(0, 5) == 0 => {
                run.undo();
            }
            _ => run.apply(nemesis.command(run.cluster())),
        }
    }
    run
}

fn cluster_of(seed: u64) -> Cluster {
    Cluster::new(&random_setup(seed, Mutations::NONE)).unwrap()
}

/// Asserts that the exported scenario replays all recorded events. The replay may add only events that were still due
/// at the last instant.
fn assert_replays(seed: u64, run: &Run) -> Played {
    let played = run.played().unwrap();
    let recorded = run.recorded().to_vec();
    let (cluster, events) = replay(&export_text(&played, Format::Scenario));
    assert!(
        events.len() >= recorded.len() && events[..recorded.len()] == recorded,
        "PAXOS_SEED={seed}: the replay has different events"
    );
    let end = run.end().time;
    assert!(events[recorded.len()..].iter().all(|event| event.at == end));
    assert!(events == played.events(), "PAXOS_SEED={seed}");
    assert_eq!(&cluster, played.cluster(), "PAXOS_SEED={seed}");
    let expect = &played.scenario().expect;
    assert_eq!(expect.missed(&cluster), [], "PAXOS_SEED={seed}");
    played
}

#[test]
fn a_random_session_replays_with_the_same_events() {
    let (mut chosen, mut violated) = (0, 0);
    for seed in seeds(400) {
        let played = assert_replays(seed, &random_session(seed));
        chosen += u32::from(played.cluster().chosen().is_some());
        let failed = played.cluster().invariants();
        violated += u32::from(failed.into_iter().any(|(_, failure)| failure.is_some()));
    }
    println!("{chosen} with a choice, {violated} with a violation");
    if tries_all(400) {
        assert!(chosen > 50 && violated > 10, "{chosen} {violated}");
    }
}

#[test]
fn an_exported_session_can_be_continued_and_exported_again() {
    for seed in seeds(100) {
        let played = random_session(seed).played().unwrap();
        let again = Scenario::parse(&played.scenario().to_json()).unwrap();
        let mut run = Run::new(Arc::new(again)).unwrap();
        run.run_until(played.cluster().now());
        let mut nemesis = Nemesis::with_every_fault(seed + 1);
        for _ in 0..5 {
            run.apply(nemesis.command(run.cluster()));
            run.step();
        }
        assert_replays(seed, &run);
    }
}

#[test]
fn a_link_keeps_the_commands_of_an_exported_session() {
    for seed in seeds(50) {
        let played = random_session(seed).played().unwrap();
        let scenario = played.scenario();
        let mut run = Run::new(Arc::new(scenario.clone())).unwrap();
        run.run_until(Millis(70));
        let linked = Run::from_link(&run.to_link()).unwrap();
        // `asked` holds the user's commands, as opposed to the script's.
        assert_eq!(linked.scenario().asked, scenario.asked, "PAXOS_SEED={seed}");
        assert_eq!(linked.recorded().to_vec(), run.recorded().to_vec());
    }
}

#[test]
fn an_untouched_run_exports_its_original_scenario() {
    let hello = built_in("hello").unwrap();
    let mut run = Run::new(Arc::new(hello.clone())).unwrap();
    while run.step() {}
    assert_eq!(run.played().unwrap().scenario(), &hello);
}

#[test]
fn an_unfinished_run_is_exported_up_to_its_current_time() {
    let mut run = Run::new(Arc::new(built_in("hello").unwrap())).unwrap();
    run.run_until(Millis(100));
    let played = run.played().unwrap();
    assert_eq!(played.scenario().until, Millis(100));
    assert_eq!(played.cluster().chosen(), None);
    let (cluster, _) = replay(&export_text(&played, Format::Scenario));
    assert_eq!(played.scenario().expect.missed(&cluster), []);
}

#[test]
fn moved_processes_keep_their_positions() {
    let mut run = Run::new(Arc::new(built_in("hello").unwrap())).unwrap();
    let place = Place { x: 7.0, y: 8.0 };
    run.move_process(ProcessId(1), place);
    let played = run.played().unwrap();
    assert_eq!(played.scenario().places[1], place);
    run.tidy();
    assert_ne!(run.played().unwrap().scenario().places[1], place);
}

/// This matters because the web page exports a run by passing it, as a saved session, to the library's JavaScript API.
#[test]
fn a_restored_session_gives_the_same_exports() {
    let scenario = Arc::new(built_in("duel").unwrap());
    let mut session = Session::new(scenario.clone()).unwrap();
    session.run_mut().run_until(Millis(500));
    let text = session.save();
    let restored = Session::restore(&text).unwrap();
    for format in Format::ALL {
        let export = |session: &Session| export_text(&session.run().played().unwrap(), format);
        assert_eq!(export(&restored), export(&session));
    }
}

#[test]
fn a_script_too_long_to_be_parsed_is_not_exported() {
    let mut run = Run::new(Arc::new(built_in("hello").unwrap())).unwrap();
    for _ in 0..=limits::SCRIPT {
        run.apply(Command::Hold { message: None });
    }
    let played = run.played().unwrap();
    let error = export(Format::Scenario, &played).unwrap_err();
    assert_eq!(
        error.to_string(),
        "the run is too long for scenario: the limit is 10000 commands"
    );
}
