//! Tests `paxos run` on a single seed: its text and JSON output, expectations, event limit, help and usage errors.

use paxos_playground::scenario::BUILT_IN;
use serde_json::json;

use super::{json_lines, run};

/// The start of a scenario with one proposer and one acceptor. Tests append fields and the closing brace.
const TWO_PROCESSES: &str = r#"{"version": 1, "processes": [{"id": "P", "roles": ["proposer"]}, {"id": "A", "roles": ["acceptor"]}]"#;

#[test]
fn every_built_in_scenario_ends_as_it_expects() {
    for (id, _) in BUILT_IN {
        let (status, out, err) = run(&["run", id], "");
        assert_eq!((status, err.as_str()), (0, ""), "{id}\n{out}");
    }
}

#[test]
fn events_are_printed_with_their_times_and_then_the_outcome() {
    let (_, out, _) = run(&["run", "hello"], "");
    assert!(
        out.starts_with("      0  P starts ballot 1.P to propose “Hello”"),
        "{out}"
    );
    let outcome = "\n\nchosen: “Hello”\nas expected: “Hello” chosen, “Hello” learned, no invariant violated\n";
    assert!(out.ends_with(outcome), "{out}");
}

#[test]
fn an_unresolvable_note_is_reported_without_changing_the_exit_status() {
    let file = format!(
        r#"{TWO_PROCESSES}, "notes": [{{"at": 0, "text": "Hello.", "about": ["Z"]}}, {{"on": "chosen", "text": "Done."}}]}}"#
    );
    let sentences = [
        "notes[0] is left out: it refers to “Z”, but there is no such process",
        "notes[1] is left out: “chosen” does not happen in this run",
    ];
    let (status, out, _) = run(&["run", "-"], &file);
    assert_eq!(status, 0);
    assert!(out.contains(&sentences.join("\n")), "{out}");
    let (_, out, _) = run(&["run", "--json", "-"], &file);
    let summary = json_lines(&out).pop().unwrap();
    assert_eq!(summary["notesLeftOut"], json!(sentences));
}

#[test]
fn json_output_has_one_object_per_event_and_a_summary() {
    let (status, out, _) = run(&["run", "--json", "amnesia"], "");
    let lines = json_lines(&out);
    let (summary, events) = lines.split_last().unwrap();
    assert_eq!(status, 0);
    assert_eq!(summary["event"], "end");
    assert_eq!(summary["scenario"], "amnesia");
    assert_eq!(summary["events"], events.len());
    assert_eq!(summary["chosen"], "Hello");
    assert_eq!(summary["learned"][0]["process"], "L");
    assert_eq!(summary["violations"][0]["invariant"], "agreement");
    assert_eq!(summary["violations"][0]["at"], 500);
    assert_eq!(summary["met"], true);
    assert_eq!(
        summary["expect"],
        json!({"chosen": "Hello", "violation": "agreement"})
    );
    assert_eq!(
        summary["alsoFailed"],
        json!([
            "promise-never-falls",
            "reported-votes-were-cast",
            "accept-is-safe"
        ])
    );
    for field in ["neverSent", "notesLeftOut", "missed"] {
        assert_eq!(summary[field].as_array().map(Vec::len), Some(0));
    }
    let find = |kind: &str| events.iter().find(|line| line["event"] == kind).unwrap();
    let sent = &find("sent")["message"];
    for (field, value) in [
        ("kind", "prepare"),
        ("from", "P"),
        ("to", "A"),
        ("ballot", "1.P"),
    ] {
        assert_eq!(sent[field], value);
    }
    assert_eq!(
        (&sent["nth"], &sent["sent"], &sent["arrives"]),
        (&1.into(), &0.into(), &50.into())
    );
    let chosen = find("chosen");
    assert_eq!(
        (&chosen["value"], &chosen["ballot"]),
        (&"Hello".into(), &"1.P".into())
    );
    assert_eq!(find("lost")["why"], "by-hand");
    assert_eq!(find("crashed")["process"], "A");
    assert_eq!(find("violated")["invariant"], "promise-never-falls");
    assert!(
        events
            .iter()
            .all(|line| line["at"].is_u64() && line["text"].is_string())
    );
}

