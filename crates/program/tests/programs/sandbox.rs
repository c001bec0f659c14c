//! The code editor's sandbox: schedules, their narration, and files.

use paxos_program::{QuickJs, Sandbox, import, is_program};
use serde_json::{Value, json};

use super::{PAXOS, check, edited, playback};

fn read(text: &str) -> Value {
    import("my.js", text, QuickJs::start()).unwrap()
}

fn open(source: &str) -> Sandbox {
    let processes = &read(source)["run"]["processes"];
    let scenario = json!({"version": 1, "program": source, "processes": processes});
    Sandbox::open(&scenario.to_string(), QuickJs::start()).unwrap()
}

fn propose() -> Value {
    json!({"do": "propose", "process": "P", "value": "x"})
}

fn on(action: &str, kind: &str, from: &str, to: &str) -> Value {
    json!({"do": action, "message": {"kind": kind, "from": from, "to": to}})
}

fn deliver(kind: &str, from: &str, to: &str) -> Value {
    on("deliver", kind, from, to)
}

fn steps(run: &Value) -> &[Value] {
    run["steps"].as_array().unwrap()
}

#[test]
fn a_step_names_its_handler_its_cause_and_what_it_changes() {
    let run = open(PAXOS).play(&[propose()]);
    let step = &steps(&run)[1];
    assert_eq!(step["title"], "A receives Prepare(2) from P.");
    assert_eq!(step["changes"], "Now promised = 2.");
    assert_eq!(step["effects"], json!(["A sends Promise(2, null) to P."]));
    assert_eq!(step["handler"], json!(["receivePrepare", 30]));
    assert_eq!((&step["cause"], &step["calls"]), (&json!(14), &json!([33])));
    let learning = steps(&run).iter().find(|it| it["learned"] == "x").unwrap();
    assert_eq!(learning["calls"], json!([51]));
    assert_eq!(steps(&run).len(), 13);
}

#[test]
fn a_card_shows_the_variables_of_its_role_before_anything_happens() {
    let rows = open(PAXOS).play(&[])["rows"].take();
    assert_eq!(
        rows[1],
        json!(["round", "ballot", "myValue", "promises", "highest"])
    );
    assert_eq!(rows[2], json!(["promised", "accepted"]));
    assert_eq!(rows[5], json!(["votes"]));
}

#[test]
fn duplicates_and_stale_and_overtaking_messages_are_pointed_out() {
    let run = open(PAXOS).play(&[
        propose(),
        deliver("Prepare", "P", "A"),
        deliver("Prepare", "P", "B"),
        on("duplicate", "Promise", "A", "P"),
        deliver("Promise", "A", "P"),
        deliver("Promise", "A", "P"),
        deliver("Promise", "B", "P"),
        deliver("Accept", "P", "C"),
        deliver("Prepare", "P", "C"),
    ]);
    let remarks = Vec::from_iter(
        steps(&run)[..9]
            .iter()
            .filter_map(|it| it["remark"].as_str()),
    );
    assert_eq!(
        remarks,
        [
            "It is a duplicate: P has received it before.",
            "It has overtaken P's Prepare(2)."
        ]
    );
    let run = open(PAXOS).play(&[
        propose(),
        deliver("Prepare", "P", "A"),
        propose(),
        deliver("Promise", "A", "P"),
    ]);
    assert_eq!(
        steps(&run)[3]["remark"],
        "It was sent in step 2, before P's latest proposal."
    );
    let run = open(PAXOS).play(&[
        propose(),
        propose(),
        deliver("Prepare", "P", "A"),
        deliver("Promise", "A", "P"),
    ]);
    assert_eq!(
        steps(&run)[3]["remark"],
        "P has already moved on to Prepare(4), which is higher."
    );
}

