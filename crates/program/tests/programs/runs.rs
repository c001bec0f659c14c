//! A program in the simulator, in scenario files and in exports.

use serde_json::{Value, json};

use super::{PAXOS, check, edited, playback};

fn scenario(source: &str, more: Value) -> String {
    let process = |id, role| json!({"id": id, "roles": [role]});
    let mut file = json!({"version": 1, "program": source, "processes": [
        process("P", "proposer"), process("A", "acceptor"), process("B", "acceptor"), process("C", "acceptor"), process("L", "learner"),
    ]});
    file.as_object_mut()
        .unwrap()
        .extend(more.as_object().unwrap().clone());
    file.to_string()
}

fn events(text: &str) -> Vec<String> {
    let mut run = playback(text).unwrap();
    let records = std::iter::from_fn(|| run.step().unwrap()).flatten();
    records.map(|it| it.text).collect()
}

fn propose(at: u32) -> Value {
    json!({"at": at, "do": "propose", "process": "P", "value": "Hello"})
}

#[test]
fn a_run_shows_messages_changed_variables_and_logs() {
    let events = events(&edited(&[(
        "promised = n;\n    send",
        "promised = n; console.log('now', { n });\n    send",
    )]));
    for expected in [
        "P sends Prepare(2) to A",
        "A runs receivePrepare(2) (line 30): promised = 2",
        "A logs: now {n: 2}",
    ] {
        assert!(
            events.iter().any(|it| it == expected),
            "{expected}: {events:#?}"
        );
    }
}

#[test]
fn a_script_names_the_programs_messages() {
    let drop =
        |kind, to| json!({"at": 0, "do": "drop", "message": {"kind": kind, "from": "P", "to": to}});
    let source = PAXOS.replace("Prepare", "Phase1a");
    let script = json!([drop("Phase1a", "A"), drop("phase1a", "B"), propose(0), {"at": 500, "do": "timeout", "process": "P"}]);
    let text = scenario(
        &source,
        json!({"script": script, "expect": {"learned": "Hello"}}),
    );
    let events = events(&text);
    assert_eq!(
        events[0],
        "Scheduled: drop the 1st Phase1a from P to A once it is sent"
    );
    assert!(
        events
            .iter()
            .any(|it| it.starts_with("P runs propose(\"Hello\") (line 8): round = 2"))
    );
    assert!(playback(&text).unwrap().finish().unwrap().met);
    let error = playback(&scenario(
        &source,
        json!({"script": [drop("Prepare", "A")]}),
    ))
    .err()
    .unwrap();
    assert!(
        error
            .cause
            .contains("the program's messages are Promise, Phase1a, Accept, Accepted"),
        "{error}"
    );
}

#[test]
fn a_crash_loses_everything_except_the_disk() {
    let source = edited(&[(
        "promised = n;\n    send",
        "disk.seen = promised = n;\n    send",
    )]);
    let script = json!([propose(0), {"at": 900, "do": "crash", "process": "A"}, {"at": 901, "do": "restart", "process": "A"}]);
    let events = events(&scenario(&source, json!({"script": script})));
    assert_eq!(
        events.last().unwrap(),
        "A runs the file again: promised = 0, accepted = null"
    );
}

#[test]
fn a_failed_expectation_is_named() {
    let end = playback(&scenario(
        PAXOS,
        json!({"script": [propose(0)], "expect": {"chosen": null, "violation": "agreement"}}),
    ));
    let missed = [
        "expected nothing to be chosen, but “Hello” is",
        "expected a violation of agreement, but there was none",
    ];
    assert_eq!(end.unwrap().finish().unwrap().missed, missed);
}

#[test]
fn settings_of_the_built_in_protocols_are_refused() {
    let amnesia = json!({"script": [{"at": 0, "do": "crash", "process": "A", "amnesia": "all"}]});
    for more in [
        json!({"quorum": {"phase1": 1}}),
        json!({"protocol": "multi-paxos"}),
        amnesia,
    ] {
        let error = playback(&scenario(PAXOS, more)).err().unwrap();
        assert!(
            error.cause.contains("only for the built-in protocols"),
            "{error}"
        );
    }
}

#[test]
fn an_endless_run_stops_at_its_limit() {
    let source = "function propose() { send(me, 'Ping') }\nfunction receivePing() { send(acceptors, 'Ping') }";
    let end = playback(source).unwrap().finish().unwrap();
    assert!(!end.met && end.limit.unwrap().contains("the limit is 100000"));
}

#[test]
fn exports_draw_a_counterexample_and_keep_its_text_as_text() {
    let source = edited(&[(
        "highest ? highest.value : myValue",
        "myValue, '</script><b>'",
    )]);
    let saved = check(&source, &json!({})).unwrap().scenario.unwrap();
    let mut run = playback(&saved).unwrap();
    run.finish().unwrap();
    for format in ["html", "svg", "svg-animated", "mermaid"] {
        let text = run.export(format).unwrap().text;
        assert!(
            text.contains("Prepare") && !text.contains("</script><b>"),
            "{format}"
        );
    }
    assert!(
        run.export("shiviz")
            .unwrap()
            .text
            .contains("A runs receivePrepare(2)")
    );
    assert_eq!(
        events(&run.export("scenario").unwrap().text),
        events(&saved)
    );
    assert_eq!(
        run.export("tla").unwrap_err().cause,
        "tla needs the variables of Paxos, but this run uses a program"
    );
}

#[test]
fn changes_to_functions_and_prototypes_are_shown() {
    let source =
        "function idle() {}\nfunction busy() {}\nlet mode = idle;\nidle.prototype.list = [];
        function propose() { mode = busy; idle.prototype.list.push(1); }";
    assert!(
        events(source)[0].ends_with("mode = function busy, idle.prototype.list = [1]"),
        "{:?}",
        events(source)
    );
}
