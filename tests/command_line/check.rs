//! Tests `paxos check` on single-decree Paxos: verdicts, exit statuses, limits, saved counterexamples and usage errors.
//!
//! The exit status is 0 if the property holds, 1 for a violation, 2 for an error, and 3 if the check is incomplete or
//! vacuous (it could not have failed). The default model has 3,921 states.

use paxos_playground::history::Run;
use paxos_playground::scenario::Scenario;

use serde_json::Value;

use super::{json_lines, run};

/// Runs `paxos check --json` and returns its exit status and its single line of JSON.
pub fn check(args: &[&str]) -> (i32, Value) {
    let args = [&["check"], args, &["--json"]].concat();
    let (status, out, err) = run(&args, "");
    assert_eq!(err, "", "{args:?}");
    let lines = json_lines(&out);
    assert_eq!(lines.len(), 1, "{out}");
    (status, lines[0].clone())
}

/// Asserts that `paxos check` exits with a one-line usage error, and returns the message.
pub fn refused(args: &[&str]) -> String {
    let (status, out, err) = run(&[&["check"], args].concat(), "");
    assert_eq!((status, out.as_str()), (2, ""), "{args:?}");
    assert_eq!(err.lines().count(), 1, "{err}");
    let sentence = err.strip_prefix("paxos: ").unwrap();
    String::from(sentence.trim_end())
}

#[test]
fn a_passing_check_prints_its_counts_and_exits_0() {
    let (status, line) = check(&["--acceptors", "3", "--values", "2", "--ballots", "2"]);
    assert_eq!(status, 0);
    assert_eq!(line["verdict"], "holds");
    assert_eq!(line["property"], "agreement");
    assert_eq!(line["distinct"], 3_921);
    assert_eq!(line["depth"], 17);
    assert_eq!(line["steps"], Value::Null);
    assert_eq!(line["trace"], Value::Array(Vec::new()));
    assert!(line["generated"].as_u64() > Some(3_921));
    // Each state needs at least an eight-byte key and a four-byte index of its parent.
    assert!(line["bytes"].as_u64() > Some(3_921 * 12));
    assert!(line["seconds"].as_f64() > Some(0.0));
}

#[test]
fn a_violation_exits_1_with_the_fewest_steps() {
    let (status, line) = check(&["--ballots", "2", "--break", "amnesia"]);
    assert_eq!((status, &line["verdict"]), (1, &"violated".into()));
    assert_eq!(line["steps"], 13);
    let trace = line["trace"].as_array().unwrap();
    assert_eq!(trace.len(), 13);
    assert!(trace.iter().any(|step| step["action"] == "Forget"));
    assert!(trace.iter().all(|step| step["says"].is_string()));
    let (_, line) = check(&["--phase1", "1", "--phase2", "1"]);
    assert_eq!(line["steps"], 8);
}

#[test]
fn several_broken_rules_can_be_combined_with_any_property() {
    let broken = ["--break", "lowest-vote", "--break", "promise-hides-vote"];
    let (status, line) = check(&[&broken[..], &["--property", "all"]].concat());
    assert_eq!((status, &line["steps"]), (1, &7.into()));
    assert_eq!(line["property"], "reported-votes-were-cast");
    let (status, line) = check(&[&broken[..], &["--property", "promise-never-falls"]].concat());
    assert_eq!((status, &line["verdict"]), (3, &"holds".into()));
    let nothing = "lowest-vote cannot violate promise-never-falls, but it can violate agreement";
    assert_eq!(line["vacuous"], nothing);
}

#[test]
fn a_scenario_with_one_value_is_checked_with_a_second() {
    for (broken, steps) in [("amnesia", 13), ("own-value-always", 12)] {
        let (status, line) = check(&["hello", "--break", broken]);
        assert_eq!((status, &line["steps"]), (1, &steps.into()), "{line}");
    }
    let apart = ["--phase1", "1", "--phase2", "1", "--property", "all"];
    let (status, line) = check(&[&["hello"], &apart[..]].concat());
    assert_eq!((status, &line["verdict"]), (1, &"violated".into()));
    let (status, line) = check(&["hello"]);
    assert_eq!((status, &line["verdict"]), (0, &"holds".into()));
    assert_eq!(line["vacuous"], Value::Null);
    let added = serde_json::json!([{"proposer": "Q", "value": "World"}]);
    assert_eq!(line["about"]["added"], added);
    let (_, out, _) = run(&["check", "hello"], "");
    let sentence = "added: Q, which proposes “World”, since agreement on a single value is trivial";
    assert!(out.contains(sentence), "{out}");
}

#[test]
fn more_ballots_are_suggested_only_if_they_would_help() {
    let (_, out, _) = run(
        &[
            "check",
            "hello",
            "--break",
            "own-value-always",
            "--ballots",
            "1",
        ],
        "",
    );
    assert!(out.contains("try --ballots 2"), "{out}");
    let one_value = [
        "check",
        "hello",
        "--break",
        "own-value-always",
        "--values",
        "1",
        "--ballots",
        "1",
    ];
    let (status, out, _) = run(&one_value, "");
    assert_eq!((status, out.contains("try --ballots")), (3, false), "{out}");
    let (_, out, _) = run(&["check", "shared-ballots", "--ballots", "1"], "");
    assert!(
        out.contains("since there is 1 ballot for 2 proposals"),
        "{out}"
    );
}

