//! Tests `paxos run`, `test`, `check` and `export` on a user's JavaScript program. `crates/program` tests the verdicts
//! themselves.
//!
//! The exit status is 0 for success, 1 for a violation, 2 for an error, and 3 for an inconclusive result.

use super::{json_lines, run};

const PAXOS: &str = "examples/programs/paxos.js";
const RAFT: &str = "tests/programs/samples/raft.js";

/// Returns the Paxos example with a bug: its proposer always proposes its own value.
fn own_value() -> String {
    let source = std::fs::read_to_string(PAXOS).unwrap();
    source.replace("highest ? highest.value : myValue", "myValue")
}

#[test]
fn a_run_prints_messages_and_changed_variables() {
    let (status, text, _) = run(&["run", PAXOS, "--seed", "3"], "");
    assert!(
        text.starts_with("      0  P runs propose(\"x\") (line 8): round = 1, ballot = 2,"),
        "{text}"
    );
    assert!(status == 0 && text.contains("\nlearned: “"), "{text}");
    assert_ne!(run(&["run", PAXOS, "--seed", "4"], "").1, text);
    let events = json_lines(&run(&["run", PAXOS, "--json"], "").1);
    assert_eq!(events[0]["changes"]["myValue"], "\"x\"");
    assert_eq!(events.last().unwrap()["met"], true);
}

#[test]
fn one_proposer_is_inconclusive_and_gets_advice() {
    let (status, text, _) = run(&["check", PAXOS, "--proposers", "1"], "");
    assert_eq!(status, 3);
    assert!(text.contains("--proposers 2"), "{text}");
}

#[test]
fn a_pass_says_what_it_has_not_covered() {
    let (status, text, _) = run(&["check", PAXOS, "--proposals", "2"], "");
    assert_eq!(status, 0);
    for expected in [
        "Crashes were not checked (add --crashes 1).",
        "Progress was not checked (use --property progress).",
        "need three proposals: check those too (--proposals 3)",
    ] {
        assert!(text.contains(expected), "{text}");
    }
}

#[test]
fn a_saved_counterexample_replays() {
    let saved = format!("{}/own-value.json", env!("CARGO_TARGET_TMPDIR"));
    let (status, text, _) = run(&["check", "-", "--save", &saved], &own_value());
    assert!(
        status == 1 && text.contains("  18  line 48   L runs receiveAccepted("),
        "{text}"
    );
    let (status, text, _) = run(&["run", &saved], "");
    assert!(
        status == 0 && text.contains("\nviolated: agreement\n"),
        "{text}"
    );
    let report = &json_lines(&run(&["check", &saved, "--json"], "").1)[0];
    assert_eq!(
        (&report["property"], &report["steps"]),
        (&"agreement".into(), &18.into())
    );
    assert!(
        run(&["check", &saved, "--save", &saved], "")
            .2
            .contains("would overwrite")
    );
    assert!(
        run(&["export", &saved, "--as", "html"], "")
            .1
            .contains("Prepare")
    );
}

#[test]
fn inapplicable_options_are_refused() {
    for (args, why) in [
        (
            &["check", PAXOS, "--ballots", "3"][..],
            "--ballots needs Paxos's own rules",
        ),
        (
            &["check", PAXOS, "--acceptors", "0"],
            "--acceptors is 0, but must be from 1 to 9",
        ),
        (
            &["check", PAXOS, "--property", "decides"],
            "--property is \"decides\", but must be one of agreement,",
        ),
        (
            &["check", "hello", "--crashes", "1"],
            "--crashes requires a program",
        ),
        (&["test", "hello"], "hello has no program"),
        (
            &["test", PAXOS, "--servers", "5"],
            "--servers needs a program that uses `servers`",
        ),
        (
            &["test", RAFT, "--acceptors", "5"],
            "--acceptors does not apply",
        ),
        (
            &["test", RAFT, "--property", "termination"],
            "--property termination needs a program with `propose`",
        ),
        (
            &["run", PAXOS, "--seeds", "1..9"],
            "--seeds does not support programs",
        ),
        (
            &["export", PAXOS, "--as", "tla"],
            "tla needs the variables of Paxos",
        ),
    ] {
        let (status, _, error) = run(args, "");
        assert!(
            status == 2 && error.starts_with(&format!("paxos: {why}")),
            "{error}"
        );
    }
}

/// The tests of the published JavaScript module compare their runs, made in WebAssembly, with the same golden files.
#[test]
fn a_seed_gives_the_recorded_run() {
    let events = run(&["run", PAXOS, "--seed", "3", "--json"], "").1;
    expect_test::expect_file!["../programs/paxos-seed-3.jsonl"].assert_eq(&events);
    let events = run(&["run", RAFT, "--seed", "3", "--json"], "").1;
    expect_test::expect_file!["../programs/raft-seed-3.jsonl"].assert_eq(&events);
}

#[test]
fn a_passing_test_reports_its_coverage_without_claiming_safety() {
    let (status, text, _) = run(&["test", RAFT, "--steps", "3000"], "");
    assert!(status == 0 && text.contains("\nno violation in "), "{text}");
    assert!(
        ["commits", "leader changes", "crashes"]
            .iter()
            .all(|it| text.contains(it)),
        "{text}"
    );
    assert!(!text.contains("holds") && !text.contains("safe"), "{text}");
    let (status, text, _) = run(&["test", "-", "--steps", "300"], "function propose() {}");
    assert!(status == 3 && text.contains("inconclusive: "), "{text}");
    let (status, text, _) = run(&["check", RAFT, "--steps", "3000"], "");
    assert!(
        status == 3 && text.contains("takes commands from clients") && text.contains("tested: "),
        "{text}"
    );
}

#[test]
#[ignore = "slow"]
fn a_test_has_the_same_result_on_any_number_of_threads() {
    let raft = std::fs::read_to_string(RAFT).unwrap();
    let saved = format!("{}/raft-bug.json", env!("CARGO_TARGET_TMPDIR"));
    // Three cases: correct Raft and two bugs. Each has a replacement in the source and the expected exit status.
    for (old, new, expected) in [
        ("", "", 0),
        (" && termAt(slot) === disk.term", "", 1),
        ("Math.random() * 300", "0", 1),
    ] {
        // Only the first bug, whose text starts with a space, gets a large step budget.
        let steps = if old.starts_with(' ') {
            "500000"
        } else {
            "5000"
        };
        let results = ["1", "3"].map(|threads| {
            let args = [
                "test",
                "-",
                "--json",
                "--steps",
                steps,
                "--threads",
                threads,
                "--save",
                &saved,
            ];
            let (status, text, _) = run(&args, &raft.replacen(old, new, 1));
            let mut report = json_lines(&text).remove(0);
            // The elapsed time differs between runs, so remove it.
            report["seconds"].take();
            (status, report)
        });
        assert!(
            results[0] == results[1] && results[0].0 == expected,
            "{old}: {results:?}"
        );
        assert!(expected == 0 || run(&["run", &saved], "").1.contains("as expected"));
    }
}
