//! Tests how `paxos check` describes the model that it checked, reports its progress, and explains an incomplete
//! search.

use serde_json::Value;

use super::check::{check, refused};
use super::{json_lines, run};

#[test]
fn the_json_describes_the_checked_model() {
    let file = std::env::temp_dir().join(format!("paxos-asked-{}.json", std::process::id()));
    let path = file.to_str().unwrap();
    std::fs::write(&file, TWO_ROLES).unwrap();
    let asked = [
        "--ballots",
        "3",
        "--break",
        "lowest-vote",
        "--symmetry",
        "both",
    ];
    let (status, line) = check(&[&[path], &asked[..], &["--max-states", "90000"]].concat());
    std::fs::remove_file(path).unwrap();
    assert_eq!((status, &line["verdict"]), (1, &"violated".into()));
    let about = &line["about"];
    let scenario = serde_json::json!({"id": "two-roles", "title": "Two roles", "file": path});
    assert_eq!(about["scenario"], scenario);
    for (field, value) in [
        ("acceptors", serde_json::json!(3)),
        ("values", serde_json::json!(3)),
        ("ballots", serde_json::json!(3)),
        ("phase1", serde_json::json!(2)),
        ("phase2", serde_json::json!(2)),
        ("broken", serde_json::json!(["lowest-vote"])),
        ("property", serde_json::json!("agreement")),
        ("propertyBecause", serde_json::json!("usual")),
        ("symmetry", serde_json::json!("acceptors")),
        ("proposers", serde_json::json!(["P", "A·1", "P·1"])),
        ("valueNames", serde_json::json!(["a", "b", "c"])),
        ("acceptorNames", serde_json::json!(["A", "B", "C"])),
        ("added", serde_json::json!([])),
        (
            "leftOut",
            serde_json::json!([{"proposer": "P", "value": "d"}]),
        ),
        ("forgets", Value::Null),
        ("takesMoreBallots", Value::Null),
        ("maxStates", serde_json::json!(90_000)),
        ("maxMemory", serde_json::json!(4_096)),
    ] {
        assert_eq!(about[field], value, "{field}");
    }
    // The JSON numbers ballots from 0, whereas the text numbers them from 1.
    let second = serde_json::json!(
        {"ballot": 1, "proposer": "A·1", "standsFor": "A", "proposes": "b"});
    assert_eq!(about["proposals"][1], second);
    let (_, line) = check(&["--break", "lowest-vote"]);
    assert_eq!(line["about"]["scenario"], Value::Null);
    assert_eq!(line["about"]["takesMoreBallots"], 3);
}

/// A scenario in which A is both proposer and acceptor, with more proposals than the check has ballots.
const TWO_ROLES: &str = r#"{"version": 1, "id": "two-roles", "title": "Two roles", "processes": [
    {"id": "P", "roles": ["proposer"]}, {"id": "A", "roles": ["proposer", "acceptor"]},
    {"id": "B", "roles": ["acceptor"]}, {"id": "C", "roles": ["acceptor"]}], "script": [
    {"at": 0, "do": "propose", "process": "P", "value": "a"},
    {"at": 1, "do": "propose", "process": "A", "value": "b"},
    {"at": 2, "do": "propose", "process": "P", "value": "c"},
    {"at": 3, "do": "propose", "process": "P", "value": "d"}]}"#;

#[test]
fn the_output_lists_ballots_omitted_proposals_and_symmetry() {
    let (_, out, _) = run(&["check", "-", "--ballots", "3"], TWO_ROLES);
    for phrase in [
        "ballot 1: P proposes “a”\n",
        "ballot 2: A·1 (a stand-in for A, which also votes) proposes “b”\n",
        "ballot 3: P·1 (P again) proposes “c”\n",
        "left out: “d” from P, since there are 3 ballots for 4 proposals; set ballots to 4 to include",
        "symmetry: acceptors; states that differ only in names are merged\n",
    ] {
        assert!(out.contains(phrase), "{phrase}: {out}");
    }
    let (_, out, _) = run(&["check", "duel", "--symmetry", "values"], "");
    let unused = "symmetry: values are not interchangeable here, since each ballot has its own";
    assert!(out.contains(unused), "{out}");
    let (_, out, _) = run(&["check"], "");
    assert!(
        out.contains("symmetry: none; every state counts, as in TLC"),
        "{out}"
    );
}