#[test]
fn a_partition_names_the_links_that_it_heals() {
    let cut = |from, to| json!({"do": "cut", "from": from, "to": to});
    let partition = json!({"do": "partition", "groups": [["P", "Q", "B", "C", "L"], ["A"]]});
    let run = open(PAXOS).play(&[cut("L", "B"), cut("P", "A"), partition.clone()]);
    let split = "The network splits into {P, Q, B, C, L} and {A}.";
    assert_eq!(steps(&run)[2]["title"], format!("{split} This heals B–L."));
    assert_eq!(steps(&open(PAXOS).play(&[partition]))[0]["title"], split);
}

#[test]
fn a_crash_says_what_is_lost_and_what_is_kept() {
    let source = "let a = 0; function propose() { a = 1; disk.b = 2; }";
    let [crash, restart] = ["crash", "restart"].map(|it| json!({"do": it, "process": "P"}));
    let run = open(source).play(&[propose(), crash, restart]);
    assert_eq!(
        steps(&run)[1]["changes"],
        "It loses a = 1. It keeps disk.b = 2."
    );
    assert_eq!(steps(&run)[1]["card"]["isUp"], false);
    assert_eq!(steps(&run)[2]["changes"], "Now a = 0.");
}

#[test]
fn a_counterexample_breaks_its_code_and_not_the_fixed_code() {
    let broken = edited(&[("highest ? highest.value : ", "")]);
    let scenario = check(&broken, &json!({"proposals": 2}))
        .unwrap()
        .scenario
        .unwrap();
    let run = read(&scenario)["run"].take();
    let script = run["script"].as_array().unwrap();
    let played = open(&broken).play(script);
    assert_eq!(
        (&played["violations"], steps(&played).len()),
        (&json!(["agreement"]), 18)
    );
    assert_eq!(open(PAXOS).play(script)["violations"], json!([]));
}

/// The shortest counterexample, played in the sandbox.
fn counterexample(source: &str, bounds: &Value) -> Value {
    let scenario = check(source, bounds).unwrap().scenario.unwrap();
    open(source).play(read(&scenario)["run"]["script"].as_array().unwrap())
}

#[test]
fn a_disagreement_says_when_each_value_was_chosen_and_where_it_came_from() {
    let run = counterexample(
        &edited(&[("highest ? highest.value : ", "")]),
        &json!({"proposals": 2}),
    );
    let choices = Vec::from_iter(steps(&run).iter().filter(|it| it["choice"].is_string()));
    let [first, second] = choices[..] else {
        panic!("{choices:?}")
    };
    assert!(
        first["choice"]
            .as_str()
            .unwrap()
            .starts_with("Now \"x\" counts as chosen")
    );
    assert_eq!(
        second["choice"],
        "Now the learner can count both \"x\" and \"y\" as chosen."
    );
    assert!(choices.iter().all(|it| it["handler"][0] == "receiveAccept"));
    let origins = run["origins"].as_array().unwrap();
    assert_eq!(origins.len(), 2);
    for origin in origins {
        let step = &steps(&run)[origin["step"].as_u64().unwrap() as usize - 1];
        assert_eq!(step["handler"][0], "receivePromise");
        assert!(
            origin["text"]
                .as_str()
                .unwrap()
                .contains(&origin["value"].to_string()),
            "{origin}"
        );
    }
}

#[test]
fn a_lower_ballot_and_a_reused_one_are_pointed_out() {
    let [crash, restart] = ["crash", "restart"].map(|it| json!({"do": it, "process": "P"}));
    let run = open(PAXOS).play(&[propose(), crash, restart, propose()]);
    assert_eq!(
        steps(&run)[3]["repetition"],
        "It already sent Prepare(2) in step 1, before its crash."
    );
    let reuses =
        "let n = 0; function propose() { send('A', 'Go', 1, n++); } function receiveGo() {}";
    let run = open(reuses).play(&[propose(), propose()]);
    assert_eq!(
        steps(&run)[1]["repetition"],
        "It already used that number for Go(1, 0), in step 1."
    );
    let rival = json!({"do": "propose", "process": "Q", "value": "y"});
    let run = open(PAXOS).play(&[
        propose(),
        rival,
        deliver("Prepare", "Q", "A"),
        deliver("Prepare", "P", "A"),
    ]);
    assert_eq!(
        steps(&run)[3]["remark"],
        "A has already received Prepare(3), which is higher."
    );
}

