//! Tests `paxos export`: its formats, output files, options and usage errors. `tests/exports` tests the contents of the
//! formats.

use std::fs;
use std::path::PathBuf;

use paxos_playground::export::Format;

use super::run;

/// Creates an empty temporary folder for one test.
pub fn folder(name: &str) -> PathBuf {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).unwrap();
    folder
}

#[test]
fn every_format_goes_to_standard_output() {
    for format in Format::ALL {
        let (status, out, err) = run(&["export", "hello", "--as", format.name()], "");
        assert_eq!((status, err.as_str()), (0, ""), "{format:?}");
        assert!(out.contains("Hello") && out.ends_with('\n'), "{format:?}");
    }
}

#[test]
fn a_violation_is_exported_like_anything_else() {
    let (status, out, _) = run(&["export", "amnesia", "--as", "mermaid"], "");
    assert_eq!(status, 0);
    assert!(out.contains("Invariant violated"), "{out}");
}

#[test]
fn an_exported_scenario_round_trips_through_standard_input_and_runs() {
    let (_, hello, _) = run(&["export", "hello", "--as", "scenario"], "");
    let (status, again, _) = run(&["export", "-", "--as", "scenario"], &hello);
    assert_eq!((status, &again), (0, &hello));
    let (status, out, _) = run(&["run", "-"], &hello);
    assert_eq!(status, 0, "{out}");
}

#[test]
fn out_writes_to_a_file_or_into_a_folder() {
    let folder = folder("export-file");
    let (path, inside) = (folder.join("x.svg"), folder.join("hello.svg"));
    let (svg, into) = (path.to_str().unwrap(), folder.to_str().unwrap());
    let (_, text, _) = run(&["export", "hello", "--as", "svg"], "");
    for (out, written) in [(svg, &path), (into, &inside)] {
        let (status, printed, err) = run(&["export", "hello", "--as", "svg", "--out", out], "");
        assert_eq!((status, printed.as_str(), err.as_str()), (0, "", ""));
        assert_eq!(fs::read_to_string(written).unwrap(), text);
    }
}

#[test]
fn a_tla_export_writes_a_module_and_a_configuration() {
    let folder = folder("export-model").join("new");
    let out = folder.to_str().unwrap();
    let args = ["export", "hello", "--as", "tla", "--ballots", "3", "--out"];
    let options = ["--values", "2", "--break", "any-vote", "--property", "all"];
    let args = [&args[..], &[out], &options].concat();
    assert_eq!(run(&args, ""), (0, String::new(), String::new()));
    let read = |name: &str| fs::read_to_string(folder.join(name)).unwrap();
    let module = read("PaxosHello.tla");
    assert!(module.contains("\nBallots == 0..2\n"), "{module}");
    assert!(module.contains("\n\\* Broken rule: any-vote.\n"));
    assert!(module.contains("\nValues == {\"Hello\", \"World\"}\n"));
    assert!(read("PaxosHello.cfg").contains("\nPROPERTY AcceptIsSafe\n"));
}

#[test]
fn tla_options_apply_only_to_their_own_protocol() {
    let log = [
        "export",
        "log-gap",
        "--as",
        "tla",
        "--slots",
        "3",
        "--style",
        "log",
        "--break",
        "no-phase-1",
    ];
    let (status, module, _) = run(&log, "");
    assert_eq!(status, 0);
    assert!(
        module.contains("\nSlots == 1..3\n") && module.contains("\n\\* Broken rule: no-phase-1.\n")
    );
    let sought = ["export", "hello", "--as", "tla", "--reach", "A=1:x"];
    let (status, module, _) = run(&sought, "");
    assert_eq!(status, 0);
    assert!(module.contains("\nNotThere == ~ ("), "{module}");
    for (id, option, value, reason) in [
        (
            "hello",
            "slots",
            "3",
            "does not apply to the protocol paxos",
        ),
        (
            "hello",
            "style",
            "log",
            "does not apply to the protocol paxos",
        ),
    ] {
        let args = ["export", id, "--as", "tla", &format!("--{option}"), value];
        let why = format!("paxos: --{option} {reason}\n");
        assert_eq!(run(&args, ""), (2, String::new(), why));
    }
}

