//! Tests traces whose verdict or likely cause depends on a subtle detail. Most are validated four ways: as Paxos and as
//! Multi-Paxos, in one file and in one file per node.
//!
//! A rule such as "A3" is a line of the playground's Paxos pseudocode, and a `mutation` is a broken rule that is the
//! likely cause. In the shorthand notation, "p1" is a promise for ballot 1, and "a1x" a vote for x in ballot 1.

use paxos_playground::conform::{Answer, Judging, Reader, Verdict, is_log};
use serde_json::{Value, json};

use super::{answer, validate};

fn promise(node: &str, ballot: u32, vote: Option<(u32, &str)>) -> Value {
    let vote = vote.map(|(ballot, value)| json!({"ballot": ballot, "value": value}));
    json!({"node": node, "step": "promise", "ballot": ballot, "vote": vote})
}

fn vote(node: &str, ballot: u32, value: &str) -> Value {
    json!({"node": node, "step": "accept", "ballot": ballot, "value": value})
}

fn learn(value: &str) -> Value {
    json!({"node": "L", "step": "learn", "value": value})
}

/// Adds a timestamp to a line.
fn at(time: u32, mut line: Value) -> Value {
    line["t"] = time.into();
    line
}

/// Converts a line of single-decree Paxos to one of Multi-Paxos in slot 4.
fn in_slot(mut line: Value) -> Value {
    match line.as_object_mut().unwrap().remove("vote") {
        Some(Value::Null) => line["votes"] = json!([]),
        Some(vote) => line["votes"] = json!({ "4": vote }),
        None => line["slot"] = 4.into(),
    }
    line
}

/// Returns the answer for `lines` as a single file of single-decree Paxos, and asserts that the other three forms get
/// the same verdict for the same rule. The header has the acceptors A, B and C and claims completeness, unless `fields`
/// override that.
#[track_caller]
fn validate_four_ways(fields: Value, lines: &[Value]) -> Answer {
    let mut answers = Vec::new();
    for (protocol, is_split) in [
        ("paxos", false),
        ("paxos", true),
        ("multi-paxos", false),
        ("multi-paxos", true),
    ] {
        let mut header = json!({"paxos": 1, "acceptors": ["A", "B", "C"], "complete": true, "protocol": protocol});
        header
            .as_object_mut()
            .unwrap()
            .extend(fields.as_object().unwrap().clone());
        let mut lines = lines.to_vec();
        if protocol != "paxos" {
            lines = lines.into_iter().map(in_slot).collect();
        }
        if is_split {
            lines.sort_by_key(|line| std::cmp::Reverse(line["node"].to_string()));
        }
        let mut reader = Reader::default();
        reader.line(header.to_string().as_bytes()).unwrap();
        for file in lines.chunk_by(|one, other| !is_split || one["node"] == other["node"]) {
            if is_split {
                reader.file(file[0]["node"].as_str().unwrap()).unwrap();
            }
            file.iter()
                .for_each(|line| reader.line(line.to_string().as_bytes()).unwrap());
        }
        let options = Judging {
            is_played: true,
            ..Judging::default()
        };
        answers.push(Answer::of(&reader.finish().unwrap(), options));
    }
    for other in &answers {
        assert_eq!(
            (other.verdict, other.rule),
            (answers[0].verdict, answers[0].rule),
            "{other:?}"
        );
        for cause in ["quorum-too-small", "picks-value-again"] {
            assert_eq!(
                other.mutations.contains(&cause),
                answers[0].mutations.contains(&cause),
                "{other:?}"
            );
        }
    }
    answers.swap_remove(0)
}

