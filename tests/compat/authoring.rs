//! Checks that the text scripts of releases `0fe6cea6` and `af1019e0` still open from files, share links and sessions,
//! with their rounds, ballot labels, views, languages, table choices and note origins.

use paxos_playground::export::{Format, export};
use paxos_playground::history::{Run, Session};
use paxos_playground::scenario::text::Compiled;
use paxos_playground::view::title::title;
use serde_json::{Map, Value, json};

use crate::fixtures::{folder, json, strings};
use crate::matching::assert_compatible;
use crate::narration::{paxos, summary};
use crate::stored::attributes;

const RELEASES: [&str; 2] = ["0fe6cea6", "af1019e0"];

/// The fields of [`added_fields`] that `0fe6cea6` recorded. Later releases record all.
const FIRST_FIELDS: [&str; 5] = ["table", "rounds", "loopback", "scripted", "aboveOwnPromise"];

/// Returns the cases in this file of each release, each with its `release`.
fn all_cases(file: &str) -> Vec<Value> {
    let mut all = Vec::new();
    for release in RELEASES {
        for mut case in json(release, file).as_array().unwrap().clone() {
            case["release"] = release.into();
            all.push(case);
        }
    }
    all
}

/// Returns the cases in this file that have a run and do not open the code editor.
fn built_in_cases(file: &str) -> Vec<Value> {
    let mut cases = all_cases(file);
    cases.retain(|case| {
        case["runs"] != 0 && !case["query"].as_str().unwrap_or("").contains("code=")
    });
    cases
}

/// Returns those fields of a scenario file that the case's release recorded, in the form of the recordings.
fn added_fields(case: &Value, file: &Value) -> Value {
    let by_process = |field: &str| {
        let processes = file["processes"].as_array().unwrap().iter();
        let values: Map<String, Value> = processes
            .filter_map(|process| {
                Some((process["id"].as_str()?.into(), process.get(field)?.clone()))
            })
            .collect();
        (!values.is_empty()).then_some(values)
    };
    let mut fields = json!({
        "protocol": file["protocol"],
        "table": file["table"],
        "view": file["view"],
        "lang": file["lang"],
        "rounds": by_process("rounds"),
        "labels": by_process("labels"),
        "loopback": file["network"]["loopback"],
        "scripted": file["network"]["scripted"],
        "aboveOwnPromise": file["rules"]["aboveOwnPromise"],
        "textbook": file["rules"]["textbook"],
        "break": file["rules"]["break"],
    });
    let is_recorded = |name: &str| case["release"] != RELEASES[0] || FIRST_FIELDS.contains(&name);
    let present = fields.as_object_mut().unwrap();
    present.retain(|name, value| !value.is_null() && is_recorded(name));
    fields
}

/// Lists the commands of a scenario file as the recordings do, such as `10 propose S1`.
fn commands(file: &Value) -> Vec<String> {
    let entries = ["script", "asked"].map(|field| file[field].as_array());
    let describe = |entry: &Value| {
        let [name, process] = ["do", "process"].map(|field| entry[field].as_str().unwrap_or(""));
        format!("{} {name} {process}", entry["at"])
            .trim_end()
            .to_owned()
    };
    let entries = entries.into_iter().flatten().flatten();
    entries.map(describe).collect()
}

/// Compares a run's text, and the line of its error, with what the Text panel showed.
fn assert_text(case: &Value, run: &Run) {
    let name = &case["name"];
    let typed = run.source().map(ToString::to_string);
    let text = typed.unwrap_or_else(|| run.as_text().unwrap().trim_start().into());
    assert_eq!(case["text"], text, "{name}");
    // The status may be reworded, so only its line number counts.
    let status = case["textStatus"].as_str().unwrap().strip_prefix("Line ");
    let line = status.map(|rest| rest.split_once(':').unwrap().0.parse().unwrap());
    let compiled = Compiled::of(&text);
    assert_eq!(compiled.problem().map(|it| it.line), line, "{name}");
}