#[test]
fn an_unexpected_violation_or_a_missed_expectation_exits_1() {
    let (_, text) = BUILT_IN.iter().find(|(id, _)| *id == "amnesia").unwrap();
    let (status, out, _) = run(
        &["run", "-"],
        &text.replace("\"violation\": \"agreement\"", "\"learned\": \"Hello\""),
    );
    assert_eq!(status, 1);
    assert!(
        out.contains("missed: expected no violation, but the run violates agreement, "),
        "{out}"
    );
    let (status, out, _) = run(
        &["run", "-"],
        &text.replace("\"agreement\"", "\"validity\""),
    );
    assert_eq!(status, 1);
    assert!(
        out.contains("missed: expect.violation is validity, but agreement"),
        "{out}"
    );
    let hello = BUILT_IN[0]
        .1
        .replace("\"chosen\": \"Hello\"", "\"chosen\": null");
    let (status, out, _) = run(&["run", "--json", "-"], &hello);
    let missed = json_lines(&out).pop().unwrap();
    assert_eq!(status, 1);
    assert_eq!(missed["met"], false);
    assert_eq!(
        missed["missed"][0],
        "expect.chosen is null, but “Hello” was chosen"
    );
}

#[test]
fn a_value_named_nothing_is_distinguished_from_no_value() {
    let text = r#"{"version": 1, "processes": [{"id": "P", "roles": ["proposer"]},
        {"id": "A", "roles": ["acceptor"]}], "until": 1000, "script": [
        {"at": 0, "do": "propose", "process": "P", "value": "nothing"}]}"#;
    let crashed = text.replace(
        "[\n        {\"at\"",
        r#"[{"at": 0, "do": "crash", "process": "A"}, {"at""#,
    );
    for (text, phrase) in [(text, "chosen: “nothing”"), (&crashed, "chosen: nothing")] {
        let (_, out, _) = run(&["run", "-"], text);
        let chosen = out.lines().find(|line| line.starts_with("chosen: "));
        assert_eq!(chosen, Some(phrase));
    }
}

#[test]
fn violations_other_than_the_expected_one_are_listed() {
    let (status, out, _) = run(&["run", "amnesia"], "");
    assert_eq!(status, 0);
    let ending = "\nas expected: “Hello” chosen, agreement violated\n\
                also failed: promise-never-falls, reported-votes-were-cast, accept-is-safe\n";
    assert!(out.ends_with(ending), "{out}");
    // In every scenario, each violated invariant is either the expected one or listed under "also failed".
    for (id, _) in BUILT_IN {
        let (_, out, _) = run(&["run", "--json", id], "");
        let summary = json_lines(&out).pop().unwrap();
        let expected = summary["expect"]["violation"].as_str();
        let violations = summary["violations"].as_array().unwrap().iter();
        let failed = violations.map(|violation| violation["invariant"].as_str().unwrap());
        let (named, also): (Vec<&str>, Vec<&str>) =
            failed.partition(|failed| Some(*failed) == expected);
        assert_eq!(named, Vec::from_iter(expected), "{id}");
        assert_eq!(summary["alsoFailed"], json!(also), "{id}");
        let (_, out, _) = run(&["run", id], "");
        assert_eq!(out.contains("\nalso failed: "), !also.is_empty(), "{id}");
    }
    // If the invariant that is expected to fail holds instead, all violated invariants are listed.
    let (_, text) = BUILT_IN.iter().find(|(id, _)| *id == "amnesia").unwrap();
    let other = text.replace("\"agreement\"", "\"validity\"");
    let summary = json_lines(&run(&["run", "-", "--json"], &other).1)
        .pop()
        .unwrap();
    assert_eq!(
        summary["alsoFailed"],
        json!([
            "agreement",
            "promise-never-falls",
            "reported-votes-were-cast",
            "accept-is-safe"
        ])
    );
}

