//! Runs the cases in the JSON files of `tests/programs` at the repository's root: programs with their expected verdicts
//! or errors. The JavaScript module's tests use the same cases.

use serde::Deserialize;
use serde_json::{Value, json};

use super::seeds::is_long_run;
use super::{PAXOS, check, edited, playback, sample, test};

/// A program, and the expected result of its check. The program is the lines of `source`, or else a `file` in
/// `tests/programs/samples`, or else the example `paxos.js` with each `(old, new)` replacement in `edits` applied.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Case {
    name: String,
    /// Whether only a long run tries the case.
    #[serde(default)]
    slow: bool,
    /// If set, the case runs a random test instead of a check.
    search: Option<String>,
    source: Option<Vec<String>>,
    file: Option<String>,
    #[serde(default)]
    edits: Vec<(String, String)>,
    bounds: Option<Value>,
    /// The expected values of some fields of the report.
    report: Option<Value>,
    /// The line of the expected error, and part of its text.
    error: Option<(u32, String)>,
}

const VERDICTS: &str = include_str!("../../../../tests/programs/verdicts.json");
const STATE: &str = include_str!("../../../../tests/programs/state.json");
const ORDINARY: &str = include_str!("../../../../tests/programs/ordinary.json");
const ERRORS: &str = include_str!("../../../../tests/programs/errors.json");

/// A part of a file's cases. `script/test` runs the sample, and `.ci/run` also runs the rest.
#[derive(Clone, Copy, PartialEq)]
enum Part {
    /// Every eighth case.
    Sample,
    Rest,
}

fn run(cases: &str, part: Part) {
    let mut wrong = Vec::new();
    let cases: Vec<Case> = serde_json::from_str(cases).unwrap();
    for (index, case) in cases.into_iter().enumerate() {
        if (index % 8 == 0) != (part == Part::Sample) || case.slow && !is_long_run() {
            continue;
        }
        let edits = Vec::from_iter(case.edits.iter().map(|(old, new)| (&**old, &**new)));
        let source = case
            .source
            .map(|lines| lines.join("\n"))
            .or(case.file.map(|it| sample(&it)));
        let source = source.unwrap_or_else(|| edited(&edits));
        let mut bounds = case.bounds.unwrap_or(json!({"proposals": 2}));
        bounds
            .as_object_mut()
            .unwrap()
            .entry("steps")
            .or_insert(json!(1_000));
        let result = match case.search {
            Some(_) => test(&source, &bounds).map(|it| json!(it)),
            None => check(&source, &bounds).map(|it| json!(it)),
        };
        let (is_right, got) = match (result, case.report, case.error) {
            (Ok(report), Some(Value::Object(fields)), _) => {
                let shown = [
                    "verdict",
                    "property",
                    "steps",
                    "limitSays",
                    "vacuous",
                    "cause",
                    "says",
                ]
                .map(|it| report[it].to_string());
                (
                    fields.iter().all(|(name, value)| report[name] == *value),
                    shown.join(" "),
                )
            }
            (Err(error), _, Some((line, part))) => (
                error.line == Some(line) && error.cause.contains(&part),
                error.to_string(),
            ),
            (result, ..) => (
                false,
                format!(
                    "{:?}",
                    result.map(|it| format!("{} {}", it["verdict"], it["cause"]))
                ),
            ),
        };
        wrong.extend((!is_right).then(|| format!("{}: {got}", case.name)));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_sample_of_each_file_gets_its_results() {
    for cases in [VERDICTS, STATE, ORDINARY, ERRORS] {
        run(cases, Part::Sample);
    }
}

#[test]
fn each_program_gets_its_verdict_and_length() {
    run(VERDICTS, Part::Rest);
}

#[test]
fn each_kind_of_state_gets_its_verdict() {
    run(STATE, Part::Rest);
}

#[test]
fn ordinary_javascript_gets_the_right_result() {
    run(ORDINARY, Part::Rest);
}

#[test]
fn bad_input_is_refused_with_its_line_and_cause() {
    run(ERRORS, Part::Rest);
}

#[test]
fn byte_order_mark_line_endings_and_code_fence_are_ignored() {
    let events = |text: &str| {
        let mut run = playback(text).unwrap();
        let records = std::iter::from_fn(|| run.step().unwrap()).flatten();
        Vec::from_iter(records.map(|it| it.text))
    };
    let expected = events(&format!("\n{PAXOS}"));
    for text in [
        format!("\u{feff}\n{PAXOS}").replace('\n', "\r\n"),
        format!("```js\n{PAXOS}```\n"),
        format!("#!/usr/bin/env node\n{PAXOS}"),
    ] {
        assert_eq!(events(&text), expected);
    }
}

#[test]
fn a_limit_leaves_the_check_incomplete_and_says_what_was_covered() {
    let report = check(PAXOS, &json!({"maxStates": 20_000})).unwrap();
    assert_eq!(
        (report.verdict, report.limit),
        ("incomplete", Some("max-states"))
    );
    assert!(report.about.covered[0].contains("up to 2 proposals and no crash"));
    assert_eq!((report.about.covered.len(), report.about.proposals), (2, 3));
}
