//! Tests that `schema/scenario.schema.json` accepts the same files as the parser, as far as a JSON schema can.

use std::collections::BTreeSet;

use boon::{Compiler, SchemaIndex, Schemas};
use serde_json::{Value, json};

use super::file::{BACKOFFS, PREPARE_TO, ROLES, UNTIL};
use super::script::{AMNESIA, FORMS};
use super::{BUILT_IN, Occasion, PLANE_HEIGHT, PLANE_WIDTH, Scenario, limits};
use crate::protocol::ProtocolName;
use crate::protocol::single::{Invariant, Kind};
use crate::simulation::Setup;

const SCHEMA: &str = include_str!("../../../../schema/scenario.schema.json");

/// Parts of the error messages for constraints between fields, which the schema cannot express.
const PARSER_ONLY_ERRORS: [&str; 6] = [
    "there is no such process",
    "which is already in use",
    "must not exceed the number of acceptors",
    "must list the shorter delay first",
    "must differ from the sender",
    "is invalid: ",
];

struct Validator(Schemas, SchemaIndex);

impl Validator {
    fn new() -> Self {
        let (mut schemas, mut compiler) = (Schemas::new(), Compiler::new());
        compiler.add_resource("scenario", schema()).unwrap();
        let index = compiler.compile("scenario", &mut schemas).unwrap();
        Self(schemas, index)
    }

    fn takes(&self, file: &Value) -> bool {
        self.0.validate(file, self.1).is_ok()
    }
}

fn schema() -> Value {
    serde_json::from_str(SCHEMA).unwrap()
}

/// Returns the value at a JSON pointer in the schema.
fn at(path: &str) -> Value {
    let schema = schema();
    let found = schema.pointer(path);
    found.unwrap_or_else(|| panic!("{path}")).clone()
}

#[test]
fn schema_enums_match_the_code() {
    let definition = |name: &str, what: &str| at(&format!("/definitions/{name}/{what}"));
    let names = Invariant::ALL.map(Invariant::name);
    assert_eq!(definition("invariant", "enum"), json!(names));
    let meanings = Invariant::ALL.map(Invariant::meaning);
    assert_eq!(definition("invariant", "enumDescriptions"), json!(meanings));
    assert_eq!(definition("kind", "enum"), json!(Kind::ALL.map(Kind::name)));
    let protocols = ProtocolName::ALL.map(ProtocolName::name);
    assert_eq!(at("/properties/protocol/enum"), json!(protocols));
    let meanings = ProtocolName::ALL.map(ProtocolName::meaning);
    assert_eq!(at("/properties/protocol/enumDescriptions"), json!(meanings));
    let roles = ROLES.map(|(name, _)| name);
    assert_eq!(definition("role", "enum"), json!(roles));
    let occasions = Occasion::NAMES.map(|(name, _)| name);
    assert_eq!(definition("note", "properties/on/enum"), json!(occasions));
    let backoffs = BACKOFFS.map(|(name, _)| name);
    assert_eq!(
        at("/properties/retry/properties/backoff/enum"),
        json!(backoffs)
    );
    let prepare_to = PREPARE_TO.map(|(name, _)| name);
    assert_eq!(
        at("/properties/rules/properties/prepareTo/enum"),
        json!(prepare_to)
    );
    let [all, promise, vote] = AMNESIA.map(|(name, _)| name);
    let amnesia = definition("do-crash", "properties/amnesia/enum");
    assert_eq!(amnesia, json!([false, all, promise, vote]));
}

#[test]
fn schema_commands_have_the_same_fields_as_the_code() {
    let forms = FORMS.map(|(name, _)| name);
    assert_eq!(at("/definitions/entry/properties/do/enum"), json!(forms));
    for (index, (name, fields)) in FORMS.iter().enumerate() {
        let form = at(&format!("/definitions/do-{name}"));
        let known: BTreeSet<&str> = form["properties"]
            .as_object()
            .unwrap()
            .keys()
            .map(String::as_str)
            .collect();
        // Each command may also appear in `asked`, the list of recorded user commands, where it has the extra field
        // `after`.
        let expected: BTreeSet<&str> = fields.iter().copied().chain(["after"]).collect();
        assert_eq!(
            (known, &form["additionalProperties"]),
            (expected, &false.into()),
            "{name}"
        );
        let chosen = at(&format!("/definitions/entry/allOf/{index}"));
        assert_eq!(chosen["if"]["properties"]["do"]["const"], *name);
        assert_eq!(chosen["then"]["$ref"], format!("#/definitions/do-{name}"));
        let description = at(&format!(
            "/definitions/entry/properties/do/enumDescriptions/{index}"
        ));
        assert_eq!(description, form["description"], "{name}");
    }
}

