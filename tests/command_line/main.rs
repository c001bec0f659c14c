//! Tests the `paxos` command by running the built executable and checking its output and exit status. This file has the
//! helpers that run it.

mod arguments;
mod check;
mod check_queries;
mod check_report;
mod conform;
mod docs;
mod export;
mod extensions;
mod install;
mod multi_paxos;
mod programs;
mod reference;
mod run;
mod seeds;
mod terminal;
mod verdicts;

use std::io::Write as _;
use std::process::{Command, Output, Stdio};

use serde_json::Value;

/// Removes the environment variables that affect colored output. `CI` is among them because, with it set, even
/// `TERM=dumb` counts as a color terminal.
fn without_color_settings(command: &mut Command) -> &mut Command {
    let names = ["NO_COLOR", "CLICOLOR", "CLICOLOR_FORCE", "CI"];
    names
        .iter()
        .fold(command, |command, name| command.env_remove(name))
}

fn paxos(args: &[&str], input: &str) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_paxos"));
    let mut child = without_color_settings(&mut command)
        .args(args)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    // Ignore a failed write, which happens if the command exits without reading its input.
    let _ = child.stdin.take().unwrap().write_all(input.as_bytes());
    child.wait_with_output().unwrap()
}

/// Runs `paxos` with `input` on standard input, and returns its exit status, standard output and standard error.
fn run(args: &[&str], input: &str) -> (i32, String, String) {
    let output = paxos(args, input);
    let text = |bytes| String::from_utf8(bytes).unwrap();
    (
        output.status.code().unwrap(),
        text(output.stdout),
        text(output.stderr),
    )
}

/// Parses each line of `text` as JSON.
fn json_lines(text: &str) -> Vec<Value> {
    text.lines()
        .map(|line| serde_json::from_str(line).unwrap())
        .collect()
}
