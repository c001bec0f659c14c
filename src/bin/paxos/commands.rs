//! Defines the commands and the global options, and runs the command that the arguments name.

use std::ffi::OsString;

use anstream::ColorChoice;
use clap::error::ErrorKind;
use clap::{Arg, ArgAction, CommandFactory as _, FromArgMatches as _, Parser, Subcommand};

use super::options::{text, unknown};
use super::screen::{print, print_file};
use super::status::Status;
use super::{check, completions, conform, export, man, run, scenarios, schema, test, usage_error};

/// The layout of the help. It opens with `before_help` and leaves out clap's `about`, which serves as the one-line
/// summary in the list of commands.
const HELP_TEMPLATE: &str = "{before-help}{usage-heading} {usage}\n\n{all-args}{after-help}";

const NOTES: &str = "\
Use `paxos <command> --help` for a command.

Exit status: 0 as expected, 1 not as expected, 2 invalid input, 3 inconclusive (a limit was reached,
or the check proves nothing).";

const COLORS: [&str; 3] = ["auto", "always", "never"];

/// simulate, model-check and validate Paxos and Multi-Paxos
#[derive(Parser)]
#[command(name = "paxos", version, override_usage = "paxos [options] <command>")]
#[command(before_help = "Simulate, model-check and validate Paxos and Multi-Paxos.")]
#[command(after_help = NOTES, help_template = HELP_TEMPLATE)]
#[command(args_override_self = true, arg_required_else_help = false)]
#[command(
    disable_help_flag = true,
    disable_version_flag = true,
    disable_help_subcommand = true
)]
struct Cli {
    #[command(subcommand)]
    command: Command,
    /// when to use color: always, never or auto (on a terminal, unless NO_COLOR
    /// is set); allowed anywhere before `--`
    #[arg(
        long,
        value_name = "when",
        global = true,
        display_order = 100,
        verbatim_doc_comment
    )]
    #[arg(value_parser = text().offering(COLORS), hide_possible_values = true)]
    color: Option<String>,
    /// print this help
    #[arg(short, long, action = ArgAction::Help, global = true, display_order = 101)]
    help: (),
    /// print the version
    #[arg(short = 'V', long, action = ArgAction::Version, display_order = 102)]
    version: (),
}

#[derive(Subcommand)]
enum Command {
    /// run a scenario and print its events, or summarize many seeds
    Run(run::Request),
    /// model-check every schedule and print the shortest counterexample
    Check(check::Request),
    /// test your own algorithm in JavaScript under random schedules
    Test(test::Request),
    /// validate a trace of your own Paxos implementation
    Conform(conform::Request),
    /// export a run as Mermaid, SVG, ITF, ShiViz or TLA+
    Export(export::Request),
    /// list the built-in scenarios
    Scenarios(scenarios::Request),
    /// print the JSON Schema for scenario files
    Schema(schema::Request),
    /// print a completion script for bash, zsh or fish
    Completions(completions::Request),
    /// print the man page, or a page of the manual
    Man(man::Request),
}

/// Returns the definition of the command line, from which the help and the completions are generated.
fn definition() -> clap::Command {
    parser().mut_subcommands(|command| match command.get_name() {
        "run" => command.after_help(run::notes()),
        _ => command,
    })
}

/// Returns the definition without the notes of `run`, which take longer to write than most commands take to run.
fn parser() -> clap::Command {
    // An option takes the next argument as its value, even one that begins with a hyphen.
    let configure = |arg: Arg| match (arg.get_action().takes_values(), arg.is_positional()) {
        (true, is_positional) => arg
            .allow_hyphen_values(!is_positional)
            .hide_possible_values(true),
        (false, _) => arg,
    };
    Cli::command()
        .mut_subcommands(|command| command.help_template(HELP_TEMPLATE).mut_args(configure))
}

/// Runs the command that the arguments name. An error is one sentence about invalid input.
pub fn run(args: impl Iterator<Item = OsString>) -> Result<Status, String> {
    let args = command_first(apply_color(args)?);
    let parse = |paxos: clap::Command| paxos.no_binary_name(true).try_get_matches_from(&args);
    let parsed = parse(parser()).or_else(|error| match error.kind() {
        ErrorKind::DisplayHelp => parse(definition()),
        _ => Err(error),
    });
    let cli = match parsed.and_then(|matches| Cli::from_arg_matches(&matches)) {
        Ok(cli) => cli,
        // clap returns the help and the version as errors, so print those as normal output.
        Err(error) if !error.use_stderr() => return print(&error.to_string()),
        Err(error) => return Err(usage_error::describe(&error, parser(), args.first())),
    };
    match cli.command {
        Command::Run(request) => run::command(request),
        Command::Check(request) => check::command(&request),
        Command::Test(request) => test::command(&request),
        Command::Conform(request) => conform::command(&request),
        Command::Export(request) => export::command(&request),
        Command::Scenarios(request) => scenarios::command(request),
        Command::Schema(_) => print_file(schema::SCHEMA),
        Command::Completions(request) => print_file(&completions::script(request, definition())),
        Command::Man(request) => match request.page {
            Some(text) => print_file(text),
            None => print_file(&man::page(&definition())),
        },
    }
}

/// Applies `--color` and removes it from the arguments before clap parses them, so that it also affects usage errors.
fn apply_color(args: impl Iterator<Item = OsString>) -> Result<Vec<OsString>, String> {
    let (mut rest, mut args) = (Vec::new(), args.peekable());
    while let Some(arg) = args.next_if(|arg| arg != "--") {
        let when = match arg.to_string_lossy().strip_prefix("--color=") {
            Some(when) => Some(when.into()),
            None => args.next_if(|_| arg == "--color"),
        };
        match when.as_ref().map(|when| when.to_string_lossy()).as_deref() {
            Some("auto") => ColorChoice::Auto.write_global(),
            Some("always") => ColorChoice::Always.write_global(),
            Some("never") => ColorChoice::Never.write_global(),
            Some(other) => return Err(unknown("color", other, &COLORS)),
            None => rest.push(arg),
        }
    }
    rest.extend(args);
    Ok(rest)
}

/// Rewrites `-- run` as `run --`, and `help run` as `run --help`.
fn command_first(mut args: Vec<OsString>) -> Vec<OsString> {
    if args.len() > 1 && args[0] == "--" {
        args.swap(0, 1);
    }
    if args.first().is_none_or(|first| first != "help") {
        return args;
    }
    let topic = args.into_iter().skip(1).find(|arg| arg != "--");
    let topic = topic.filter(|topic| !topic.as_encoded_bytes().starts_with(b"-"));
    topic.into_iter().chain(["--help".into()]).collect()
}

#[test]
fn the_definition_is_consistent() {
    definition().debug_assert();
}
