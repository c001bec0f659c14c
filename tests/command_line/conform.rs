//! Tests `paxos conform`, which validates a trace of a Paxos implementation: its verdicts, options, input encodings and
//! errors. The traces are in `tests/conform`.
//!
//! The exit status is 0 if the trace conforms, 1 for a violation, 2 for bad input, and 3 if the trace leaves the answer
//! undecided.

use std::io::Write as _;

use serde_json::Value;

use super::run;

/// A trace in which, on line 6, an acceptor's promise does not report its earlier vote.
const HIDES: &str = include_str!("../conform/cases/hides.jsonl");
/// A trace of correct Paxos.
const GOOD: &str = include_str!("../conform/cases/good.jsonl");

#[test]
fn the_exit_status_reflects_the_verdict() {
    let (status, out, err) = run(&["conform", "-"], GOOD);
    assert_eq!((status, &*err), (0, ""));
    assert!(
        out.starts_with(
            "conforms: no violation in 8 steps of 4 processes; chosen: \"x\"\nchecked: "
        ),
        "{out}"
    );
    let (status, out, err) = run(&["conform", "tests/conform/cases/hides.jsonl"], "");
    assert_eq!((status, &*err), (1, ""));
    let document = include_str!("../../docs/conform.md");
    let shown = out.replace("tests/conform/cases/hides.jsonl", "trace.jsonl");
    assert!(
        document.contains(&shown),
        "docs/conform.md should show this:\n{shown}"
    );
    let (_, out, _) = run(&["conform", "-", "--link"], HIDES);
    assert!(out.contains("http://127.0.0.1:8080/#3"), "{out}");
    let votes = GOOD.lines().filter(|line| !line.contains("promise"));
    let votes = votes.collect::<Vec<_>>().join("\n");
    let (status, out, _) = run(&["conform", "-"], &votes);
    assert_eq!(status, 3);
    assert!(out.starts_with("<stdin>:2: undecided: "), "{out}");
    let (status, out, _) = run(&["conform", "-", "--partial"], &votes);
    assert_eq!(status, 0, "{out}");
    assert!(out.contains("assumed: 4 missing promises"), "{out}");
}

#[test]
fn the_json_names_the_violated_rule_and_the_counterexample_length() {
    let (status, out, _) = run(&["conform", "-", "--json"], HIDES);
    assert_eq!(status, 1);
    let answer: Value = serde_json::from_str(&out).unwrap();
    let expected: [(&str, Value); 5] = [
        ("verdict", "violated".into()),
        ("line", 6.into()),
        ("node", "A".into()),
        ("rule", "A3".into()),
        ("mutation", "promise-hides-vote".into()),
    ];
    for (field, value) in expected {
        assert_eq!(answer[field], value, "{field}");
    }
    // `harm` is the shortest counterexample of the broken rule.
    assert_eq!(answer["harm"]["steps"], 12);
}

#[test]
fn map_translates_custom_field_and_step_names() {
    let foreign = GOOD
        .replace("\"promise\"", "\"Promised\"")
        .replace("\"node\"", "\"host\"");
    let (status, _, err) = run(&["conform", "-"], &foreign);
    assert_eq!(status, 2);
    assert!(
        err.contains("line 2: step is \"Promised\", but must be one of prepare"),
        "{err}"
    );
    let (status, out, err) = run(
        &["conform", "-", "--map", "promise=Promised,node=host"],
        &foreign,
    );
    assert_eq!(status, 0, "{out}{err}");
    let (status, _, err) = run(&["conform", "-", "--map", "promised=Promised"], GOOD);
    assert_eq!(status, 2);
    assert!(
        err.starts_with("paxos: --map has \"promised\", but the standard names are "),
        "{err}"
    );
}

#[test]
fn an_overlong_line_or_a_missing_file_is_refused() {
    let header = GOOD.lines().next().unwrap();
    let (status, _, err) = run(
        &["conform", "-"],
        &format!("{header}\n{}", "x".repeat(3_000_000)),
    );
    assert_eq!(status, 2);
    assert!(
        err.contains("line 2: it has more than 1000000 bytes"),
        "{err}"
    );
    let (status, _, err) = run(&["conform", "no-such-file"], "");
    assert_eq!(status, 2);
    assert!(err.starts_with("paxos: no-such-file: "), "{err}");
}

#[test]
fn the_json_output_of_run_can_be_validated() {
    let (_, log, _) = run(&["run", "own-value-always", "--json"], "");
    let (status, out, _) = run(&["conform", "-"], &log);
    assert_eq!(status, 1);
    assert!(out.contains("own-value-always"), "{out}");
}

