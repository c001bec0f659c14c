//! Runs the two-phase commit example, a protocol written against the public API, and checks that it can be simulated,
//! rewound, branched and exported like a built-in protocol.

#[allow(dead_code, unreachable_pub)]
#[path = "../examples/two_phase_commit.rs"]
mod example;

use paxos_playground::base::ProcessId;
use paxos_playground::export::{Film, space_time_diagram};
use paxos_playground::history::Run;
use paxos_playground::protocol::actor::Actors;
use paxos_playground::simulation::{Command, Fact, Millis, Names};

use example::{Site, begin, block};

/// Returns whether each site (the coordinator T and its three participants) has committed, or `None` while it is
/// undecided.
fn outcomes(run: &Run<Actors<Site>>) -> Vec<Option<bool>> {
    let sites = run.cluster().processes();
    sites.map(|(_, process)| process.node.1.commits).collect()
}

#[test]
fn participants_block_until_the_coordinator_returns() {
    let mut run = begin().unwrap();
    block(&mut run);
    assert_eq!(outcomes(&run), [Some(false); 4]);
    run.seek(Millis(1_000));
    assert_eq!(outcomes(&run), [None; 4]);
}

#[test]
fn a_fault_in_the_past_opens_a_branch_with_another_outcome() {
    let mut run = begin().unwrap();
    while run.step() {}
    assert_eq!(outcomes(&run), [Some(true); 4]);
    let committed = run.branch().id();
    run.seek(Millis(10));
    let groups = vec![[0, 1, 2].map(ProcessId).into(), vec![ProcessId(3)]];
    run.apply(Command::Partition { groups });
    while run.step() {}
    assert_eq!(
        outcomes(&run),
        [Some(false), Some(false), Some(false), None]
    );
    run.switch(committed).unwrap();
    run.seek_to(run.end());
    assert_eq!(outcomes(&run), [Some(true); 4]);
}

#[test]
fn a_step_has_a_sentence_and_its_source_line() {
    let mut run = begin().unwrap();
    run.step();
    let fact = &run.events()[0].fact;
    let names = Names::of_protocol(&run.scenario().setup, run.cluster());
    assert_eq!(
        names.fact(fact).to_string(),
        "T asks every participant to prepare"
    );
    let Fact::Step { step, .. } = fact else {
        panic!("{fact:?}")
    };
    let line = step.source().unwrap().line() as usize;
    let source = include_str!("../examples/two_phase_commit.rs");
    assert!(
        source
            .lines()
            .nth(line - 1)
            .unwrap()
            .contains("asks every participant")
    );
}

#[test]
fn the_export_has_fields_messages_faults_and_captions() {
    let mut run = begin().unwrap();
    block(&mut run);
    let svg = Film::of_run(&run).unwrap().animated();
    roxmltree::Document::parse(&svg).unwrap();
    for part in [
        ">outcome<",
        "Prepare order",
        ">Abort<",
        "ghost-of\"",
        "T crashes",
        "T sends the decision",
    ] {
        assert!(svg.contains(part), "{part}");
    }
}

#[test]
fn the_space_time_diagram_has_lanes_labels_and_faults() {
    let mut run = begin().unwrap();
    block(&mut run);
    let svg = space_time_diagram(&run);
    roxmltree::Document::parse(&svg).unwrap();
    for (part, count) in [
        (">Prepare order<", 3),
        (">Abort<", 3),
        ("receiver was down", 3),
        ("T crashes", 1),
        ("Promise", 0),
        ("messages from A, B, C", 1),
        ("sent at", 9),
    ] {
        assert_eq!(svg.matches(part).count(), count, "{part}");
    }
}

#[test]
fn a_step_without_a_sentence_is_described_by_the_message_it_sends() {
    let mut run = begin().unwrap();
    run.run_until(Millis(50));
    let names = Names::of_protocol(&run.scenario().setup, run.cluster());
    let mut sentences = run
        .events()
        .iter()
        .map(|it| names.fact(&it.fact).to_string());
    assert!(sentences.any(|it| it == "A sends Yes"));
}
