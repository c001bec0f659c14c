//! Tests the example programs that the web page's code editor offers, each of which is a file in `examples/programs`. A
//! file ends with a `/* playground … */` comment, whose JSON has the example's settings.

use std::fs;

use serde_json::{Value, json};

use super::seeds::is_long_run;
use super::{check, playback, test};

pub const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../examples/programs");

pub struct Entry {
    pub id: String,
    pub source: String,
    /// The JSON of the file's closing comment.
    pub fields: Value,
}

/// Reads the programs in a subfolder, in the editor's order. Files such as `name.start.js` are skipped.
pub fn entries(folder: &str) -> Vec<Entry> {
    let files = fs::read_dir(format!("{FOLDER}/{folder}")).unwrap();
    let entry = |name: String| {
        let id = name.strip_suffix(".js").filter(|id| !id.contains('.'))?;
        let text = fs::read_to_string(format!("{FOLDER}/{folder}/{name}")).unwrap();
        let (source, comment) = text.split_once("/* playground ").unwrap();
        let fields = serde_json::from_str(comment.trim_end().trim_end_matches("*/")).unwrap();
        Some(Entry {
            id: id.into(),
            source: source.into(),
            fields,
        })
    };
    let names = files.map(|file| file.unwrap().file_name().into_string().unwrap());
    let mut entries = Vec::from_iter(names.filter_map(entry));
    entries.sort_by_key(|it| it.fields["order"].as_u64());
    assert!(entries.len() >= 5);
    entries
}

/// Runs the checks in order, as the editor does, and returns the first violated property. Bounds with a `test` field
/// run a random test instead of an exhaustive check.
pub fn violated(source: &str, checks: &[Value]) -> Option<&'static str> {
    checks.iter().find_map(|bounds| {
        let mut bounds = bounds.clone();
        let (verdict, property, vacuous) =
            if bounds.as_object_mut().unwrap().remove("test").is_some() {
                bounds["steps"] = json!(if is_long_run() { 60_000 } else { 20_000 });
                test(source, &bounds)
                    .map(|it| (it.verdict, it.property, it.vacuous))
                    .unwrap()
            } else {
                check(source, &bounds)
                    .map(|it| (it.verdict, it.property, it.vacuous))
                    .unwrap()
            };
        assert!(
            verdict != "incomplete" && vacuous.is_none(),
            "{bounds}: {verdict}, {vacuous:?}"
        );
        (verdict == "violated").then_some(property)
    })
}

/// Drops the checks with three proposals, which take seconds each, unless `PAXOS_FULL` is set to ask for a long test
/// run.
pub fn quick(checks: &[Value]) -> Vec<Value> {
    checks
        .iter()
        .filter(|it| is_long_run() || it["proposals"] != 3)
        .cloned()
        .collect()
}

/// Returns the source of an example.
pub fn example(id: &str) -> String {
    let mut examples = entries("").into_iter();
    examples.find(|it| it.id == id).unwrap().source
}

/// Returns the text of a scenario file that has this program.
pub fn with_program(scenario: &Value, source: &str) -> String {
    let mut file = scenario.clone();
    file["program"] = json!(source);
    file.to_string()
}

/// Splits the examples into those with timers, which only random runs can test, and the others.
fn timed_and_untimed() -> (Vec<Entry>, Vec<Entry>) {
    let examples = entries("").into_iter();
    examples.partition(|it| it.source.contains("setTimeout"))
}

/// Returns the example with the one-line bug that its `broken` field describes.
fn broken_twin(Entry { id, source, fields }: &Entry) -> String {
    let [old, new] = [0, 1].map(|index| fields["broken"][index].as_str().unwrap());
    assert!(
        source.matches(old).count() == 1 && !old.contains('\n'),
        "{id}"
    );
    source.replace(old, new)
}

#[test]
#[ignore = "slow"]
fn each_example_passes_its_check_and_its_broken_twin_does_not() {
    for entry in timed_and_untimed().1 {
        let Entry { id, source, fields } = &entry;
        let checks = [(2, "agreement"), (3, "agreement"), (2, "progress")].map(|(proposals, property)| {
            json!({"proposals": proposals, "property": property, "acceptors": fields["acceptors"], "crashes": fields["crashes"]})
        });
        assert_eq!(
            violated(source, &quick(&checks)),
            fields["violates"].as_str(),
            "{id}"
        );
        assert_eq!(
            violated(&broken_twin(&entry), &checks),
            Some("agreement"),
            "{id}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn each_example_with_timers_passes_its_test_and_its_broken_twin_does_not() {
    let tests = [3, 5].map(|servers| json!({"test": true, "property": "all", "servers": servers}));
    for entry in timed_and_untimed().0 {
        assert_eq!(violated(&entry.source, &tests), None, "{}", entry.id);
        let property = violated(&broken_twin(&entry), &tests[..1]);
        assert!(
            matches!(property, Some("agreement" | "linearizability")),
            "{}: {property:?}",
            entry.id
        );
    }
}

#[test]
fn the_first_run_of_each_example_with_timers_gets_work_done() {
    for Entry { id, source, fields } in timed_and_untimed().0 {
        let mut scenario = fields["scenario"].clone();
        scenario["until"] = json!(3_000);
        let mut run = playback(&with_program(&scenario, &source)).unwrap();
        let end = run.finish().unwrap();
        let answers = end.commands.iter().filter(|it| it.answered).count();
        assert!(
            end.met && (end.chosen.is_some() || answers >= 10),
            "{id}: {end:?}"
        );
    }
}
