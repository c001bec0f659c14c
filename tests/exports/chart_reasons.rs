//! Tests that a diagram keeps the facts that explain its outcome, also in a trimmed or unfinished run.

use paxos_playground::scenario::{View, When};
use paxos_playground::simulation::Millis;

use super::charts::{script, svg, text};

const STARTED: &str = "acceptors A B C\nP proposes x\nP prepare -> A B\n";

/// Returns the lanes from the note “here” on.
fn lanes_from_note(source: &str) -> String {
    let played = script(source);
    let note = played
        .scenario()
        .notes
        .iter()
        .find(|it| it.text.contains("here"));
    let When::At(at) = note.unwrap().when else {
        panic!("a script's notes have times");
    };
    text(&played.part(at..=Millis(10_000)), View::Lanes)
}

#[test]
fn a_delayed_promise_is_not_received_rather_than_not_counted() {
    let source = format!("{STARTED}P accept -> A\nQ proposes y\nQ prepare -> A B, no reply");
    let lanes = text(&script(&source), View::Lanes);
    assert_eq!(
        lanes.matches("promise 1.Q, not received").count(),
        2,
        "{lanes}"
    );
}

#[test]
fn trimming_keeps_an_uncounted_promise_and_an_earlier_choice() {
    let late = format!(
        "{STARTED}P accept -> C\nQ proposes y\nQ prepare -> A B C\nnote: here\nQ accept -> A B"
    );
    let lanes = lanes_from_note(&late);
    assert!(lanes.contains("promise 1.Q, not counted"), "{lanes}");
    let chosen = format!("{STARTED}P accept -> A B\nQ proposes y\nnote: here\nQ prepare -> B C");
    let lanes = lanes_from_note(&chosen);
    assert!(lanes.contains("x was chosen by A, B"), "{lanes}");
    let forgotten = text(
        &super::play("amnesia").part(Millis(340)..=Millis(10_000)),
        View::Lanes,
    );
    assert!(forgotten.contains("has lost its vote"), "{forgotten}");
}

#[test]
fn the_lanes_name_a_learner_that_learns_too_early() {
    let source = format!("learners L\nbreak one-vote-learns\n{STARTED}P accept -> A");
    let lanes = text(&script(&source), View::Lanes);
    assert!(lanes.contains("L learns x"), "{lanes}");
}

#[test]
fn the_log_shows_both_votes_of_a_conflict_and_the_ends_of_long_commands() {
    let pay = "transfer 100 dollars from the account of alice to";
    let source = format!(
        "protocol multi-paxos\nservers S1 S2 S3\nbreak own-value-always\nS1 proposes \"{pay} bob\"\nS1 prepare -> S1 S2
        S1 accept -> S1 S2, no reply\nS3 proposes \"{pay} eve\"\nS3 prepare -> S2 S3\nS3 accept -> S2 S3"
    );
    let log = svg(&script(&source), View::Log, 390.0).unwrap();
    assert!(
        log.contains("to bob</text>") && log.contains("to eve</text>"),
        "{log}"
    );
    assert!(!log.contains("slot 2"));
}

#[test]
fn a_stale_promise_says_that_it_is_counted_and_a_trimmed_sequence_that_it_is_trimmed() {
    let run = super::play("stale-promise");
    assert!(text(&run, View::Lanes).contains("promise 1.P, counted for a later ballot"));
    let trimmed = run.clone().part(Millis(100)..=Millis(10_000));
    let says_so = |run| text(run, View::Sequence).contains("Earlier events are not drawn.");
    assert!(says_so(&trimmed) && !says_so(&run));
}
