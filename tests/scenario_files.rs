//! Tests the parser of scenario files. Valid files must round-trip, and each error must be one sentence that names the
//! field and its position.

use paxos_playground::scenario::{Scenario, built_in, limits};

/// Returns a minimal valid file with `fields` added.
fn with_fields(fields: &str) -> String {
    format!(
        r#"{{"version": 1, "processes": [{{"id": "P", "roles": ["proposer"]}}, {{"id": "A", "roles": ["acceptor"]}}, {{"id": "B", "roles": ["acceptor"]}}]{}{fields}}}"#,
        if fields.is_empty() { "" } else { ", " }
    )
}

fn with_script(entry: &str) -> String {
    with_fields(&format!(r#""script": [{entry}]"#))
}

fn with_processes(processes: &str) -> String {
    format!(r#"{{"version": 1, "processes": [{processes}]}}"#)
}

fn error(text: &str) -> String {
    match Scenario::parse(text) {
        Ok(_) => panic!("this must be refused: {text}"),
        Err(why) => why.0,
    }
}

#[test]
fn a_minimal_file_gets_default_settings() {
    let scenario = Scenario::parse(&with_fields("")).unwrap();
    assert_eq!(scenario.setup.processes.len(), 3);
    assert_eq!(scenario.until.0, 60_000);
    assert_ne!(scenario.places[1], scenario.places[2]);
}

#[test]
#[expect(clippy::too_many_lines, reason = "one row per error")]
fn every_error_names_its_field() {
    let message = |fields: &str| {
        with_script(&format!(
            r#"{{"at": 0, "do": "drop", "message": {{{fields}}}}}"#
        ))
    };
    for (text, expected) in [
        (
            "".into(),
            "the scenario is not valid JSON: unexpected end of input (line 1, column 1)",
        ),
        (
            "[]".into(),
            "the scenario is a list, but must be an object (line 1, column 1)",
        ),
        (
            "{\"version\": 1,\n \"version\": 1}".into(),
            "the scenario is not valid JSON: the field version appears twice (line 2, column 2)",
        ),
        ("{}".into(), "version is missing (line 1, column 1)"),
        (
            r#"{"version": 2, "processes": []}"#.into(),
            "version is 2, but must be a whole number from 1 to 1",
        ),
        (
            r#"{"version": 2, "colour": 1}"#.into(),
            "version is 2, but must be a whole number from 1 to 1",
        ),
        (r#"{"version": 1}"#.into(), "processes is missing"),
        (
            with_fields(r#""colour": 1"#),
            "colour is not a known field; expected version, id,",
        ),
        (
            with_fields(r#""seed": -1"#),
            "seed is -1, but must be a whole number from 0 to 9007199254740991",
        ),
        (
            with_fields(r#""seed": 0.5"#),
            "seed is 0.5, but must be a whole number",
        ),
        (
            with_fields(r#""seed": "7""#),
            "seed is \"7\", but must be a number",
        ),
        (
            with_fields(r#""title": 7"#),
            "title is 7, but must be a string",
        ),
        (with_processes(""), "processes must include an acceptor"),
        (
            with_processes(r#"{"id": "P", "roles": ["proposer"]}"#),
            "processes must include an acceptor",
        ),
        (
            with_processes(r#"{"roles": ["acceptor"]}"#),
            "processes[0].id is missing",
        ),
        (
            with_processes(r#"{"id": "A"}"#),
            "processes[0].roles is missing",
        ),
        (
            with_processes(r#"{"id": "", "roles": ["acceptor"]}"#),
            "processes[0].id must have a visible character",
        ),
        (
            with_processes(r#"{"id": "A\n", "roles": ["acceptor"]}"#),
            "processes[0].id must have a visible character, and no control",
        ),
        (
            with_processes(r#"{"id": "A\u202eevil", "roles": ["acceptor"]}"#),
            "processes[0].id must have a visible character, and no control, invisible or text-direction characters",
        ),
        (
            with_processes(
                r#"{"id": "A", "roles": ["acceptor"]}, {"id": "\u3164", "roles": ["learner"]}"#,
            ),
            "processes[1].id must have a visible character",
        ),
        (
            with_processes(
                r#"{"id": "a b", "roles": ["acceptor"]}, {"id": " a\u00a0 b", "roles": ["learner"]}"#,
            ),
            "processes[1].id is \" a\u{a0} b\", which is already in use",
        ),
        (
            with_processes(r#"{"id": "P\u200b", "roles": ["acceptor"]}"#),
            "processes[0].id must have a visible character",
        ),
        (
            with_processes(r#"{"id": "\u009b1m", "roles": ["acceptor"]}"#),
            "processes[0].id must have a visible character",
        ),
        (
            with_processes(r#"{"id": "A", "roles": []}"#),
            "processes[0].roles must name a proposer, acceptor, learner or client",
        ),
        (
            with_processes(r#"{"id": "A", "roles": ["king"]}"#),
            "processes[0].roles[0] is \"king\", but must be proposer, acceptor, learner or client",
        ),
        (
            with_processes(r#"{"id": "A", "roles": ["acceptor", "acceptor"]}"#),
            "processes[0].roles[1] is listed twice",
        ),
        (
            with_processes(
                r#"{"id": "A", "roles": ["acceptor"]}, {"id": "A", "roles": ["acceptor"]}"#,
            ),
            "processes[1].id is \"A\", which is already in use",
        ),
        (
            with_processes(r#"{"id": "A", "roles": ["acceptor"], "x": 1}"#),
            "processes[0] must have both x and y, or neither",
        ),
        (
            with_processes(r#"{"id": "A", "roles": ["acceptor"], "x": -1, "y": 0}"#),
            "processes[0].x is -1, but must be from 0 to 1000",
        ),
        (
            with_processes(r#"{"id": "A", "roles": ["acceptor"], "x": 1, "y": 1e999}"#),
            "processes[0].y is 1e999, but must be from 0 to 600",
        ),
        (
            with_processes(r#"{"id": "A", "roles": ["acceptor"], "x": NaN, "y": 0}"#),
            "the scenario is not valid JSON: expected a value",
        ),
        (
            with_fields(r#""quorum": {"phase1": 3}"#),
            "quorum.phase1 is 3, but must not exceed the number of acceptors, 2",
        ),
        (
            with_fields(r#""quorum": {"phase2": 0}"#),
            "quorum.phase2 is 0, but must be a whole number from 1 to 2",
        ),
        (
            with_fields(r#""quorum": {"phase2": 5000000000}"#),
            "quorum.phase2 is 5000000000, but must be a whole number from 1 to 2",
        ),
        (
            with_fields(r#""network": {"delay": [5, 4]}"#),
            "network.delay is [5, 4], but must list the shorter delay first",
        ),
        (
            with_fields(r#""network": {"delay": [5]}"#),
            "network.delay must have two entries",
        ),
        (
            with_fields(r#""network": {"delay": [5, 6, 7]}"#),
            "network.delay has 3 entries, but the limit is 2",
        ),
        (
            with_fields(r#""network": {"delay": [0.5, 1]}"#),
            "network.delay[0] is 0.5, but must be a whole number",
        ),
        (
            with_fields(r#""network": {"loss": 1.5}"#),
            "network.loss is 1.5, but must be from 0 to 1",
        ),
        (
            with_fields(r#""network": {"hold": 1}"#),
            "network.hold is 1, but must be true or false",
        ),
        (
            with_fields(r#""rules": {"break": ["all"]}"#),
            "rules.break[0] is \"all\", but must be shared-ballots, ",
        ),
        (
            with_fields(r#""rules": {"break": ["amnesia", "amnesia"]}"#),
            "rules.break[1] is listed twice",
        ),
        (
            with_fields(r#""rules": {"prepareTo": "some"}"#),
            "rules.prepareTo is \"some\", but must be all or majority",
        ),
        (
            with_fields(r#""retry": {"timeout": 0}"#),
            "retry.timeout is 0, but must be a whole number from 1",
        ),
        (
            with_fields(r#""retry": {"backoff": "linear"}"#),
            "retry.backoff is \"linear\", but must be none, fixed or random",
        ),
        (
            with_fields(r#""heartbeat": 0"#),
            "heartbeat is 0, but must be a whole number from 1",
        ),
        (
            with_fields(r#""heartbeat": 100"#),
            "heartbeat requires multi-paxos",
        ),
        (
            with_fields(r#""protocol": "multi-paxos", "heartbeat": 400"#),
            "heartbeat is 400 but must be at least 1 and less than retry.timeout (400)",
        ),
        (
            with_fields(r#""asked": [{"at": 0, "do": "heal"}]"#),
            "asked[0].after is missing",
        ),
        (
            with_fields(r#""asked": [{"at": 0, "after": -1, "do": "heal"}]"#),
            "asked[0].after is -1, but must be a whole number from 0 to",
        ),
        (
            with_script(r#"{"at": 0, "after": 1, "do": "heal"}"#),
            "script[0].after is not a known field",
        ),
        (with_script("7"), "script[0] is 7, but must be an object"),
        (with_script(r#"{"at": 0}"#), "script[0].do is missing"),
        (
            with_script(r#"{"at": 0, "do": "dance"}"#),
            "script[0].do is \"dance\", but must be propose, crash,",
        ),
        (with_script(r#"{"do": "heal"}"#), "script[0].at is missing"),
        (
            with_script(r#"{"at": -5, "do": "heal"}"#),
            "script[0].at is -5, but must be a whole number from 0 to 1000000000",
        ),
        (
            with_script(r#"{"at": 0, "do": "crash", "process": "Z"}"#),
            "script[0].process is \"Z\", but there is no such process",
        ),
        (
            with_script(r#"{"at": 0, "do": "crash", "process": "A", "value": "x"}"#),
            "script[0].value is not a known field; expected at, do, process or amnesia",
        ),
        (
            with_script(r#"{"at": 0, "do": "crash", "process": "A", "amnesia": true}"#),
            "script[0].amnesia must be false, \"all\", \"promise\" or \"vote\"",
        ),
        (
            with_script(r#"{"at": 0, "do": "propose", "process": "P", "value": " "}"#),
            "script[0].value must not be empty",
        ),
        (
            with_script(r#"{"at": 0, "do": "cut", "from": "A", "to": "A"}"#),
            "script[0].to must differ from the sender",
        ),
        (
            with_script(r#"{"at": 0, "do": "heal", "from": "A"}"#),
            "script[0].to is missing",
        ),
        (
            with_script(r#"{"at": 0, "do": "partition", "groups": [["P"], ["A", "Z"]]}"#),
            "script[0].groups[1][1] is \"Z\", but there is no such process",
        ),
        (
            with_script(r#"{"at": 0, "do": "network"}"#),
            "script[0] must have at least one of delay, loss and duplicate",
        ),
        (
            message(r#""kind": "vote", "from": "P", "to": "A", "nth": 1"#),
            "script[0].message.kind is \"vote\", but must be prepare, ",
        ),
        (
            message(r#""kind": "accept", "from": "P", "to": "A", "nth": 0"#),
            "script[0].message.nth is 0, but must be a whole number from 1",
        ),
        (
            message(r#""kind": "accept", "to": "A", "nth": 1"#),
            "script[0].message.from is missing",
        ),
        (
            message(r#""id": 3, "kind": "accept""#),
            "script[0].message must have either id, or kind, from, to and nth",
        ),
        (
            with_fields(r#""notes": [{"text": "x"}]"#),
            "notes[0] must have either at or on",
        ),
        (
            with_fields(r#""notes": [{"on": "noon", "text": "x"}]"#),
            "notes[0].on is \"noon\", but must be chosen, adopted, learned or violation",
        ),
        (
            with_fields(r#""notes": [{"at": 1}]"#),
            "notes[0].text is missing",
        ),
        (
            with_fields(r#""expect": {"chosen": 1}"#),
            "expect.chosen is 1, but must be a string",
        ),
        (
            with_fields(r#""expect": {"violation": "x"}"#),
            "expect.violation is \"x\", but must be agreement, ",
        ),
        (
            with_fields(r#""until": "soon""#),
            "until is \"soon\", but must be a number",
        ),
    ] {
        let why = error(&text);
        assert!(why.starts_with(expected), "{text}\n{why}\n{expected}");
        assert!(!why.contains('\n') && why.ends_with(')'), "{why}");
        assert!(why.contains("(line "), "{why}");
    }
}

#[test]
fn every_kind_of_script_entry_round_trips() {
    let message = r#""message": {"kind": "accept", "from": "P", "to": "A", "nth": 2}"#;
    let mut entries: Vec<String> = [
        r#""do": "propose", "process": "P", "value": "x\n\"ż\"""#,
        r#""do": "crash", "process": "A""#,
        r#""do": "crash", "process": "A", "amnesia": "vote""#,
        r#""do": "restart", "process": "A""#,
        r#""do": "timeout", "process": "P""#,
        r#""do": "cut", "from": "P", "to": "A", "oneWay": true"#,
        r#""do": "heal", "from": "P", "to": "A""#,
        r#""do": "heal""#,
        r#""do": "partition", "groups": [["P", "A"], []]"#,
        r#""do": "hold""#,
        r#""do": "release""#,
        r#""do": "network", "delay": [1, 2], "loss": 0.123456"#,
        r#""do": "network", "duplicate": 1"#,
        r#""do": "link", "from": "P", "to": "A", "delay": [5, 5]"#,
        r#""do": "link", "from": "P", "to": "A", "delay": null"#,
        r#""do": "deliver", "message": {"id": 7}"#,
    ]
    .map(|entry| format!("{{\"at\": 3, {entry}}}"))
    .into();
    for name in ["drop", "duplicate", "hold", "release", "deliver"] {
        entries.push(format!(r#"{{"at": 4, "do": "{name}", {message}}}"#));
    }
    entries.push(format!(r#"{{"at": 4, "do": "delay", {message}, "by": 9}}"#));
    // The file's field `asked` lists the commands that a user gave during a run. They are script entries with an extra
    // field `after`.
    let asked = entries
        .iter()
        .map(|entry| entry.replacen('{', "{\"after\": 2, ", 1));
    let asked: Vec<String> = asked.collect();
    let text = with_fields(&format!(
        r#""seed": 3, "quorum": {{"phase1": 2, "phase2": 1}}, "until": 5,
        "network": {{"loss": 0.1, "duplicate": 0.000001, "hold": true}},
        "rules": {{"break": ["amnesia", "any-vote"], "nack": false, "prepareTo": "majority"}},
        "retry": {{"timeout": 7, "backoff": "random"}},
        "notes": [{{"on": "learned", "title": "t", "text": "x"}}, {{"at": 2, "text": ""}}],
        "expect": {{"chosen": null, "learned": "v", "violation": "validity"}},
        "script": [{}],
        "asked": [{}]"#,
        entries.join(", "),
        asked.join(", ")
    ));
    let scenario = Scenario::parse(&text).unwrap();
    assert_eq!(scenario.script.len(), entries.len());
    assert_eq!(scenario.asked.len(), entries.len());
    assert_eq!((scenario.asked[0].at.0, scenario.asked[0].after), (3, 2));
    let written = scenario.to_json();
    assert_eq!(
        Scenario::parse(&written).as_ref(),
        Ok(&scenario),
        "{written}"
    );
    assert!(scenario.play(|_, _| ()).is_ok());
}

#[test]
fn oversized_input_is_refused() {
    let ten = 10_000_000;
    let why = error(&" ".repeat(ten));
    assert_eq!(
        why,
        "the scenario has 10000000 bytes, but the limit is 1000000"
    );
    let many = |count: usize, item: &str| vec![item; count].join(",");
    let why = error(&with_fields(&format!(
        r#""script": [{}]"#,
        many(limits::SCRIPT + 1, r#"{"at":0,"do":"heal"}"#)
    )));
    assert!(
        why.starts_with("script has 10001 entries, but the limit is 10000"),
        "{why}"
    );
    let why = error(&with_fields(&format!(
        r#""notes": [{}]"#,
        many(limits::NOTES + 1, "1")
    )));
    assert!(why.starts_with("notes has 1001 entries"), "{why}");
    let why = error(&with_processes(&many(limits::PROCESSES + 1, "1")));
    assert!(
        why.starts_with("processes has 1001 entries, but the limit is 1000"),
        "{why}"
    );
    let long = "x".repeat(limits::VALUE + 1);
    let why = error(&with_script(&format!(
        r#"{{"at": 0, "do": "propose", "process": "P", "value": "{long}"}}"#
    )));
    assert!(
        why.starts_with("script[0].value must be at most 100000 characters long"),
        "{why}"
    );
    let why = error(&with_processes(&format!(
        r#"{{"id": "{long}", "roles": []}}"#
    )));
    assert!(
        why.starts_with("processes[0].id must be at most 40 characters long"),
        "{why}"
    );
    let why = error(&"[".repeat(limits::FILE));
    assert!(why.contains("values are nested too deeply"), "{why}");
    let wide = error(&format!("[{}1]", "1,".repeat(limits::FILE / 2 - 2)));
    assert!(wide.starts_with("the scenario is a list"), "{wide}");
}

#[test]
fn invalid_utf8_is_refused() {
    let why = Scenario::from_bytes(b"{\"id\": \"\xff\"}").unwrap_err().0;
    assert_eq!(why, "the scenario is not valid UTF-8 at byte 9");
}

#[test]
fn a_single_command_parses_like_a_script_entry_and_its_errors_name_the_field() {
    let hello = built_in("hello").unwrap();
    let propose = hello.command("propose", r#"{"process": "P", "value": "Hello"}"#);
    assert_eq!(propose.as_ref(), Ok(&hello.script[0].1));
    for (name, needs, expected) in [
        (
            "propose",
            r#"{"process": "X", "value": "x"}"#,
            "propose.process is \"X\", but there is no such process",
        ),
        (
            "propose",
            r#"{"process": "P", "value": " "}"#,
            "propose.value must not be empty",
        ),
        ("crash", "{}", "crash.process is missing"),
        (
            "restart",
            r#"{"at": 1}"#,
            "restart.at is not a known field; expected process",
        ),
        (
            "drop",
            r#"{"message": {"id": 1.5}}"#,
            "drop.message.id is 1.5, but must be a whole number from 0 to 9007199254740991",
        ),
        (
            "network",
            "{}",
            "network must have at least one of delay, loss and duplicate",
        ),
        (
            "partition",
            r#"{"groups": [["P"], ["Z"]]}"#,
            "partition.groups[1][0] is \"Z\", but there is no such process",
        ),
        ("heal", "[]", "heal is a list, but must be an object"),
        (
            "heal",
            "{",
            "heal is not valid JSON: unexpected end of input",
        ),
    ] {
        let error = hello.command(name, needs).unwrap_err();
        assert_eq!(error.to_string(), expected);
    }
    let error = hello.command("dance", "{}").unwrap_err().to_string();
    assert!(
        error.starts_with("the command is \"dance\", but must be propose, crash,"),
        "{error}"
    );
}