#[test]
fn a_vacuous_check_exits_3_and_says_why() {
    for (args, why) in [
        (
            &["hello", "--values", "1"][..],
            "only one value is proposed, so two values cannot be chosen",
        ),
        (
            &["hello", "--ballots", "1"],
            "there is only one ballot, so ballots cannot conflict",
        ),
        (
            &["shared-ballots", "--ballots", "1"],
            "only one value is proposed, so two values cannot be chosen",
        ),
        (
            &["--acceptors", "1"],
            "there is only one acceptor, so all quorums are the same",
        ),
        (
            &["--break", "lowest-vote"],
            "lowest-vote needs 3 ballots to cause a violation",
        ),
        (
            &["learner-adds-ballots", "--property", "agreement"],
            "learner-adds-ballots cannot violate agreement, but it can violate learned-implies-chosen",
        ),
    ] {
        let (status, line) = check(args);
        assert_eq!((status, &line["verdict"]), (3, &"holds".into()), "{args:?}");
        assert_eq!(line["vacuous"], why);
        let (status, out, _) = run(&[&["check"], args].concat(), "");
        assert_eq!(status, 3);
        assert!(out.contains(&format!("inconclusive: {why}\n")), "{out}");
    }
}

#[test]
fn a_scenario_is_checked_for_the_invariant_that_it_expects_to_fail() {
    let (status, line) = check(&["learner-adds-ballots"]);
    assert_eq!((status, &line["steps"]), (1, &10.into()));
    assert_eq!(line["property"], "learned-implies-chosen");
    assert_eq!(line["about"]["propertyBecause"], "expected");
    let (_, out, _) = run(&["check", "learner-adds-ballots"], "");
    let why = "property: learned-implies-chosen, which the scenario expects to fail\n";
    assert!(out.contains(why), "{out}");
    // A check of one invariant lists the other invariants as not checked (`notAsked`).
    let (_, line) = check(&["duel"]);
    let not_asked = line["about"]["notAsked"].as_array().unwrap();
    assert_eq!(
        (line["property"].as_str(), not_asked.len()),
        (Some("agreement"), 7)
    );
    let (_, out, _) = run(&["check", "duel"], "");
    assert!(out.contains("not checked: the 7 other"), "{out}");
}

#[test]
fn a_limit_exits_3_and_says_what_was_covered() {
    let (status, line) = check(&["--ballots", "4", "--max-states", "10000"]);
    assert_eq!((status, &line["verdict"]), (3, &"incomplete".into()));
    assert_eq!(
        (&line["distinct"], &line["limit"]),
        (&10_000.into(), &"max-states".into())
    );
    let (status, line) = check(&["--ballots", "4", "--max-memory", "8", "--threads", "1"]);
    assert_eq!((status, &line["limit"]), (3, &"max-memory".into()));
    assert!(line["bytes"].as_u64() < Some(12 << 20));
}

#[test]
fn the_number_of_threads_changes_no_count() {
    let with = |threads| check(&["--ballots", "3", "--threads", threads]).1;
    // `most` has far more threads than there are cores, which must not make the search crawl.
    let (one, four, most) = (with("1"), with("4"), with("256"));
    let names = ["verdict", "distinct", "generated", "depth", "frontier"];
    for name in names {
        assert_eq!(
            (&one[name], &one[name]),
            (&four[name], &most[name]),
            "{name}"
        );
    }
    // The counts also match when the search stops early.
    for args in [
        &["--ballots", "4", "--max-states", "20000"][..],
        &["--ballots", "3", "--break", "lowest-vote"],
    ] {
        let with = |threads| check(&[args, &["--threads", threads]].concat()).1;
        let (one, two) = (with("1"), with("2"));
        for name in names {
            assert_eq!(one[name], two[name], "{name} of {args:?}");
        }
        assert!(one["frontier"].as_u64() > Some(0));
    }
}

#[test]
fn symmetry_is_reported() {
    let (_, line) = check(&["--symmetry", "both"]);
    assert_eq!(line["symmetry"], "both");
    assert!(line["distinct"].as_u64() < Some(3_921 / 4));
    let (_, out, _) = run(&["check", "--symmetry", "acceptors"], "");
    assert!(out.contains("symmetry: acceptors"), "{out}");
}

#[test]
fn a_scenario_is_checked_with_its_own_quorums_rules_and_crashes() {
    let (status, line) = check(&["flexible-quorums"]);
    assert_eq!((status, &line["verdict"]), (0, &"holds".into()));
    let (status, line) = check(&["quorums-that-do-not-meet"]);
    assert_eq!((status, &line["steps"]), (1, &12.into()));
    let (status, line) = check(&["amnesia"]);
    assert_eq!((status, &line["steps"]), (1, &13.into()));
    let (status, line) = check(&["hello", "--break", "shared-ballots", "--values", "2"]);
    assert_eq!((status, &line["steps"]), (1, &9.into()));
}

