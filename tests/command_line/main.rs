//! The command `paxos`: what it prints, and how it ends.

mod arguments;
mod asked;
mod check;
mod conform;
mod docs;
mod export;
mod extensions;
mod install;
mod logs;
mod programs;
mod questions;
mod run;
mod seeds;
mod shells;
mod terminal;
mod verdicts;

use std::io::Write as _;
use std::process::{Command, Output, Stdio};

use serde_json::Value;

/// Takes away what the machine wishes about colours. Where `CI` is set, even a terminal that calls
/// itself dumb counts as one with colours.
fn without_wishes_about_colours(command: &mut Command) -> &mut Command {
    let names = ["NO_COLOR", "CLICOLOR", "CLICOLOR_FORCE", "CI"];
    names
        .iter()
        .fold(command, |command, name| command.env_remove(name))
}

fn paxos(args: &[&str], input: &str) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_paxos"));
    let mut child = without_wishes_about_colours(&mut command)
        .args(args)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    // Who does not read its input closes it.
    let _ = child.stdin.take().unwrap().write_all(input.as_bytes());
    child.wait_with_output().unwrap()
}

/// Exit status, standard output, standard error.
fn run(args: &[&str], input: &str) -> (i32, String, String) {
    let output = paxos(args, input);
    let text = |bytes| String::from_utf8(bytes).unwrap();
    (
        output.status.code().unwrap(),
        text(output.stdout),
        text(output.stderr),
    )
}

fn lines(text: &str) -> Vec<Value> {
    text.lines()
        .map(|line| serde_json::from_str(line).unwrap())
        .collect()
}
