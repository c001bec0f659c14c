//! Tests the trace reader: ordinary variations in format must give the same result as the clean trace, and a damaged
//! line must be reported, never skipped.

use paxos_playground::conform::{Answer, Judging, Reader, Verdict, is_log};
use paxos_playground::scenario::Scenario;
use serde_json::{Value, json};

use super::support::nemesis::Nemesis;
use super::support::seeds::seeds;

/// A trace of correct Paxos.
const GOOD: &str = include_str!("cases/good.jsonl");
/// A trace in which an acceptor's promise does not report its earlier vote.
const HIDES: &str = include_str!("cases/hides.jsonl");
const HEADER: &str = r#"{"paxos":1,"acceptors":["A","B","C"]}"#;

/// Validates `text`. `map` renames its fields and steps, as the option `--map` of `paxos conform` does.
fn read(text: &str, map: &[&str]) -> Result<Answer, String> {
    let mut reader = Reader::new(&map.iter().map(|pair| pair.to_string()).collect::<Vec<_>>())?;
    reader
        .bytes(text.as_bytes())
        .map_err(|why| why.to_string())?;
    Ok(Answer::of(
        &reader.finish().map_err(|why| why.to_string())?,
        Judging::default(),
    ))
}

fn map_lines(text: &str, change: impl Fn(&str) -> String) -> String {
    text.lines().map(|line| change(line) + "\n").collect()
}

/// Asserts that applying `rewrite` to a conforming and a violating trace does not change their results, and that the
/// text is still recognized as a trace (`is_log`). `map` is as for `read`.
#[track_caller]
fn assert_same_result(map: &[&str], rewrite: impl Fn(&str) -> String) {
    for clean in [GOOD, HIDES] {
        let text = rewrite(clean);
        let (expected, found) = (
            read(clean, &[]).unwrap(),
            read(&text, map).unwrap_or_else(|why| panic!("{why}\n{text}")),
        );
        assert_eq!(
            (found.verdict, found.steps, found.mutation),
            (expected.verdict, expected.steps, expected.mutation),
            "{text}"
        );
        assert!(is_log(&text), "{text}");
    }
}

fn objects(text: &str) -> Vec<Value> {
    text.lines()
        .map(|line| serde_json::from_str(line).unwrap())
        .collect()
}

#[test]
fn wrappers_and_layout_do_not_change_the_result() {
    assert_same_result(&[], |text| format!("```json\n{text}```"));
    assert_same_result(&[], |text| {
        format!("\u{feff}{}\0\0\0", text.replace('\n', "\r\n"))
    });
    assert_same_result(&[], |text| {
        map_lines(text, |line| {
            format!("// {line}\n/* two\nlines */ {line}, // note {{\"step\":1}}")
        })
    });
    assert_same_result(&[], |text| text.replace("}\n", ",}\n"));
    assert_same_result(&[], |text| {
        map_lines(text, |line| {
            format!("\x1b[32mnode-1 |\x1b[0m 12:00:01 [main] {{t1}} level=info {line}\x1b[0m")
        })
    });
    assert_same_result(&[], |text| {
        map_lines(text, |line| {
            json!({"log": format!("{line}\n"), "stream": "stdout"}).to_string()
        })
    });
    assert_same_result(&[], |text| {
        map_lines(text, |line| {
            format!("{line}\n{HEADER}\n{{\"event\":\"tick\"}}\nError: connection refused")
        })
    });
    assert_same_result(&[], |text| json!(objects(text)).to_string());
    assert_same_result(&[], |text| format!("{:#}", json!(objects(text))));
    assert_same_result(&[], |text| {
        format!("[\n{}\n]", text.trim().replace('\n', ",\n"))
    });
    assert_same_result(&[], |text| {
        text.replace("\"node\"", "\"Node\"")
            .replace("\"ballot\"", "\"Ballot\"")
    });
    assert_same_result(&[], |text| {
        text.lines()
            .skip(1)
            .chain([HEADER])
            .collect::<Vec<_>>()
            .join("\n")
    });
}