/// A scenario in which a proposer keeps retrying on a very lossy network, which makes for a long diagram.
const ENDLESS: &str = r#"{"version": 1, "until": 30000, "processes": [
    {"id": "P", "roles": ["proposer"]}, {"id": "A", "roles": ["acceptor"]},
    {"id": "B", "roles": ["acceptor"]}, {"id": "C", "roles": ["acceptor"]}],
  "network": {"loss": 0.7}, "retry": {"timeout": 100, "backoff": "fixed"},
  "script": [{"at": 0, "do": "propose", "process": "P", "value": "x"}]}"#;

#[test]
fn an_oversized_mermaid_diagram_warns_and_can_be_cut_to_a_time_range() {
    let (status, long, printed) = run(&["export", "-", "--as", "mermaid"], ENDLESS);
    assert_eq!(status, 0);
    let (first, diagram) = long.split_once('\n').unwrap();
    let characters = diagram.encode_utf16().count();
    assert!(diagram.starts_with("sequenceDiagram\n") && characters > 50_000);
    let note = format!(
        "this diagram has {characters} characters, but Mermaid rejects more than 50000 unless maxTextSize is \
         raised; export an svg instead, or export part of the run with `paxos export --as mermaid`, --from \
         and --to"
    );
    assert_eq!(first, format!("%% Note: {note}."));
    assert_eq!(printed, format!("paxos: {note}\n"));

    let part = [
        "export", "-", "--as", "mermaid", "--from", "500", "--to", "2000",
    ];
    let (status, short, printed) = run(&part, ENDLESS);
    assert_eq!((status, printed.as_str()), (0, ""));
    assert!(short.starts_with("sequenceDiagram\n") && short.len() < 50_000);
    assert!(short.contains("Note over p0,p3: from 500 ms to 2000 ms of the run\n"));
    // Returns the time at the end of each message arrow's label.
    let times = |text: &str| -> Vec<u64> {
        let arrows = text
            .lines()
            .filter(|line| line.contains("p: ") || line.contains(")p"));
        let last = arrows.filter_map(|line| line.rsplit_once(", ")?.1.strip_suffix(" ms"));
        last.filter_map(|time| time.parse().ok()).collect()
    };
    let within = times(&long)
        .into_iter()
        .filter(|time| (500..=2_000).contains(time));
    assert_eq!(times(&short), within.collect::<Vec<_>>());
    assert!(!times(&short).is_empty());
}

#[test]
fn usage_errors_exit_2_with_one_sentence() {
    let missing = folder("export-wrong").join("none/x.svg");
    let missing = missing.to_str().unwrap();
    for (args, why) in [
        (
            &["export"][..],
            "no scenario given; see `paxos export --help`",
        ),
        (
            &["export", "hello"],
            "--as is missing; `paxos export --help` lists the formats",
        ),
        (
            &["export", "hello", "--as", "pdf"],
            "--as is \"pdf\", but must be one of mermaid, svg, svg-animated, itf, shiviz, tla, scenario, html, text",
        ),
        (
            &["export", "hello", "--as", "svg", "--ballots", "3"],
            "--ballots requires --as tla, but the format is svg",
        ),
        (
            &["export", "hello", "--as", "svg", "--to", "3"],
            "--to requires --as mermaid, --as text, or --as svg with a view, but the format is svg",
        ),
        (
            &[
                "export", "hello", "--as", "mermaid", "--from", "9", "--to", "3",
            ],
            "--to is 3, but must not be earlier than --from, which is 9",
        ),
        (
            &["export", "hello", "--as", "text", "--from", "9999"],
            "--from is 9999, but the run ends at 253",
        ),
        (
            &["export", "hello", "--as", "mermaid", "--from", "-1"],
            "--from is \"-1\", but must be a whole number of milliseconds",
        ),
        (
            &["export", "hello", "--as", "tla", "--ballots", "17"],
            "--ballots is 17, but must be from 1 to 16",
        ),
        (
            &["export", "nobody", "--as", "svg"],
            "nobody: no such file or built-in scenario",
        ),
        (
            &["export", "hello", "--as", "svg", "--out", missing],
            &format!("--out: {missing}: No such file or directory (os error 2)"),
        ),
    ] {
        let expected = (2, String::new(), format!("paxos: {why}\n"));
        assert_eq!(run(args, ""), expected);
    }
}

#[test]
fn help_lists_the_formats() {
    let (status, out, _) = run(&["export", "--help"], "");
    assert_eq!(status, 0);
    for format in Format::ALL {
        assert!(out.contains(&format!("  {:<12}", format.name())));
    }
}