#[test]
fn an_impossible_action_is_skipped_with_its_reason() {
    let run = open(PAXOS).play(&[
        deliver("Gone", "P", "A"),
        json!({"do": "restart", "process": "A"}),
        json!({"do": "crash", "process": "Z"}),
        json!({"do": "hold"}),
        json!(7),
    ]);
    assert_eq!(
        steps(&run)[0]["title"],
        "Skipped: no Gone from P to A is in flight."
    );
    assert_eq!(
        Vec::from_iter(steps(&run).iter().map(|it| &it["isSkipped"])),
        [true; 5]
    );
    for step in steps(&run) {
        assert!(step["title"].as_str().unwrap().starts_with("Skipped: "));
    }
}

#[test]
fn a_run_that_never_ends_is_cut_off() {
    let echo = |body| {
        format!("function propose() {{ send('A', 'Go'); }}\nfunction receiveGo() {{ {body} }}")
    };
    for (body, field, expected) in [
        (
            "send(sender, 'Go');",
            "limit",
            "still being sent after 201 steps",
        ),
        ("send(acceptors, 'Go');", "limit", "more than 200 messages"),
        ("for (;;);", "error", "\"line\":2"),
    ] {
        let found = open(&echo(body)).play(&[propose()])[field].to_string();
        assert!(found.contains(expected), "{found}");
    }
}

#[test]
fn long_names_are_shortened_before_they_reach_the_page() {
    let [variable, message] = ["v", "M"].map(|it| it.repeat(5_000));
    let source = format!(
        "let {variable} = 0; function propose() {{ send('A', '{message}'); }} function receive{message}() {{ {variable}++; }}"
    );
    let mut run = open(&source).play(&[propose()]);
    assert_eq!(run["steps"][1]["changed"], run["rows"][2]);
    run["steps"][1]["action"].take();
    assert!(run.to_string().len() < 5_000, "{run}");
}

#[test]
fn a_timed_scenario_becomes_a_schedule_with_the_same_steps() {
    let script = json!([
        {"at": 0, "do": "propose", "process": "P", "value": "x"},
        {"at": 70, "do": "crash", "process": "B"},
        {"at": 90, "do": "partition", "groups": [["P", "A"], ["Q", "B", "C", "L"]]},
        {"at": 150, "do": "restart", "process": "B"},
        {"at": 160, "do": "propose", "process": "Q", "value": "y"},
        {"at": 260, "do": "heal"},
        {"at": 400, "do": "timeout", "process": "P"},
    ]);
    let (processes, mut sandbox) = (read(PAXOS)["run"]["processes"].take(), open(PAXOS));
    for seed in 0..10 {
        let network = json!({"delay": [20, 90], "loss": 0.1, "duplicate": 0.2});
        let file = json!({"version": 1, "seed": seed, "program": PAXOS, "processes": processes, "network": network, "script": script});
        let mut timed = playback(&file.to_string()).unwrap();
        let records = std::iter::from_fn(|| timed.step().unwrap())
            .flatten()
            .map(|it| json!(it));
        let calls = records.filter(|it| it["handler"].is_string());
        let expected =
            Vec::from_iter(calls.map(|it| (it["handler"].clone(), it["learned"].clone())));
        let run = sandbox.play(read(&file.to_string())["run"]["script"].as_array().unwrap());
        assert!(
            steps(&run).iter().all(|it| it["isSkipped"] == false),
            "seed {seed}"
        );
        let calls = steps(&run).iter().filter(|it| !it["handler"].is_null());
        assert_eq!(
            Vec::from_iter(calls.map(|it| (it["handler"][0].clone(), it["learned"].clone()))),
            expected,
            "seed {seed}"
        );
    }
}