#[test]
#[expect(clippy::too_many_lines, reason = "one row per limit")]
fn schema_limits_and_defaults_match_the_code() {
    let limits: [(&str, u64); 31] = [
        ("/properties/id/maxLength", limits::ID as u64),
        ("/properties/title/maxLength", limits::TITLE as u64),
        ("/properties/summary/maxLength", limits::TEXT as u64),
        ("/properties/$schema/maxLength", limits::TEXT as u64),
        ("/properties/seed/maximum", limits::SEED),
        ("/properties/processes/maxItems", limits::PROCESSES as u64),
        ("/properties/script/maxItems", limits::SCRIPT as u64),
        ("/properties/asked/maxItems", limits::SCRIPT as u64),
        ("/properties/notes/maxItems", limits::NOTES as u64),
        (
            "/properties/rules/properties/break/maxItems",
            ProtocolName::MultiPaxos
                .all_rules()
                .iter()
                .filter(|its| !its.is_variant())
                .count() as u64,
        ),
        ("/properties/until/maximum", limits::MILLIS.into()),
        ("/properties/until/default", UNTIL.0),
        (
            "/properties/retry/properties/timeout/maximum",
            limits::MILLIS.into(),
        ),
        ("/properties/heartbeat/maximum", limits::MILLIS.into()),
        ("/properties/workload/maximum", limits::MILLIS.into()),
        (
            "/properties/retry/properties/timeout/default",
            Setup::default().retry.timeout.0,
        ),
        (
            "/properties/expect/properties/chosen/maxLength",
            limits::VALUE as u64,
        ),
        ("/definitions/time/maximum", limits::MILLIS.into()),
        ("/definitions/proposal/maxLength", limits::VALUE as u64),
        (
            "/definitions/process/properties/id/maxLength",
            limits::NAME as u64,
        ),
        (
            "/definitions/process/properties/x/maximum",
            PLANE_WIDTH as u64,
        ),
        (
            "/definitions/process/properties/y/maximum",
            PLANE_HEIGHT as u64,
        ),
        ("/definitions/delay/items/maximum", limits::MILLIS.into()),
        (
            "/definitions/do-delay/properties/by/maximum",
            limits::MILLIS.into(),
        ),
        (
            "/definitions/message/else/properties/nth/maximum",
            limits::NTH.into(),
        ),
        (
            "/definitions/note/properties/text/maxLength",
            limits::TEXT as u64,
        ),
        (
            "/definitions/note/properties/about/maxItems",
            limits::ABOUT as u64,
        ),
        ("/definitions/subject/then/maxLength", limits::NAME as u64),
        (
            "/definitions/subject/else/properties/from/maxLength",
            limits::NAME as u64,
        ),
        (
            "/definitions/subject/else/properties/to/maxLength",
            limits::NAME as u64,
        ),
        (
            "/definitions/subject/else/properties/nth/maximum",
            limits::NTH.into(),
        ),
    ];
    for (path, limit) in limits {
        assert_eq!(at(path), limit, "{path}");
    }
    let delay = Setup::default().network.delay;
    assert_eq!(
        at("/definitions/delay/default"),
        json!([delay.shortest(), delay.longest()])
    );
}

/// Returns valid files: the built-in scenarios, one with awkward strings, and one with many forms of each command.
fn files() -> Vec<Value> {
    let library = BUILT_IN.iter().map(|(_, text)| *text);
    let others = [
        AWKWARD,
        include_str!("../../../../tests/exports/hello.json"),
        EVERYTHING,
    ];
    let files = library.chain(others);
    files
        .map(|text| serde_json::from_str(text).unwrap())
        .collect()
}

