//! Tests users' programs in the simulator, in scenario files, and in exported files such as SVG images.

use serde_json::{Value, json};

use super::{PAXOS, check, edited, playback, sample};

/// Returns a scenario file with one proposer, three acceptors, one learner and the fields of `more`.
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
fn private_fields_are_shown() {
    let source = "class Count { #n = 0; #store = disk; next() { this.#store.last = ++this.#n } }
        const count = new Count(), propose = () => count.next();";
    let lines = events(&scenario(source, json!({"script": [propose(0)]}))).join("\n");
    assert!(lines.contains("count.#n = 1, disk.last = 1"), "{lines}");
}

#[test]
fn keys_are_shown_in_their_order_and_a_restart_shows_no_false_change() {
    let source = "class Ballot { n = 0 }\nconst ZERO = new Ballot();\ndisk.ballot ??= ZERO;
        function propose() { disk.seen = {b: 1, a: 2}; }";
    let script = json!([propose(0), {"at": 1, "do": "crash", "process": "P"}, {"at": 2, "do": "restart", "process": "P"}]);
    let lines = events(&scenario(source, json!({"script": script}))).join("\n");
    assert!(
        lines.contains("disk.seen = {b: 1, a: 2}") && lines.contains("again: no variable changes"),
        "{lines}"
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

/// Returns a scenario file with three servers, one client and the fields of `more`.
fn servers(source: &str, more: Value) -> String {
    let server = |id| json!({"id": id, "roles": ["proposer", "acceptor", "learner"]});
    let mut more = more;
    more["processes"] =
        json!([server("A"), server("B"), server("C"), {"id": "Ann", "roles": ["client"]}]);
    scenario(source, more)
}

#[test]
fn raft_by_itself_elects_a_leader_and_answers_its_client() {
    let mut run = playback(&sample("raft.js")).unwrap();
    let end = json!(run.finish().unwrap());
    let results = Vec::from_iter(
        end["commands"]
            .as_array()
            .unwrap()
            .iter()
            .map(|it| it["result"].clone()),
    );
    assert_eq!(results, [1, 3, 3]);
    assert!(end["committed"]["leader of term 1"].is_string(), "{end}");
    assert_eq!(
        (&end["linearizability"], &end["met"]),
        (&json!("holds"), &json!(true))
    );
    for format in ["html", "svg", "svg-animated", "mermaid", "shiviz"] {
        assert!(
            run.export(format).unwrap().text.contains("RequestVote"),
            "{format}"
        );
    }
    let saved = run.export("scenario").unwrap().text;
    assert_eq!(events(&saved)[..50], events(&sample("raft.js"))[..50]);
}

#[test]
fn a_workload_goes_on_through_a_crash_of_each_server() {
    let faults = ["A", "B", "C"].iter().zip(1..).flat_map(|(id, turn)| {
        [
            json!({"at": 1_000 * turn, "do": "crash", "process": id}),
            json!({"at": 1_000 * turn + 900, "do": "restart", "process": id}),
        ]
    });
    let more = json!({"workload": 50, "until": 6_000, "network": {"delay": [5, 15]}, "script": Vec::from_iter(faults)});
    let end = playback(&servers(&sample("multi-paxos.js"), more))
        .unwrap()
        .finish()
        .unwrap();
    assert!(end.met && end.linearizability == Some("holds"), "{end:?}");
    assert!(
        end.commands.iter().filter(|it| it.answered).count() > 20,
        "{end:?}"
    );
}

#[test]
fn a_step_that_throws_leaves_even_hidden_state_unchanged() {
    let source = "const next = (n => () => ++n)(0);
        function propose(value) { const n = next(); console.log(n); if (value === 'bad') throw n; }";
    let proposal = |(at, value)| json!({"at": at, "do": "propose", "process": "P", "value": value});
    let script = [(0, "good"), (1, "bad"), (2, "good")].map(proposal);
    let mut logs = events(&scenario(source, json!({"script": script})));
    logs.retain(|it| it.contains("logs"));
    assert_eq!(logs, ["P logs: 1", "P logs: 2", "P logs: 2"]);
}

#[test]
fn a_program_that_does_not_suit_its_processes_is_refused() {
    let error = |text: String| playback(&text).err().unwrap();
    assert!(error(scenario(&sample("raft.js"), json!({}))).needs_other_cluster());
    assert!(
        error(servers(&sample("await-paxos.js"), json!({})))
            .cause
            .contains("has no `request`")
    );
}

#[test]
fn a_learner_shows_a_contradicted_value_but_not_a_repeated_one() {
    let source = "function propose(value) { learn(value); }";
    let figure = |values: [&str; 2]| {
        let propose =
            |at, value| json!({"at": at, "do": "propose", "process": "P", "value": value});
        let file = json!({
            "version": 1, "program": source,
            "processes": [{"id": "P", "roles": ["proposer", "acceptor", "learner"]}],
            "script": [propose(0, values[0]), propose(10, values[1])],
        });
        let mut run = playback(&file.to_string()).unwrap();
        run.finish().unwrap();
        run.export("html").unwrap().text
    };
    // The drawing is JSON in an attribute.
    assert!(figure(["u", "v"]).contains("&gt;u, v\\u003c"));
    assert!(!figure(["u", "u"]).contains("&gt;u, u\\u003c"));
}

#[test]
fn a_diagram_omits_the_suffix_of_a_repeated_command() {
    let file = json!({
        "version": 1,
        "program": "function request(command) { reply(command, null); }",
        "processes": [{"id": "A", "roles": ["proposer", "acceptor", "learner"]}],
        "script": [{"at": 0, "do": "propose", "process": "A", "value": "get x #10"}],
    });
    let mut run = playback(&file.to_string()).unwrap();
    run.finish().unwrap();
    let diagram = run.export("text").unwrap().text;
    assert!(diagram.contains("A proposes get x, replies"), "{diagram}");
}

#[test]
fn a_restart_shows_the_fields_that_it_removes() {
    let source = "const store = {};
        function propose(value) {
          assert(!disk.hasStored || store.x);
          store.x = disk.hasStored = true;
        }";
    let report = super::test(source, &json!({"steps": 2_000, "property": "assertion"})).unwrap();
    let trace = json!(report.trace).to_string();
    assert!(trace.contains("store.x = undefined"), "{trace}");
}
