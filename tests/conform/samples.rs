//! Validates handwritten sample traces, some of them from `cases/`, and checks their verdicts, explanations, parse
//! errors and replays in the simulator. A rule such as "A3" is a line of the playground's Paxos pseudocode. In the API,
//! `Judging` holds the options, `is_played` asks for a replay, and `is_log` recognizes a trace.

use paxos_playground::conform::{Answer, Judging, Verdict, is_log};
use paxos_playground::export::{Format, export};
use paxos_playground::history::Run;
use paxos_playground::protocol::ProtocolName;
use paxos_playground::record::Record;
use paxos_playground::scenario::{BUILT_IN, Played, Scenario, built_in};
use paxos_playground::view::wrong_line::wrong_line;

use super::support::nemesis::Nemesis;
use super::{answer, validate};

const GOOD: &str = include_str!("cases/good.jsonl");
const HIDES: &str = include_str!("cases/hides.jsonl");
const LATE_ACCEPT: &str = include_str!("cases/late-accept.jsonl");
const LEARNS_EARLY: &str = include_str!("cases/learns-early.jsonl");
const OWN_VALUE: &str = include_str!("cases/own-value.jsonl");

fn validate_text(text: &str) -> Answer {
    answer(&text.lines().collect::<Vec<_>>())
}

/// Returns the header, and then the other lines in a random order that preserves the order of each process's own lines.
fn shuffled(text: &str, random: &mut Nemesis) -> Vec<String> {
    let mut lines = text.lines();
    let mut shuffled = vec![lines.next().unwrap().to_owned()];
    let mut left: Vec<&str> = lines.collect();
    let node = |line: &str| line.split_once("\"node\":").unwrap().1.chars().nth(1);
    while !left.is_empty() {
        let chosen = random.between(0, left.len() as u32 - 1) as usize;
        let first = left
            .iter()
            .position(|line| node(line) == node(left[chosen]));
        shuffled.push(left.remove(first.unwrap()).to_owned());
    }
    shuffled
}

#[test]
fn sample_traces_get_their_expected_answers() {
    let good = validate_text(GOOD);
    assert_eq!(good.verdict, Verdict::Conforms);
    assert_eq!(
        good.says,
        "no violation in 8 steps of 4 processes; chosen: \"x\""
    );
    for (trace, line, node, says, rule, mutation) in [
        (
            HIDES,
            6,
            "A",
            "A promises ballot 1.Q and reports no vote, but it has voted for \"x\" in ballot 1.P",
            "A3",
            "promise-hides-vote",
        ),
        (
            OWN_VALUE,
            7,
            "C",
            "C votes for \"y\" in ballot 1.Q, but A reports \"x\" in ballot 1.P, so the value must be \"x\"",
            "P5",
            "own-value-always",
        ),
        (
            LATE_ACCEPT,
            7,
            "B",
            "B votes for \"x\" in ballot 1.P after promising ballot 1.Q",
            "A5",
            "accept-ignores-promise",
        ),
        (
            LEARNS_EARLY,
            5,
            "L",
            "L learns \"x\" before it is chosen",
            "L2",
            "one-vote-learns",
        ),
    ] {
        let answer = validate_text(trace);
        assert_eq!(answer.verdict, Verdict::Violated);
        assert_eq!(
            (answer.line, answer.node.as_deref()),
            (Some(line), Some(node))
        );
        assert!(answer.says.starts_with(says), "{}", answer.says);
        assert_eq!((answer.rule, answer.mutation), (Some(rule), Some(mutation)));
    }
    let explained = validate_text(HIDES).explained;
    let expected = "Likely cause: promise-hides-vote (or amnesia-vote, if A restarted)";
    assert_eq!(explained.as_deref(), Some(expected));
}

