//! Tests the options of `paxos check` that go beyond invariants: reachability, liveness, safe variants and custom
//! quorums.

use super::check::{check, refused};
use super::run;

#[test]
fn reach_reports_reachable_unreachable_or_incomplete() {
    // "A=1:x" means that A's latest vote is for x in ballot 1, and "C=-" that C has not voted.
    let (status, line) = check(&["--reach", "A=1:x, B=2:y, C=-"]);
    assert_eq!((status, &line["verdict"]), (0, &"reachable".into()));
    assert_eq!(line["steps"], 10);
    assert_eq!(line["trace"].as_array().map(Vec::len), Some(10));
    let (status, line) = check(&["--reach", "A=2:x, B=2:y"]);
    assert_eq!((status, &line["verdict"]), (1, &"unreachable".into()));
    assert_eq!(line["distinct"], 3_921);
    let (status, line) = check(&["--reach", "A=1:x, B=2:x, C=3:x"]);
    assert_eq!((status, &line["steps"]), (0, &15.into()));
    let (status, line) = check(&["--reach", "A=2:x, B=2:y", "--max-states", "100"]);
    assert_eq!((status, &line["verdict"]), (3, &"incomplete".into()));
}

#[test]
fn the_trace_to_a_reachable_state_can_be_saved_and_replayed() {
    let file = std::env::temp_dir().join(format!("paxos-way-{}.json", std::process::id()));
    let path = file.to_str().unwrap();
    let (status, out, err) = run(&["check", "--reach", "A=1:x, B=2:y", "--save", path], "");
    assert_eq!(status, 0, "{out} {err}");
    let (status, out, _) = run(&["run", path], "");
    std::fs::remove_file(path).unwrap();
    assert_eq!(status, 0, "{out}");
    for vote in [
        "A votes for “Hello” in ballot 1.P",
        "B votes for “World” in ballot 1.Q",
    ] {
        assert!(out.contains(vote), "{vote}: {out}");
    }
}

/// An invariant violation in an intermediate state does not affect the answer to a reachability or liveness query.
#[test]
fn reachability_and_liveness_queries_ignore_invariant_violations() {
    let disjoint = ["--phase1", "1", "--reach", "A=2:y, B=2:y, C=1:x, chosen=x"];
    let (status, line) = check(&disjoint);
    assert_eq!((status, &line["verdict"]), (0, &"reachable".into()));
    let (status, line) = check(&["--break", "counts-messages", "--reach", "split"]);
    assert_eq!((status, &line["verdict"]), (0, &"reachable".into()));
    let (status, line) = check(&["first-vote-wins", "--reach", "stuck"]);
    assert_eq!((status, &line["steps"]), (0, &6.into()));
    let (status, line) = check(&["first-vote-wins", "--property", "decides"]);
    assert_eq!((status, &line["steps"]), (1, &6.into()));
    let file = std::env::temp_dir().join(format!("paxos-two-{}.json", std::process::id()));
    let path = file.to_str().unwrap();
    let two = [
        "--break",
        "shared-ballots",
        "--reach",
        "A=1:x, B=1:y",
        "--save",
        path,
    ];
    assert_eq!(check(&two).0, 0);
    let (status, out, _) = run(&["run", path], "");
    std::fs::remove_file(path).unwrap();
    assert_eq!(
        status, 0,
        "the saved scenario must expect its violation: {out}"
    );
}

#[test]
fn liveness_checks_find_livelocks_and_respect_fairness() {
    for (model, status, steps, cycle) in [
        ("duel", 1, Some(2), Some(6)),
        ("one-leader", 0, None, None),
        ("patience", 0, None, None),
    ] {
        let (found, line) = check(&["--model", model]);
        assert_eq!((found, line["steps"].as_u64()), (status, steps), "{model}");
        assert_eq!(line["cycle"].as_u64(), cycle, "{model}");
    }
    let (status, line) = check(&["--property", "decides"]);
    assert_eq!((status, &line["verdict"]), (0, &"holds".into()));
    // Only the fair processes must keep taking steps, and here those are two acceptors.
    let fair = ["--fair", "A", "--fair", "B"];
    let (status, line) = check(&[&["--property", "decides"], &fair[..]].concat());
    assert_eq!(
        (status, &line["steps"]),
        (1, &0.into()),
        "no proposer is required to start"
    );
}

#[test]
fn variant_and_break_each_accept_only_their_own_rules() {
    let (status, line) = check(&["--variant", "strict-accept", "--ballots", "3"]);
    assert_eq!((status, &line["distinct"]), (0, &71_465.into()));
    assert_eq!(
        line["about"]["variants"],
        serde_json::json!(["strict-accept"])
    );
    let why = refused(&["--variant", "amnesia"]);
    assert!(
        why.starts_with("--variant is \"amnesia\", but must be one of"),
        "{why}"
    );
    let why = refused(&["--break", "strict-accept"]);
    assert!(
        why.starts_with("--break is \"strict-accept\", but must be one of"),
        "{why}"
    );
}

#[test]
fn quorums_may_be_sets_and_weights() {
    let four = ["--acceptors", "4"];
    let disjoint = ["--phase1", "A,B|C,D", "--phase2", "A,B|C,D"];
    let (status, line) = check(&[&four[..], &disjoint].concat());
    assert_eq!((status, &line["verdict"]), (1, &"violated".into()));
    let (status, line) = check(&[&four[..], &["--quorums", "grid: A,B|C,D"]].concat());
    assert_eq!((status, &line["verdict"]), (0, &"holds".into()));
    let (status, line) = check(&["--weight", "A:2", "--phase1", "3", "--phase2", "2"]);
    assert_eq!((status, &line["verdict"]), (0, &"holds".into()));
}

#[test]
fn usage_errors_name_the_option() {
    for (args, phrase) in [
        (
            &["--reach", "Z=1:x"][..],
            "--reach: \"Z=1:x\" names none of the acceptors A, B, C",
        ),
        (
            &["--reach", "A=1:x, A=-"],
            "--reach: \"A=-\" contradicts \"A=1:x\"",
        ),
        (&["--reach", "A=99:x"], "--reach: "),
        (&["--phase1", "A,Z"], "--phase1: \"Z\" is not an acceptor"),
        (&["--phase1", ""], "--phase1"),
        (
            &["--weight", "A:0"],
            "--weight is \"A:0\", but must be an acceptor and a number",
        ),
        (&["--quorums", "ring: A,B"], "--quorums"),
        (
            &["--property", "decides", "--fair", "Z"],
            "fair names \"Z\"",
        ),
        (&["--model", "triel"], "--model is \"triel\""),
        (
            &["--model", "duel", "--max-states", "3"],
            "--model can only be combined with --acceptors",
        ),
        (
            &["--quorums", "grid: A,B|C", "--phase1", "1"],
            "--quorums: a shape defines both phases",
        ),
        (
            &["--weight", "A:2", "--phase1", "A,B"],
            "--weight: weights cannot be combined",
        ),
        (
            &["--reach", "A^17"],
            "--reach: \"A^17\" names ballot \"17\"",
        ),
        (&["--reach", "A=1:x", "--reach", "A=1:y"], "contradicts"),
        (
            &["first-vote-wins", "--reach", "A=1:x"],
            "--reach does not apply:",
        ),
        (
            &["first-vote-wins", "--weight", "A:3"],
            "--weight does not apply:",
        ),
        (
            &["--break", "shared-ballots", "--reach", "gives-way"],
            "--reach: gives-way is undefined",
        ),
    ] {
        let why = refused(args);
        assert!(why.contains(phrase), "{args:?}: {why}");
    }
}
