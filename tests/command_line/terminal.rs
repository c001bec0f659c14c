//! Checks that control characters in scenarios and arguments never reach the terminal unescaped, and that colors appear
//! only when wanted.

use std::fs;
use std::process::Command;

use serde_json::{Value, json};

use super::{json_lines, paxos, run};

/// Text that would disturb a terminal: U+009B and ESC start escape sequences, and U+202E reverses the text direction.
const CONTROL_TEXT: &str = "\u{9b}31m\u{1b}]0;x\u{7}\u{202e}\u{7f}\u{61c}";

/// Returns whether a terminal would interpret `c` instead of displaying it. Newlines are allowed.
fn is_terminal_control(c: char) -> bool {
    c != '\n' && c.is_control()
        || "\u{61c}\u{200e}\u{200f}\u{2028}\u{2029}\u{202a}\u{202e}\u{2066}\u{2067}".contains(c)
}

/// Returns a scenario with [`CONTROL_TEXT`] in every free-text field. Process names cannot contain it.
fn scenario_with_control_text() -> String {
    let scenario = json!({
        "version": 1, "id": CONTROL_TEXT, "title": CONTROL_TEXT, "summary": CONTROL_TEXT,
        "processes": [{"id": "P", "roles": ["proposer"]}, {"id": "A", "roles": ["acceptor", "learner"]}],
        "script": [
            {"at": 0, "do": "propose", "process": "P", "value": format!("v{CONTROL_TEXT}")},
            {"at": 0, "do": "drop", "message": {"kind": "nack", "from": "A", "to": "P", "nth": 9}}
        ],
        "notes": [{"at": 0, "title": CONTROL_TEXT, "text": CONTROL_TEXT}],
        "expect": {"chosen": format!("w{CONTROL_TEXT}"), "learned": CONTROL_TEXT}
    });
    // JSON does not require these two characters to be escaped, so they appear raw in the file.
    let text = scenario.to_string();
    assert!(text.contains('\u{9b}') && text.contains('\u{202e}'));
    text
}

#[test]
fn run_and_check_print_no_control_characters() {
    let file = scenario_with_control_text();
    for args in [
        &["run", "-"][..],
        &["run", "-", "--color", "always"],
        &["run", "-", "--seeds", "1..9"],
        &["check", "-"],
        &["check", "-", "--property", "all", "--break", "amnesia"],
    ] {
        let (status, out, err) = run(args, &file);
        // A check with one acceptor cannot fail, so it exits with 3 (inconclusive). Only a usage error, status 2, fails
        // this test.
        assert_ne!(status, 2, "{err}");
        // With `--color always`, the command's own color codes are allowed.
        let uncolored = out.replace("\u{1b}[", "");
        let text = if args.contains(&"always") {
            &uncolored
        } else {
            &out
        };
        let found = text.chars().find(|c| is_terminal_control(*c));
        assert_eq!(found, None, "{args:?}\n{out:?}");
    }
}

#[test]
fn json_escapes_control_characters_and_preserves_the_text() {
    let file = scenario_with_control_text();
    for args in [
        &["run", "-", "--json"][..],
        &["run", "-", "--seeds", "1..9", "--json"],
    ] {
        let (_, out, _) = run(args, &file);
        assert_eq!(
            out.chars().find(|c| is_terminal_control(*c)),
            None,
            "{out:?}"
        );
        let last = json_lines(&out).pop().unwrap();
        assert_eq!(last["scenario"], CONTROL_TEXT);
        assert_eq!(last["expect"]["chosen"], format!("w{CONTROL_TEXT}"));
    }
    let (_, out, _) = run(&["run", "-", "--json"], &file);
    let chosen: Value = json_lines(&out).pop().unwrap();
    assert_eq!(chosen["chosen"], format!("v{CONTROL_TEXT}"));
    assert!(
        out.contains("v\\u009b31m\\u001b]0;x\\u0007\\u202e\\u007f\\u061c"),
        "{out}"
    );
    let (_, out, _) = run(&["check", "-", "--json"], &file);
    assert_eq!(
        out.chars().find(|c| is_terminal_control(*c)),
        None,
        "{out:?}"
    );
}

