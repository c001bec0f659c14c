//! Runs the simulator and the export formats as WebAssembly in a real browser, and compares the results byte for byte
//! with the golden files of the native tests. A play is a `.play` file: a script of commands, followed by the
//! transcript that it must produce.
#![cfg(target_arch = "wasm32")]

#[path = "browser/stage.rs"]
mod stage;
mod support;

use std::sync::Arc;

use paxos_playground::export::{ExportFile, Format, export};
use paxos_playground::history::Session;
use paxos_playground::scenario::{BUILT_IN, built_in};
use support::library::digests;
use support::play::{ALL, Play, transcript};
use support::schedule::{DIGEST, digest};
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

#[wasm_bindgen_test]
fn every_play_matches_its_golden_transcript() {
    for (name, written) in ALL {
        let play = Play::parse(written).unwrap();
        assert_eq!(play.perform(), *written, "{name}.play");
    }
}

#[wasm_bindgen_test]
fn the_hello_scenario_gives_the_events_of_the_hello_play() {
    let scenario = Arc::new(built_in("hello").unwrap());
    let mut session = Session::new(scenario.clone()).unwrap();
    while session.run_mut().step() {}
    let run = session.run();
    let happened = transcript(&scenario.setup, run.cluster(), &run.events().to_vec());
    let (name, written) = ALL[0];
    assert_eq!(name, "hello");
    assert!(written.contains(&happened), "{happened}");
}

#[wasm_bindgen_test]
fn random_schedules_give_the_same_events_as_natively() {
    assert_eq!(digest(), DIGEST);
}

#[wasm_bindgen_test]
fn built_in_scenarios_give_the_same_events_as_natively() {
    assert_eq!(digests(), include_str!("library_digests.txt"));
    for (id, _) in BUILT_IN {
        let scenario = built_in(id).unwrap();
        let again = paxos_playground::scenario::Scenario::parse(&scenario.to_json());
        assert_eq!(again.as_ref(), Ok(&scenario), "{id}");
    }
}

#[wasm_bindgen_test]
fn exports_have_the_same_bytes_as_natively() {
    let written = [
        ("hello.mmd", include_str!("exports/hello.mmd")),
        ("hello.svg", include_str!("exports/hello.svg")),
        (
            "hello-animated.svg",
            include_str!("exports/hello-animated.svg"),
        ),
        ("hello.itf.json", include_str!("exports/hello.itf.json")),
        ("hello.log", include_str!("exports/hello.log")),
        ("PaxosHello.tla", include_str!("exports/PaxosHello.tla")),
        ("PaxosHello.cfg", include_str!("exports/PaxosHello.cfg")),
        ("hello.json", include_str!("exports/hello.json")),
    ];
    let mut session = Session::new(Arc::new(built_in("hello").unwrap())).unwrap();
    while session.run_mut().step() {}
    let played = session.run().played().unwrap();
    let files = Format::ALL.map(|format| export(format, &played).unwrap());
    assert_eq!(files.iter().flatten().count(), written.len());
    for (ExportFile { name, text, .. }, known) in files.iter().flatten().zip(written) {
        assert_eq!((name.as_str(), text.as_str()), known);
    }
}
