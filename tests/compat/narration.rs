//! Checks that released share links, sessions and program files still open with their narration, which is the notes
//! that a user attached to a run. `crates/ui-programs` and `tests/site` cover the links and storage of the code editor.

use std::process::{Command, Output};

use paxos_playground::history::{Run, Session};
use paxos_playground::scenario::Narration;
use serde_json::{Value, json};

use crate::fixtures::{folder, json, json_lines, strings};
use crate::matching::assert_compatible;
use crate::stored::attributes;

const RELEASES: [&str; 3] = ["03d36b2c", "971cde02", "0fe6cea6"];

/// Returns the narrated runs of the built-in protocols in this file of each release.
fn narrated_cases(file: &str) -> Vec<Value> {
    let mut cases = RELEASES
        .map(|release| json(release, file).as_array().unwrap().clone())
        .concat();
    cases.retain(|case| case.get("narration").is_some() && case.get("editor").is_none());
    cases
}

/// Compares a run's state, title and narration with the recorded case, and round-trips the narration through JSON.
fn assert_narrated(case: &Value, run: &Run) {
    let name = case["name"].as_str().unwrap();
    let mut expected = case["expect"].clone();
    // This attribute describes the page, not the run.
    expected.as_object_mut().unwrap().remove("data-ready");
    assert_compatible(&expected, &attributes(run), name);
    assert_eq!(case["title"], run.title(), "{name}");
    let played = run.played().unwrap();
    let file = played.narration().unwrap().to_json(played.scenario());
    assert_eq!(
        Narration::parse(&file).unwrap().as_ref(),
        played.narration()
    );
    let file: Value = serde_json::from_str(&file).unwrap();
    assert_compatible(&case["narration"], &file["narration"], name);
}

#[test]
fn links_keep_their_notes_and_can_be_shared_again() {
    let cases = narrated_cases("page-links.json");
    assert_eq!(cases.len(), 5);
    for case in cases {
        let run = Run::from_link(&case["fragment"].as_str().unwrap()[1..]).unwrap();
        assert_narrated(&case, &run);
        assert_narrated(&case, &Run::from_link(&run.to_link()).unwrap());
    }
}

#[test]
fn a_session_keeps_its_notes_and_can_be_saved_again() {
    let cases = narrated_cases("page-storage.json");
    assert_eq!(cases.len(), 3);
    for case in cases {
        let saved = case["localStorage"]["paxos-session"].as_str().unwrap();
        let stored: Value = serde_json::from_str(saved).unwrap();
        let session = Session::restore(saved).unwrap();
        for session in [Session::restore(&session.save()).unwrap(), session] {
            assert_eq!(
                session.runs().len(),
                stored["runs"].as_array().unwrap().len()
            );
            assert_narrated(&case, session.run());
        }
    }
}

/// Runs `paxos` to its end.
pub fn paxos(args: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_paxos"));
    command.args(args).output().unwrap()
}

/// Returns the last line of the command's JSON output, with the exit status added.
pub fn summary(command: &str, file: &str) -> Value {
    let output = paxos(&[command, file, "--json"]);
    let lines = String::from_utf8(output.stdout).unwrap();
    let mut summary = json_lines(&lines).pop().unwrap();
    summary["status"] = json!(output.status.code());
    summary
}

/// Returns the text of each caption of an exported HTML figure.
fn captions(figure: &str) -> Vec<String> {
    let list = &figure[figure.find("<ol>").unwrap()..figure.find("</ol>").unwrap() + 5];
    let list = roxmltree::Document::parse(list).unwrap();
    let text = |item: roxmltree::Node| {
        let texts = item.descendants().filter(|node| node.is_text());
        texts.filter_map(|node| node.text()).collect()
    };
    let items = list
        .root_element()
        .children()
        .filter(roxmltree::Node::is_element);
    items.map(text).collect()
}

/// Asserts the recorded runs and verdicts of a release's files. Returns the recorded and current captions of each.
fn replay_files(release: &str) -> Vec<[Vec<String>; 2]> {
    let replay = |case: &Value| {
        let path = folder(release)
            .join("files")
            .join(case["file"].as_str().unwrap());
        let file = path.to_str().unwrap();
        for command in ["run", "check"] {
            if let Some(expected) = case.get(command) {
                assert_compatible(expected, &summary(command, file), file);
            }
        }
        let figure = paxos(&["export", file, "--as", "html"]).stdout;
        [
            strings(&case["captions"]).map(String::from).collect(),
            captions(&String::from_utf8(figure).unwrap()),
        ]
    };
    let cases = json(release, "files/expected.json");
    cases.as_array().unwrap().iter().map(replay).collect()
}

#[test]
fn files_give_the_same_runs_verdicts_and_captions() {
    let files = replay_files("03d36b2c");
    assert_eq!(files.len(), 2);
    for [recorded, current] in files {
        assert_eq!(current, recorded);
    }
}

/// This release recorded only the lines of the notes, without their titles or the generated captions.
#[test]
fn files_with_timers_clients_or_no_commentary_give_the_same_runs_and_notes() {
    let files = replay_files("971cde02");
    assert_eq!(files.len(), 4);
    for [notes, captions] in files {
        for note in notes {
            let is_shown = captions.iter().any(|caption| caption.contains(&note));
            assert!(is_shown, "{note} in {captions:#?}");
        }
    }
}