/// Compares a run with everything that the case recorded, except for the notes, which `narration.rs` compares.
fn assert_run(case: &Value, run: &Run) {
    let name = case["name"].as_str().unwrap();
    let mut expected = case["expect"].clone();
    // These attributes describe the page, not the run.
    for attribute in ["data-ready", "lang"] {
        expected.as_object_mut().unwrap().remove(attribute);
    }
    assert_compatible(&expected, &attributes(run), name);
    // An embed has no title, panels or Share dialog to record.
    if case["query"].as_str().unwrap_or("").starts_with("?embed=") {
        return;
    }
    let tab = format!("{} – Paxos Playground", case["title"].as_str().unwrap());
    assert_eq!(title(&Session::from_run(run.clone())), tab, "{name}");
    assert_eq!(case["tableShown"], run.shows_table(), "{name}");
    let files = export(Format::Scenario, &run.played().unwrap()).unwrap();
    let file: Value = serde_json::from_str(&files[0].text).unwrap();
    assert_eq!(json!(commands(&file)), case["commands"], "{name}");
    assert_eq!(added_fields(case, &file), case["fields"], "{name}");
    if case.get("text").is_some() {
        assert_text(case, run);
    }
}

#[test]
fn links_keep_their_text_rounds_and_table_and_can_be_shared_again() {
    let cases = built_in_cases("page-links.json");
    assert_eq!(cases.len(), 6 + 12);
    for case in cases {
        let run = Run::from_link(&case["fragment"].as_str().unwrap()[1..]).unwrap();
        assert_run(&case, &run);
        assert_run(&case, &Run::from_link(&run.to_link()).unwrap());
    }
}

#[test]
fn sessions_keep_their_text_rounds_and_table_and_can_be_saved_again() {
    let cases = built_in_cases("page-storage.json");
    assert_eq!(cases.len(), 3 + 6);
    for case in cases {
        let saved = case["localStorage"]["paxos-session"].as_str().unwrap();
        let session = Session::restore(saved).unwrap();
        for session in [Session::restore(&session.save()).unwrap(), session] {
            assert_eq!(case["runs"], session.runs().len());
            assert_run(&case, session.run());
        }
    }
}

/// Returns the text of an HTML figure without its tags.
fn without_tags(html: &str) -> String {
    let texts = html.split('<').filter_map(|piece| piece.split_once('>'));
    let text: String = texts.map(|(_tag, text)| text).collect();
    let element = format!("<p>{text}</p>");
    let decoded = roxmltree::Document::parse(&element).unwrap();
    decoded.root_element().text().unwrap().to_owned()
}

/// Compares the exported figure and scenario of a file with the recorded title, captions and fields.
fn assert_exports(case: &Value, file: &str) {
    let [figure, scenario] = ["html", "scenario"].map(|format| {
        let output = paxos(&["export", file, "--as", format]);
        assert!(output.status.success(), "{file} as {format}");
        String::from_utf8(output.stdout).unwrap()
    });
    let shown = without_tags(&figure);
    for caption in strings(&case["captions"]) {
        assert!(shown.contains(caption), "{file}: {caption} in {shown}");
    }
    let scenario: Value = serde_json::from_str(&scenario).unwrap();
    assert_eq!(added_fields(case, &scenario), case["fields"], "{file}");
    let titles = [&scenario["narration"]["title"], &scenario["title"]];
    match titles.into_iter().find(|title| title.is_string()) {
        Some(title) => assert_eq!(*title, case["title"], "{file}"),
        // The recorded title is the figure's default, if there is one.
        None => assert!(
            case["title"]
                .as_str()
                .is_none_or(|title| figure.contains(title)),
            "{file}"
        ),
    }
}

#[test]
fn files_give_the_same_runs_captions_fields_and_errors() {
    let cases = all_cases("files/expected.json");
    assert_eq!(cases.len(), 10 + 14);
    for case in &cases {
        let name = case["file"].as_str().unwrap();
        let path = folder(case["release"].as_str().unwrap())
            .join("files")
            .join(name);
        let file = path.to_str().unwrap();
        if let Some(line) = case.get("line") {
            let output = paxos(&["run", file]);
            assert_eq!(case["run"], json!({"status": output.status.code()}));
            let error = String::from_utf8(output.stderr).unwrap().to_lowercase();
            assert!(error.contains(&format!("line {line}:")), "{error}");
            continue;
        }
        assert_compatible(&case["run"], &summary("run", file), file);
        if case["run"]["met"] == true {
            assert_exports(case, file);
        } else {
            let output = paxos(&["export", file, "--as", "html"]);
            assert_eq!(output.status.code(), Some(2), "{file}");
        }
    }
}