#[test]
fn a_promise_may_be_logged_before_the_votes_that_it_reports() {
    let one = [
        promise("A", 1, None),
        promise("B", 1, None),
        vote("B", 1, "x"),
        promise("A", 2, Some((1, "x"))),
        vote("A", 1, "x"),
    ];
    let found = validate_four_ways(json!({"strict": true}), &one);
    assert_eq!(found.verdict, Verdict::Conforms);
    assert!(
        found
            .scenario
            .unwrap()
            .play(|_, _| ())
            .unwrap()
            .chosen()
            .is_some()
    );
    assert_eq!(validate_four_ways(json!({}), &one[..4]).rule, Some("A3"));

    let much_later = [
        vote("A", 2, "x"),
        promise("A", 3, Some((2, "x"))),
        promise("C", 2, None),
    ];
    let lines = [&one[..4], &much_later, &one[4..]].concat();
    assert_eq!(
        validate_four_ways(json!({}), &lines).verdict,
        Verdict::Conforms
    );

    let mut two = vec![
        promise("B", 1, None),
        promise("C", 1, None),
        promise("B", 2, None),
        promise("C", 2, None),
        promise("A", 3, Some((2, "y"))),
        vote("A", 1, "x"),
        vote("A", 2, "y"),
    ];
    assert_eq!(
        validate_four_ways(json!({}), &two).verdict,
        Verdict::Conforms
    );
    // Move A's vote in ballot 2 to the front of A's three lines. A then votes in ballot 1 after voting in ballot 2 and
    // promising ballot 3, and nothing shows that this vote was cast earlier.
    two[4..].rotate_right(1);
    assert_eq!(validate_four_ways(json!({}), &two).rule, Some("A5"));
}

#[test]
fn a_later_vote_cannot_justify_its_own_ballot() {
    let mut lines = vec![
        promise("B", 1, None),
        promise("A", 1, Some((1, "x"))),
        vote("A", 1, "x"),
    ];
    let found = validate_four_ways(json!({}), &lines);
    assert_eq!(found.verdict, Verdict::Violated);
    assert!(
        found.says.ends_with("casts that vote only later"),
        "{found:?}"
    );
    lines.push(promise("C", 1, None));
    assert_eq!(
        validate_four_ways(json!({}), &lines).verdict,
        Verdict::Conforms
    );
}

#[test]
fn a_later_vote_can_be_justified_by_a_report_of_a_higher_ballot() {
    let lines = [
        promise("A", 2, None),
        promise("B", 2, None),
        vote("B", 2, "x"),
        promise("A", 1, None),
        promise("B", 1, Some((2, "x"))),
        promise("C", 1, Some((1, "x"))),
        vote("C", 1, "x"),
    ];
    let found = validate_four_ways(json!({}), &lines);
    assert_eq!(found.verdict, Verdict::Conforms, "{found:?}");
}

#[test]
fn a_vote_before_its_quorum_is_a_violation_only_with_a_shared_clock() {
    let lines = |second: Value| {
        [
            at(10, promise("A", 1, None)),
            at(20, vote("A", 1, "x")),
            second,
        ]
    };
    let (late, shared) = (
        lines(at(30, promise("B", 1, None))),
        json!({"clock": "shared"}),
    );
    let found = validate_four_ways(shared.clone(), &late);
    assert_eq!(
        (found.verdict, found.line, found.rule),
        (Verdict::Violated, Some(3), Some("P4"))
    );
    assert!(
        found.says.contains("1 of 2 required promises at that time"),
        "{found:?}"
    );
    assert_eq!(found.mutations, ["counts-messages", "quorum-too-small"]);
    let incomplete = validate_four_ways(json!({"clock": "shared", "complete": false}), &late);
    assert_eq!(incomplete.verdict, Verdict::Undecided);

    let rule = "no vote before its quorum of promises";
    let skewed = validate_four_ways(json!({}), &late);
    assert_eq!(
        (skewed.verdict, skewed.warnings.len()),
        (Verdict::Conforms, 1)
    );
    assert!(!skewed.checked.contains(&rule));
    let untimed = validate_four_ways(shared.clone(), &lines(promise("B", 1, None)));
    assert!(!untimed.checked.contains(&rule));
    assert!(
        untimed.unchecked[1].contains("timing of 1 step"),
        "{untimed:?}"
    );
    assert!(
        validate_four_ways(shared, &lines(at(20, promise("B", 1, None))))
            .checked
            .contains(&rule)
    );
}

#[test]
fn a_late_promise_does_not_excuse_an_ignored_vote() {
    let lines = [
        at(1, promise("A", 1, None)),
        at(2, promise("B", 1, None)),
        at(3, vote("A", 1, "x")),
        at(4, promise("A", 2, Some((1, "x")))),
        at(5, promise("B", 2, None)),
        at(6, vote("B", 2, "y")),
        at(7, promise("C", 2, None)),
    ];
    let found = validate_four_ways(json!({"clock": "shared"}), &lines);
    assert_eq!(
        (found.line, found.rule, found.mutation),
        (Some(7), Some("P5"), Some("own-value-always"))
    );
}

