//! Runs every built-in scenario, compares its events with the golden transcript in `tests/library`, and checks its
//! expectations and its notes (the captions at which playback pauses).
//!
//! After an intended change, `UPDATE_EXPECT=1 cargo test --test native library::` rewrites the transcripts; review them
//! like code.

use crate::support;

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use expect_test::expect_file;
use paxos_playground::scenario::{BUILT_IN, Expected, Occasion, Scenario, When, built_in};
use support::library::{digests, run_scenario};

#[test]
fn every_scenario_matches_its_golden_transcript() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/library");
    expect_file!["library_digests.txt"].assert_eq(&digests());
    for (id, _) in BUILT_IN {
        let (happened, _) = run_scenario(&built_in(id).unwrap());
        expect_file![folder.join(id).with_extension("txt")].assert_eq(&happened);
    }
    let files = fs::read_dir(folder).unwrap();
    assert_eq!(
        files.count(),
        BUILT_IN.len(),
        "a transcript has no scenario"
    );
}

#[test]
fn every_scenario_meets_its_expectations_and_names_only_messages_that_are_sent() {
    for (id, text) in BUILT_IN {
        let scenario = Scenario::parse(text).unwrap_or_else(|why| panic!("{id}: {why}"));
        let (transcript, cluster) = run_scenario(&scenario);
        assert_eq!(scenario.expect.missed(&cluster), [], "{id}");
        assert!(cluster.waiting().is_empty(), "{id}");
        assert!(
            !transcript.contains(" cannot "),
            "{id}: a command is refused"
        );
        assert_ne!(scenario.expect.violation, Expected::Anything, "{id}");
        let broken = scenario.title.starts_with("Broken");
        let expected = matches!(scenario.expect.violation, Expected::Just(_));
        assert_eq!(
            broken, expected,
            "{id}: a title starts with Broken exactly if a violation is expected"
        );
    }
}

#[test]
fn every_note_is_shown_at_its_own_moment_and_is_short() {
    for (id, _) in BUILT_IN {
        let scenario = built_in(id).unwrap();
        assert!(
            !scenario.title.is_empty() && !scenario.summary.is_empty(),
            "{id}"
        );
        // A scenario with a workload (clients that keep sending commands) runs continuously. A note would pause it, so
        // it must have none.
        if scenario.setup.workload.is_some() {
            assert_eq!(scenario.notes, []);
            continue;
        }
        assert!(scenario.notes.len() >= 3, "{id}");
        let last = scenario.notes.last().map(|note| &*note.title);
        assert!(matches!(last, Some("Your turn")), "{id}");
        let mut facts = Vec::new();
        let cluster = scenario
            .play(|_, events| facts.extend_from_slice(events))
            .unwrap();
        for note in &scenario.notes {
            let is_shown = match note.when {
                When::At(at) => at <= cluster.now(),
                When::On(occasion) => facts.iter().any(|event| occasion.is(&event.fact)),
            };
            assert!(is_shown, "{id}: “{}” is never shown", note.title);
            let text = scenario.filled_in(&note.text);
            assert!(text.chars().count() <= 160, "{id}: {text}");
            // The title must fit under a segment of the timeline.
            let title = scenario.filled_in(&note.title);
            assert!(title.chars().count() <= 20, "{id}: {title}");
        }
        let moments: BTreeSet<String> = scenario
            .notes
            .iter()
            .map(|its| format!("{:?}", its.when))
            .collect();
        assert_eq!(
            moments.len(),
            scenario.notes.len(),
            "{id}: two notes at one moment"
        );
    }
    assert_eq!(Occasion::Chosen.name(), "chosen");
}

#[test]
fn every_scenario_round_trips_through_json() {
    for (id, _) in BUILT_IN {
        let scenario = built_in(id).unwrap();
        let written = scenario.to_json();
        assert_eq!(Scenario::parse(&written), Ok(scenario), "{id}\n{written}");
    }
}