#[test]
fn errors_escape_control_characters_in_arguments_and_files() {
    let folder = std::path::PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("terminal");
    fs::create_dir_all(&folder).unwrap();
    let named = folder.join(format!("a\n{CONTROL_TEXT}.json"));
    fs::write(&named, "{").unwrap();
    let named = named.to_str().unwrap();
    let unknown =
        format!("{{\"version\": 1, \"{CONTROL_TEXT}\": 1}}").replace(['\u{1b}', '\u{7}'], "");
    let wrong = r#"{"version": 1, "processes": [{"id": "A", "roles": ["NAME"]}]}"#
        .replace("NAME", "\u{9b}31m\u{202e}");
    for (args, input) in [
        (&["run", CONTROL_TEXT][..], ""),
        (&["run", named], ""),
        (&["check", named], ""),
        (&["export", named, "--as", "svg"], ""),
        (&["export", "hello", "--as", CONTROL_TEXT], ""),
        (
            &[
                "export",
                "hello",
                "--as",
                "svg",
                "--out",
                &format!("none/{CONTROL_TEXT}\n/x"),
            ],
            "",
        ),
        (&[CONTROL_TEXT], ""),
        (&["run", "hello", &format!("--{CONTROL_TEXT}")], ""),
        (&["run", "hello", CONTROL_TEXT], ""),
        (&["run", "hello", "--seed", CONTROL_TEXT], ""),
        (&["check", "--break", CONTROL_TEXT], ""),
        (&["check", "--ballots", CONTROL_TEXT], ""),
        (&["completions", CONTROL_TEXT], ""),
        (&["--color", CONTROL_TEXT], ""),
        (&["run", "-"], &unknown),
        (&["run", "-"], &wrong),
    ] {
        let (status, out, err) = run(args, input);
        assert_eq!((status, out.as_str()), (2, ""), "{args:?}");
        assert_eq!(
            err.trim_end_matches('\n')
                .chars()
                .find(|c| is_terminal_control(*c) || *c == '\n'),
            None,
            "{err:?}"
        );
    }
}

#[test]
fn an_export_is_exact_in_a_file_and_escaped_on_a_terminal() {
    let file = scenario_with_control_text();
    let (status, out, err) = run(&["export", "-", "--as", "shiviz"], &file);
    assert_eq!((status, err.as_str()), (0, ""));
    let folder = std::path::PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("terminal-export");
    fs::create_dir_all(&folder).unwrap();
    let written = folder.join("x.log");
    let args = [
        "export",
        "-",
        "--as",
        "shiviz",
        "--out",
        written.to_str().unwrap(),
    ];
    assert_eq!(run(&args, &file).0, 0);
    assert_eq!(fs::read_to_string(&written).unwrap(), out);
    let scenario = folder.join("Zoë's $evil file.json");
    fs::write(&scenario, &file).unwrap();
    if has_pseudo_terminal() {
        for format in paxos_playground::export::Format::ALL {
            let args = ["export", scenario.to_str().unwrap(), "--as", format.name()];
            let shown = on_a_terminal(&args, &[]);
            assert_eq!(
                shown.chars().find(|c| is_terminal_control(*c)),
                None,
                "{format:?}: {shown:?}"
            );
            assert!(shown.len() > 100, "{shown}");
        }
    }
}

/// Returns whether [`on_a_terminal`] can run. BSD's `script` has other options, and no `--version`.
fn has_pseudo_terminal() -> bool {
    crate::has_tool("script", "output to a terminal")
}

/// Runs `paxos` on a pseudo-terminal, using the `script` utility, and returns the output.
fn on_a_terminal(args: &[&str], environment: &[(&str, &str)]) -> String {
    let command = shlex::try_join([&[env!("CARGO_BIN_EXE_paxos")], args].concat()).unwrap();
    let mut script = Command::new("script");
    script.args(["--quiet", "--return", "--command", &command, "/dev/null"]);
    crate::without_color_settings(&mut script).envs([("TERM", "xterm"), ("SHELL", "/bin/sh")]);
    let output = script.envs(environment.iter().copied()).output().unwrap();
    assert!(output.status.success(), "{command}: {output:?}");
    // A terminal inserts a carriage return before each newline.
    String::from_utf8(output.stdout)
        .unwrap()
        .replace("\r\n", "\n")
}

#[test]
fn colors_appear_only_on_a_terminal_unless_overridden() {
    let colored = |args: &[&str]| {
        let output = paxos(args, "");
        let text =
            String::from_utf8(output.stdout).unwrap() + &String::from_utf8(output.stderr).unwrap();
        text.contains("\u{1b}[")
    };
    assert!(!colored(&["run", "amnesia"]));
    assert!(!colored(&["run", "amnesia", "--color", "never"]));
    assert!(colored(&["run", "amnesia", "--color", "always"]));
    assert!(colored(&["--color=always", "check", "--break", "amnesia"]));
    assert!(colored(&["--color=always", "run", "no-such"]));
    assert!(!colored(&["--color=always", "run", "amnesia", "--json"]));
    if has_pseudo_terminal() {
        let colored =
            |environment: &[_]| on_a_terminal(&["run", "amnesia"], environment).contains("\u{1b}[");
        assert!(colored(&[]));
        assert!(!colored(&[("NO_COLOR", "1")]));
        assert!(!colored(&[("TERM", "dumb")]));
        let without = on_a_terminal(&["run", "amnesia", "--color", "never"], &[]);
        assert_eq!(without, run(&["run", "amnesia"], "").1);
    }
}
