//! Tests `paxos run --seeds`, which runs a scenario with many seeds and prints statistics.

use serde_json::{Value, json};

use super::{json_lines, run};

/// Runs `paxos run --json` and returns its exit status and its single line of JSON.
fn seeds(args: &[&str], input: &str) -> (i32, Value) {
    let (status, out, err) = run(&[&["run", "--json"], args].concat(), input);
    assert_eq!(err, "", "{args:?}");
    let lines = json_lines(&out);
    assert_eq!(lines.len(), 1, "{out}");
    (status, lines[0].clone())
}

#[test]
fn statistics_match_running_each_seed_separately() {
    let (status, all) = seeds(&["rough-network", "--seeds", "0..39"], "");
    let mut missed = Vec::new();
    let (mut times, mut messages) = (Vec::new(), Vec::new());
    for seed in 0..40 {
        let (status, out, _) = run(
            &[
                "run",
                "rough-network",
                "--json",
                "--seed",
                &seed.to_string(),
            ],
            "",
        );
        let events = json_lines(&out);
        if let Some(chosen) = events.iter().position(|event| event["event"] == "chosen") {
            times.push(events[chosen]["at"].as_u64().unwrap());
            let sent = events[..chosen]
                .iter()
                .filter(|event| event["event"] == "sent");
            messages.push(sent.count() as u64);
        }
        if status != 0 {
            missed.push((seed, events.last().unwrap()["missed"].clone()));
        }
    }
    assert_eq!(all["runs"], 40);
    assert_eq!(all["chose"], times.len());
    assert_eq!(all["missed"], missed.len());
    assert_eq!(status, i32::from(!missed.is_empty()));
    assert_eq!(all["met"], missed.is_empty());
    for (list, name) in [
        (&mut times, "timeToChoose"),
        (&mut messages, "messagesToChoose"),
    ] {
        list.sort_unstable();
        // The percentile by the nearest-rank method.
        let rank = |percent: usize| list[(list.len() * percent).div_ceil(100) - 1];
        assert_eq!(
            all[name],
            json!({"min": list[0], "median": rank(50), "p95": rank(95), "max": list[list.len() - 1]})
        );
    }
    let replay = all["replay"].as_array().unwrap();
    for (replay, (seed, what)) in replay.iter().zip(&missed) {
        assert_eq!((&replay["seed"], &replay["missed"]), (&json!(seed), what));
        assert_eq!(
            replay["command"],
            format!("paxos run rough-network --seed {seed}")
        );
    }
    assert_eq!(replay.len(), missed.len().min(5));
}

/// A scenario in which the seed decides which of two proposers wins. It lacks its closing brace, so that tests can
/// append fields.
const RIVALS: &str = r#"{"version": 1, "processes": [{"id": "P", "roles": ["proposer"]}, {"id": "Q", "roles": ["proposer"]},
    {"id": "A", "roles": ["acceptor"]}, {"id": "B", "roles": ["acceptor"]}, {"id": "C", "roles": ["acceptor"]}],
  "retry": {"backoff": "random"}, "until": 20000,
  "script": [{"at": 0, "do": "propose", "process": "P", "value": "Hello"}, {"at": 100, "do": "propose", "process": "Q", "value": "World"}]
  "#;

#[test]
fn a_missed_expectation_is_listed_with_a_command_to_reproduce_it() {
    let wants = format!("{RIVALS}, \"expect\": {{\"chosen\": \"Hello\"}}}}");
    let (status, all) = seeds(&["-", "--seeds", "1..50"], &wants);
    assert_eq!((status, &all["met"]), (1, &false.into()));
    let values = all["values"].as_array().unwrap();
    let runs = |value: &str| {
        let found = values.iter().find(|its| its["value"] == value);
        found.unwrap()["runs"].as_u64().unwrap()
    };
    assert_eq!(runs("Hello") + runs("World"), 50);
    assert_eq!(all["missed"], runs("World"));
    let seed = all["replay"][0]["seed"].to_string();
    let (status, out, _) = run(&["run", "-", "--seed", &seed], &wants);
    let missed = "expect.chosen is “Hello”, but “World” was chosen";
    assert_eq!(status, 1);
    assert!(out.ends_with(&format!("missed: {missed}\n")), "{out}");
    let (status, out, _) = run(&["run", "-", "--seeds", "1..50"], &wants);
    assert_eq!(status, 1);
    let world = runs("World");
    for line in [
        "seeds 1 to 50: 50 of 50 runs chose a value".to_owned(),
        format!("chosen: “World” in {world} of 50 runs"),
        format!("missed: {world} of 50 runs failed an expectation"),
        format!("  seed {seed}: {missed}"),
        format!("    paxos run - --seed {seed}"),
    ] {
        assert!(out.lines().any(|its| its == line), "{line}\n{out}");
    }
}

