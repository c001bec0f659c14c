//! Programs, run and checked in the native engine.

#![cfg(not(target_arch = "wasm32"))]

mod built_in;
mod cases;
mod catalog;
mod reduction;
mod runs;
mod sandbox;

use paxos_program::{Bounds, Check, Playback, ProgramError, ProgramFile, QuickJs, Report};
use serde_json::Value;

const PAXOS: &str = include_str!("../../../../examples/programs/paxos.js");

/// Paxos with some of its text replaced.
fn edited(edits: &[(&str, &str)]) -> String {
    edits.iter().fold(PAXOS.to_owned(), |text, (old, new)| {
        assert!(text.contains(old), "{old}");
        text.replace(old, new)
    })
}

fn playback(text: &str) -> Result<Playback, ProgramError> {
    let file = ProgramFile::parse("my.js", text)?;
    let program = file.load(QuickJs::start())?;
    Playback::new(file, program, Playback::EVENTS)
}

/// Checks a program, and replays its counterexample from the file that would be saved.
fn check(text: &str, bounds: &Value) -> Result<Report, ProgramError> {
    let bounds: Bounds = serde_json::from_value(bounds.clone()).unwrap();
    let mut check = Check::start(ProgramFile::parse("my.js", text)?, bounds, QuickJs::start())?;
    while !check.advance(5_000)? {}
    let report = check.report(0.0)?;
    if let Some(scenario) = &report.scenario {
        let end = playback(scenario).unwrap().finish().unwrap();
        assert!(end.met && end.never_sent.is_empty(), "{end:?}\n{scenario}");
        assert_eq!(Some(report.trace.len()), report.steps);
    }
    Ok(report)
}
