//! Tests that no command replaces its own input, or a file that the user did not name and that it did not write.

use std::fs::{self, File};
use std::path::Path;
use std::process::Command;

use super::export::folder;
use super::run;

const SCRIPT: &str = "acceptors A B C\nP proposes x\nP prepare -> A B\nP accept -> A B\n";

fn text(path: &Path) -> &str {
    path.to_str().unwrap()
}

/// Exports the lesson `hello` as TLA+, and returns the exit status and the error.
fn export_model(out: &Path, ballots: &str) -> (i32, String) {
    let args = ["export", "hello", "--as", "tla", "--ballots", ballots];
    let (status, _, error) = run(&[&args[..], &["--out", text(out)]].concat(), "");
    (status, error)
}

#[test]
fn an_export_lists_the_files_in_its_way_and_writes_nothing() {
    let folder = folder("users-model");
    let [module, cfg] = ["PaxosHello.tla", "PaxosHello.cfg"].map(|name| folder.join(name));
    fs::write(&cfg, "SPECIFICATION Spec\n").unwrap();
    let (status, error) = export_model(&folder, "2");
    assert!(status == 2 && error.contains(text(&cfg)), "{error}");
    assert!(!module.exists());
    fs::create_dir(&module).unwrap();
    let (_, error) = export_model(&folder, "2");
    assert!(error.contains(text(&cfg)) && error.contains(text(&module)));
    assert_eq!(fs::read_to_string(&cfg).unwrap(), "SPECIFICATION Spec\n");
}

#[test]
fn a_model_is_updated_until_the_user_edits_it() {
    let folder = folder("users-edit");
    let [module, cfg] = ["PaxosHello.tla", "PaxosHello.cfg"].map(|name| folder.join(name));
    // Released versions wrote no checksum.
    fs::write(&module, include_str!("../exports/PaxosHello.tla")).unwrap();
    fs::write(&cfg, include_str!("../exports/PaxosHello.cfg")).unwrap();
    for ballots in ["3", "4"] {
        assert_eq!(export_model(&folder, ballots), (0, String::new()));
    }
    let written = fs::read_to_string(&cfg).unwrap();
    for edited in [
        written.replace("\\* INVARIANT Validity", "INVARIANT Validity"),
        written.clone() + "INVARIANT Mine\n",
    ] {
        fs::write(&cfg, &edited).unwrap();
        let (status, error) = export_model(&folder, "5");
        assert!(status == 2 && !error.contains(text(&module)), "{error}");
        assert_eq!(fs::read_to_string(&cfg).unwrap(), edited);
        assert!(fs::read_to_string(&module).unwrap().contains("== 0..3\n"));
    }
    fs::write(&cfg, written.replace('\n', "\r\n")).unwrap();
    assert_eq!(export_model(&folder, "5"), (0, String::new()));
}

#[test]
fn a_generated_name_replaces_only_an_export_and_a_given_name_any_file() {
    for (format, name) in [
        ("svg", "hello.svg"),
        ("html", "hello.html"),
        ("mermaid", "hello.mmd"),
        ("shiviz", "hello.log"),
        ("itf", "hello.itf.json"),
        ("text", "hello-sequence.txt"),
        ("scenario", "hello.json"),
    ] {
        let folder = folder("users-formats");
        let file = folder.join(name);
        let export = |out: &Path, seed| {
            run(
                &[
                    "export",
                    "hello",
                    "--as",
                    format,
                    "--seed",
                    seed,
                    "--out",
                    text(out),
                ],
                "",
            )
            .0
        };
        fs::write(&file, "Mine").unwrap();
        assert_eq!(export(&folder, "1"), 2, "{format}");
        assert_eq!(fs::read_to_string(&file).unwrap(), "Mine");
        assert_eq!(
            [export(&file, "1"), export(&folder, "1")],
            [0, 0],
            "{format}"
        );
        assert_eq!(export(&folder, "2"), 0, "{format}");
    }
}

#[cfg(unix)]
#[test]
fn an_export_does_not_write_through_a_link_under_a_generated_name() {
    let folder = folder("users-link");
    let target = folder.join("absent");
    std::os::unix::fs::symlink(&target, folder.join("PaxosHello.cfg")).unwrap();
    assert_eq!(export_model(&folder, "2").0, 2);
    assert!(!target.exists());
}

#[cfg(unix)]
#[test]
fn no_command_overwrites_its_input_under_any_name() {
    let folder = folder("users-input");
    let [input, soft, hard] = ["run.paxos", "soft", "hard"].map(|name| folder.join(name));
    fs::write(&input, SCRIPT).unwrap();
    std::os::unix::fs::symlink(&input, &soft).unwrap();
    fs::hard_link(&input, &hard).unwrap();
    for target in [
        &input,
        &folder.join("../users-input/run.paxos"),
        &soft,
        &hard,
    ] {
        for command in [
            ["export", text(&input), "--as", "svg", "--out"],
            ["export", text(&input), "--as", "tla", "--out"],
            ["check", text(&input), "--break", "amnesia", "--save"],
        ] {
            let (status, _, error) = run(&[&command[..], &[text(target)]].concat(), "");
            assert!(
                status == 2 && error.contains("would overwrite the"),
                "{error}"
            );
        }
    }
    let redirected = Command::new(env!("CARGO_BIN_EXE_paxos"))
        .args(["export", "-", "--as", "svg", "--out", text(&input)])
        .stdin(File::open(&input).unwrap())
        .output();
    assert_eq!(redirected.unwrap().status.code(), Some(2));
    assert_eq!(fs::read_to_string(&input).unwrap(), SCRIPT);

    let scenario = folder.join("hello.json");
    fs::write(&scenario, include_str!("../exports/hello.json")).unwrap();
    let (_, _, error) = run(
        &[
            "export",
            text(&scenario),
            "--as",
            "scenario",
            "--out",
            text(&folder),
        ],
        "",
    );
    assert!(error.contains("would overwrite the input"), "{error}");
}
