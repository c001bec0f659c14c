//! Checks that control characters in scenarios and arguments never reach the terminal unescaped, and that colors appear
//! only when wanted.

use std::fs;
use std::process::Command;

use serde_json::{Value, json};

use super::{lines, paxos, run};

/// U+009B and ESC start terminal escape sequences, and U+202E reverses the text direction.
const EVIL: &str = "\u{9b}31m\u{1b}]0;x\u{7}\u{202e}\u{7f}\u{61c}";

/// Returns whether a terminal would interpret `c` instead of displaying it. Newlines are allowed.
fn is_order(c: char) -> bool {
    c != '\n' && c.is_control()
        || "\u{61c}\u{200e}\u{200f}\u{2028}\u{2029}\u{202a}\u{202e}\u{2066}\u{2067}".contains(c)
}

/// Returns a scenario with [`EVIL`] in every free-text field. Process names cannot contain it.
fn evil() -> String {
    let scenario = json!({
        "version": 1, "id": EVIL, "title": EVIL, "summary": EVIL,
        "processes": [{"id": "P", "roles": ["proposer"]}, {"id": "A", "roles": ["acceptor", "learner"]}],
        "script": [
            {"at": 0, "do": "propose", "process": "P", "value": format!("v{EVIL}")},
            {"at": 0, "do": "drop", "message": {"kind": "nack", "from": "A", "to": "P", "nth": 9}}
        ],
        "notes": [{"at": 0, "title": EVIL, "text": EVIL}],
        "expect": {"chosen": format!("w{EVIL}"), "learned": EVIL}
    });
    // The file escapes only what JSON requires.
    let text = scenario.to_string();
    assert!(text.contains('\u{9b}') && text.contains('\u{202e}'));
    text
}

#[test]
fn runs_and_checks_print_no_order_to_a_terminal() {
    let file = evil();
    for args in [
        &["run", "-"][..],
        &["run", "-", "--color", "always"],
        &["run", "-", "--seeds", "1..9"],
        &["check", "-"],
        &["check", "-", "--property", "all", "--break", "amnesia"],
    ] {
        let (status, out, err) = run(args, &file);
        // A check with one acceptor is vacuous and exits with 3, so only a usage error counts as a failure.
        assert_ne!(status, 2, "{err}");
        let ours = out.replace("\u{1b}[", "");
        let text = if args.contains(&"always") {
            &ours
        } else {
            &out
        };
        let found = text.chars().find(|c| is_order(*c));
        assert_eq!(found, None, "{args:?}\n{out:?}");
    }
}

#[test]
fn json_prints_none_either_and_says_the_same() {
    let file = evil();
    for args in [
        &["run", "-", "--json"][..],
        &["run", "-", "--seeds", "1..9", "--json"],
    ] {
        let (_, out, _) = run(args, &file);
        assert_eq!(out.chars().find(|c| is_order(*c)), None, "{out:?}");
        let last = lines(&out).pop().unwrap();
        assert_eq!(last["scenario"], EVIL);
        assert_eq!(last["expect"]["chosen"], format!("w{EVIL}"));
    }
    let (_, out, _) = run(&["run", "-", "--json"], &file);
    let chosen: Value = lines(&out).pop().unwrap();
    assert_eq!(chosen["chosen"], format!("v{EVIL}"));
    assert!(
        out.contains("v\\u009b31m\\u001b]0;x\\u0007\\u202e\\u007f\\u061c"),
        "{out}"
    );
    let (_, out, _) = run(&["check", "-", "--json"], &file);
    assert_eq!(out.chars().find(|c| is_order(*c)), None, "{out:?}");
}