#[test]
fn notes_and_code_reach_the_editor_and_the_figure() {
    let source = "function propose(value) { learn(value); } // </script> {{ x }}";
    let file = json!({
        "version": 1, "program": source, "processes": read(PAXOS)["run"]["processes"], "network": {"hand": true},
        "script": [{"at": 1, "do": "propose", "process": "P", "value": "x"}],
        "notes": [{"at": 0, "text": "Before."}, {"at": 1, "text": "P <decides>."}],
    });
    let run = &read(&file.to_string())["run"];
    assert_eq!(
        (&run["opening"], &run["script"][0]["note"]),
        (&json!("Before."), &json!("P <decides>."))
    );
    let mut played = playback(&file.to_string()).unwrap();
    played.finish().unwrap();
    let html = played
        .export_with_link("html", Some("https://example.org/?code=link#js.1"))
        .unwrap()
        .text;
    for part in [
        ">Before.</li>",
        ">P &lt;decides&gt;.</li>",
        "// &lt;/script&gt; &#123;&#123; x }}</code>",
        "#js.1\"",
    ] {
        assert!(html.contains(part), "{part}");
    }
    assert_eq!(html.lines().count(), 2);
}

#[test]
fn a_file_with_an_error_in_its_code_still_opens() {
    let file = json!({"version": 1, "program": "function (", "processes": read(PAXOS)["run"]["processes"],
        "script": [{"at": 5, "do": "propose", "process": "P", "value": "x"}]});
    let document = read(&file.to_string());
    assert_eq!(
        (&document["source"], &document["run"]["script"]),
        (&json!("function ("), &json!([propose()]))
    );
    let warning = document["warning"].as_str().unwrap();
    assert!(warning.contains("without its delays"), "{warning}");
    assert_eq!(read(PAXOS)["warning"], Value::Null);
}

#[test]
fn a_timed_run_that_breaks_the_contract_keeps_its_steps_up_to_there() {
    let source = "function propose() { send('A', 'Go'); }\nfunction receiveGo() { for (;;); }";
    let file = json!({"version": 1, "program": source, "processes": read(PAXOS)["run"]["processes"], "script": [
        {"at": 5, "do": "propose", "process": "P", "value": "x"},
        {"at": 900, "do": "crash", "process": "A"},
    ]});
    let script = read(&file.to_string())["run"]["script"].take();
    let run = open(source).play(script.as_array().unwrap());
    assert_eq!((steps(&run).len(), &run["error"]["line"]), (2, &json!(2)));
}

#[test]
fn messages_whose_names_differ_in_case_are_told_apart() {
    let source = "function propose() { send('A', 'Ack'); send('A', 'ACK'); send('A', 'Go'); }
        function receiveAck() {} function receiveACK() {} function receiveGo() {}";
    let run = open(source).play(&[propose(), deliver("ACK", "P", "A"), deliver("go", "P", "A")]);
    let handlers = steps(&run)[1..].iter().map(|it| &it["handler"][0]);
    assert_eq!(
        Vec::from_iter(handlers),
        ["receiveACK", "receiveGo", "receiveAck"]
    );
}

#[test]
fn each_step_names_the_properties_that_it_violates() {
    let source = "function propose(value) { learn(me === 'P' ? 'other' : value); }";
    let run = open(source).play(&[
        propose(),
        json!({"do": "propose", "process": "Q", "value": "y"}),
    ]);
    let violated = Vec::from_iter(steps(&run).iter().map(|it| &it["violated"]));
    assert_eq!(json!(violated), json!([["validity"], ["agreement"]]));
}

