//! Tests leases and reconfiguration on the command line: `paxos check --model lease`, `--model reconfiguration`, and
//! membership changes in `paxos conform`.

use serde_json::json;

use super::check::{check, refused};
use super::run;

fn words(line: &str) -> Vec<&str> {
    line.split(' ').collect()
}

#[test]
fn the_report_reflects_the_model_options() {
    let (status, line) = check(&words(
        "--model lease --lease 3 --clock-error 2 --break no-guard",
    ));
    assert_eq!((status, &line["property"]), (1, &json!("fresh-reads")));
    assert_eq!(
        line["about"]["model"],
        json!({ "name": "lease", "lease": 3, "clockError": 2, "guard": 0 })
    );

    let options =
        words("--model reconfiguration --protocol multi-paxos --values 1 --alpha 2 --old");
    let (status, line) = check(&[&options[..], &[" s1, Q ", "--new", "Q"]].concat());
    assert_eq!(
        (status, &line["about"]["proposers"]),
        (3, &json!(["P", "R"]))
    );
    let model = json!({ "name": "reconfiguration", "old": ["s1", "Q"], "new": ["Q"], "alpha": 2 });
    assert_eq!(line["about"]["model"], model);
}

#[test]
fn a_counterexample_is_saved_and_runs() {
    let path = format!("{}/stale-read.json", env!("CARGO_TARGET_TMPDIR"));
    let (status, out, _) = run(
        &[
            &words("check --model lease --break no-guard --save")[..],
            &[&path],
        ]
        .concat(),
        "",
    );
    assert_eq!(status, 1);
    assert!(
        out.contains("violated: fresh-reads, in 13 steps")
            && out.contains("P's clock misses the tick"),
        "{out}"
    );
    let (status, out, _) = run(&["run", &path], "");
    assert_eq!(status, 0);
    assert!(out.contains("Invariant violated: fresh-reads"), "{out}");
}

const HEADER: &str = r#"{"paxos":1,"protocol":"multi-paxos","acceptors":["A"],"complete":true}"#;

/// Returns a trace in which a value is chosen by A in slot 1 and by B in slot 2, with the line `declaration` between
/// the two. `promiser` is the acceptor whose promise covers slot 2.
fn trace(declaration: &str, promiser: &str) -> String {
    let promise = |node, ballot| {
        format!(
            r#"{{"node":"{node}","step":"promise","ballot":{ballot},"votes":[],"from":{ballot}}}"#
        )
    };
    let decide = |node, slot| {
        format!(
            r#"{{"node":"{node}","step":"accept","ballot":{slot},"slot":{slot},"value":"v"}}{{"node":"L","step":"learn","slot":{slot},"value":"v"}}"#
        )
    };
    [
        HEADER.into(),
        promise("A", 1),
        decide("A", 1),
        declaration.into(),
        promise(promiser, 2),
        decide("B", 2),
    ]
    .join("\n")
}

#[test]
fn a_trace_can_declare_new_acceptors() {
    let header = r#"{"paxos":1,"from":2,"acceptors":["B"]}"#;
    for (declaration, promiser, status, phrase) in [
        (header, "B", 0, "1 membership change"),
        (
            r#"{"node":"A","step":"reconfigure","from":2,"acceptors":"B"}"#,
            "B",
            0,
            "1 membership change",
        ),
        (
            &format!("{header}\n{header}"),
            "B",
            0,
            "1 membership change",
        ),
        (header, "A", 1, "promise"),
        (
            r#"{"paxos":1,"from":3,"acceptors":["B"]}"#,
            "B",
            1,
            "slot 2",
        ),
        ("", "B", 2, "declare the change"),
        (
            r#"{"paxos":1,"from":2,"acceptors":[]}"#,
            "B",
            2,
            "needs at least one",
        ),
        (
            r#"{"paxos":1,"from":-2,"acceptors":["B"]}"#,
            "B",
            2,
            "must be a slot number",
        ),
        (
            &format!("{header}\n{}", header.replace('B', "C")),
            "B",
            2,
            "declares other acceptors from slot 2",
        ),
    ] {
        let (found, out, error) = run(&["conform", "-"], &trace(declaration, promiser));
        assert!(
            found == status && (out.clone() + &error).contains(phrase),
            "{declaration}: {found} {out}{error}"
        );
    }
}

#[test]
fn membership_changes_in_simulator_traces_are_validated() {
    for (id, expected) in [
        ("log-replace", 0),
        ("log-lease", 0),
        ("log-old-promises", 1),
    ] {
        for export in [
            &["run", id, "--json"][..],
            &["export", id, "--as", "shiviz"],
        ] {
            let (status, out, error) = run(&["conform", "-"], &run(export, "").1);
            assert_eq!(status, expected, "{export:?}: {out}{error}");
        }
    }
}

#[test]
#[expect(clippy::too_many_lines, reason = "one row per bad input")]
fn bad_input_is_refused_with_its_reason() {
    for (options, why) in [
        (
            "--model lease --clock-error 2",
            "--clock-error: 2 must be less than the lease of 2",
        ),
        (
            "--model lease --lease 0",
            "--lease is 0, but must be from 1 to 63",
        ),
        (
            "--model lease --lease 63 --acceptors 7",
            "too many for 7 acceptors",
        ),
        (
            "--model lease --slots 2",
            "--slots: the model lease does not take this option",
        ),
        (
            "--model lease --alpha 2",
            "--alpha: the model lease does not take this option",
        ),
        ("--model lease --break no-gaurd", "did you mean no-guard?"),
        (
            "--model lease --property agreement",
            "must be one of fresh-reads, lease-excludes",
        ),
        (
            "--model lease hello",
            "--model does not apply to the protocol paxos",
        ),
        (
            "--model lease --protocol paxos",
            "--model does not apply to the protocol paxos",
        ),
        (
            "--model reconfiguration --new ,",
            "--new: a configuration needs at least one acceptor",
        ),
        (
            "--model reconfiguration --old A,B,A",
            "--old: A is listed twice",
        ),
        (
            "--model reconfiguration --old A|B",
            "--old: \"A|B\" is not a name",
        ),
        (
            "--model reconfiguration --old A,B,C,D,E,F --new G,H,I,J,K",
            "at most 10 acceptors together",
        ),
        (
            "--model reconfiguration --alpha 0",
            "--alpha is 0, but must be from 1 to 6",
        ),
        (
            "--model reconfiguration --slots 6 --ballots 6",
            "bits, which is too many",
        ),
        (
            "--model reconfiguration --acceptors 3",
            "--acceptors: the model reconfiguration does not take",
        ),
        (
            "--model reconfiguration --break window-ignored --break takes-effect-at-once",
            "cannot be combined",
        ),
        (
            "--model duel --lease 2",
            "--model can only be combined with",
        ),
        ("--lease 2", "--lease: this option needs the model lease"),
        (
            "--acceptors 3 --break window-ignored",
            "window-ignored needs the model reconfiguration",
        ),
    ] {
        let error = refused(&words(options));
        assert!(error.contains(why), "{options}: {error}");
    }
}