#[test]
fn the_help_says_when_the_exit_status_is_0() {
    let (_, out, _) = run(&["run", "--help"], "");
    let text = out.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(
        text.contains("0 the run met every expectation of the scenario"),
        "{out}"
    );
    assert!(text.contains("the run may violate others too"), "{out}");
    assert!(!text.contains("no other invariant was violated"), "{out}");
}

#[test]
fn a_closed_output_pipe_does_not_change_the_exit_status() {
    let (_, text) = BUILT_IN.iter().find(|(id, _)| *id == "hello").unwrap();
    let wrong = text.replace("\"chosen\": \"Hello\"", "\"chosen\": null");
    for (input, status) in [(*text, 0), (wrong.as_str(), 1)] {
        let (reader, writer) = std::io::pipe().unwrap();
        drop(reader);
        let mut child = std::process::Command::new(env!("CARGO_BIN_EXE_paxos"))
            .args(["run", "-"])
            .stdin(std::process::Stdio::piped())
            .stdout(writer)
            .spawn()
            .unwrap();
        std::io::Write::write_all(&mut child.stdin.take().unwrap(), input.as_bytes()).unwrap();
        assert_eq!(child.wait().unwrap().code(), Some(status));
    }
}

#[test]
fn the_seed_option_overrides_the_scenario_seed() {
    let outcome = |args: &[&str]| run(&[&["run", "rough-network", "--json"], args].concat(), "").1;
    let (default, other) = (outcome(&[]), outcome(&["--seed", "12"]));
    assert_ne!(default, other);
    assert_eq!(json_lines(&other).pop().unwrap()["seed"], 12);
    let seed = json_lines(&default).pop().unwrap()["seed"].to_string();
    assert_eq!(outcome(&["--seed", &seed]), default);
    let svg = |seed| {
        run(
            &["export", "rough-network", "--as", "svg", "--seed", seed],
            "",
        )
        .1
    };
    assert_ne!(svg("11"), svg("12"));
}

#[test]
fn a_typo_gets_a_suggestion() {
    for (args, hint) in [
        (&["chekc"][..], "; did you mean check?"),
        (&["run", "rough-netwrok"], "; did you mean rough-network?"),
        (
            &["run", "quorums-that"],
            "; did you mean quorums-that-do-not-meet?",
        ),
        (&["run", "hello", "--jsno"], "; did you mean --json?"),
        (&["check", "--balots", "3"], "; did you mean --ballots?"),
        (&["export", "hello", "--svg"], "'--svg'"),
        (
            &["run", "--colour", "never", "hello"],
            "; did you mean --color?",
        ),
        (&["check", "--break", "amnesa"], "; did you mean amnesia?"),
        (
            &["check", "--property", "agreemnt"],
            "; did you mean agreement?",
        ),
        (
            &["export", "hello", "--as", "mermiad"],
            "; did you mean mermaid?",
        ),
        (&["completions", "bsh"], "; did you mean bash?"),
        (&["--verison"], "; did you mean --version?"),
    ] {
        let (status, out, err) = run(args, "");
        assert_eq!((status, out.as_str()), (2, ""), "{args:?}");
        assert!(err.trim_end().ends_with(hint), "{err}");
    }
}

#[test]
fn a_message_that_is_never_sent_is_reported_and_so_is_an_early_end() {
    let script = r#""until": 60, "script": [
        {"at": 0, "do": "propose", "process": "P", "value": "x"},
        {"at": 0, "do": "drop", "message": {"kind": "nack", "from": "A", "to": "P", "nth": 3}}]}"#;
    let (status, out, _) = run(&["run", "-"], &format!("{TWO_PROCESSES}, {script}"));
    assert_eq!(status, 0);
    assert!(
        out.contains("never sent: drop the 3rd nack from A to P\n"),
        "{out}"
    );
    assert!(
        out.contains("ended at 60 ms: the next event was due at "),
        "{out}"
    );
}