const AWKWARD: &str = include_str!("../../../../tests/exports/awkward.json");
const EVERYTHING: &str = r#"{
  "$schema": "./scenario.schema.json", "version": 1, "id": "i", "title": "t", "summary": "s", "protocol": "paxos", "seed": 3,
  "processes": [
    {"id": "P", "roles": ["proposer"], "x": 0, "y": 600},
    {"id": "A", "roles": ["acceptor", "learner"], "x": 12.5, "y": 0.25},
    {"id": "B", "roles": ["acceptor"]}],
  "quorum": {"phase1": 2, "phase2": 1},
  "network": {"delay": [0, 5], "loss": 0.5, "duplicate": 1, "hold": false, "hand": false},
  "rules": {"break": ["amnesia", "any-vote"], "variants": ["strict-accept"], "nack": false, "prepareTo": "majority"},
  "retry": {"timeout": 5, "backoff": "random"},
  "script": [
    {"at": 0, "do": "propose", "process": "P", "value": "x"},
    {"at": 1, "do": "crash", "process": "A"},
    {"at": 1, "do": "crash", "process": "A", "amnesia": false},
    {"at": 1, "do": "crash", "process": "A", "amnesia": "vote"},
    {"at": 2, "do": "restart", "process": "A"},
    {"at": 2, "do": "timeout", "process": "P"},
    {"at": 3, "do": "cut", "from": "P", "to": "A"},
    {"at": 3, "do": "cut", "from": "P", "to": "A", "oneWay": true},
    {"at": 4, "do": "heal"},
    {"at": 4, "do": "heal", "from": "P", "to": "A", "oneWay": true},
    {"at": 5, "do": "partition", "groups": [["P", "A"], []]},
    {"at": 6, "do": "drop", "message": {"kind": "accept", "from": "P", "to": "A", "nth": 2}},
    {"at": 6, "do": "duplicate", "message": {"id": 7}},
    {"at": 6, "do": "hold"},
    {"at": 6, "do": "hold", "message": {"kind": "nack", "from": "A", "to": "P"}},
    {"at": 6, "do": "release"},
    {"at": 6, "do": "release", "message": {"id": 7}},
    {"at": 6, "do": "deliver", "message": {"id": 7}},
    {"at": 6, "do": "delay", "message": {"id": 7}, "by": 9},
    {"at": 7, "do": "network", "loss": 0.1},
    {"at": 7, "do": "network", "delay": [1, 2], "duplicate": 0},
    {"at": 8, "do": "link", "from": "P", "to": "A", "delay": [1, 2], "oneWay": true},
    {"at": 8, "do": "link", "from": "P", "to": "A", "delay": null}],
  "asked": [{"at": 9, "do": "timeout", "process": "P", "after": 12}],
  "notes": [
    {"at": 0, "text": "a"},
    {"on": "chosen", "title": "b", "text": "c", "about": [
      "Z", {"kind": "nack", "from": "A", "to": "P"}, {"kind": "accept", "from": "P", "to": "A", "nth": 2}]}],
  "expect": {"chosen": null, "learned": "x", "violation": "agreement"},
  "until": 500}"#;

#[test]
fn valid_files_are_accepted_by_parser_and_schema() {
    let validator = Validator::new();
    for file in files() {
        let read = Scenario::parse(&file.to_string());
        assert!(read.is_ok(), "{read:?}");
        let taken = validator.0.validate(&file, validator.1);
        assert!(taken.is_ok(), "{}", taken.unwrap_err());
    }
}

/// Calls `each` with copies of the file `whole` that each have one change at or below the JSON pointer `path`. `file`
/// is the part of `whole` at that path.
fn mutated(file: &Value, path: &str, whole: &Value, each: &mut impl FnMut(&str, Value)) {
    // One character more than the longest text may have.
    let long = "x".repeat(2_001);
    let others = [
        json!(null),
        json!(true),
        json!(false),
        json!(-1),
        json!(0),
        json!(1),
        json!(3),
        json!(1.5),
        json!(1e16),
        json!(""),
        json!("no-such"),
        json!("A"),
        json!("\u{1b}"),
        json!(" "),
        json!(long),
        json!([]),
        json!({}),
        json!([1, 2, 3]),
        json!(["P", "P"]),
        json!({"id": 1, "kind": "nack"}),
    ];
    let replaced = |other: Value| {
        let mut mutated = whole.clone();
        *mutated.pointer_mut(path).unwrap() = other;
        mutated
    };
    for other in others {
        each(path, replaced(other));
    }
    match file {
        Value::Object(fields) => {
            let mut more = fields.clone();
            more.insert("colour".into(), json!(1));
            each(path, replaced(more.into()));
            for (name, field) in fields {
                let mut less = fields.clone();
                less.remove(name);
                each(path, replaced(less.into()));
                mutated(field, &format!("{path}/{name}"), whole, each);
            }
        }
        Value::Array(items) => {
            let twice = items.iter().chain(items.first()).cloned().collect();
            each(path, replaced(twice));
            for (index, item) in items.iter().enumerate() {
                mutated(item, &format!("{path}/{index}"), whole, each);
            }
        }
        _ => {}
    }
}