#[test]
fn logfmt_and_mapped_fields_are_read() {
    let pairs = |line: &Value| {
        line.as_object()
            .unwrap()
            .iter()
            .map(|(name, value)| format!("{name}={value} "))
            .collect::<String>()
    };
    assert_same_result(&[], |text| {
        objects(text)
            .iter()
            .map(|line| format!("INFO {}\n", pairs(line)))
            .collect()
    });
    let map = [
        "node=f.node",
        "step=f.step",
        "ballot=f.ballot",
        "value=f.value",
        "vote=f.vote",
    ];
    assert_same_result(&map, |text| {
        objects(text)
            .iter()
            .map(|line| format!("{}\n", json!({"level": "INFO", "f": line})))
            .collect()
    });
    assert_same_result(
        &["ballot=round+by", "vote.ballot=last", "vote.value=was"],
        |text| {
            let flat = |mut line: Value| {
                if let Some(ballot) = line.as_object_mut().unwrap().remove("ballot") {
                    (line["round"], line["by"]) = (ballot[0].clone(), ballot[1].clone());
                }
                if let Some(vote) = line.as_object_mut().unwrap().remove("vote") {
                    (line["last"], line["was"]) = (vote["ballot"].clone(), vote["value"].clone());
                }
                format!("{line}\n")
            };
            objects(text).into_iter().map(flat).collect()
        },
    );
}

