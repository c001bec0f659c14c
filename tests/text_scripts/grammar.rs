//! Tests the promises of the grammar in `docs/text-scripts.md`.

use paxos_playground::history::Run;
use paxos_playground::scenario::text::Compiled;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;

use super::{SCRIPTS, problem};
use crate::support::fuzz::try_all;
use crate::support::seeds::scaled;

const ODD_NAMES: &str = "master L-1 us:east db:1 role:accept in:mumbai C: :80 a/b R&D a|b a=>b a+b C# f(x) <3 [a] Inc. \
    is 42 b-a 2024-01 host1-8080 lost slot ask reply heal 呼和浩特 李和平 さとう ∞ it's";

/// Returns a run that has a name in every place where an acceptor can stand, and a value in every place for one.
fn run_with(name: &str, value: &str) -> String {
    format!(
        "acceptors A {name} B\nP proposes {value} in round 3\nP prepare -> A {name}, no reply\nA {name} promise -> P
        P accept -> {name} A\nexpect {name} voted {value}\nexpect {value} chosen\n{name} crashes\nrestart {name}
        expect chosen {value}"
    )
}

fn compiled(script: &str) -> Compiled {
    let compiled = Compiled::of(script);
    assert_eq!(compiled.problem(), None, "{script}");
    compiled
}

fn names(compiled: &Compiled) -> Vec<&str> {
    let processes = compiled.scenario.setup.processes.iter();
    processes.map(|spec| &*spec.name).collect()
}

fn warnings(script: &str) -> Vec<String> {
    compiled(script)
        .warnings
        .iter()
        .map(ToString::to_string)
        .collect()
}

/// Generates texts that are dense with the characters that mean something outside quotation marks.
fn odd_text() -> impl Strategy<Value = String> {
    let pieces =
        "a B 1 和 all lost ( ) [ ] { } < > （ ） : ; , 、 . .. - -> => | & # // ' ’ “ ” \" \\ = *";
    let pieces = Vec::from_iter(pieces.split(' ').chain(["x y"]));
    vec(select(pieces), 1..5).prop_map(|pieces| pieces.concat())
}

#[test]
fn an_odd_name_runs_wherever_it_stands() {
    for name in ODD_NAMES.split_whitespace() {
        assert_eq!(
            names(&compiled(&run_with(name, "x"))),
            ["A", name, "B", "P"]
        );
    }
}

#[test]
fn a_declared_name_is_not_a_list_marker() {
    for name in ["*", "1)", "1."] {
        compiled(&format!(
            "acceptors {name} B C\nP proposes x\nP prepare -> all, no reply\n{name} B promise -> P\nP accept -> all"
        ));
    }
}

#[test]
fn anything_may_stand_between_quotation_marks() {
    try_all(scaled(3_000) as u32, 1, &odd_text(), |text| {
        let name = format!("n{text}");
        let quoted =
            |text: &str| format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""));
        let compiled = compiled(&run_with(&quoted(&name), &quoted(&text)));
        prop_assert_eq!(names(&compiled), ["A", &name, "B", "P"]);
        prop_assert_eq!(&compiled.warnings, &[]);

        let run = Run::new(compiled.scenario.into()).unwrap().completed();
        prop_assert_eq!(&*run.values()[0], &text);
        let written = self::compiled(&run.as_text().unwrap());
        prop_assert!(names(&written).contains(&&*name));
        prop_assert_eq!(written.warnings, []);
        Ok(())
    });
}

#[test]
fn a_word_without_separators_is_read_whole_or_with_a_warning() {
    try_all(scaled(10_000) as u32, 1, &odd_text(), |text| {
        let word = format!("n{text}");
        prop_assume!(!word.contains([' ', ',', ';', '、']));
        let compiled = Compiled::of(&format!("acceptors X Y {word}\nP proposes {word}"));
        if compiled.error.is_some() {
            return Ok(());
        }
        let is_warned = |line| {
            let mut warnings = compiled.warnings.iter();
            warnings
                .any(|warning| warning.line == line && warning.why().contains(&format!("“{word}”")))
        };
        let is_range = word.contains("..");
        prop_assert!(names(&compiled) == ["X", "Y", &word, "P"] || is_warned(1) || is_range);
        let run = Run::new(compiled.scenario.clone().into())
            .unwrap()
            .completed();
        prop_assert!(*run.values()[0] == word || is_warned(2));
        Ok(())
    });
}