#[test]
fn violations_are_counted_and_an_expected_one_is_not_a_failure() {
    let (status, all) = seeds(&["quorums-that-do-not-meet", "--seeds", "1..20"], "");
    assert_eq!((status, &all["met"]), (0, &true.into()));
    let agreement = &all["violations"][0];
    assert_eq!(
        agreement,
        &json!({"invariant": "agreement", "runs": 20, "seed": 1, "expected": true})
    );
    let (_, out, _) = run(&["run", "quorums-that-do-not-meet", "--seeds", "1..20"], "");
    assert!(
        out.contains("violated: agreement in 20 of 20 runs, first with seed 1\n"),
        "{out}"
    );
    assert!(out.ends_with("agreement violated, in every run\n"), "{out}");
}

#[test]
fn a_run_that_does_not_end_is_stopped() {
    // The proposers retry every millisecond for eleven days.
    let endless = RIVALS.replace("20000", "1000000000").replace(
        "\"backoff\": \"random\"",
        "\"backoff\": \"fixed\", \"timeout\": 1",
    ) + ", \"network\": {\"loss\": 1}}";
    let (status, all) = seeds(&["-", "--seeds", "7..7"], &endless);
    assert_eq!(status, 3);
    assert_eq!(
        (&all["stopped"], &all["stoppedAfter"]),
        (&1.into(), &1_000_000.into())
    );
    assert_eq!(
        (&all["stoppedSeeds"], &all["met"]),
        (&json!([7]), &false.into())
    );
    assert_eq!(
        (&all["chose"], &all["timeToChoose"]),
        (&0.into(), &Value::Null)
    );
}

#[test]
fn bad_seed_options_are_refused_with_a_reason() {
    for (args, why) in [
        (
            &["--seeds", "9..1"][..],
            "--seeds is \"9..1\", but must not start after it ends",
        ),
        (
            &["--seeds", "7"],
            "--seeds is \"7\", but must be two whole numbers",
        ),
        (
            &["--seed", "x"],
            "--seed is \"x\", but must be a whole number from 0 to 9007199254740991",
        ),
        (
            &["--seed", "1", "--seeds", "1..2"],
            "--seed and --seeds cannot be combined",
        ),
        (&["--threads", "2"], "--threads requires --seeds"),
    ] {
        let (status, out, err) = run(&[&["run", "hello"], args].concat(), "");
        assert_eq!((status, out.as_str()), (2, ""), "{args:?}");
        assert!(err.starts_with(&format!("paxos: {why}")), "{err}");
    }
}

#[test]
#[cfg(target_os = "linux")]
fn ctrl_c_reports_the_seeds_completed_so_far() {
    use std::process::{Command, Stdio};

    let args = [
        "run",
        "hello",
        "--seeds",
        "1..1000000",
        "--threads",
        "4",
        "--json",
    ];
    let paxos = Command::new(env!("CARGO_BIN_EXE_paxos"))
        .args(args)
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let pid = paxos.id().to_string();
    // Wait until the signal handler is installed, which happens before the workers start. Once the process has five
    // threads, at least one of them is a worker.
    let threads = || {
        std::fs::read_dir(format!("/proc/{pid}/task"))
            .unwrap()
            .count()
    };
    while threads() < 5 {
        std::thread::yield_now();
    }
    let sent = crate::interrupt(&pid);
    let output = paxos.wait_with_output().unwrap();
    assert!(sent.success());
    assert_eq!(output.status.code(), Some(3));
    let report = &json_lines(&String::from_utf8(output.stdout).unwrap())[0];
    let number = |name: &str| report[name].as_u64().unwrap();
    assert!(number("left") > 0, "{report}");
    assert_eq!(number("runs") + number("left"), 1_000_000);
    assert_eq!(
        (number("chose"), number("last")),
        (number("runs"), number("runs"))
    );
    assert_eq!(report["met"], false);
}
