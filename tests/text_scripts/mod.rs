//! Tests text scripts: their runs, captions and errors, and writing a run back as text.

mod ballots;
mod claims;
mod grammar;
mod links;
mod round_trip;
mod spellings;

use expect_test::expect_file;
use paxos_playground::history::Run;
use paxos_playground::scenario::text::{Compiled, is_script};
use paxos_playground::scenario::{Authoring, Expect, Played, Scenario};
use paxos_playground::simulation::Fact;
use proptest::prelude::Strategy;
use proptest::sample::select;

use crate::support::fuzz::{Input, edited, try_all};
use crate::support::seeds::scaled;

const SEEN: &str = include_str!("seen.paxos");
const DUEL: &str = include_str!("duel.paxos");
const LATE: &str = "acceptors A B C D\nquorums prepare 3, accept 2\nP proposes x in round 5\nP prepare -> A B C, no reply yet
A B promise -> P\nC promise -> P\nP retries in round 9\nP accept in round 5 -> A D\nexpect chosen x\n";
const GAP: &str = include_str!("gap.paxos");
const FAULTS: &str = include_str!("faults.paxos");
/// An old leader's Accept waits out a partition, and a late duplicate changes nothing.
const DEPOSED: &str = "protocol multi-paxos\nservers A B C\nA proposes a in round 1\nA prepare -> all\nA accept -> all
partition A | B C\nA proposes b\nC retries in round 2\nC prepare -> all\nC proposes c\nC accept -> B C, no reply
B C accepted -> C\nheal\nA accept slot 2 -> B\nexpect B rejected 1\nA accept slot 1 -> C twice\nC accept -> A lost
expect log a c\n";
const SCRIPTS: [&str; 10] = [
    SEEN,
    DUEL,
    LATE,
    include_str!("hello.paxos"),
    include_str!("amnesia.paxos"),
    include_str!("labels.paxos"),
    include_str!("letters.paxos"),
    FAULTS,
    GAP,
    DEPOSED,
];

/// Plays a compiled scenario, which must do exactly what the rehearsal did.
fn play(scenario: &Scenario) -> Played {
    let played = Played::of(scenario.clone()).unwrap();
    assert!(played.cluster().waiting().is_empty());
    assert!(
        !played
            .events()
            .iter()
            .any(|event| matches!(event.fact, Fact::Refused { .. }))
    );
    assert_eq!(scenario.story().beats.len(), scenario.notes.len());
    played
}

/// Returns the error or the first missed expectation of a script.
fn problem(text: &str) -> String {
    Scenario::parse(text).expect_err(text).0
}

#[test]
fn scripts_meet_their_expectations_as_files_and_as_links() {
    for text in SCRIPTS {
        let scenario = Scenario::parse(text).unwrap();
        assert_eq!(scenario.expect.missed(play(&scenario).cluster()), []);
        assert_eq!(
            Scenario::parse(&scenario.to_json()).unwrap().setup,
            scenario.setup
        );
        let mut run = Run::new(scenario.into()).unwrap();
        run.set_authoring(Authoring::parse(text).unwrap());
        let opened = Run::from_link(&run.to_link()).unwrap();
        assert!(opened.is_same_choice(&run));
        assert_eq!(opened.source().unwrap().as_ref(), text);
    }
}

#[test]
fn each_line_has_one_caption() {
    let captions = SCRIPTS.map(|text| {
        let compiled = Compiled::of(text);
        let notes = compiled.lines.iter().zip(compiled.scenario.notes);
        Vec::from_iter(notes.map(|(line, note)| format!("{line} {}", note.text))).join("\n")
    });
    expect_file!["captions.txt"].assert_eq(&captions.join("\n\n"));
}

#[test]
fn an_error_names_its_line_and_its_cause() {
    let errors = [
        "P prepare -> A\nP accept -> A B",
        "P prepare -> A D",
        "P prepare -> a",
        "P perpare -> A",
        "P prepare A B",
        "P prepare -> A\nP prepare -> A",
        "P prepare -> A B\nP retries\nP accept -> A",
        "P prepare -> A\nA promise -> P",
        "Q proposes y\nQ prepare -> all\nP prepare -> all\nP accept -> all",
        "Q proposes y\nQ prepare -> A\nP prepare -> A, no reply\nA promise -> P",
        "P retries in round 1",
        "P retries in round 0",
        "crash P\nrestart P\nP retries",
        "restart A",
        "crash P\nP accept -> A",
        "A prepare -> B",
        "Q proposes iced coffee",
        "Q proposes \"tea",
        "p proposes y",
        "expcet chosen x",
        "expect violation agrement",
        "break amnesia",
        "break amnesa",
        "hello there",
        "P accept x -> A",
        "crash A (why)",
        "crash C..A",
        "P prepare -> A B\nP accept -> A\nexpect chosen x\nP accept -> B",
        "P prepare -> A B\nP accept -> C\nQ proposes y\nQ prepare -> all\nQ accept -> all\nexpect chosen x",
        "drop P prepare -> C",
        "crash A\nP prepare -> A B\nrestart A\nP prepare -> A",
        "P prepare -> all\nP accept -> all\nP proposes y\nP accept -> all",
        "P accept slot 2 -> A",
        "expect log x",
        "A accepted x in round 12",
        "A promised 5",
        "client sends x to P",
        "P learn -> A",
        "P proposes y in fast round 2",
        "protocol raft",
        "P prepare -> A B, C lost",
        "P prepare -> A lost, B",
        "P prepare -> A, reply lost",
        "P prepare -> A lost\nP prepare -> A",
        "partition P A | B",
        "partition P A | B C\nQ proposes y",
        "heal",
    ]
    .map(|lines| problem(&format!("acceptors A B C\nP proposes x\n{lines}")));
    let log_errors = [
        "B prepare -> all",
        "A proposes b in round 2",
        "A proposes b in slot 2",
        "A proposes a",
        "A accept slot 2 -> B",
        "A accept slots 1-2 -> B",
        "A prepare slot 1 -> B",
        "A accept -> all\nB proposes b\nB prepare -> all\nB accept slot 1 -> all",
        "A accept -> all\nexpect log a b",
        "A accept -> all\nexpect slot 1 chosen b",
        "A accept -> all\nexpect nothing chosen",
    ]
    .map(|lines| {
        problem(&format!(
            "protocol multi-paxos\nservers A B C\nA proposes a\nA prepare -> all\n{lines}"
        ))
    });
    expect_file!["errors.txt"].assert_eq(&[&errors[..], &log_errors].concat().join("\n"));
}

