//! Turns a clap error into one line that names the argument and the cause.

use paxos_playground::scenario::suggest::hint;
use std::ffi::OsString;

use clap::error::{ContextKind, ErrorKind};
use clap::{Arg, Command, Error};

/// Describes a command-line error. `first` is the first argument, which is usually a command's name.
pub fn describe(error: &Error, mut paxos: Command, first: Option<&OsString>) -> String {
    // Building copies the global options into every command, so that they can be suggested for a typo too.
    paxos.build();
    let command = first
        .and_then(|name| paxos.find_subcommand(name))
        .unwrap_or(&paxos);
    let context = |kind| error.get(kind).map(ToString::to_string).unwrap_or_default();
    let arg = context(ContextKind::InvalidArg);
    // clap writes a known option with its placeholder, as in `--seed <n>`. Keep only the name.
    let option = arg.split(' ').next().unwrap_or_default();
    let help = format!("`paxos {} --help`", command.get_name());
    match error.kind() {
        ErrorKind::ValueValidation => context(ContextKind::Custom),
        ErrorKind::InvalidValue => format!("missing argument for option '{option}'"),
        ErrorKind::TooManyValues => {
            let value = context(ContextKind::InvalidValue);
            format!("unexpected argument for option '{option}': {value:?}")
        }
        ErrorKind::UnknownArgument if arg.starts_with('-') && arg != "-" => {
            let known = command.get_arguments().filter_map(Arg::get_long);
            let known: Vec<_> = known.map(|long| format!("--{long}")).collect();
            let hint = hint(&arg, known.iter().map(String::as_str));
            format!("invalid option '{arg}'{hint}")
        }
        ErrorKind::UnknownArgument => format!("unexpected argument {arg:?}"),
        ErrorKind::InvalidSubcommand => {
            let name = context(ContextKind::InvalidSubcommand);
            let hint = hint(&name, paxos.get_subcommands().map(Command::get_name));
            format!("unknown command {name:?}; `paxos --help` lists the commands{hint}")
        }
        ErrorKind::MissingSubcommand => {
            "no command given; `paxos --help` lists the commands".into()
        }
        // clap lists all missing arguments, with the positional one last. Report only the last.
        ErrorKind::MissingRequiredArgument => match arg.rsplit(", ").next().unwrap_or_default() {
            "<file or id>" => format!("no scenario given; see {help}"),
            "<trace>..." => format!("no trace given; see {help}"),
            "<shell>" => "no shell given; use bash, zsh or fish".into(),
            "--as <format>" => format!("--as is missing; {help} lists the formats"),
            other => format!("{other} is missing; see {help}"),
        },
        other => format!("{other}: {arg}"),
    }
}