/// A standby is a node that promises and votes although the header does not list it as an acceptor: here, D.
#[test]
fn a_standby_is_named_and_never_counted() {
    let mut lines = vec![
        promise("A", 1, None),
        promise("D", 1, None),
        vote("A", 1, "x"),
        vote("D", 1, "x"),
    ];
    let counted = validate_four_ways(json!({}), &lines);
    assert_eq!(
        (counted.verdict, counted.rule),
        (Verdict::Violated, Some("P4"))
    );
    lines.extend([promise("B", 1, None), promise("D", 2, None)]);
    let found = validate_four_ways(json!({}), &lines);
    assert_eq!((found.verdict, found.chosen.len()), (Verdict::Conforms, 0));
    assert!(found.scenario.is_some());
    for answer in [counted, found] {
        assert!(
            answer.notes[0].starts_with("promises and votes of D do not count"),
            "{answer:?}"
        );
    }
    lines.push(learn("x"));
    assert_eq!(validate_four_ways(json!({}), &lines).rule, Some("L2"));

    let header = json!({"paxos": 1, "acceptors": ["A", "B", "C"]});
    let misspelled =
        [header, promise("A", 1, None), promise("b", 1, None)].map(|line| line.to_string());
    assert_eq!(
        validate(&misspelled, Judging::default()).unwrap_err().line,
        3
    );
}

#[test]
fn a_small_quorum_is_a_cause_in_both_phases() {
    let five = json!({"acceptors": ["A", "B", "C", "D", "E"]});
    let mut lines = vec![
        promise("A", 1, None),
        promise("B", 1, None),
        vote("A", 1, "x"),
        vote("B", 1, "x"),
    ];
    let early = validate_four_ways(five.clone(), &lines);
    lines.extend([promise("C", 1, None), learn("x")]);
    for (found, rule) in [(early, "P4"), (validate_four_ways(five, &lines), "L2")] {
        assert_eq!(found.rule, Some(rule));
        assert!(found.explained.unwrap().contains("quorum-too-small"));
    }
}

#[test]
fn a_second_value_in_a_ballot_is_blamed_on_picking_again_only_if_it_was_reported() {
    let lines = |second| {
        [
            promise("B", 1, None),
            promise("C", 1, None),
            vote("C", 1, "x"),
            promise("A", 2, None),
            promise("B", 2, None),
            vote("A", 2, "y"),
            promise("C", 2, Some((1, "x"))),
            vote("B", 2, second),
        ]
    };
    assert_eq!(
        validate_four_ways(json!({}), &lines("x")).mutation,
        Some("picks-value-again")
    );
    assert_eq!(
        validate_four_ways(json!({}), &lines("z")).mutations,
        ["shared-ballots", "forgetful-proposer"]
    );
}

#[test]
fn an_overwritten_vote_is_blamed_if_it_explains_the_proposal() {
    let shorthand = |last: &str| {
        let b = format!("B: p1 a2x a1y p3 a3{last}");
        answer(&["A: p1 p3", &b, "C: p2 a2x", "D: p1 p2 p3", "E: p2 a2x"])
    };
    let found = shorthand("y");
    assert_eq!(
        (found.verdict, found.line, found.mutation),
        (Verdict::Violated, Some(2), Some("accept-keeps-promise"))
    );
    assert_eq!(
        shorthand("z").mutations[..2],
        ["own-value-always", "promise-hides-vote"]
    );
    assert_eq!(shorthand("x").verdict, Verdict::Conforms);
}

#[test]
fn shorthand_ballots_may_name_their_proposer() {
    for (steps, chosen) in [
        ("p2.1 a2.1x", "x"),
        ("p2.9 p2.10 a2.10x", "x"),
        ("P1.Q, P2.P, A2.PX", "X"),
        ("p2.S1 a2.S1v1", "v1"),
        ("p2.alice a2.alice=5", "5"),
        ("p2 a2=5", "5"),
        ("p2 a2x=1", "x=1"),
    ] {
        let lines = [format!("A: {steps}"), format!("B: {steps}"), "C:".into()];
        let found = answer(&lines);
        assert!(
            found.says.ends_with(&format!("chosen: {chosen:?}")) && found.variants.is_empty(),
            "{found:?}"
        );
        assert!(is_log(&lines.join("\r")), "{steps}");
    }
    assert_eq!(answer(&["A: p2.1 p2.3 a2.1x", "B: p2.1"]).rule, Some("A5"));
    for step in ["a2.1", "p2.", "a2.é", "p3", "p2.1,a2.1x"] {
        let error = validate(&["A: p2.1", &format!("B: {step}")], Judging::default());
        assert_eq!(error.unwrap_err().line, 2, "{step}");
    }
}