#[test]
fn ballots_and_missing_votes_have_many_spellings() {
    // Each pair has a lower and a higher ballot, both in the same notation.
    for [low, high] in [
        ["7", "8.0"],
        [r#""(1, 'P')""#, r#""1:Q""#],
        ["[0,9,1]", "[0,10,0]"],
        [r#"{"id":2,"n":1}"#, r#"{"id":1,"n":2}"#],
        [
            r#"{"counter":9,"epoch":1,"node":"z"}"#,
            r#"{"counter":1,"epoch":2,"node":"a"}"#,
        ],
        [r#"[1,"n9"]"#, r#"[1,"n10"]"#],
        [r#"[1,"10"]"#, r#"[1,"9"]"#],
        [
            r#""fffffffe-0000-11f0-8000-000000000001""#,
            r#""00000001-0001-11f0-8000-000000000001""#,
        ],
    ] {
        assert_same_result(&[], |text| {
            text.replace(r#"[1,"P"]"#, low).replace(r#"[1,"Q"]"#, high)
        });
    }
    for none in [
        "{}",
        "[]",
        "\"\"",
        "\"None\"",
        "false",
        "-1",
        "0",
        "[null,null]",
        r#"{"ballot":null,"value":null}"#,
        r#"{"ballot":0}"#,
        r#"{"ballot":[-1,-1],"value":""}"#,
        r#"{"ballot":{"n":0,"node":""},"value":""}"#,
    ] {
        assert_same_result(&[], |text| text.replace("null", none));
    }
}

#[test]
fn a_damaged_or_misspelled_line_is_an_error() {
    for (line, why) in [
        (
            r#"{"node":"A","step":"acept","ballot":1,"value":1}"#,
            "step is \"acept\"",
        ),
        (
            r#"{"node":"A","step":"decided","value":1}"#,
            "step is \"decided\"",
        ),
        (
            r#"{"node":"A","stpe":"accept","ballot":1,"value":1}"#,
            "--map step=stpe",
        ),
        (r#"{"node":"A","ballot":1,"value":1}"#, "step is missing"),
        (
            r#"{"fields":{"node":"A","step":"accept","ballot":1,"value":1}}"#,
            "--map step=fields.step",
        ),
        (
            r#"{"node":"A","step":"promise","ballot":[1,"P"],"vot":null}"#,
            "--map vote=vot",
        ),
        (
            r#"{"node":"A","step":"acc{"node":"B","step":"crash"}"#,
            "invalid JSON",
        ),
        (
            r#""A","step":"accept","ballot":1,"value":1}"#,
            "start of the object is missing",
        ),
        ("{'node': 'A', 'step': 'accept'}", "double quotes"),
        ("node=A step=accept ballot=1.P", "value is missing"),
        (
            "node=A step=accept ballot=1.P value=set x 1",
            "put it in double quotes",
        ),
        (
            "{Node:A Step:accept Ballot:1 Value:x}",
            "neither JSON nor logfmt",
        ),
        (r#"{"paxos":1,"phase_2":3}"#, "did you mean phase2"),
        (
            r#"{"paxos":1,"quorum_size":3}"#,
            "did you mean phase1 and phase2",
        ),
        ("node=A stp=accept ballot=1.P value=x", "step is missing"),
        (
            r#"{"node":"A","step":"promise","ballot":{"term":1,"round":2}}"#,
            "order of its fields is unclear",
        ),
        (
            r#"{"node":"A","step":"promise","ballot":[1,"P"],"vote":{"ballot":null,"value":"x"}}"#,
            "vote.value is \"x\"",
        ),
        (
            r#"{"paxos":1,"acceptors":["A","B","C"],"phase1":2} {"paxos":1,"phase1":3}"#,
            "an earlier header says 2",
        ),
    ] {
        let error = read(&GOOD.replacen('\n', &format!("\n{line}\n"), 1), &[]).unwrap_err();
        assert!(
            error.starts_with("line 2: ") && error.contains(why),
            "{line}: {error}"
        );
    }
}

#[test]
fn a_trace_that_is_cut_anywhere_is_read_and_never_violated() {
    let logfmt = "paxos=1 acceptors=A,B,C\nnode=A step=promise ballot=1\nnode=B step=promise ballot=1\n\
                  node=A step=accept ballot=1 value=cats\nnode=B step=accept ballot=1 value=cats\n";
    for (text, from) in [
        (GOOD, HEADER.len()),
        (logfmt, logfmt.find("node=B").unwrap()),
    ] {
        for end in from..text.len() {
            let answer =
                read(&text[..end], &[]).unwrap_or_else(|why| panic!("{why}\n{}", &text[..end]));
            assert_ne!(answer.verdict, Verdict::Violated, "{}", &text[..end]);
        }
    }
    for start in HEADER.len()..GOOD.len() {
        let answer = read(&format!("{}{HEADER}", &GOOD[start..]), &[])
            .unwrap_or_else(|why| panic!("{why}\n{}", &GOOD[start..]));
        assert_ne!(answer.verdict, Verdict::Violated, "{}", &GOOD[start..]);
    }
}

#[test]
fn an_undeclared_membership_change_is_undecided() {
    for change in [
        r#"{"paxos":1,"acceptors":["A","B","D"]}"#,
        r#"{"node":"A","step":"reconfigure"}"#,
    ] {
        let answer = read(
            &format!(
                "{GOOD}{change}\n{}",
                r#"{"node":"D","step":"promise","ballot":[2,"P"]}"#
            ),
            &[],
        )
        .unwrap();
        assert_eq!(
            (answer.verdict, answer.line),
            (Verdict::Undecided, Some(10))
        );
        assert!(answer.help.unwrap().contains("Declare the new acceptors"));
    }
}

#[test]
fn a_reported_vote_that_was_never_cast_does_not_conform() {
    let report = |vote: &str| {
        format!(
            "{GOOD}{{\"node\":\"C\",\"step\":\"promise\",\"ballot\":[3,\"P\"],\"votes\":[{vote},{{\"ballot\":[1,\"Q\"],\"value\":\"x\"}}]}}"
        )
    };
    let possible = report(r#"{"ballot":[1,"P"],"value":"x"}"#);
    assert_eq!(read(&possible, &[]).unwrap().verdict, Verdict::Undecided);
    let complete = possible.replacen('}', ",\"complete\":true}", 1);
    for trace in [
        complete,
        report(r#"{"ballot":[1,"P"],"value":"y"}"#),
        report(r#"{"ballot":[2,"P"],"value":"y"}"#),
    ] {
        // A3 is the line of the playground's Paxos pseudocode in which an acceptor reports its vote.
        assert_eq!(read(&trace, &[]).unwrap().rule, Some("A3"), "{trace}");
    }
}

#[test]
fn a_pasted_scenario_with_invalid_json_gets_a_specific_error() {
    for (text, why) in [
        ("```json\n{}\n```", "Markdown"),
        ("{ // five\n}", "comments"),
        ("{\"version\": 1,\n}", "trailing comma"),
        ("[1, ]", "trailing comma"),
    ] {
        let error = Scenario::parse(text).unwrap_err().to_string();
        assert!(error.contains(why), "{error}");
    }
}

#[test]
fn logfmt_may_be_colored_and_its_values_are_untyped() {
    let colored =
        format!("{GOOD}\x1b[36mnode\x1b[0m=C \x1b[36mstep\x1b[0m=learn \x1b[36mvalue\x1b[0m=y\n");
    assert_eq!(read(&colored, &[]).unwrap().verdict, Verdict::Violated);
    let numbers = "node=A step=promise ballot=1\nnode=B step=promise ballot=1\n\
                   node=A step=accept ballot=1 value=5\nnode=A step=promise ballot=2 vote=[1,\"5\"]\n";
    assert_eq!(
        read(&format!("{HEADER}\n{numbers}"), &[]).unwrap().verdict,
        Verdict::Conforms
    );
}

#[test]
fn a_refused_request_is_not_a_vote() {
    for refusal in [
        r#""ok":false"#,
        r#""ok":0"#,
        r#""ok":"False""#,
        r#""rejected":true"#,
        r#""result":"rejected""#,
    ] {
        let line =
            format!(r#"{{"node":"B","step":"accept","ballot":[1,"P"],"value":"x",{refusal}}}"#);
        let answer = read(&format!("{GOOD}{line}"), &[]).unwrap();
        assert_eq!(
            (answer.verdict, answer.skipped),
            (Verdict::Conforms, 1),
            "{refusal}"
        );
    }
}

#[test]
fn long_odd_lines_are_skipped_and_mutated_traces_never_panic() {
    for part in ["=", "/**/", "{ ", "ballot=( ", "\x1b["] {
        let answer = read(
            &format!("{GOOD}{}\n", part.repeat(900_000 / part.len())),
            &[],
        )
        .unwrap();
        assert_eq!(answer.verdict, Verdict::Conforms, "{part}");
    }
    let files = std::fs::read_dir("tests/conform/traces")
        .unwrap()
        .map(|file| file.unwrap().path());
    let texts: Vec<String> = std::collections::BTreeSet::from_iter(files)
        .iter()
        .filter_map(|path| std::fs::read_to_string(path).ok())
        .collect();
    // How many mutated traces got each verdict.
    let mut verdicts = [0; 3];
    for seed in seeds(5_000) {
        let random = &mut Nemesis::new(seed);
        let mut pick = |count: usize| random.between(0, count as u32 - 1) as usize;
        let mut bytes = texts[pick(texts.len())].clone().into_bytes();
        for _ in 0..=pick(3) {
            let (at, other) = (pick(bytes.len()), texts[pick(texts.len())].as_bytes());
            let line = other
                .split_inclusive(|byte| *byte == b'\n')
                .nth(pick(6))
                .unwrap_or_default();
            // Change a digit or an acceptor's name, copy a byte from another trace, or append a line of that trace.
            match bytes[at] {
                b'0'..=b'9' => bytes[at] = b'0' + pick(4) as u8,
                b'A'..=b'C' => bytes[at] = b'A' + pick(3) as u8,
                _ if pick(4) == 0 => bytes[at] = other[pick(other.len())],
                _ => bytes.extend(line),
            }
        }
        let mut reader = Reader::default();
        if let Some(log) = reader
            .bytes(&bytes)
            .ok()
            .and_then(|()| reader.finish().ok())
        {
            verdicts[Answer::of(
                &log,
                Judging {
                    is_partial: seed % 3 == 0,
                    is_played: true,
                },
            )
            .verdict as usize] += 1;
        }
    }
    // Every verdict must occur, unless only one seed is run.
    assert!(
        verdicts.iter().all(|&count| count > 0) || seeds(5_000).count() < 2,
        "{verdicts:?}"
    );
}

#[test]
fn relying_on_the_old_configuration_is_a_violation() {
    let trace = |rest: &[&'static str]| {
        let start = [
            r#"{"paxos":1,"acceptors":["A","B","C"],"protocol":"multi-paxos","complete":true}"#,
            r#"{"paxos":1,"from":5,"acceptors":["C","D","E"]}"#,
            r#"{"node":"A","step":"promise","ballot":1,"votes":[]}"#,
            r#"{"node":"B","step":"promise","ballot":1,"votes":[]}"#,
        ];
        super::validate(&[&start[..], rest].concat(), Default::default())
    };
    for (last, cause) in [
        (
            r#"{"node":"D","step":"accept","ballot":1,"slot":5,"value":"x"}"#,
            Some("phase-1-in-old-config"),
        ),
        (
            r#"{"node":"A","step":"propose","ballot":1,"slot":5,"value":"x"}"#,
            Some("window-ignored"),
        ),
    ] {
        let answer = trace(&[last]).unwrap();
        assert_eq!(
            (answer.verdict, answer.mutation),
            (Verdict::Violated, cause)
        );
        assert!(
            answer.says.ends_with("only C, D and E count in this slot"),
            "{}",
            answer.says
        );
    }
    let why = trace(&[r#"{"paxos":1,"from":7}"#])
        .err()
        .unwrap()
        .to_string();
    assert!(why.contains("from needs acceptors"), "{why}");
}
