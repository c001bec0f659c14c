//! `paxos man`.

use lexopt::prelude::{Long, Short};
use roff::{Inline, Roff, bold, roman};

use super::command::{self, Command, Status};
use super::help::{Block, blocks};
use super::screen::{print, print_file};
use super::suggest::unexpected;

const HELP: &str = "\
Print the man page, which combines the help of every command.

Usage: paxos man | man -l -
       paxos man > /usr/local/share/man/man1/paxos.1

Options:
  -h, --help    print this help
";

pub fn help() -> String {
    HELP.to_owned()
}

/// Reads the arguments after `man` and does what they say.
pub fn command(mut args: lexopt::Parser, commands: &[Command]) -> Result<Status, String> {
    match args.next().map_err(|error| error.to_string())? {
        None => print_file(&page(commands)),
        Some(Short('h') | Long("help")) => print(HELP),
        Some(other) => Err(unexpected(other, HELP)),
    }
}

fn page(commands: &[Command]) -> String {
    let mut roff = Roff::new();
    let version = concat!("paxos ", env!("CARGO_PKG_VERSION"));
    // Without a date, so that the same version always gives the same page.
    roff.control("TH", ["PAXOS", "1", "", version, "User Commands"]);
    roff.control("SH", ["NAME"]);
    roff.text([roman(
        "paxos - simulate, model-check and validate Paxos and Multi-Paxos",
    )]);
    roff.control("SH", ["SYNOPSIS"]);
    let general = command::help(commands);
    for command in commands
        .iter()
        .map(|command| (command.help)())
        .chain([general.clone()])
    {
        for block in blocks(&command) {
            if let Block::Usage(ways) = block {
                usage(&mut roff, &ways);
            }
        }
    }
    roff.control("SH", ["DESCRIPTION"]);
    // What the help says is all that there is to say, so the page cannot become out of date.
    for block in blocks(&general) {
        add(&mut roff, &block);
    }
    for command in commands {
        let title = format!("PAXOS {}", command.name.to_uppercase());
        roff.control("SH", [title.as_str()]);
        for block in blocks(&(command.help)()) {
            add(&mut roff, &block);
        }
    }
    roff.control("SH", ["ENVIRONMENT"]);
    entry(
        &mut roff,
        "NO_COLOR",
        "if set and not empty, disables color unless you pass `--color always`",
    );
    entry(
        &mut roff,
        "CLICOLOR_FORCE",
        "if set and not 0, enables color even when the output is not a terminal",
    );
    roff.render()
}

fn add(roff: &mut Roff, block: &Block) {
    match block {
        Block::Heading(heading) => {
            roff.control("SS", [heading.as_str()]);
        }
        Block::Paragraph(text) => {
            roff.control("PP", []);
            roff.text([roman(text.as_str())]);
        }
        // They are all in the synopsis.
        Block::Usage(_) => {}
        Block::Entry { term, meaning } => entry(roff, term, meaning),
    }
}

fn usage(roff: &mut Roff, ways: &[String]) {
    for way in ways {
        roff.text([roman(way.as_str())]);
        roff.control("br", []);
    }
}

fn entry(roff: &mut Roff, term: &str, meaning: &str) {
    roff.control("TP", []);
    let term: [Inline; 1] = [bold(term)];
    roff.text(term);
    roff.text([roman(meaning)]);
}