#[test]
#[ignore = "slow"]
fn parser_and_schema_agree_on_mutated_files() {
    let validator = Validator::new();
    let (mut refused, mut taken, mut parser_only) = (0, 0, BTreeSet::new());
    let everything: Value = serde_json::from_str(EVERYTHING).unwrap();
    let awkward: Value = serde_json::from_str(AWKWARD).unwrap();
    for file in [everything, awkward] {
        mutated(&file, "", &file, &mut |path, mutated| {
            let (read, valid) = (
                Scenario::parse(&mutated.to_string()),
                validator.takes(&mutated),
            );
            match read {
                Ok(_) => {
                    taken += 1;
                    assert!(valid, "only the parser takes {path}: {mutated}");
                }
                Err(why) if valid => {
                    let known = PARSER_ONLY_ERRORS
                        .iter()
                        .find(|known| why.0.contains(**known));
                    let known =
                        known.unwrap_or_else(|| panic!("only the schema takes {path}: {why}"));
                    parser_only.insert(*known);
                }
                Err(_) => refused += 1,
            }
        });
    }
    // Make sure that the test really compared many files.
    assert!(refused > 3_000 && taken > 300, "{refused} {taken}");
    assert_eq!(
        parser_only,
        BTreeSet::from(PARSER_ONLY_ERRORS),
        "each of them is met"
    );
}

#[test]
fn other_mistakes_are_rejected_by_parser_and_schema() {
    let validator = Validator::new();
    let everything: Value = serde_json::from_str(EVERYTHING).unwrap();
    let taken_by_either = |path: &str, other: Value| {
        let mut file = everything.clone();
        *file.pointer_mut(path).unwrap() = other;
        let parsed = Scenario::parse(&file.to_string()).is_ok();
        (parsed, validator.takes(&file))
    };
    for (path, other) in [
        ("/version", json!(2)),
        ("/processes", json!([{"id": "P", "roles": ["proposer"]}])),
        (
            "/processes/0",
            json!({"id": "P", "roles": ["proposer"], "x": 5}),
        ),
        ("/processes/1/roles", json!(["acceptor", "acceptor"])),
        ("/rules/break", json!(["amnesia", "amnesia"])),
        (
            "/script/0",
            json!({"at": 0, "do": "propose", "process": "P", "value": "x", "after": 3}),
        ),
        ("/script/0", json!({"at": 0, "do": "heal", "from": "P"})),
        ("/script/0", json!({"at": 0, "do": "heal", "oneWay": true})),
        ("/script/0", json!({"at": 0, "do": "network"})),
        (
            "/script/0",
            json!({"at": 0, "do": "drop", "message": {"id": 1, "nth": 1}}),
        ),
        (
            "/asked/0",
            json!({"at": 9, "do": "timeout", "process": "P"}),
        ),
        ("/notes/0", json!({"text": "neither"})),
        ("/notes/0", json!({"at": 0, "on": "chosen", "text": "both"})),
        ("/$schema", json!(1)),
    ] {
        assert_eq!(
            taken_by_either(path, other.clone()),
            (false, false),
            "{path} {other}"
        );
    }
}

#[test]
fn schema_field_does_not_affect_the_scenario() {
    let mut file: Value = serde_json::from_str(BUILT_IN[0].1).unwrap();
    let without = Scenario::parse(&file.to_string()).unwrap();
    file["$schema"] = json!("https://example.org/scenario.schema.json");
    let with = Scenario::parse(&file.to_string()).unwrap();
    assert_eq!(with, without);
    assert!(!with.to_json().contains("$schema"));
    file["$schema"] = json!(7);
    let why = Scenario::parse(&file.to_string()).unwrap_err();
    assert!(
        why.0.starts_with("$schema is 7, but must be a string"),
        "{why}"
    );
}
