//! The commands, and what is asked of all of them.

use std::ffi::{OsStr, OsString};

use anstream::ColorChoice;
use lexopt::prelude::{Long, Short, Value};

use super::command::{Command, Status, help};
use super::screen::print;
use super::suggest::{hint, unexpected};
use super::{check, completions, conform, export, man, run, scenarios, schema};

/// Every command, in the order in which the help lists them.
const COMMANDS: [Command; 8] = [
    Command {
        name: "run",
        about: "run a scenario and print its events, or summarize many seeds",
        help: run::help,
        run: |args, _| run::command(args),
    },
    Command {
        name: "check",
        about: "model-check every schedule and print the shortest counterexample",
        help: check::help,
        run: |args, _| check::command(args),
    },
    Command {
        name: "conform",
        about: "validate a trace of your own Paxos implementation",
        help: conform::help,
        run: |args, _| conform::command(args),
    },
    Command {
        name: "export",
        about: "export a run as Mermaid, SVG, ITF, ShiViz or TLA+",
        help: export::help,
        run: |args, _| export::command(args),
    },
    Command {
        name: "scenarios",
        about: "list the built-in scenarios",
        help: scenarios::help,
        run: |args, _| scenarios::command(args),
    },
    Command {
        name: "schema",
        about: "print the JSON Schema for scenario files",
        help: schema::help,
        run: |args, _| schema::command(args),
    },
    Command {
        name: "completions",
        about: "print a completion script for bash, zsh or fish",
        help: completions::help,
        run: completions::command,
    },
    Command {
        name: "man",
        about: "print the man page",
        help: man::help,
        run: man::command,
    },
];

/// What came out, or why nothing could be done.
pub fn run(args: impl Iterator<Item = OsString>) -> Result<Status, String> {
    let mut args = lexopt::Parser::from_args(without_color(args)?);
    let first = args.next().map_err(|error| error.to_string())?;
    match first {
        // As others have it: `paxos help run` is `paxos run --help`.
        Some(Value(name)) if name == "help" => match args.next() {
            Ok(Some(Value(name))) => print(&(command(&name)?.help)()),
            _ => print(&help(&COMMANDS)),
        },
        Some(Value(name)) => (command(&name)?.run)(args, &COMMANDS),
        Some(Short('h') | Long("help")) => print(&help(&COMMANDS)),
        Some(Short('V') | Long("version")) => {
            print(concat!("paxos ", env!("CARGO_PKG_VERSION"), "\n"))
        }
        Some(other) => Err(unexpected(other, &help(&COMMANDS))),
        None => Err("no command given; `paxos --help` lists the commands".into()),
    }
}

fn command(name: &OsStr) -> Result<&'static Command, String> {
    let found = COMMANDS.iter().find(|command| name == command.name);
    found.ok_or_else(|| {
        let known = COMMANDS.iter().map(|command| command.name);
        let hint = hint(&name.to_string_lossy(), known);
        format!("unknown command {name:?}; `paxos --help` lists the commands{hint}")
    })
}

/// Takes `--color` out of the arguments, wherever it stands, and does what it says.
fn without_color(args: impl Iterator<Item = OsString>) -> Result<Vec<OsString>, String> {
    let (mut rest, mut args) = (Vec::new(), args);
    while let Some(arg) = args.next() {
        let text = arg.to_string_lossy();
        // What comes after this is no option, whatever it looks like.
        if text == "--" {
            rest.push(arg);
            rest.extend(args);
            break;
        }
        let when = match text.strip_prefix("--color=") {
            Some(when) => Some(when.to_owned()),
            None if text == "--color" => {
                let next = args.next();
                Some(next.map_or_else(String::new, |next| next.to_string_lossy().into_owned()))
            }
            None => None,
        };
        match when {
            // Before anything is printed, mistakes in the other options included.
            Some(when) => color(&when)?.write_global(),
            None => rest.push(arg),
        }
    }
    Ok(rest)
}

fn color(when: &str) -> Result<ColorChoice, String> {
    match when {
        "auto" => Ok(ColorChoice::Auto),
        "always" => Ok(ColorChoice::Always),
        "never" => Ok(ColorChoice::Never),
        _ => Err(format!(
            "--color is {when:?}, but must be one of auto, always, never"
        )),
    }
}
