//! Tests `paxos check` and `paxos run` on Multi-Paxos: verdicts, options, saved counterexamples and summaries.
//!
//! The exit status is 0 for success, 1 for a violation, 2 for an error, and 3 if a check is incomplete or vacuous (it
//! could not have failed).

use super::check::{check, refused};
use super::run;

const MULTI_PAXOS: [&str; 2] = ["--protocol", "multi-paxos"];

fn check_multi_paxos(options: &[&str]) -> (i32, serde_json::Value) {
    check(&[&MULTI_PAXOS, options].concat())
}

#[test]
fn a_multi_paxos_check_reports_counts_counterexamples_and_limits() {
    let (status, line) = check_multi_paxos(&[]);
    assert_eq!((status, &line["verdict"]), (0, &"holds".into()));
    assert_eq!(
        (&line["distinct"], &line["depth"]),
        (&447_633.into(), &25.into())
    );
    assert_eq!(line["about"]["style"], "view");
    let (status, line) = check_multi_paxos(&["--break", "leader-reads-one-slot"]);
    assert_eq!((status, &line["verdict"]), (1, &"violated".into()));
    assert_eq!(
        (&line["property"], &line["steps"]),
        (&"agreement".into(), &14.into())
    );
    let last = &line["trace"][13];
    assert_eq!(
        (&last["action"], &last["slot"]),
        (&"Phase2b".into(), &1.into())
    );
    let (status, line) = check_multi_paxos(&["--max-states", "1000"]);
    assert_eq!((status, &line["limit"]), (3, &"max-states".into()));
}

#[test]
fn the_text_report_names_slots() {
    let violated = ["--property", "decides", "--break", "gap-left-open"];
    let (status, out, _) = run(&[&["check"][..], &MULTI_PAXOS, &violated].concat(), "");
    assert_eq!(status, 1, "{out}");
    for phrase in [
        "multi-paxos: acceptors 3, commands 2, slots 2, ballots 2, quorums 2 and 2",
        "broken rule: gap-left-open",
        "violated: decides; after 12 steps the log is empty or has a gap",
        "and promises for all slots",
        "Accept(1.Q, slot 2, “set x 2”)",
    ] {
        assert!(out.contains(phrase), "{phrase}: {out}");
    }
}

#[test]
fn a_vacuous_check_exits_3_and_says_why() {
    for (options, why) in [
        (
            ["--break", "any-vote"],
            "any-vote needs 3 ballots to cause a violation",
        ),
        (["--ballots", "1"], "there is only one ballot"),
    ] {
        let (status, line) = check_multi_paxos(&options);
        assert_eq!((status, &line["verdict"]), (3, &"holds".into()));
        assert!(line["vacuous"].as_str().unwrap().contains(why), "{line}");
    }
}

#[test]
fn options_of_one_protocol_are_refused_by_the_other() {
    let refusal = |options: &[&str]| refused(&[&MULTI_PAXOS, options].concat());
    let of_another = "belongs to another protocol: use --protocol paxos";
    assert!(refusal(&["--break", "shared-ballots"]).contains(of_another));
    assert!(
        refusal(&["--model", "duel"])
            .contains("--model does not apply to the protocol multi-paxos")
    );
    assert!(refusal(&["hello"]).contains("but the scenario uses paxos"));
    assert!(refusal(&["--slots", "7"]).contains("--slots is 7, but must be from 1 to 6"));
    assert!(refusal(&["--style", "raft"]).contains("must be one of free, log, view"));
    let why = refusal(&["--break", "accept-ignores-promise", "--property", "decides"]);
    assert!(why.contains("a run can loop forever"), "{why}");
    let why = refused(&["--break", "no-phase-1"]);
    assert!(why.contains("use --protocol multi-paxos"), "{why}");
    let why = refused(&["--protocol", "raft"]);
    assert!(why.contains("must be one of paxos, multi-paxos"), "{why}");
    let why = refused(&["--slots", "2"]);
    assert!(
        why.contains("--slots does not apply to the protocol paxos"),
        "{why}"
    );
}

#[test]
fn built_in_scenarios_can_be_checked_and_their_runs_print_the_log() {
    let (status, line) = check(&["log-whole-log"]);
    assert_eq!((status, &line["steps"]), (1, &14.into()));
    let (status, line) = check(&["log-gap", "--slots", "1"]);
    assert_eq!((status, &line["verdict"]), (0, &"holds".into()));
    let (status, out, _) = run(&["run", "log-gap"], "");
    assert_eq!(status, 0);
    for phrase in [
        "slot 2: “no-op”",
        "C has executed 4 slots: x is 1, y is 9, z is 1",
    ] {
        assert!(out.contains(phrase), "{phrase}: {out}");
    }
    let (_, out, _) = run(&["run", "log-pipelining", "--json"], "");
    let last = out.lines().last().unwrap();
    let end: serde_json::Value = serde_json::from_str(last).unwrap();
    assert_eq!(end["log"]["slots"][2], "add x 2");
    assert_eq!(end["log"]["servers"][1]["numbers"]["x"], 7);
}