#[test]
fn later_lines_do_not_change_how_a_line_is_read() {
    for list in [
        "are A B",
        "master A B",
        "A B the voters",
        "3",
        "A-B C",
        "甲 乙和丙",
        "L-1",
    ] {
        let first = |later: &str| {
            let compiled = Compiled::of(&format!("acceptors {list}\n{later}"));
            let error = compiled.error.as_ref().filter(|error| error.line == 1);
            let warnings = compiled.warnings.iter().filter(|warning| warning.line == 1);
            (
                names(&compiled).join(" "),
                error.is_some(),
                warnings.count(),
            )
        };
        for word in list.split(' ') {
            assert_eq!(first(&format!("crash {word}")), first(""), "{list}: {word}");
        }
    }
    assert!(problem("acceptors are A B\ncrash are").starts_with("Line 1: “are”"));
}

#[test]
fn a_warning_shows_what_was_typed_and_what_was_read() {
    for (lines, warning) in [
        (
            "P proposes Inc.",
            r#"“Inc.” is read as “Inc”. To keep it as you typed it, write "Inc."."#,
        ),
        ("P proposes x=1; in round 2", "“x=1;” is read as “x=1”"),
        (
            "1.P proposes x\n1.P prepare -> all\nP accept -> all",
            "“1.P” is read as “P”",
        ),
        ("learners K Jr.\ncrash Jr. K", "“Jr.” is read as “Jr”"),
        ("learners :80 :81\ncrash :80 :81", "“:80” is read as “80”"),
        ("learners K L:\ncrash L", "“L:” is read as “L”"),
        ("learners dc1-2", "“dc1-2” is read as “dc1”, “dc2”"),
        ("learners 甲、乙和丙", "“乙和丙” is read as “乙”, “丙”"),
        (
            "learners New York, Rome",
            "“New York, Rome” is read as “New”, “York”, “Rome”",
        ),
        ("learners k;l, m", "“k;l, m” is read as “k”, “l”, “m”"),
        (
            "learners \"K  L\"\ncrash \"K  L\"",
            "“K  L” is read as “K L”",
        ),
    ] {
        let warnings = warnings(&format!("acceptors A B C\n{lines}"));
        assert!(
            matches!(&warnings[..], [only] if only.starts_with("Line 2") && only.contains(warning)),
            "{lines}: {warnings:?}"
        );
    }
}

#[test]
fn ordinary_scripts_have_no_warnings() {
    let lists = [
        "master replica1 replica2",
        "us:east eu:west",
        "us-east london",
        "A1-A5",
        "A, B and C",
        "甲、乙、丙",
        "参与者A 参与者B",
        "张三、李和平、王五",
        "中国 埃及 法国",
        "A1-A3, B1",
        "C: D: E:",
        "1 2 3",
        "\"New York\" Rome",
        "A\nlearners L-1",
    ];
    let lists = lists.map(|list| format!("acceptors {list}"));
    for script in SCRIPTS
        .into_iter()
        .chain(lists.iter().map(|script| &**script))
    {
        assert_eq!(warnings(script), [""; 0], "{script}");
    }
}

#[test]
fn an_expectation_may_spell_a_value_as_it_was_typed_or_read() {
    let script = |proposal: &str, claim: &str| {
        format!("acceptors A\nP proposes {proposal}\nP prepare -> A\nP accept -> A\nexpect {claim}")
    };
    for proposal in ["Inc.", "Inc. in round 3", "\"Inc.\""] {
        for claim in [
            "chosen Inc.",
            "Inc. chosen",
            "chosen \"Inc.\"",
            "A voted Inc.",
        ] {
            compiled(&script(proposal, claim));
        }
    }
    compiled(&script("Inc", "chosen Inc."));
    assert!(problem(&script("Inc", "chosen \"Inc.\"")).contains("expected “Inc.”"));
    assert!(problem(&script("\"Inc.\"", "chosen Inc")).contains("expected “Inc”"));
}