#[test]
fn programs_are_told_from_scenarios_and_traces() {
    for (name, text, expected) in [
        ("MINE.MJS", "", true),
        ("mine.js", "let note = \"processes\";", true),
        ("Pasted text", PAXOS, true),
        (
            "Pasted text",
            "const propose = value => learn(value);",
            true,
        ),
        ("a.json", "\u{feff}{ \"program\" : [] }", true),
        (
            "a.json",
            r#"{"title": "function propose(", "notes": [{"program": 1}]}"#,
            false,
        ),
        ("a.log", "INFO send(Prepare) to propose x", false),
        ("a.log", "A: let receive window grow", false),
        ("a.log", "in function receiver(3): let proposer = P", false),
        ("-", "const receiveAck\n  = () => {};", true),
        ("-", "function porpose() {} function receiveAck() {}", true),
        ("figure.html", "<p>function propose()</p>", false),
    ] {
        assert_eq!(is_program(name, text), expected, "{name}: {text}");
    }
}

#[test]
fn the_editor_refuses_files_of_other_kinds() {
    let built_in = "it has no program. The playground's front page opens other scenarios";
    let other = Some("it is neither a program nor a scenario file");
    for (name, text, expected) in [
        ("photo.js", "GIF89a\0", Some("it is not a text file")),
        ("figure.html", "<p>function propose()</p>", other),
        ("figure.js", "\u{feff}\n<!doctype html>", other),
        ("table.csv", "a,b", other),
        ("hello.json", r#"{"version": 1}"#, Some(built_in)),
        ("draft.TXT", "let promised;", None),
        ("Draft 1.2 (copy)", "let promised;", None),
        ("paxos.bak", PAXOS, None),
    ] {
        let cause = import(name, text, QuickJs::start())
            .err()
            .map(|it| it.cause);
        assert_eq!(cause.as_deref(), expected, "{name}");
    }
}

#[test]
fn a_scene_has_each_message_in_flight_on_its_link() {
    let mut sandbox = open(PAXOS);
    sandbox.play(&[propose()]);
    let centers = [
        (90, 100),
        (90, 300),
        (350, 60),
        (350, 200),
        (350, 340),
        (610, 200),
    ];
    let geometry =
        json!({"width": 700, "height": 400, "cards": centers.map(|(x, y)| [x, y, 80, 40])})
            .to_string();
    let scene = sandbox.scene(1, &geometry).unwrap();
    let messages = scene["messages"].as_array().unwrap();
    assert_eq!(messages.len(), 3);
    for message in messages {
        assert!(
            (170.0..270.0).contains(&message["at"][0].as_f64().unwrap()),
            "{message}"
        );
    }
    assert!(sandbox.scene(99, &geometry).is_err() && sandbox.scene(1, "{}").is_err());
}

#[test]
fn a_branch_replays_live_state_and_draws_the_same_numbers() {
    let source = "const draw = (all => () => (all.push(Math.random()), all.join()))([]);
        let drawn;
        function propose() { drawn = draw(); setTimeout(() => { drawn = `${draw()} at ${Date.now()}`; }, 70); }";
    let scenario = json!({"version": 1, "program": source, "processes": [{"id": "P", "roles": ["proposer", "acceptor"]}]}).to_string();
    let (propose, fire) = (
        json!({"do": "propose", "process": "P", "value": "x"}),
        json!({"do": "timeout", "process": "P"}),
    );
    let open = || Sandbox::open(&scenario, QuickJs::start()).unwrap();
    let mut branching = open();
    branching.play(&[propose.clone(), propose.clone(), fire.clone()]);
    let schedule = [propose, fire];
    let run = branching.play(&schedule);
    assert_eq!(run["steps"], open().play(&schedule)["steps"]);
    let drawn = run["steps"][1]["card"]["variables"][0]["text"]
        .as_str()
        .unwrap();
    assert!(
        drawn.matches(',').count() == 1 && drawn.ends_with(" at 70\""),
        "{drawn}"
    );
}