#[test]
fn an_endless_run_is_printed_up_to_the_event_limit_and_exits_3() {
    let endless = include_str!("../budgets/endless.json");
    let (status, out, err) = run(&["run", "-", "--max-events", "1000"], endless);
    assert_eq!(status, 3);
    assert_eq!(
        err,
        "paxos: at 250 ms the run has 1003 events; the limit is 1000, and the next event is due at 251 ms \
         (raise the limit with --max-events)\n"
    );
    let printed: Vec<&str> = out.lines().collect();
    assert!(
        printed[1_002].starts_with("    250  "),
        "{}",
        printed[1_002]
    );
    assert_eq!(printed[1_003..1_005], ["", "chosen: nothing"]);
    assert!(
        printed[1_005].starts_with("incomplete: at 250 ms "),
        "{out}"
    );
    let (status, out, _) = run(&["run", "-", "--json", "--max-events", "1000"], endless);
    assert_eq!(status, 3);
    let end = json_lines(&out).pop().unwrap();
    assert_eq!(
        (&end["event"], &end["events"], &end["next"]),
        (&"end".into(), &1_003.into(), &251.into())
    );
    assert!(end["limit"].as_str().unwrap().contains("the limit is 1000"));
    let (status, out, err) = run(
        &["export", "-", "--as", "svg", "--max-events", "1000"],
        endless,
    );
    assert_eq!((status, &*out), (3, ""));
    assert!(
        err.starts_with("paxos: at 250 ms the run has 1003 events; "),
        "{err}"
    );
}

#[test]
fn max_events_is_validated_and_does_not_affect_a_shorter_run() {
    let (status, out, err) = run(&["run", "hello", "--max-events", "1000"], "");
    assert_eq!((status, &*err), (0, ""));
    assert_eq!(out, run(&["run", "hello"], "").1);
    for wrong in ["0", "many"] {
        let (status, _, err) = run(&["run", "hello", "--max-events", wrong], "");
        assert_eq!(status, 2);
        assert!(err.contains("--max-events is "), "{err}");
    }
}

#[test]
fn bad_input_exits_2_with_one_sentence() {
    let broken = format!("{TWO_PROCESSES},\n \"until\": -1}}");
    for (args, input, expected) in [
        (
            &["run", "-"][..],
            broken.as_str(),
            "paxos: -: until is -1, but must be a whole number from 0 to 1000000000 (line 2, column 11)",
        ),
        (
            &["run", "-"],
            "{",
            "paxos: -: the scenario is not valid JSON: unexpected end of input (line 1, column 2)",
        ),
        (
            &["run", "no-such"],
            "",
            "paxos: no-such: no such file or built-in scenario",
        ),
        (&["run"], "", "paxos: no scenario given"),
        (&["run", "hello", "hello"], "", "paxos: unexpected argument"),
        (
            &["run", "--fast", "hello"],
            "",
            "paxos: invalid option '--fast'",
        ),
        (&["dance"], "", "paxos: unknown command \"dance\""),
        (&[], "", "paxos: no command given"),
    ] {
        let (status, out, err) = run(args, input);
        assert_eq!((status, out.as_str()), (2, ""), "{args:?}");
        assert!(err.starts_with(expected), "{err}");
        assert_eq!(err.lines().count(), 1, "{err}");
    }
    let large = " ".repeat(10_000_000);
    let (status, _, err) = run(&["run", "-"], &large);
    assert_eq!(status, 2);
    assert!(err.contains("exceeds the limit of 1000000 bytes"), "{err}");
}

#[test]
fn help_lists_the_commands_and_the_built_in_scenarios() {
    let (status, out, _) = run(&["--help"], "");
    assert_eq!(status, 0);
    assert!(out.contains("run          run a scenario"), "{out}");
    let (status, out, _) = run(&["run", "--help"], "");
    assert_eq!(status, 0);
    assert!(BUILT_IN.iter().all(|(id, _)| out.contains(id)), "{out}");
    assert_eq!(run(&["help", "run"], ""), (0, out, String::new()));
    assert_eq!(run(&["help"], ""), run(&["--help"], ""));
    assert!(run(&["--version"], "").1.starts_with("paxos "));
}
