//! Checks that the share links, saved sessions and scenario files of each earlier release still open as they did in
//! that release.

use std::fs;

use paxos_playground::history::{Run, Session};
use paxos_playground::record::Snapshot;
use paxos_playground::scenario::Scenario;
use paxos_playground::view::address;
use serde_json::{Value, json};

use crate::describe::{describe, file};
use crate::fixtures::{RELEASES, cases, folder, json};
use crate::matching::assert_compatible;

#[test]
fn links_open_without_loss_and_can_be_shared_again() {
    for release in RELEASES {
        for case in cases(release, "links.jsonl") {
            let link = case["link"].as_str().unwrap();
            let run = Run::from_link(link).expect(link);
            let shared = Run::from_link(&run.to_link()).expect(link);
            for run in [run, shared] {
                assert_compatible(&case["expect"], &describe(&run), link);
            }
        }
    }
}

#[test]
fn sessions_open_without_loss_and_can_be_saved_again() {
    for release in RELEASES {
        for case in cases(release, "sessions.jsonl") {
            let session = Session::restore(case["session"].as_str().unwrap()).expect(release);
            let saved = Session::restore(&session.save()).expect(release);
            for session in [session, saved] {
                let runs: Vec<Value> = session.runs().iter().map(describe).collect();
                let actual = json!({ "current": session.number() - 1, "runs": runs });
                assert_compatible(&case["expect"], &actual, release);
            }
        }
    }
}

/// The tests in `cli.rs` run the released scenario files. This test covers the fields that do not affect a run.
#[test]
fn scenario_files_keep_their_text_and_layout() {
    for release in RELEASES {
        for entry in fs::read_dir(folder(release).join("scenarios")).unwrap() {
            let path = entry.unwrap().path();
            let (name, text) = (path.to_str().unwrap(), fs::read_to_string(&path).unwrap());
            // The writer omits `nth` when it has the default value, so remove it from the original too.
            let mut original: Value =
                serde_json::from_str(&text.replace(",\"nth\":1}", "}")).unwrap();
            let fields = ["id", "title", "summary", "notes", "processes"];
            original
                .as_object_mut()
                .unwrap()
                .retain(|key, _| fields.contains(&key.as_str()));
            assert_compatible(&original, &file(&Scenario::parse(&text).expect(name)), name);
        }
    }
}

#[test]
fn links_show_what_the_released_page_showed() {
    let mut opened = 0;
    for release in RELEASES {
        for case in json(release, "page-links.json").as_array().unwrap() {
            // One case has a query string instead of a share link. The tests in `urls.rs` cover query strings.
            let Some(links) = case["fragment"].as_str().unwrap().strip_prefix('#') else {
                continue;
            };
            // The URL of a comparison holds two share links, and the recorded attributes describe the second.
            let link = links.rsplit(address::BETWEEN).next().unwrap();
            assert_compatible(
                &case["expect"],
                &attributes(&Run::from_link(link).expect(link)),
                link,
            );
            opened += 1;
        }
    }
    assert_eq!(opened, 14);
}

#[test]
fn local_storage_shows_what_the_released_page_showed() {
    // The first release has no recording of its local storage, so skip it.
    for release in &RELEASES[1..] {
        let case = json(release, "page-storage.json");
        let session =
            Session::restore(case["localStorage"]["paxos-session"].as_str().unwrap()).unwrap();
        assert_eq!(case["runs"], session.runs().len());
        assert_compatible(&case["expect"], &attributes(session.run()), release);
    }
}

/// Returns the values that the page's `data-time`, `data-chosen` and `data-violation` attributes would have for this
/// run.
pub fn attributes(run: &Run) -> Value {
    let state = json!(Snapshot::of(
        run.scenario(),
        run.cluster(),
        run.events().iter()
    ));
    json!({
        "data-time": run.cursor().time.0.to_string(),
        "data-chosen": state["chosen"]["value"],
        "data-violation": state["violations"][0]["invariant"],
    })
}
