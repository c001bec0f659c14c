//! Validates random runs of the independent implementation in `implementation.rs` after disturbing their traces with
//! repeated lines, clock skew, noise and missing lines.
//!
//! No disturbance may get a correct run the verdict "violated", and a run that diverges (learns two values for one
//! slot) must never conform.
//!
//! Each test ends by checking that its seeds covered the interesting cases, unless it ran too few of them.

use std::collections::BTreeMap;

use paxos_playground::conform::{Answer, Judging, Reader, Verdict};
use serde_json::Value;

use super::implementation::{BUGS, Run, run};
use super::support::nemesis::Nemesis;
use super::support::seeds::{seeds, tries_all};

/// Lines that are not steps of Paxos, which the reader must skip.
const NOISE: [&str; 4] = [
    "listening on :7000",
    r#"{"level":"info","msg":"tick"}"#,
    r#"{"node":"A","step":"nack","ballot":[1,"P"]}"#,
    "",
];

/// Returns a run's trace as one file or one per node, with repeated lines, clock skew and noise. With `loses_lines`,
/// lines go missing too; otherwise the header claims that the trace is complete.
fn disturb(run: &Run, seed: u64, loses_lines: bool) -> Vec<String> {
    let random = &mut Nemesis::new(!seed);
    let mut pick = |count: usize| random.between(0, count as u32 - 1) as usize;
    let (splits, prefix) = (
        pick(2) == 0,
        ["", "2026/01/02 03:04:05 ", "node-1  | "][pick(3)],
    );
    let mut lines: Vec<Value> = Vec::new();
    for line in &run.lines {
        lines.push(line.clone());
        if pick(8) == 0 {
            lines.push(lines[pick(lines.len())].clone());
        }
    }
    let mut files: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for (time, mut line) in lines.into_iter().enumerate() {
        let node = line["node"].as_str().unwrap().to_owned();
        // Skew each node's clock by a fixed offset below 40, derived from its name and the seed.
        line["t"] = (time as u64 + u64::from(node.as_bytes()[0]) * seed % 40).into();
        let file = files
            .entry(if splits { node } else { String::new() })
            .or_default();
        file.push(format!("{prefix}{line}"));
        file.extend((pick(10) == 0).then(|| NOISE[pick(NOISE.len())].to_owned()));
    }
    let text = |mut lines: Vec<String>| {
        let mut header = run.header.clone();
        let mut cut = 0;
        if loses_lines {
            // Lose the end, the start, random lines, part of the last line, or all promises.
            match pick(5) {
                0 => lines.truncate(pick(lines.len()) + 1),
                1 => drop(lines.drain(..pick(lines.len()))),
                2 => lines.retain(|_| pick(8) > 0),
                3 => cut = pick(lines[lines.len() - 1].len() + 1),
                _ => lines.retain(|line| !line.contains("promise")),
            }
        } else {
            header["complete"] = true.into();
        }
        let text = format!("{header}\n{}", lines.join("\n"));
        text[..text.len() - cut].to_owned()
    };
    files.into_values().map(text).collect()
}

/// Validates the files, feeding them to the reader in small chunks.
fn validate_files(files: &[String]) -> Answer {
    let mut reader = Reader::default();
    for (number, text) in files.iter().enumerate() {
        reader.file(&number.to_string()).unwrap();
        text.as_bytes()
            .chunks(61)
            .for_each(|chunk| reader.bytes(chunk).unwrap());
    }
    Answer::of(&reader.finish().unwrap(), Judging::default())
}

#[test]
fn a_correct_run_conforms_with_any_variants_and_is_never_violated_if_lines_are_missing() {
    let mut variants = std::collections::BTreeSet::new();
    for seed in seeds(1_000) {
        let run = run(seed, None);
        assert!(
            !run.diverges,
            "the variants are unsafe together: PAXOS_SEED={seed}"
        );
        let whole = validate_files(&disturb(&run, seed, false));
        assert_eq!(
            whole.verdict,
            Verdict::Conforms,
            "PAXOS_SEED={seed}: {whole:?}"
        );
        variants.extend(whole.variants);
        let files = disturb(&run, seed, true);
        let part = validate_files(&files);
        assert_ne!(
            part.verdict,
            Verdict::Violated,
            "PAXOS_SEED={seed}: {part:?}\n{}",
            files.join("\n\n")
        );
    }
    assert!(variants.len() >= 3 || !tries_all(1_000), "{variants:?}");
}

