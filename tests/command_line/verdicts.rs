//! Tests that the verdicts of `paxos check`, `run` and `export` on Multi-Paxos neither overstate nor hide a result, in
//! text, JSON and exit status.

use serde_json::{Value, json};

use super::{json_lines, run};

/// Returns a Multi-Paxos scenario with servers S0, S1, …, clients c0, c1, …, and the extra `fields`.
fn scenario(servers: usize, clients: usize, mut fields: Value) -> String {
    let servers = (0..servers)
        .map(|n| json!({"id": format!("S{n}"), "roles": ["proposer", "acceptor", "learner"]}));
    let clients = (0..clients).map(|n| json!({"id": format!("c{n}"), "roles": ["client"]}));
    fields["version"] = 1.into();
    fields["protocol"] = "multi-paxos".into();
    fields["processes"] = servers.chain(clients).collect();
    fields.to_string()
}

fn propose(at: u32, process: &str, value: &str) -> Value {
    json!({"at": at, "do": "propose", "process": process, "value": value})
}

/// Runs `paxos` with `scenario` on standard input, and asserts its exit status and that it prints `text`.
#[track_caller]
fn assert_prints(args: &str, scenario: &str, status: i32, text: &str) {
    let (found, out, err) = run(&args.split(' ').collect::<Vec<_>>(), scenario);
    let printed = out + &err;
    assert!(
        found == status && printed.contains(text),
        "{found}: {printed}"
    );
}

/// Returns the final JSON object that `paxos run --json` prints.
fn summary(scenario: &str) -> Value {
    json_lines(&run(&["run", "-", "--json"], scenario).1)
        .pop()
        .unwrap()
}

const CHECK: &str = "check - --protocol multi-paxos";

#[test]
fn every_kind_of_amnesia_in_a_script_is_modeled() {
    for kind in ["all", "promise", "vote"] {
        let crash = json!({"at": 0, "do": "crash", "process": "S0", "amnesia": kind});
        let file = scenario(3, 0, json!({"script": [crash]}));
        assert_prints(CHECK, &file, 1, "violated: agreement, in 13 steps");
        assert_prints(
            &format!("{CHECK} --forgets S2:1"),
            &file,
            1,
            "S2 crashes, forgets",
        );
        assert_prints("export - --as tla", &file, 0, "Acceptors : Forget(a, ");
        assert_prints(
            "export - --as tla --forgets S2:1",
            &file,
            0,
            "a = \"S2\" -> 1",
        );
    }
}

#[test]
fn the_threatened_property_is_checked_or_named() {
    for (rule, property) in [
        ("no-sessions", "exactly-once"),
        ("ack-at-first-vote", "acked-is-chosen"),
    ] {
        let file = scenario(2, 0, json!({"rules": {"break": [rule]}}));
        assert_prints(CHECK, &file, 1, &format!("violated: {property}"));
        assert_prints(
            &format!("{CHECK} --property agreement"),
            &file,
            3,
            &format!("{rule} threatens {property}"),
        );
    }
}

#[test]
fn a_multi_paxos_property_does_not_pass_for_single_decree_paxos() {
    let why = "exactly-once applies only to multi-paxos";
    assert_prints("check hello --property exactly-once", "", 3, why);
    assert_prints("export hello --as tla --property exactly-once", "", 2, why);
}

#[test]
fn a_check_with_repaired_quorums_passes_although_the_scenario_run_fails() {
    assert_prints(
        "check four-2-2 --phase1 3",
        "",
        0,
        "note: the scenario's own run violates agreement",
    );
}

#[test]
fn errors_name_the_field_of_the_file() {
    let sets = scenario(2, 0, json!({"quorum": {"phase1": "S0", "phase2": "S1"}}));
    assert_prints(CHECK, &sets, 1, "{S0} and {S1} do not intersect");
    for command in [CHECK, "export - --as tla"] {
        assert_prints(
            command,
            &scenario(7, 0, json!({})),
            2,
            "paxos: processes: 7 acceptors",
        );
    }
}

#[test]
fn expect_learned_refers_to_slot_1() {
    let script = [propose(0, "S0", "set x 1"), propose(900, "S0", "set x 2")];
    for (learned, status) in [(Some("set x 1"), 0), (Some("set x 2"), 1), (None, 1)] {
        let file = scenario(
            3,
            0,
            json!({"script": script, "expect": {"learned": learned}}),
        );
        assert_prints("run -", &file, status, "learned");
        assert_eq!(summary(&file)["learned"][2]["value"], "set x 1");
    }
    assert_prints(
        "run -",
        &scenario(3, 0, json!({"expect": {"learned": null}})),
        0,
        "nothing learned",
    );
}

#[test]
fn an_add_that_overflows_has_no_effect_and_is_reported() {
    for (limit, add) in [(i64::MAX, "add x 1"), (i64::MIN, "add x -1")] {
        let script = [
            propose(0, "c0", &format!("set x {limit}")),
            propose(1, "c0", add),
        ];
        let file = scenario(3, 1, json!({"script": script}));
        assert_prints("run -", &file, 0, &format!("overflow: “{add}”"));
        let log = &summary(&file)["log"];
        assert_eq!(log["servers"][0]["numbers"]["x"], limit);
        assert_eq!(log["overflows"], json!([add]));
    }
}

#[test]
fn a_hundred_concurrent_clients_are_linearizable() {
    let write = |n| propose(0, &format!("c{n}"), &format!("set x {n}"));
    let mut script: Vec<_> = (0..100).map(write).collect();
    script.push(propose(5_000, "c0", "get x"));
    let log = &summary(&scenario(3, 100, json!({"script": script})))["log"];
    assert_eq!(log["clients"][100]["answered"], true);
    assert_eq!(log["linearizable"], true);
}

#[test]
fn a_client_may_read_what_was_proposed_directly_to_a_server() {
    let script = [propose(0, "S0", "set x 7"), propose(900, "c0", "get x")];
    let log = &summary(&scenario(3, 1, json!({"script": script})))["log"];
    // `told` is the answer that the client received.
    assert_eq!(log["clients"][0]["told"], 7);
    assert_eq!(log["linearizability"], "holds");
}

#[test]
fn a_run_without_answers_is_not_called_linearizable() {
    let file = scenario(
        3,
        1,
        json!({"script": [propose(0, "c0", "get x")], "until": 10}),
    );
    assert_prints("run -", &file, 0, "linearizability not checked");
    assert_eq!(summary(&file)["log"]["linearizable"], Value::Null);
}