#[test]
fn a_saved_counterexample_replays_to_the_violation() {
    let file = std::env::temp_dir().join(format!("paxos-log-{}.json", std::process::id()));
    let path = file.to_str().unwrap();
    let options = ["--break", "takes-one-whole-log", "--save", path];
    let (status, out, _) = run(&[&["check"][..], &MULTI_PAXOS, &options].concat(), "");
    assert_eq!(status, 1);
    assert!(out.contains("replay it with"), "{out}");
    let (status, out, _) = run(&["run", path], "");
    std::fs::remove_file(&file).unwrap();
    assert_eq!(status, 0, "{out}");
    assert!(out.contains("as expected: agreement violated"), "{out}");
    let liveness = ["--break", "gap-left-open", "--property", "decides"];
    let (status, out, err) = run(
        &[&["check"][..], &MULTI_PAXOS, &liveness, &["--save", path]].concat(),
        "",
    );
    assert_eq!(status, 1, "{err}");
    assert!(out.contains("violated: decides"), "{out}");
    let (status, out, _) = run(&["run", path], "");
    std::fs::remove_file(&file).unwrap();
    assert!(status == 0 && out.contains("slot 2: “set x"), "{out}");
}

#[test]
fn the_scenario_decides_the_protocol_of_a_check() {
    let (status, _, error) = run(&["check", "log-one-leader", "--property", "validity"], "");
    assert!(status == 2 && error.contains("--property"), "{error}");
    let scenario = include_str!("../../crates/scenario/src/scenario/library/log-one-leader.json");
    let (status, out, _) = run(&["check", "-"], scenario);
    assert!(status == 0 && out.starts_with("multi-paxos"), "{out}");
}

#[test]
fn ignored_options_and_unplayable_traces_are_explained() {
    let output = |options: &[&str]| {
        run(
            &[&["check", "--slots", "1"][..], &MULTI_PAXOS, options].concat(),
            "",
        )
    };
    assert!(output(&["--fair", "A"]).1.contains("note: fair is ignored"));
    assert!(
        output(&["--reach", "chosen=x", "--property", "all"])
            .1
            .contains("note: property is ignored")
    );
    assert!(
        output(&["--fair", "A", "--property", "decides"])
            .1
            .contains("but for no proposer")
    );
    let (status, out, err) = output(&[
        "--break",
        "no-phase-1",
        "--variant",
        "strict-accept",
        "--save",
        "/nowhere/x.json",
    ]);
    assert!(status == 2 && out.contains("violated: agreement"), "{out}");
    assert!(
        err.contains("the simulator cannot follow step") && err.contains("slot 1"),
        "{err}"
    );
}

#[test]
fn seeds_report_unanswered_commands_and_linearizability() {
    let stalled = r#"{"version": 1, "protocol": "multi-paxos", "until": 3000,
        "processes": [{"id": "A", "roles": ["proposer", "acceptor"]}, {"id": "Ann", "roles": ["client"]}],
        "script": [
            {"at": 0, "do": "propose", "process": "Ann", "value": "add x 1"},
            {"at": 500, "do": "crash", "process": "A"},
            {"at": 600, "do": "propose", "process": "Ann", "value": "get x"},
            {"at": 700, "do": "propose", "process": "Ann", "value": "get y"}
        ]}"#;
    let (status, out, _) = run(&["run", "-", "--seeds", "1..3"], stalled);
    assert_eq!(status, 0);
    assert!(
        out.contains("unanswered commands: 6, in 3 of 3 runs: seed 1, 2, 3\n"),
        "{out}"
    );
    assert!(
        out.contains("linearizability: holds in 3 of 3 runs\n"),
        "{out}"
    );
    let strict = stalled.replacen('{', r#"{"expect": {"answered": true},"#, 1);
    let (status, out, _) = run(&["run", "-", "--seeds", "1..3", "--json"], &strict);
    let report: serde_json::Value = serde_json::from_str(&out).unwrap();
    assert_eq!(
        (status, &report["missed"], &report["log"]["unansweredRuns"]),
        (1, &3.into(), &3.into())
    );
}
