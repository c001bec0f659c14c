//! Replays the command lines that were recorded with earlier releases, and compares exit codes, JSON output and the
//! names of written files with the recordings.

use std::fs;
use std::path::Path;
use std::process::{self, Command};

use serde_json::json;

use crate::fixtures::{RELEASES, cases, folder, json_lines, strings};
use crate::matching::assert_compatible;

#[test]
fn flags_exit_codes_and_json_fields_are_unchanged() {
    for release in RELEASES {
        replay(release, "cli.jsonl");
    }
}

#[test]
fn scenario_files_produce_the_same_runs() {
    for release in RELEASES {
        replay(release, "scenarios.jsonl");
    }
}

#[test]
fn traces_get_the_same_verdicts() {
    // The first release could not validate traces, so skip it.
    for release in &RELEASES[1..] {
        replay(release, "traces.jsonl");
    }
}

/// Runs each case of `file`, with the release's folder as the working directory. `<out>` in an argument stands for an
/// empty folder.
fn replay(release: &str, file: &str) {
    let out =
        Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("compat-{}-{file}", process::id()));
    for case in cases(release, file) {
        fs::create_dir_all(&out).unwrap();
        let output = Command::new(env!("CARGO_BIN_EXE_paxos"))
            .args(strings(&case["args"]).map(|arg| arg.replace("<out>", out.to_str().unwrap())))
            .current_dir(folder(release))
            .output()
            .unwrap();
        let mut files: Vec<String> = fs::read_dir(&out)
            .unwrap()
            .map(|entry| entry.unwrap().file_name().into_string().unwrap())
            .collect();
        files.sort();
        fs::remove_dir_all(&out).unwrap();

        let mut actual = json!({ "status": output.status.code(), "files": files });
        if strings(&case["args"]).any(|arg| arg == "--json") {
            let lines = json_lines(&String::from_utf8_lossy(&output.stdout));
            actual["first"] = json!(lines.first());
            actual["lines"] = lines.into();
        }
        let stderr = String::from_utf8_lossy(&output.stderr);
        assert_compatible(
            &case["expect"],
            &actual,
            &format!("{release}: paxos {}\n{stderr}", case["args"]),
        );
    }
}