#[test]
fn errors_repeat_arguments_and_files_without_orders() {
    let folder = std::path::PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("terminal");
    fs::create_dir_all(&folder).unwrap();
    let named = folder.join(format!("a\n{EVIL}.json"));
    fs::write(&named, "{").unwrap();
    let named = named.to_str().unwrap();
    let unknown = format!("{{\"version\": 1, \"{EVIL}\": 1}}").replace(['\u{1b}', '\u{7}'], "");
    let wrong = r#"{"version": 1, "processes": [{"id": "A", "roles": ["NAME"]}]}"#
        .replace("NAME", "\u{9b}31m\u{202e}");
    for (args, input) in [
        (&["run", EVIL][..], ""),
        (&["run", named], ""),
        (&["check", named], ""),
        (&["export", named, "--as", "svg"], ""),
        (&["export", "hello", "--as", EVIL], ""),
        (
            &[
                "export",
                "hello",
                "--as",
                "svg",
                "--out",
                &format!("none/{EVIL}\n/x"),
            ],
            "",
        ),
        (&[EVIL], ""),
        (&["run", "hello", &format!("--{EVIL}")], ""),
        (&["run", "hello", EVIL], ""),
        (&["run", "hello", "--seed", EVIL], ""),
        (&["check", "--break", EVIL], ""),
        (&["check", "--ballots", EVIL], ""),
        (&["completions", EVIL], ""),
        (&["--color", EVIL], ""),
        (&["run", "-"], &unknown),
        (&["run", "-"], &wrong),
    ] {
        let (status, out, err) = run(args, input);
        assert_eq!((status, out.as_str()), (2, ""), "{args:?}");
        assert_eq!(
            err.trim_end_matches('\n')
                .chars()
                .find(|c| is_order(*c) || *c == '\n'),
            None,
            "{err:?}"
        );
    }
}

#[test]
fn an_export_is_exact_in_a_file_and_harmless_on_a_terminal() {
    let file = evil();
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
    fs::write(folder.join("evil.json"), &file).unwrap();
    if cfg!(target_os = "linux") {
        for format in paxos_playground::export::Format::ALL {
            let shown = on_a_terminal(
                &format!(
                    "export {}/evil.json --as {}",
                    folder.display(),
                    format.name()
                ),
                &[],
            );
            assert_eq!(
                shown.chars().find(|c| is_order(*c)),
                None,
                "{format:?}: {shown:?}"
            );
            assert!(shown.len() > 100, "{shown}");
        }
    }
}

/// Runs `paxos` on a pseudo-terminal, using `script`, and returns its output.
fn on_a_terminal(args: &str, environment: &[(&str, &str)]) -> String {
    let command = format!("{} {args}", env!("CARGO_BIN_EXE_paxos"));
    let mut script = Command::new("script");
    script.args(["--quiet", "--return", "--command", &command, "/dev/null"]);
    crate::without_wishes_about_colours(&mut script).env("TERM", "xterm");
    let output = script.envs(environment.iter().copied()).output().unwrap();
    // A terminal inserts a carriage return before each newline.
    String::from_utf8(output.stdout)
        .unwrap()
        .replace("\r\n", "\n")
}

#[test]
fn colours_are_for_terminals_unless_somebody_says_otherwise() {
    let coloured = |args: &[&str]| {
        let output = paxos(args, "");
        let text =
            String::from_utf8(output.stdout).unwrap() + &String::from_utf8(output.stderr).unwrap();
        text.contains("\u{1b}[")
    };
    assert!(!coloured(&["run", "amnesia"]));
    assert!(!coloured(&["run", "amnesia", "--color", "never"]));
    assert!(coloured(&["run", "amnesia", "--color", "always"]));
    assert!(coloured(&["--color=always", "check", "--break", "amnesia"]));
    assert!(coloured(&["--color=always", "run", "no-such"]));
    assert!(!coloured(&["--color=always", "run", "amnesia", "--json"]));
    if cfg!(target_os = "linux") {
        let coloured =
            |environment: &[_]| on_a_terminal("run amnesia", environment).contains("\u{1b}[");
        assert!(coloured(&[]));
        assert!(!coloured(&[("NO_COLOR", "1")]));
        assert!(!coloured(&[("TERM", "dumb")]));
        let without = on_a_terminal("run amnesia --color never", &[]);
        assert_eq!(without, run(&["run", "amnesia"], "").1);
    }
}