#[test]
fn every_sample_trace_gets_its_verdict() {
    let table = include_str!("../conform/traces/expected.tsv");
    for row in table.lines().skip(1) {
        let [args, status, phrase] = row.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{row}")
        };
        let path = |arg: &str| format!("tests/conform/traces/{arg}");
        // Turn the names of sample traces, and of the file that `--save` writes, into paths.
        let args: Vec<String> = args
            .split(' ')
            .map(|arg| {
                if std::fs::exists(path(arg)).unwrap() {
                    path(arg)
                } else if arg == "saved.json" {
                    format!("{}/{arg}", env!("CARGO_TARGET_TMPDIR"))
                } else {
                    arg.into()
                }
            })
            .collect();
        let args: Vec<&str> = ["conform"]
            .into_iter()
            .chain(args.iter().map(String::as_str))
            .collect();
        let (found, out, err) = run(&args, "");
        assert_eq!(found.to_string(), status, "{row}: {out}{err}");
        assert!(out.contains(phrase), "{row}: {out}");
    }
}

#[test]
fn a_failed_save_does_not_withhold_the_verdict() {
    for (trace, status) in [(GOOD, 0), (HIDES, 1)] {
        let (found, out, err) = run(
            &["conform", "-", "--save", "no/such/folder/run.json"],
            trace,
        );
        assert_eq!(found, status);
        assert!(
            out.contains(["conforms", "violated"][status as usize]) && err.contains("--save"),
            "{out}{err}"
        );
    }
}

#[test]
fn a_trace_is_not_overwritten_and_not_blamed_for_an_option() {
    let path = concat!(env!("CARGO_TARGET_TMPDIR"), "/own.jsonl");
    std::fs::write(path, GOOD).unwrap();
    let (status, _, err) = run(&["conform", path, "--save", path], "");
    assert!(status == 0 && err.contains("overwrite"), "{err}");
    assert_eq!(std::fs::read_to_string(path).unwrap(), GOOD);
    let (status, _, err) = run(&["conform", path, "--phase1", "4"], "");
    assert!(
        status == 2 && err.starts_with("paxos: phase1 is 4"),
        "{err}"
    );
}

#[test]
fn compressed_utf16_is_read_and_a_cut_archive_is_refused() {
    let mut gzip = flate2::write::GzEncoder::new(Vec::new(), Default::default());
    gzip.write_all(
        &HIDES
            .encode_utf16()
            .flat_map(u16::to_be_bytes)
            .collect::<Vec<u8>>(),
    )
    .unwrap();
    let (bytes, path) = (
        gzip.finish().unwrap(),
        concat!(env!("CARGO_TARGET_TMPDIR"), "/hides.gz"),
    );
    std::fs::write(path, &bytes).unwrap();
    let (status, out, _) = run(&["conform", path], "");
    assert!(status == 1 && out.contains("     6 | {\"t\":1990"), "{out}");
    std::fs::write(path, &bytes[..bytes.len() / 2]).unwrap();
    let (status, _, err) = run(&["conform", path], "");
    assert!(status == 2 && err.contains("gzip file is cut off"), "{err}");
}

#[test]
fn line_numbers_and_quotes_are_the_same_for_lf_crlf_and_cr() {
    let path = concat!(env!("CARGO_TARGET_TMPDIR"), "/line-breaks.jsonl");
    let outputs = ["\n", "\r\n", "\r"].map(|end| {
        std::fs::write(path, HIDES.replacen('\n', "\n\n", 1).replace('\n', end)).unwrap();
        run(&["conform", path], "").1
    });
    assert!(
        outputs[0].contains("     7 | {\"t\":1990"),
        "{}",
        outputs[0]
    );
    assert_eq!([&outputs[1], &outputs[2]], [&outputs[0]; 2]);
}

#[test]
fn every_command_reads_a_scenario_in_utf16() {
    let text = include_str!("../compat/3deb79d/scenarios/hello.json");
    let marked = format!("\u{feff}{text}");
    let encodings: [Vec<u8>; 4] = [
        marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        marked.into(),
    ];
    let path = concat!(env!("CARGO_TARGET_TMPDIR"), "/encoded.json");
    for bytes in encodings {
        std::fs::write(path, bytes).unwrap();
        assert_eq!(run(&["run", path], ""), run(&["run", "-"], text));
        for args in [&["check", path][..], &["export", path, "--as", "mermaid"]] {
            let (status, _, err) = run(args, "");
            assert_eq!(status, 0, "{args:?}: {err}");
        }
    }
}