#[test]
fn a_saved_counterexample_replays_to_the_violation() {
    let folder = std::env::temp_dir().join(format!("paxos-check-{}", std::process::id()));
    std::fs::create_dir_all(&folder).unwrap();
    let file = folder.join("found.json");
    let file = file.to_str().unwrap();
    let (status, out, _) = run(
        &["check", "--break", "own-value-always", "--save", file],
        "",
    );
    assert_eq!(status, 1);
    assert!(out.contains("violated: agreement, in 12 steps"), "{out}");
    let (status, played, _) = run(&["run", file], "");
    let saved = Scenario::parse(&std::fs::read_to_string(file).unwrap()).unwrap();
    std::fs::remove_dir_all(folder).unwrap();
    // Its captions are compressed, so that the link survives email and chat apps.
    let link = Run::new(saved.clone().into())
        .unwrap()
        .completed()
        .to_link();
    assert!(link.len() < 1_500, "{}", link.len());
    assert_eq!(Run::from_link(&link).unwrap().scenario().notes, saved.notes);
    // The saved scenario expects the violation, so the run exits with 0.
    assert_eq!(status, 0, "{played}");
    assert!(played.contains("violated: agreement"), "{played}");
}

#[test]
fn the_verdict_is_printed_even_if_the_counterexample_cannot_be_saved() {
    let file = std::env::temp_dir()
        .join("no such folder")
        .join("found.json");
    let file = file.to_str().unwrap();
    let (status, out, err) = run(
        &["check", "--break", "own-value-always", "--save", file],
        "",
    );
    assert_eq!(status, 2);
    assert!(out.contains("violated: agreement, in 12 steps"), "{out}");
    assert!(
        err.contains("--save") && err.contains("found.json"),
        "{err}"
    );
}

#[test]
fn a_broken_rule_that_needs_more_ballots_says_how_many() {
    let (status, out, _) = run(&["check", "--break", "accept-keeps-promise"], "");
    assert_eq!(status, 3);
    assert!(
        out.ends_with("needs 3 ballots to cause a violation: try --ballots 3\n"),
        "{out}"
    );
}

#[test]
fn nothing_but_the_result_is_printed_into_a_pipe() {
    let (_, out, err) = run(&["check", "--ballots", "4"], "");
    assert_eq!(err, "");
    assert!(!out.contains('\r'), "{out:?}");
}

#[test]
fn bad_input_names_the_option_and_the_limit() {
    let known = [
        (
            &["--acceptors", "0"][..],
            "--acceptors is 0, but must be from 1 to 32",
        ),
        (
            &["--acceptors", "100000"],
            "--acceptors is 100000, but must be from 1 to 32",
        ),
        (
            &["--values", "17"],
            "--values is 17, but must be from 1 to 16",
        ),
        (
            &["--ballots", "0"],
            "--ballots is 0, but must be from 1 to 16",
        ),
        (&["--phase1", "4"], "--phase1 is 4, but must be from 1 to 3"),
        (&["--phase2", "0"], "--phase2 is 0, but must be from 1 to 3"),
        (
            &["--acceptors", "three"],
            "--acceptors is \"three\", but must be a whole number",
        ),
        (
            &["--acceptors", "-1"],
            "--acceptors is \"-1\", but must be a whole number",
        ),
        (
            &["--threads", "0"],
            "--threads is 0, but must be a whole number from 1 to 256",
        ),
        (
            &["--max-states", "0"],
            "--max-states is 0, but must be a whole number from 1 to 4294967295",
        ),
        (
            &["hello", "--ballots", "99"],
            "--ballots is 99, but must be from 1 to 16",
        ),
        (
            &["hello", "--acceptors", "3"],
            "--acceptors cannot be combined with a scenario, which sets its own",
        ),
        (
            &["no-such-file.json"],
            "no-such-file.json: no such file or built-in scenario",
        ),
        (
            &["--symmetry", "values", "--values", "7"],
            "--values is 7, but must be from 1 to 6",
        ),
    ];
    for (args, sentence) in known {
        assert_eq!(refused(args), sentence);
    }
    let wide = refused(&["--acceptors", "32", "--ballots", "16"]);
    let sentence = "a state of this model needs 1072 bits, which is too many: use fewer ballots, values, slots or acceptors";
    assert_eq!(wide, sentence);
    let mutation = refused(&["--break", "gravity"]);
    assert!(mutation.starts_with("--break is \"gravity\", but must be one of shared-ballots, "));
    let property = refused(&["--property", "liveness"]);
    assert!(property.starts_with("--property is \"liveness\", but must be one of agreement, "));
    assert!(refused(&["--ballots"]).contains("--ballots"));
    assert!(refused(&["--speed"]).contains("--speed"));
}