#[test]
fn an_expected_log_may_have_commas_in_or_between_its_commands() {
    let script = |commands: [&str; 2], log: &str| {
        let [first, second] = commands;
        format!(
            "protocol multi-paxos\nservers A\nA proposes {first}\nA prepare -> A\nA proposes {second}\nA accept -> A\nexpect log {log}"
        )
    };
    compiled(&script(["你好，世界", "a;b"], "你好，世界 a;b"));
    compiled(&script(["a", "b"], "a、b"));
    assert!(problem(&script(["a", "c"], "a、b")).contains("expected “a、b”"));
    assert!(Compiled::of(&script(["a", "b"], "[a, b]")).error.is_some());
}

#[test]
fn an_error_shows_a_line_that_works() {
    let start =
        "protocol multi-paxos\nservers A B C\nA proposes a\nA prepare -> A B\nA accept -> A B\n";
    for (typed, working) in [
        ("A prepare -> C (lost)", "A prepare -> C lost"),
        ("A accept (slot 1) -> C", "A accept slot 1 -> C"),
        ("partition {A} | {B, C}", "partition A | B, C"),
        ("partition {A} {B C}", "partition A | B C"),
        (
            "B proposes \"f(x)\" (in round 3)",
            "B proposes \"f(x)\" in round 3",
        ),
        ("expect log [a]", "expect log a"),
        ("B proposes b，in round 3", "B proposes b in round 3"),
        (
            "B proposes set x 1 in round 3",
            "B proposes \"set x 1\" in round 3",
        ),
        ("B proposes \"tea", "B proposes \"tea\""),
        ("B proposes b at round 3", "B proposes b in round 3"),
        ("B proposes b (round 3)", "B proposes b in round 3"),
        ("B proposes iced tea # yum", "B proposes \"iced tea\" # yum"),
        ("B proposes « iced tea »", "B proposes \"iced tea\""),
        ("A sends prepare to C", "A prepare -> C"),
        ("b and c crashes", "B and C crashes"),
        ("B and C crash", "crash B and C"),
        ("B proposes add x 1 #2", "B proposes \"add x 1 #2\""),
        ("B proposes '90s", "B proposes \"'90s\""),
        ("B proposes \"\"", "B proposes x"),
        ("B proposes in round 3", "B proposes x"),
        ("expect chosen = a", "expect chosen a"),
        ("A perpare -> C", "A prepare -> C"),
        ("A prepare C", "A prepare -> C"),
        ("crash c", "crash C"),
        ("crash C – for a while", "crash C # for a while"),
        ("A prepare -> D", "A prepare -> all"),
        ("expect", "expect no violation"),
    ] {
        let error = problem(&format!("{start}{typed}"));
        assert!(error.ends_with(&format!(": {working}")), "{typed}: {error}");
        compiled(&format!("{start}{working}"));
    }
    for (typed, working) in [
        ("{A, B, C}", "A, B, C"),
        ("A B C (my voters)", "A B C # (my voters)"),
        ("Node 1, Node 2 and C", "\"Node 1\", \"Node 2\", C"),
        ("X + Y + Z", "X Y Z"),
        ("are A and B", "A and B"),
        ("A B note", "A B \"note\""),
    ] {
        let error = problem(&format!("acceptors {typed}"));
        assert!(
            error.ends_with(&format!("would work: acceptors {working}")),
            "{error}"
        );
    }
}

#[test]
fn a_repeated_command_is_a_retry_with_a_warning() {
    let script = |second: &str| {
        format!(
            "protocol multi-paxos\nservers A B C\nA proposes \"add x 1\"\nB proposes \"{second}\""
        )
    };
    let [warning] = &warnings(&script("add x 1"))[..] else {
        panic!("expected one warning");
    };
    assert!(
        warning.starts_with("Line 4")
            && warning.contains("line 3")
            && warning.contains("\"add x 1 #2\"")
    );
    assert_eq!(warnings(&script("add x 1 #2")), [""; 0]);
}

#[test]
fn a_view_may_be_quoted() {
    let authoring =
        paxos_playground::scenario::Authoring::of_script("view: \"lanes\"\nacceptors A");
    assert_eq!(
        authoring.chosen_view().map(|view| view.name()),
        Some("lanes")
    );
}