#[test]
fn a_bug_that_diverges_is_always_violated() {
    for bug in BUGS {
        let mut diverged = 0;
        for seed in seeds(4_000) {
            let run = run(seed, Some(bug));
            if !run.diverges {
                continue;
            }
            diverged += 1;
            if diverged > 20 {
                break;
            }
            let files = disturb(&run, seed, false);
            // The verdict does not depend on the claim that the trace is complete.
            let not_declared_complete: Vec<String> = files
                .iter()
                .map(|text| text.replace("\"complete\":true,", ""))
                .collect();
            for answer in [
                validate_files(&files),
                validate_files(&not_declared_complete),
            ] {
                assert_eq!(
                    answer.verdict,
                    Verdict::Violated,
                    "{bug:?}, PAXOS_SEED={seed}: {answer:?}"
                );
            }
            // The `learn` lines alone reveal the divergence, so remove them and check that the remaining lines reveal
            // the bug too. The exception is the bug that affects only learning.
            let without_learn_lines = files.iter().map(|text| {
                text.lines()
                    .filter(|line| !line.contains("learn"))
                    .collect::<Vec<_>>()
                    .join("\n")
            });
            let answer = validate_files(&without_learn_lines.collect::<Vec<_>>());
            assert_eq!(
                answer.verdict == Verdict::Violated,
                bug != super::implementation::Bug::LearnsFromOneVote,
                "{bug:?}, PAXOS_SEED={seed}: {answer:?}"
            );
        }
        assert!(diverged > 0 || !tries_all(4_000), "{bug:?} never diverges");
    }
}

/// Returns a trace of `lines` whose header claims that it is complete and that its timestamps come from one clock.
fn timed(run: &Run, lines: &[Value]) -> String {
    let mut header = run.header.clone();
    (header["complete"], header["clock"]) = (true.into(), "shared".into());
    let lines = [&header].into_iter().chain(lines);
    lines.map(|line| format!("{line}\n")).collect()
}

/// Returns the run's lines, each with its index as its timestamp.
fn with_times(run: &Run) -> Vec<Value> {
    let mut lines = run.lines.clone();
    for (time, line) in lines.iter_mut().enumerate() {
        line["t"] = time.into();
    }
    lines
}

#[test]
fn a_vote_that_is_logged_after_the_promise_that_reports_it_conforms() {
    let mut swaps = 0;
    for seed in seeds(500) {
        let run = run(seed, None);
        let mut lines = with_times(&run);
        // Group the lines by node, so that each node's lines are adjacent.
        lines.sort_by_key(|line| line["node"].to_string());
        for at in 1..lines.len() {
            let (vote, promise) = (&lines[at - 1], &lines[at]);
            let reports = promise["votes"].as_array().into_iter().flatten();
            let is_reported = reports.chain([&promise["vote"]]).any(|its| {
                ["slot", "ballot", "value"]
                    .iter()
                    .all(|name| its[name] == vote[name])
            });
            if vote["step"] == "accept" && vote["node"] == promise["node"] && is_reported {
                lines.swap(at - 1, at);
                swaps += 1;
            }
        }
        let answer = validate_files(&[timed(&run, &lines)]);
        assert_eq!(
            answer.verdict,
            Verdict::Conforms,
            "PAXOS_SEED={seed}: {answer:?}"
        );
    }
    assert!(swaps > 0 || seeds(500).count() < 2);
}

#[test]
fn with_a_shared_clock_every_vote_before_its_quorum_is_violated() {
    let mut early = 0;
    for seed in seeds(500) {
        let run = run(seed, Some(super::implementation::Bug::CountsOnePromise));
        let lines = with_times(&run);
        let quorum = run.header["acceptors"].as_array().unwrap().len() / 2 + 1;
        let is_early = |(at, vote): (usize, &Value)| {
            let promises = lines[..at]
                .iter()
                .filter(|line| line["step"] == "promise" && line["ballot"] == vote["ballot"]);
            let nodes: std::collections::BTreeSet<_> =
                promises.map(|line| line["node"].as_str()).collect();
            vote["step"] == "accept" && nodes.len() < quorum
        };
        if lines.iter().enumerate().any(is_early) {
            early += 1;
            let answer = validate_files(&[timed(&run, &lines)]);
            assert_eq!(
                answer.verdict,
                Verdict::Violated,
                "PAXOS_SEED={seed}: {answer:?}"
            );
        }
    }
    assert!(early > 0 || seeds(500).count() < 2);
}