#[test]
fn the_order_in_which_processes_are_interleaved_changes_no_answer() {
    for seed in 0..200 {
        let random = &mut Nemesis::new(seed);
        assert_eq!(answer(&shuffled(GOOD, random)).verdict, Verdict::Conforms);
        for trace in [HIDES, OWN_VALUE, LATE_ACCEPT, LEARNS_EARLY] {
            let (usual, lines) = (validate_text(trace), shuffled(trace, random));
            let other = answer(&lines);
            assert_eq!(other.mutations, usual.mutations, "{lines:#?}");
            let line = |answer: &Answer, lines: &[&str]| {
                lines[answer.line.unwrap() as usize - 1].to_owned()
            };
            let lines: Vec<&str> = lines.iter().map(String::as_str).collect();
            // `OWN_VALUE` is exempt: two acceptors vote for the wrong value, and whichever comes first is blamed.
            if trace != OWN_VALUE {
                let before: Vec<&str> = trace.lines().collect();
                assert_eq!(line(&other, &lines), line(&usual, &before));
            }
        }
    }
}

/// Validates `lines` under a header with the acceptors A, B and C.
fn validate_steps(lines: &[&str]) -> Answer {
    let header = r#"{"paxos":1,"acceptors":["A","B","C"]}"#;
    answer(&[&[header], lines].concat())
}

#[test]
fn timestamps_only_warn_unless_the_clock_is_shared() {
    let skewed = validate_text(&LEARNS_EARLY.replace(",\"clock\":\"shared\"", ""));
    assert_eq!(
        (skewed.verdict, skewed.warnings.len()),
        (Verdict::Conforms, 1)
    );
    let untimed = validate_text(&LEARNS_EARLY.replace("\"t\":1999,", ""));
    assert_eq!(untimed.verdict, Verdict::Conforms);
    assert!(
        untimed.unchecked[0].contains("timing of 1 step"),
        "{untimed:?}"
    );
}

#[test]
fn repeated_lines_conform() {
    let promise = r#"{"node":"A","step":"promise","ballot":1,"vote":null}"#;
    let other = r#"{"node":"B","step":"promise","ballot":1,"vote":null}"#;
    let vote = r#"{"node":"A","step":"accept","ballot":1,"value":{"b":[1],"a":null}}"#;
    let same = r#"{"node":"A","step":"accept","ballot":1,"value":{"a":null, "b":[ 1 ]}}"#;
    let shouted = other.replace("promise", "PROMISE");
    let answer = validate_steps(&[promise, promise, &shouted, vote, same]);
    assert_eq!(answer.verdict, Verdict::Conforms, "{answer:?}");
}

#[test]
fn the_order_of_lines_within_a_process_matters() {
    let first = r#"{"node":"A","step":"promise","ballot":1}"#;
    let second = r#"{"node":"A","step":"promise","ballot":2}"#;
    assert_eq!(validate_steps(&[first, second]).verdict, Verdict::Conforms);
    assert_eq!(validate_steps(&[first, second]).variants, [""; 0]);
    assert_eq!(
        validate_steps(&[second, first]).variants,
        ["answers-any-prepare"]
    );
}

#[test]
fn a_trace_without_promises_is_undecided_unless_it_is_partial() {
    let votes = [
        r#"{"paxos":1,"acceptors":["A","B","C"]}"#,
        r#"{"node":"A","step":"accept","ballot":1,"value":"x"}"#,
        r#"{"node":"B","step":"accept","ballot":1,"value":"x"}"#,
        r#"{"node":"C","step":"accept","ballot":2,"value":"y"}"#,
    ];
    let answer = answer(&votes[..3]);
    assert_eq!(answer.verdict, Verdict::Undecided);
    assert!(answer.help.unwrap().contains("--partial"));
    let partial = Judging {
        is_partial: true,
        ..Judging::default()
    };
    // With `is_partial`, the validator assumes promises that are missing (`supposed` counts them). They can explain the
    // first ballot, but not a different value in the second.
    let first = validate(&votes[..3], partial).unwrap();
    assert_eq!((first.verdict, first.supposed), (Verdict::Conforms, 2));
    let both = validate(&votes, partial).unwrap();
    assert_eq!(both.verdict, Verdict::Violated, "{both:?}");
}

#[test]
fn each_key_is_a_separate_decision() {
    let lines = GOOD.lines().skip(1);
    let keyed = lines.flat_map(|line| {
        ["one", "two"].map(|key| line.replace("{\"t\"", &format!("{{\"key\":\"{key}\",\"t\"")))
    });
    let keyed: Vec<String> = keyed.collect();
    let answer = validate_steps(&keyed.iter().map(String::as_str).collect::<Vec<_>>());
    assert_eq!(answer.verdict, Verdict::Conforms);
    assert!(
        answer
            .says
            .ends_with("chosen: \"x\" for \"one\", \"x\" for \"two\""),
        "{}",
        answer.says
    );
}

