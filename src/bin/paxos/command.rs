//! What a command is, what it can end with, and the help that all of them have in common.

/// The exit status.
pub enum Status {
    AsExpected = 0,
    NotAsExpected = 1,
    // 2 is bad input, which is an error and no way for a command to end.
    Incomplete = 3,
}

/// A command of the command line.
pub struct Command {
    pub name: &'static str,
    /// What it does, in a few words.
    pub about: &'static str,
    pub help: fn() -> String,
    /// Reads the arguments after its name and does what they say. Completions and the man page are
    /// made of all commands, so each is given the list.
    pub run: fn(lexopt::Parser, &[Command]) -> Result<Status, String>,
}

const BEGIN: &str = "\
Simulate, model-check and validate Paxos and Multi-Paxos.

Usage: paxos [options] <command>

Commands:
";
pub const END: &str = "
Options:
      --color <when>  when to use color: always, never or auto (on a terminal, unless NO_COLOR is
                      set); allowed anywhere before `--`
  -h, --help          print this help; use `paxos <command> --help` for a command
  -V, --version       print the version

Exit status: 0 as expected, 1 not as expected, 2 invalid input, 3 inconclusive (a limit was reached,
or the check proves nothing).
";

/// The help of the command line as a whole.
pub fn help(commands: &[Command]) -> String {
    let lines = commands
        .iter()
        .map(|Command { name, about, .. }| format!("  {name:<13}{about}\n"));
    BEGIN.to_owned() + &lines.collect::<String>() + END
}
