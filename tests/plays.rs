//! Runs the plays in `tests/plays`. A play is a golden file with a cluster's setup, commands, and the events that they
//! must produce; `support/play.rs` defines the format.
//!
//! After an intended change, `UPDATE_EXPECT=1 cargo test --test native plays::` rewrites the events; review them like
//! code.

use crate::support;

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use expect_test::expect_file;
use paxos_playground::scenario::built_in;
use support::play::{ALL, Play};

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/plays")
}

#[test]
fn every_play_produces_its_recorded_events() {
    for (name, _) in ALL {
        // Read the file, because the copy that is compiled into `ALL` may be older than a rewrite by `UPDATE_EXPECT`.
        let file = expect_file![folder().join(name).with_extension("play")];
        let play = Play::parse(&file.data()).unwrap_or_else(|why| panic!("{name}.play, {why}"));
        file.assert_eq(&play.perform());
    }
}

#[test]
fn every_play_file_is_listed() {
    let files: BTreeSet<String> = fs::read_dir(folder())
        .unwrap()
        .map(|entry| entry.unwrap().file_name().into_string().unwrap())
        .collect();
    let known = ALL.iter().map(|(name, _)| format!("{name}.play"));
    assert_eq!(files, known.collect());
}

#[test]
fn the_hello_play_matches_the_built_in_scenario() {
    let (_, text) = ALL[0];
    let play = Play::parse(text).unwrap();
    let hello = built_in("hello").unwrap();
    assert_eq!(play.setup, hello.setup);
    assert_eq!(play.script().collect::<Vec<_>>(), hello.script);
}

#[test]
fn a_malformed_play_is_refused_with_its_line_and_reason() {
    let why = |text: &str| Play::parse(text).err().unwrap();
    let processes = "processes: P proposer\n";
    assert!(why("colour: red").starts_with("line 1: unknown setting"));
    assert!(why("processes: P king").contains("king is no role"));
    assert!(why(&format!("{processes}> at 0 dance P")).starts_with("line 2: unknown command"));
    assert!(why(&format!("{processes}> at 0 crash Z")).contains("no such process"));
    assert!(why(&format!("{processes}> at 1 crash P\n> at 0 restart P")).contains("is later"));
}