#[test]
fn a_misnamed_field_is_reported_as_such_and_not_as_a_violation() {
    let keyed = |key: &str| GOOD.replace("{\"t\"", &format!("{{\"{key}\":1,\"t\""));
    assert_eq!(validate_text(&keyed("instance")).unseen.len(), 1);
    assert!(validate_text(&keyed("instance")).unseen[0].contains("instance"));
    assert_eq!(validate_text(&keyed("key")).unseen, [""; 0]);
    let mixed = keyed("key").replacen("\"key\"", "\"kye\"", 1);
    let lines: Vec<&str> = mixed.lines().collect();
    let error = validate(&lines, Judging::default())
        .unwrap_err()
        .to_string();
    assert_eq!(error, "line 2: key is missing, but line 3 has one");
    let silent = validate_text(&GOOD.replace("\"vote\"", "\"last\""));
    assert!(silent.unseen[1].ends_with("4 of 4 have no vote field"));
}

#[test]
fn a_multi_paxos_promise_must_report_the_votes_of_all_slots() {
    let header = r#"{"paxos":1,"protocol":"multi-paxos","acceptors":["A","B","C"]}"#;
    let promise = |node: &str, ballot: u32, votes: &str| {
        format!(r#"{{"node":"{node}","step":"promise","ballot":{ballot},"votes":[{votes}]}}"#)
    };
    let vote = |node: &str, ballot: u32, slot: u32, value: &str| {
        format!(
            r#"{{"node":"{node}","step":"accept","ballot":{ballot},"slot":{slot},"value":"{value}"}}"#
        )
    };
    let reported = r#"{"slot":1000000,"ballot":1,"value":"y"}"#;
    let mut lines = vec![
        header.to_owned(),
        promise("A", 1, ""),
        promise("B", 1, ""),
        vote("A", 1, 0, "x"),
        vote("A", 1, 1_000_000, "y"),
        promise(
            "A",
            2,
            &format!(r#"{{"slot":0,"ballot":1,"value":"x"}},{reported}"#),
        ),
        promise("C", 2, ""),
        vote("C", 2, 0, "x"),
        vote("C", 2, 1_000_000, "y"),
    ];
    assert_eq!(answer(&lines).verdict, Verdict::Conforms);
    lines[5] = promise("A", 2, reported);
    let answer = answer(&lines);
    assert_eq!(
        (answer.line, answer.mutation),
        (Some(6), Some("promise-reports-last-slot"))
    );
    assert!(
        answer
            .says
            .starts_with("in slot 0, A promises ballot 2 and reports no vote"),
        "{}",
        answer.says
    );
}

#[test]
fn bad_input_is_named_with_its_line_and_field() {
    let header = r#"{"paxos":1,"acceptors":["A","B","C"]}"#;
    let promise = r#"{"node":"A","step":"promise","ballot":[1,"P"],"vote":null}"#;
    for (lines, why) in [
        (vec![], "line 1: the trace is empty"),
        (vec!["rubbish"], "line 1: no line is a header or a step"),
        (
            vec!["{", "\"version\": 1}"],
            "line 1: no line is a header or a step",
        ),
        (vec![r#"{"paxos":2}"#], "line 1: paxos is 2, but must be 1"),
        (vec![r#"{"paxos":1}"#], "line 1: acceptors is missing"),
        (
            vec![r#"{"paxos":1,"acceptors":["A","A"]}"#],
            "line 1: acceptors names \"A\" twice",
        ),
        (
            vec![r#"{"paxos":1,"acceptors":["A"],"phase1":2}"#],
            "line 1: phase1 is 2",
        ),
        (
            vec![header, &promise[..20], promise],
            "line 2: invalid JSON",
        ),
        (
            vec![
                header,
                r#"{"node":"Z","step":"accept","ballot":1,"value":1}"#,
            ],
            "line 2: node is \"Z\", which is not an acceptor (A, B, C)",
        ),
        (
            vec![header, r#"{"node":"A","step":"vote"}"#],
            "line 2: step is \"vote\", but must be one of prepare, promise",
        ),
        (
            vec![header, r#"{"node":"A","step":"accept","ballot":1}"#],
            "line 2: value is missing",
        ),
        (
            vec![header, r#"{"node":"A","step":"promise","ballot":1.5}"#],
            "line 2: ballot is 1.5, but must be a whole number",
        ),
        (
            vec![
                header,
                promise,
                r#"{"node":"A","step":"promise","ballot":7}"#,
            ],
            "line 3: ballot is 7, which cannot be compared with the earlier ballot 1.P",
        ),
        (
            vec![
                header,
                r#"{"node":"A","step":"promise","ballot":1,"vote":{"ballot":1}}"#,
            ],
            "line 2: vote.value is missing",
        ),
    ] {
        let error = validate(&lines, Judging::default())
            .unwrap_err()
            .to_string();
        assert!(error.starts_with(why), "{error}");
    }
}

#[test]
fn the_trace_in_the_docs_conforms() {
    let document = include_str!("../../docs/conform.md");
    let (_, trace) = document.split_once("```json\n").unwrap();
    let (trace, _) = trace.split_once("```").unwrap();
    let answer = validate_text(trace);
    assert_eq!((answer.verdict, answer.steps), (Verdict::Conforms, 4));
}

#[test]
fn shorthand_and_tlc_traces_are_read() {
    // In the shorthand, "p1" is a promise for ballot 1, and "a1x" a vote for x in ballot 1.
    let shorthand = ["A: p1 a1x p2 a2x", "B: p1 p2 a2x", "C: p2"];
    assert!(answer(&shorthand).says.ends_with("chosen: \"x\""));
    let wrong = ["A: p1 a1x p2", "B: p1 p2 a2y", "C: p1"];
    assert_eq!(answer(&wrong).mutation, Some("own-value-always"));
    // The error trace that TLC 2.15, the TLA+ model checker, printed for a module written by `paxos export --as tla`.
    let tlc = include_str!("cases/tlc.txt");
    let found = validate_text(tlc);
    assert_eq!((found.unit, found.line), ("state", Some(10)));
    assert_eq!(found.mutation, Some("own-value-always"));
    // Without the `msgs` variable, the steps are inferred from the acceptors' states.
    let without = tlc.lines().filter(|line| !line.starts_with("/\\ msgs"));
    let found = answer(&without.collect::<Vec<_>>());
    assert_eq!((found.unit, found.verdict), ("state", Verdict::Violated));
}

#[test]
fn exports_of_safe_scenarios_conform_and_those_that_choose_two_values_do_not() {
    for (id, _) in BUILT_IN {
        let played = Played::of(built_in(id).unwrap()).unwrap();
        let setup = &played.scenario().setup;
        if setup.protocol == ProtocolName::FirstVote {
            continue;
        }
        let is_unbroken = setup.mutations.iter().all(|rule| rule.is_variant())
            && setup.log_mutations.iter().next().is_none();
        let failed: Vec<&str> = played
            .cluster()
            .invariants()
            .filter_map(|(invariant, failure)| failure.map(|_| invariant.name()))
            .collect();
        let (is_safe, diverges) = (
            is_unbroken && failed.is_empty(),
            failed.contains(&"agreement"),
        );
        for format in ["itf", "shiviz"] {
            let answer =
                validate_text(&export(Format::parse(format).unwrap(), &played).unwrap()[0].text);
            assert!(
                !is_safe || answer.verdict == Verdict::Conforms,
                "{id} as {format}: {answer:?}"
            );
            assert!(
                !diverges || answer.verdict == Verdict::Violated,
                "{id} as {format}: {answer:?}"
            );
        }
    }
}

#[test]
fn a_trace_is_replayed_in_the_simulator_with_the_same_outcome() {
    let played = Judging {
        is_played: true,
        ..Judging::default()
    };
    let tlc = include_str!("cases/tlc.txt");
    for trace in [GOOD, HIDES, OWN_VALUE, LATE_ACCEPT, LEARNS_EARLY, tlc] {
        let answer = validate(&trace.lines().collect::<Vec<_>>(), played).unwrap();
        let scenario = answer.scenario.expect("the trace can be replayed");
        let cluster = scenario.play(|_, _| ()).unwrap();
        assert_eq!(scenario.expect.missed(&cluster), []);
        let fails = cluster.invariants().any(|(_, failure)| failure.is_some());
        assert_eq!(fails, answer.verdict == Verdict::Violated);
        assert_eq!(scenario.notes.len(), usize::from(fails));
        // The scenario round-trips through JSON.
        assert_eq!(Scenario::parse(&scenario.to_json()).unwrap(), scenario);
    }
}

/// Returns a trace in which C votes for "y", and then A and B vote for "x" in `ballots` higher ballots. It ends with
/// the line `last`, in which `NEXT` stands for the next round.
fn long_trace(ballots: u32, last: &str) -> Vec<String> {
    let mut lines = vec![
        r#"{"paxos":1,"acceptors":["A","B","C"]}"#.to_owned(),
        r#"{"node":"B","step":"promise","ballot":[1,"Q"],"vote":null}"#.to_owned(),
        r#"{"node":"C","step":"promise","ballot":[1,"Q"],"vote":null}"#.to_owned(),
        r#"{"node":"C","step":"accept","ballot":[1,"Q"],"value":"y"}"#.to_owned(),
    ];
    let mut vote = "null".to_owned();
    for ballot in 2..=ballots + 1 {
        for node in ["A", "B"] {
            lines.push(format!(
                r#"{{"node":"{node}","step":"promise","ballot":[{ballot},"P"],"vote":{vote}}}"#
            ));
        }
        for node in ["A", "B"] {
            lines.push(format!(
                r#"{{"node":"{node}","step":"accept","ballot":[{ballot},"P"],"value":"x"}}"#
            ));
        }
        vote = format!(r#"{{"ballot":[{ballot},"P"],"value":"x"}}"#);
    }
    lines.push(last.replace("NEXT", &(ballots + 2).to_string()));
    lines
}

#[test]
fn only_the_end_of_a_long_trace_is_replayed() {
    let played = Judging {
        is_played: true,
        ..Judging::default()
    };
    let hides = r#"{"node":"A","step":"promise","ballot":[NEXT,"P"],"vote":null}"#;
    let lines = long_trace(5_000, hides);
    let answer = validate(&lines, played).unwrap();
    assert_eq!(answer.line, Some(lines.len() as u32));
    let scenario = answer.scenario.expect("the trace can be replayed");
    // The scenario is a valid file, with one note (a caption shown during playback), for the offending line.
    let scenario = Scenario::parse(&scenario.to_json()).unwrap();
    assert_eq!(scenario.story().beats.len(), 1);
    assert!(
        (15_000..20_000).contains(&answer.left_out),
        "{}",
        answer.left_out
    );
    let mut run = Run::new(scenario.clone().into()).unwrap();
    run.run_until(scenario.until);
    let cluster = run.cluster();
    let chosen = cluster.chosen().map(|vote| &**cluster.text(vote.value));
    assert_eq!(chosen, Some("x"));
    let wrong = wrong_line(&run).expect("the offending line is part of the replay");
    let says = "Violation at line 20005";
    assert_eq!(wrong.title, says);
    // A's promise hides its vote, as in the trace.
    let step = serde_json::to_string(&Record::of(
        &scenario.setup,
        cluster,
        &run.events()[wrong.mark.event],
    ))
    .unwrap();
    assert!(step.contains("A") && !step.contains("\"x\""), "{step}");
    let short = validate(&long_trace(50, hides), played).unwrap();
    assert_eq!(short.left_out, 0);
}

#[test]
fn a_trace_is_recognized_by_its_first_lines() {
    for trace in [
        GOOD,
        "A: p1 a1x\nB: p1 a1x p2",
        "{\"#meta\":{\"format\":\"ITF\"},\"states\":[]}",
        "{\n  \"vars\": [],\n  \"states\": [",
        "Error: Invariant Agreement is violated.",
        // Without a header this is still a trace; the validator reports the missing header later.
        "{\"node\":\"A\"}\n{\"node\":\"B\"}",
    ] {
        assert!(is_log(trace), "{trace}");
    }
    for other in [
        "",
        "no",
        "{}",
        "{\"version\":1,\"processes\":[]}",
        "{\n  \"version\": 1,\n  \"title\": \"the \\\"states\\\"\"",
        "{\"version\":2,\"current\":0,\"runs\":[\n\"1\"]}",
    ] {
        assert!(!is_log(other), "{other}");
    }
}

#[test]
fn a_value_that_the_simulator_refuses_is_validated_but_not_replayed() {
    let played = Judging {
        is_played: true,
        ..Judging::default()
    };
    let blank = GOOD.replace("\"x\"", "\" \"");
    let answer = validate(&blank.lines().collect::<Vec<_>>(), played).unwrap();
    assert_eq!((answer.verdict, answer.scenario), (Verdict::Conforms, None));
}

#[test]
fn advice_on_missing_promises_names_slots_only_if_a_promise_covers_later_ones() {
    let of_keys = validate_steps(&[
        r#"{"node":"A","step":"promise","ballot":1,"key":"a"}"#,
        r#"{"node":"A","step":"promise","ballot":1,"key":"b"}"#,
        r#"{"node":"A","step":"accept","ballot":1,"key":"b","value":"x"}"#,
    ]);
    assert!(of_keys.help.unwrap().starts_with("Promises from B and C"));
    let of_slots = answer(&[
        r#"{"paxos":1,"acceptors":["A","B","C"],"protocol":"multi-paxos"}"#,
        r#"{"node":"A","step":"promise","ballot":1}"#,
        r#"{"node":"B","step":"promise","ballot":1,"slot":2}"#,
        r#"{"node":"A","step":"accept","ballot":1,"slot":1,"value":"x"}"#,
    ]);
    assert!(of_slots.help.unwrap().contains("only later slots"));
}

#[test]
fn an_undecided_trace_replays_the_key_in_question_if_it_has_a_step_to_replay() {
    let promise = |key: &str| {
        format!(r#"{{"node":"A","step":"promise","key":"{key}","ballot":1,"vote":null}}"#)
    };
    let vote = r#"{"node":"A","step":"accept","key":"c","ballot":1,"value":"x"}"#;
    let answer = validate_with_replay(&[&promise("a"), &promise("c"), vote]);
    assert_eq!(answer.verdict, Verdict::Undecided);
    assert!(answer.scenario.unwrap().title.ends_with("\"c\""));
    assert!(
        validate_with_replay(&[&promise("a"), vote])
            .scenario
            .is_none()
    );
}

#[test]
fn a_violation_is_replayed_for_any_order_of_per_node_files() {
    let lines = [
        r#"{"node":"A","step":"promise","ballot":1,"vote":null}"#,
        r#"{"node":"A","step":"accept","ballot":1,"value":"cats"}"#,
        r#"{"node":"B","step":"promise","ballot":1,"vote":null}"#,
        r#"{"node":"B","step":"accept","ballot":1,"value":"cats"}"#,
        r#"{"node":"B","step":"promise","ballot":2,"vote":[1,"cats"]}"#,
        r#"{"node":"B","step":"accept","ballot":2,"value":"dogs"}"#,
        r#"{"node":"C","step":"promise","ballot":2,"vote":null}"#,
        r#"{"node":"C","step":"accept","ballot":2,"value":"dogs"}"#,
    ];
    let (a, b, c) = (&lines[..2], &lines[2..6], &lines[6..]);
    for files in [
        [a, b, c],
        [a, c, b],
        [b, a, c],
        [b, c, a],
        [c, a, b],
        [c, b, a],
    ] {
        let scenario = validate_with_replay(&files.concat()).scenario.unwrap();
        let mut run = Run::new(scenario.clone().into()).unwrap();
        run.run_until(scenario.until);
        let mut invariants = run.cluster().invariants();
        let split = invariants.find(|(invariant, _)| invariant.name() == "agreement");
        assert!(split.unwrap().1.is_some(), "{files:?}");
    }
}

/// Validates `lines` under a header with the acceptors A, B and C, and asks for a scenario that replays them.
fn validate_with_replay(lines: &[&str]) -> Answer {
    let header = r#"{"paxos":1,"acceptors":["A","B","C"]}"#;
    let options = Judging {
        is_played: true,
        ..Judging::default()
    };
    validate(&[&[header], lines].concat(), options).unwrap()
}
