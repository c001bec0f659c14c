//! Checks that the share links, sessions and program files that release `03d36b2c` wrote still open with their
//! narration, which is the notes that a user attached to a run. `tests/site` covers the links and storage of that
//! release's code editor.

use std::process::Command;

use paxos_playground::history::{Run, Session};
use paxos_playground::scenario::Narration;
use serde_json::{Value, json};

use crate::fixtures::{folder, json, json_lines, strings};
use crate::matching::assert_compatible;
use crate::stored::attributes;

const RELEASE: &str = "03d36b2c";

fn narrated_cases(file: &str) -> Vec<Value> {
    let mut cases = json(RELEASE, file).as_array().unwrap().clone();
    cases.retain(|case| case.get("narration").is_some());
    cases
}

/// Compares a run's state, title and narration with the recorded case, and round-trips the narration through JSON.
fn assert_narrated(case: &Value, run: &Run) {
    let name = case["name"].as_str().unwrap();
    assert_compatible(&case["expect"], &attributes(run), name);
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
    assert_eq!(cases.len(), 3);
    for case in cases {
        let run = Run::from_link(&case["fragment"].as_str().unwrap()[1..]).unwrap();
        assert_narrated(&case, &run);
        assert_narrated(&case, &Run::from_link(&run.to_link()).unwrap());
    }
}

#[test]
fn a_session_keeps_its_notes_and_can_be_saved_again() {
    let [case] = &narrated_cases("page-storage.json")[..] else {
        panic!("the release recorded one session");
    };
    let session =
        Session::restore(case["localStorage"]["paxos-session"].as_str().unwrap()).unwrap();
    for session in [Session::restore(&session.save()).unwrap(), session] {
        assert_eq!(case["runs"], session.runs().len());
        assert_narrated(case, session.run());
    }
}

/// Runs `paxos` in the folder of the release's files, and returns its exit status and output.
fn paxos(args: &[&str]) -> (Option<i32>, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_paxos"));
    let output = command
        .args(args)
        .current_dir(folder(RELEASE).join("files"));
    let output = output.output().unwrap();
    (
        output.status.code(),
        String::from_utf8(output.stdout).unwrap(),
    )
}

/// Returns the last line of the command's JSON output, with the exit status added.
fn summary(command: &str, file: &str) -> Value {
    let (status, output) = paxos(&[command, file, "--json"]);
    let mut summary = json_lines(&output).pop().unwrap();
    summary["status"] = json!(status);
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
    list.root_element().children().map(text).collect()
}

#[test]
fn files_give_the_same_runs_verdicts_and_captions() {
    let cases = json(RELEASE, "files/expected.json");
    assert_eq!(cases.as_array().unwrap().len(), 2);
    for case in cases.as_array().unwrap() {
        let file = case["file"].as_str().unwrap();
        for command in ["run", "check"] {
            if let Some(expected) = case.get(command) {
                assert_compatible(expected, &summary(command, file), file);
            }
        }
        let (_, figure) = paxos(&["export", file, "--as", "html"]);
        assert_eq!(
            captions(&figure),
            Vec::from_iter(strings(&case["captions"]))
        );
    }
}