#[test]
fn ordinary_variations_make_no_difference() {
    for text in SCRIPTS {
        for varied in [
            format!("\u{feff}```paxos\n{text}```").replace('\n', "\r\n"),
            text.replace('\n', "  \n\t "),
            text.replace('\n', "\r"),
            format!("```paxos\n{text}```\n\n<script defer src=\"markdown.js\"></script>"),
            text.replace(" -> ", "→")
                .replace("A B", "A, B")
                .replace("\"iced coffee\"", "“iced coffee”"),
            text.replace("prepare", "PREPARE:")
                .replace("expect ", "Expect:")
                .replace("proposes", "Proposes :")
                .replace("note:", "NOTE"),
        ] {
            assert_eq!(Scenario::parse(&varied), Scenario::parse(text), "{varied}");
        }
    }
}

#[test]
fn names_values_and_notes_stay_text() {
    let note = "{A} -> <b>, # “function propose(x)”";
    let text = format!(
        "acceptors A \"all\"\nP proposes \"a -> #b, \\\"c\\\"\"\nP prepare -> \"all\"\nnote: {note}"
    );
    let run = Run::new(Scenario::parse(&text).unwrap().into())
        .unwrap()
        .completed();
    assert_eq!(&*run.values()[0], "a -> #b, \"c\"");
    assert_eq!(run.stops().captions[2][1], note);
    assert_eq!(
        Scenario::parse(&run.as_text().unwrap())
            .unwrap()
            .script
            .len(),
        3
    );
}

#[test]
fn other_kinds_of_file_are_not_scripts() {
    assert!(is_script("acceptrs A B C\nP proposes x"));
    for folder in [
        "tests/conform/traces",
        "tests/conform/cases",
        "examples/programs",
    ] {
        for file in std::fs::read_dir(folder)
            .unwrap()
            .map(|entry| entry.unwrap().path())
        {
            assert!(
                !is_script(&std::fs::read_to_string(&file).unwrap_or_default()),
                "{file:?}"
            );
        }
    }
}

#[test]
fn the_longest_script_plays_and_a_longer_one_is_refused() {
    let script = |cluster: &str, ballots| {
        format!(
            "{cluster}\n{}",
            "A proposes x\nA prepare -> all\nA accept -> all\n".repeat(ballots)
        )
    };
    for longest in [
        script("servers A B C", 333),
        script("servers A B C D E\nlearners A B C D E", 146),
    ] {
        let scenario = Scenario::parse(&longest).unwrap();
        play(&Scenario::parse(&scenario.to_json()).unwrap());
    }
    for longer in [
        script("servers A B C", 334),
        script("servers A B C D E", 333),
        script("servers A", 100_000),
    ] {
        assert!(
            Scenario::parse(&longer)
                .unwrap_err()
                .0
                .contains("exceeds the limit")
        );
    }
}

#[test]
fn a_server_starts_above_its_own_promise_only_if_the_file_says_so() {
    let stored = include_str!("below-own-promise.json");
    let new = stored.replacen('{', r#"{"rules": {"aboveOwnPromise": true},"#, 1);
    let round = |file: &str| {
        play(&Scenario::parse(file).unwrap())
            .cluster()
            .chosen()
            .map(|vote| vote.ballot.round.0)
    };
    assert_eq!([round(stored), round(&new)], [None, Some(2)]);
}

#[test]
fn no_text_causes_a_panic_and_every_compiled_run_plays() {
    let tokens = [
        "\n",
        " ",
        "->",
        "→",
        "\"",
        "“",
        "\\",
        ":",
        "#",
        " all",
        " in round ",
        "4294967295",
        ", no reply",
        "\ncrash P\n",
        "\nP retries\n",
        "é",
        " lost",
        " twice",
        " slot 2",
        " | ",
        "\nheal\n",
        "\npartition A\n",
        "\nprotocol multi-paxos\n",
        "\nB retries in round n\n",
        "\nexpect A voted ",
        "(3,",
        "..",
        "-",
        "，",
        "\n1. ",
        "\u{200b}",
        "\0",
    ];
    let token = select(tokens.to_vec()).prop_map(|token| token.as_bytes().to_vec());
    let inputs = edited(
        SCRIPTS.map(|text| text.as_bytes().to_vec()).into(),
        30,
        token,
    )
    .prop_map(Input);
    try_all(scaled(40_000) as u32, 1, &inputs, |Input(bytes)| {
        let compiled = Compiled::of(&String::from_utf8_lossy(&bytes));
        let played = play(&compiled.scenario);
        if compiled.error.is_none() {
            let Expect { chosen, log, .. } = compiled.scenario.expect.clone();
            let missed = Expect {
                chosen,
                log,
                ..Expect::default()
            }
            .missed(played.cluster());
            assert!(
                missed.iter().all(|it| it.0.contains("violat")),
                "{missed:?}"
            );
            Scenario::parse(&compiled.scenario.to_json()).unwrap();
        }
        Ok(())
    });
}