#[test]
fn a_line_break_counts_once_wherever_a_chunk_ends() {
    for end in ["\n", "\r\n", "\r"] {
        let text = include_str!("cases/hides.jsonl").replace('\n', &end.repeat(2));
        for size in [1, 2, 7, text.len()] {
            let mut reader = Reader::default();
            text.as_bytes()
                .chunks(size)
                .for_each(|chunk| reader.bytes(chunk).unwrap());
            let found = Answer::of(&reader.finish().unwrap(), Judging::default());
            // The violation is on line 6 of the file, which the doubled line breaks move to line 11.
            assert_eq!(found.line, Some(11), "{end:?} in chunks of {size}");
        }
    }
}

#[test]
fn timestamps_keep_their_nanoseconds() {
    for format in [
        "1700000000000000{}",
        "1700000000.000000{}",
        "2026-01-01T00:00:00.000000{}Z",
    ] {
        let timed = |nanos: &str, mut line: Value| {
            line["t"] = format.replace("{}", nanos).into();
            line
        };
        for (voted, verdict) in [("002", Verdict::Violated), ("101", Verdict::Conforms)] {
            let lines = [
                timed("001", promise("A", 1, None)),
                timed(voted, vote("A", 1, "x")),
                timed("100", promise("B", 1, None)),
            ];
            assert_eq!(
                validate_four_ways(json!({"clock": "shared"}), &lines).verdict,
                verdict,
                "{format}"
            );
        }
    }
}

#[test]
fn steps_that_would_be_misread_are_refused() {
    let line = vote("A", 1, "x").to_string();
    // `wide` is the line in UTF-16, read as UTF-8. `narrow` is the line in UTF-8, read as UTF-16.
    let wide: String = line.chars().flat_map(|letter| [letter, '\0']).collect();
    let narrow = String::from_utf16le(&line.as_bytes()[..line.len() / 2 * 2]).unwrap();
    for (text, why) in [
        (format!("{line}\n{wide}\n"), "the encoding changes"),
        (format!("{line}\n{narrow}\n"), "the encoding changes"),
        ("A: p1.alice a1.alicex\n".into(), "as in a1.alice=x"),
    ] {
        let error = validate(&text.lines().collect::<Vec<_>>(), Judging::default())
            .err()
            .unwrap();
        assert!(error.to_string().contains(why), "{error}");
    }
}

#[test]
fn a_ballot_that_two_nodes_propose_in_is_called_shared() {
    let ballot = json!([1, "P"]);
    let promise = |node| json!({"node": node, "step": "promise", "ballot": ballot, "vote": null});
    let propose =
        |node, value| json!({"node": node, "step": "propose", "ballot": ballot, "value": value});
    for (second, cause) in [("Q", "shared-ballots"), ("P", "forgetful-proposer")] {
        let lines = [
            promise("A"),
            promise("B"),
            propose("P", "x"),
            propose(second, "y"),
        ];
        assert_eq!(validate_four_ways(json!({}), &lines).mutation, Some(cause));
    }
}

#[test]
fn a_repeated_promise_can_extend_to_earlier_slots() {
    let verdict = |first_slot: u32| {
        let lines = [
            json!({"paxos": 1, "acceptors": ["A"], "protocol": "multi-paxos"}),
            json!({"node": "A", "step": "promise", "ballot": 1, "votes": []}),
            json!({"node": "A", "step": "promise", "ballot": 2, "slot": 5, "votes": []}),
            json!({"node": "A", "step": "promise", "ballot": 2, "slot": first_slot}),
            in_slot(vote("A", 1, "x")),
        ];
        answer(&lines.map(|line| line.to_string())).verdict
    };
    // The vote is in slot 4, so only a promise from that slot on forbids it.
    assert_eq!([5, 4].map(verdict), [Verdict::Conforms, Verdict::Violated]);
}
