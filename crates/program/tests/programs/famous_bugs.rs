//! Tests the well-known consensus bugs that the web page's code editor can plant in its examples. Each is a file in
//! `examples/programs/bugs`.

use std::fs;

use serde::Deserialize;
use serde_json::{Value, json};

use super::catalog::{FOLDER, example, with_program};
use super::{playback, test};

#[derive(Deserialize)]
struct Bug {
    title: String,
    example: String,
    /// The text in the example, and the replacement that plants the bug.
    broken: [String; 2],
    violates: String,
    scenario: Value,
}

impl Bug {
    fn fixed_source(&self) -> String {
        example(&self.example)
    }

    fn broken_source(&self) -> String {
        let [old, new] = &self.broken;
        self.fixed_source().replace(old, new)
    }

    fn steps(&self) -> usize {
        self.scenario["script"].as_array().unwrap().len()
    }
}

fn bugs() -> Vec<Bug> {
    let files = fs::read_dir(format!("{FOLDER}/bugs")).unwrap();
    let texts = files.map(|file| fs::read_to_string(file.unwrap().path()).unwrap());
    let bugs = Vec::from_iter(texts.map(|text| serde_json::from_str(&text).unwrap()));
    assert!(bugs.len() >= 7);
    bugs
}

#[test]
fn each_bug_is_a_switch_of_one_line() {
    for bug in bugs() {
        let (fixed, broken) = (bug.fixed_source(), bug.broken_source());
        let counts = |source: &str| bug.broken.each_ref().map(|it| source.matches(it).count());
        assert_eq!(counts(&fixed), [1, 0], "{}", bug.title);
        assert_eq!(counts(&broken), [0, 1], "{}", bug.title);
        let lines = fixed.lines().zip(broken.lines());
        assert_eq!(lines.filter(|(a, b)| a != b).count(), 1, "{}", bug.title);
    }
}

#[test]
fn the_scenario_of_each_bug_ends_in_its_violation() {
    for bug in bugs() {
        let mut run = playback(&with_program(&bug.scenario, &bug.broken_source())).unwrap();
        let end = run.finish().unwrap();
        assert!(
            end.met && end.never_sent.is_empty(),
            "{}: {end:?}",
            bug.title
        );
        // The script uses manual delivery, where the time is the number of actions so far. The violation must occur at
        // its last entry.
        let first = &end.violations[0];
        assert_eq!(
            (first.invariant.name(), first.at),
            (&*bug.violates, bug.steps() as u64),
            "{}",
            bug.title
        );
        let notes = bug.scenario["notes"].as_array().unwrap();
        assert_eq!(notes.last().unwrap()["at"], first.at, "{}", bug.title);
    }
}

#[test]
fn the_fixed_example_survives_the_same_schedule() {
    for mut bug in bugs() {
        bug.scenario["expect"] = json!({"violation": null});
        let mut run = playback(&with_program(&bug.scenario, &bug.fixed_source())).unwrap();
        let end = run.finish().unwrap();
        // The fixed code sends other messages, but most of the script must still apply.
        assert!(
            end.met && 3 * end.never_sent.len() < bug.steps(),
            "{}: {end:?}",
            bug.title
        );
    }
}

#[test]
#[ignore = "slow"]
fn the_search_finds_each_bug_by_itself() {
    let seeds = crate::seeds::scaled(3);
    for bug in bugs() {
        for seed in 1..=seeds {
            let report = test(&bug.broken_source(), &json!({"seed": seed})).unwrap();
            assert_eq!(
                (report.verdict, report.property),
                ("violated", &*bug.violates),
                "{}, seed {seed}",
                bug.title
            );
        }
    }
}
