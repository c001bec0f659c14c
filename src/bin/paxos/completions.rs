//! `paxos completions`.

use clap::builder::PossibleValuesParser;
use clap::{Arg, ArgAction, ValueHint};
use clap_complete::Shell;
use lexopt::prelude::{Long, Short, Value};
use paxos_playground::checker::Patience;
use paxos_playground::export::Format;
use paxos_playground::protocol::{Invariant, Mutation};
use paxos_playground::scenario::BUILT_IN;

use super::command::{Command, END, Status};
use super::help::{Block, HelpOption, blocks, options};
use super::screen::{print, print_file};
use super::suggest::{hint, unexpected};

const SHELLS: [(&str, Shell); 3] = [
    ("bash", Shell::Bash),
    ("zsh", Shell::Zsh),
    ("fish", Shell::Fish),
];

const HELP: &str = "\
Print a shell script that completes commands, options and their values.

Usage: paxos completions <shell>

Arguments:
  <shell>       bash, zsh or fish

Options:
  -h, --help    print this help

Installation:
  bash    add `source <(paxos completions bash)` to ~/.bashrc
  zsh     run `paxos completions zsh > _paxos` in a directory on your $fpath
  fish    run `paxos completions fish > ~/.config/fish/completions/paxos.fish`
";

pub fn help() -> String {
    HELP.to_owned()
}

/// Reads the arguments after `completions` and does what they say.
pub fn command(mut args: lexopt::Parser, commands: &[Command]) -> Result<Status, String> {
    let mut shell = None;
    while let Some(arg) = args.next().map_err(|error| error.to_string())? {
        match arg {
            Short('h') | Long("help") => return print(HELP),
            Value(value) if shell.is_none() => shell = Some(value),
            other => return Err(unexpected(other, HELP)),
        }
    }
    let name = shell.ok_or("no shell given; use bash, zsh or fish")?;
    let known = SHELLS.map(|(known, _)| known);
    match SHELLS.iter().find(|(known, _)| name == *known) {
        Some((_, shell)) => print_file(&completions(*shell, commands)),
        None => Err(format!(
            "the shell is {name:?}, but must be bash, zsh or fish{}",
            hint(&name.to_string_lossy(), known)
        )),
    }
}

fn completions(shell: Shell, commands: &[Command]) -> String {
    let mut bytes = Vec::new();
    // Of bash's positions only words are completed, and files if no word fits.
    let words = shell == Shell::Bash;
    clap_complete::generate(shell, &mut described(words, commands), "paxos", &mut bytes);
    let mut text = String::from_utf8_lossy(&bytes).into_owned();
    let ids = BUILT_IN
        .iter()
        .map(|(id, _)| *id)
        .collect::<Vec<_>>()
        .join(" ");
    match shell {
        Shell::Zsh => {
            // The space keeps zsh from adding arguments of its own.
            let both = format!(
                " _alternative \"ids\\:built-in scenario\\:({ids})\" \"files\\:file\\:_files\""
            );
            // What clap makes offers either names or files, and a scenario can be both.
            text = text.replace(":scenario:_files", &format!(":scenario:{both}"));
        }
        Shell::Fish => {
            // A file is completed by itself; the ids of built-in scenarios come beside it.
            for name in sources(commands) {
                let after = format!("__fish_paxos_using_subcommand {name}");
                text += &format!("complete -c paxos -n \"{after}\" -a \"{ids}\"\n");
            }
            let shells = SHELLS.map(|(name, _)| name).join(" ");
            let after = "__fish_paxos_using_subcommand completions";
            text += &format!("complete -c paxos -n \"{after}\" -f -a \"{shells}\"\n");
        }
        _ => {}
    }
    text
}

/// The commands that take a scenario.
fn sources(commands: &[Command]) -> impl Iterator<Item = &'static str> {
    let commands = commands
        .iter()
        .filter(|command| is_typed("<file or id>", &(command.help)()));
    commands.map(|command| command.name)
}

/// Whether this is a part of how a command is typed.
fn is_typed(part: &str, help: &str) -> bool {
    blocks(help).iter().any(|block| match block {
        Block::Usage(ways) => ways.iter().any(|way| way.contains(part)),
        _ => false,
    })
}

/// The command line as clap describes one. It is parsed by lexopt; this is for the shells.
fn described(words: bool, commands: &[Command]) -> clap::Command {
    let subcommands = commands.iter().map(|command| {
        let help = (command.help)();
        let its = options(&help).into_iter().chain(options(END));
        let mut args: Vec<Arg> = Vec::new();
        for option in its {
            // Every command has the general options but for the version.
            let known = args.iter().any(|arg| arg.get_long() == Some(&option.long));
            if !known && option.long != "version" {
                args.push(described_option(option));
            }
        }
        let described = bare(command.name).about(command.about).args(args);
        if is_typed("<shell>", &help) {
            let shells = SHELLS.map(|(name, _)| name);
            described.arg(Arg::new("shell").value_parser(PossibleValuesParser::new(shells)))
        } else if !is_typed("<file or id>", &help) {
            described
        } else if words {
            described.arg(Arg::new("scenario").value_parser(ids()))
        } else {
            described.arg(Arg::new("scenario").value_hint(ValueHint::FilePath))
        }
    });
    let general = options(END).into_iter().map(described_option);
    bare("paxos").args(general).subcommands(subcommands)
}

/// Without what clap adds by itself.
fn bare(name: &'static str) -> clap::Command {
    clap::Command::new(name)
        .disable_help_flag(true)
        .disable_version_flag(true)
        .disable_help_subcommand(true)
}

fn ids() -> PossibleValuesParser {
    PossibleValuesParser::new(BUILT_IN.iter().map(|(id, _)| *id))
}

fn described_option(option: HelpOption) -> Arg {
    let HelpOption {
        short,
        long,
        value,
        meaning,
    } = option;
    let arg = Arg::new(long.clone()).long(long.clone()).help(meaning);
    let arg = match short {
        Some(short) => arg.short(short),
        None => arg,
    };
    let Some(value) = value else {
        return arg.action(ArgAction::SetTrue);
    };
    // Some options may be given again. For the others the command says that itself.
    let arg = arg.action(ArgAction::Append).value_name(value);
    let known: Vec<&str> = match long.as_str() {
        "break" => Mutation::broken_rules().map(Mutation::name).collect(),
        "variant" => Mutation::variants().map(Mutation::name).collect(),
        "property" => {
            let invariants = Invariant::ALL.map(Invariant::name);
            invariants.into_iter().chain(["all", "decides"]).collect()
        }
        "model" => Patience::MODELS.map(|(name, _)| name).into(),
        "symmetry" => vec!["none", "acceptors", "values", "both"],
        "as" => Format::ALL.map(Format::name).into(),
        "color" => vec!["auto", "always", "never"],
        "out" | "save" => return arg.value_hint(ValueHint::AnyPath),
        // Without this the names of files would be offered for a number.
        _ => return arg.value_hint(ValueHint::Other),
    };
    arg.value_parser(PossibleValuesParser::new(known))
}