/// Only the model's bounds are checked here. The web page's tests, which are compiled with optimizations, search all
/// 1,868,881 states of this model.
#[test]
fn the_model_has_no_more_ballots_or_values_than_the_scenario_has_proposals() {
    let all = |n| format!(r#"{{"id": "n{n}", "roles": ["proposer", "acceptor", "learner"]}}"#);
    let all = [1, 2, 3, 4, 5].map(all).join(", ");
    let propose =
        |n| format!(r#"{{"at": {n}, "do": "propose", "process": "n{n}", "value": "{n}"}}"#);
    let script = [1, 2, 3].map(propose).join(", ");
    let text = format!(r#"{{"version": 1, "processes": [{all}], "script": [{script}]}}"#);
    let (_, out, _) = run(&["check", "-", "--json", "--max-states", "1000"], &text);
    let about = &json_lines(&out)[0]["about"];
    assert_eq!(
        (&about["ballots"], &about["values"]),
        (&3.into(), &3.into())
    );
    assert_eq!(about["symmetry"], "acceptors");
    assert_eq!(about["added"], serde_json::json!([]));
}

/// With many acceptors and a ballot for each proposal, the search would take an hour, or be refused because a state
/// needs more bits than the checker's encoding has. So the default number of ballots must fall.
#[test]
fn the_default_number_of_ballots_falls_as_acceptors_are_added() {
    // Returns a scenario with five proposals. `rest` holds further JSON fields.
    let scenario_with = |acceptors: usize, rest: &str| {
        let proposers = (0..5).map(|n| format!(r#"{{"id": "P{n}", "roles": ["proposer"]}}"#));
        let acceptors =
            (0..acceptors).map(|n| format!(r#"{{"id": "A{n}", "roles": ["acceptor"]}}"#));
        let processes: Vec<_> = proposers.chain(acceptors).collect();
        let propose =
            |n| format!(r#"{{"at": {n}, "do": "propose", "process": "P{n}", "value": "{n}"}}"#);
        let (processes, script) = (
            processes.join(", "),
            [0, 1, 2, 3, 4].map(propose).join(", "),
        );
        format!(r#"{{"version": 1, "processes": [{processes}], "script": [{script}]{rest}}}"#)
    };
    for (acceptors, ballots) in [(3, 4), (4, 4), (5, 3), (6, 3), (7, 2), (11, 2)] {
        let args = ["check", "-", "--json", "--max-states", "100"];
        let (_, out, _) = run(&args, &scenario_with(acceptors, ""));
        assert_eq!(
            json_lines(&out)[0]["about"]["ballots"],
            ballots,
            "{acceptors} acceptors"
        );
    }
    let (_, out, _) = run(
        &["check", "-", "--max-states", "100"],
        &scenario_with(5, ""),
    );
    let phrase = "left out: “3” from P3 and “4” from P4, since there are 3 ballots for 5 proposals";
    assert!(out.contains(phrase), "{out}");
    let adds = r#", "rules": {"break": ["learner-adds-ballots"]},
        "expect": {"violation": "learned-implies-chosen"}"#;
    for acceptors in [5, 7, 11] {
        let (status, out, err) = run(&["check", "-", "--json"], &scenario_with(acceptors, adds));
        assert_eq!((status, err.as_str()), (1, ""), "{acceptors} acceptors");
        assert_eq!(json_lines(&out)[0]["property"], "learned-implies-chosen");
    }
}

#[test]
fn forgets_limits_amnesia_and_is_reported() {
    let (_, out, _) = run(&["check", "amnesia"], "");
    let any = "forgetting: each acceptor may forget its promise and its vote any number of times\n";
    assert!(out.contains(any), "{out}");
    let all = ["amnesia", "--phase1", "3", "--phase2", "3"];
    let (status, line) = check(&all);
    assert_eq!((status, &line["about"]["forgets"]), (1, &"any".into()));
    let (status, line) = check(&[&all[..], &["--forgets", "B:1"]].concat());
    assert_eq!((status, &line["verdict"]), (0, &"holds".into()));
    assert_eq!(line["about"]["forgets"], serde_json::json!({"B": 1}));
    let each = ["--forgets", "A:1", "--forgets", "B:1", "--forgets", "2:1"];
    let (status, _) = check(&[&all[..], &each].concat());
    assert_eq!(status, 1);
    for (args, sentence) in [
        (
            &["duel", "--forgets", "B:1"][..],
            "--forgets requires a broken storage rule: break amnesia, amnesia-promise or amnesia-vote",
        ),
        (
            &["amnesia", "--forgets", "X:1"],
            "--forgets names \"X\", which is not an acceptor",
        ),
        (
            &["amnesia", "--forgets", "B"],
            "--forgets is \"B\", but must be an acceptor and a number from 1 to 15, as in B:1",
        ),
        (
            &["amnesia", "--forgets", "B:16"],
            "--forgets is \"B:16\", but must be an acceptor and a number from 1 to 15, as in B:1",
        ),
    ] {
        assert_eq!(refused(args), sentence);
    }
}

#[test]
fn too_many_acceptors_in_a_file_is_blamed_on_the_file_not_an_option() {
    let acceptors: Vec<String> = (0..90)
        .map(|n| format!(r#"{{"id": "A{n}", "roles": ["acceptor"]}}"#))
        .collect();
    let text = format!(
        r#"{{"version": 1, "processes": [{}]}}"#,
        acceptors.join(", ")
    );
    let (status, _, err) = run(&["check", "-"], &text);
    let sentence = "paxos: processes: 90 acceptors, but the model checker supports 1 to 32\n";
    assert_eq!((status, err.as_str()), (2, sentence));
}

#[test]
fn an_incomplete_check_suggests_how_to_shrink_the_search() {
    let limit = ["--ballots", "4", "--max-states", "10000"];
    let (_, out, _) = run(&[&["check"], &limit[..]].concat(), "");
    for phrase in [
        "incomplete: max-states was reached; agreement holds in the 10000 states found",
        "symmetry both merges states that differ only in names",
        "3 ballots give far fewer states than 4",
    ] {
        assert!(out.contains(phrase), "{phrase}: {out}");
    }
    let (_, line) = check(&[&["duel"], &limit[..], &["--property", "all"]].concat());
    let advice = line["advice"].as_array().unwrap();
    assert!(
        !advice
            .iter()
            .any(|phrase| phrase.as_str().unwrap().contains("symmetry")),
        "{line}"
    );
    assert!(
        advice
            .iter()
            .any(|phrase| phrase.as_str().unwrap().contains("TLC")),
        "{line}"
    );
}

#[cfg(unix)]
#[test]
fn progress_is_printed_and_ctrl_c_reports_the_partial_result() {
    use std::io::{BufRead as _, BufReader, Read as _};
    use std::process::{Command, Stdio};

    let mut paxos = Command::new(env!("CARGO_BIN_EXE_paxos"))
        .args(["check", "--ballots", "7", "--progress", "--json"])
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let mut stderr = BufReader::new(paxos.stderr.take().unwrap());
    let mut line = String::new();
    stderr.read_line(&mut line).unwrap();
    let is_progress_line =
        line.contains(" s: ") && line.contains(" states (") && line.contains(" of 4096 MiB");
    let pid = paxos.id().to_string();
    let sent = crate::interrupt(&pid);
    let mut out = String::new();
    paxos
        .stdout
        .take()
        .unwrap()
        .read_to_string(&mut out)
        .unwrap();
    let status = paxos.wait().unwrap();
    assert!(sent.success() && is_progress_line, "{line}");
    assert_eq!(status.code(), Some(3));
    let result = &json_lines(&out)[0];
    assert_eq!(
        (&result["verdict"], &result["limit"]),
        (&"incomplete".into(), &"stopped".into())
    );
    assert!(result["distinct"].as_u64() > Some(1_000), "{out}");
}
