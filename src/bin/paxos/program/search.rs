//! The parts that `paxos check` and `paxos test` share for a program: the options for bounds, and printing the result.

use std::fmt::Write as _;
use std::path::Path;

use paxos_playground::base::shorten;
use paxos_program::{Bounds, Playback, ProgramError, ProgramFile, QuickJs, TraceStep};

use crate::file::save;
use crate::options::{Parser, number, seed, small};
use crate::screen::print;

/// The options that only programs have.
#[derive(clap::Args)]
pub struct ProgramOptions {
    /// number of servers, for a program that uses them (default: 3)
    #[arg(long, value_name = "n", value_parser = Parser::new(small))]
    servers: Option<u32>,
    /// number of proposers, each with a value of its own (default: 2)
    #[arg(long, value_name = "n", value_parser = Parser::new(small))]
    proposers: Option<u32>,
    /// number of learners (default: 1)
    #[arg(long, value_name = "n", value_parser = Parser::new(small))]
    learners: Option<u32>,
    /// calls of propose in all (default: 2, and then 3)
    #[arg(long, value_name = "n", value_parser = Parser::new(small))]
    proposals: Option<u32>,
    /// crashes in all, each with its restart (default: 0)
    #[arg(long, value_name = "n", value_parser = Parser::new(small))]
    crashes: Option<u32>,
    /// most steps of all random runs together (default: 500000)
    #[arg(long, value_name = "n", value_parser = number(1_000_000_000_000))]
    steps: Option<u64>,
    /// seed of the random runs (default: 1)
    #[arg(long, value_name = "n", value_parser = Parser::new(seed))]
    seed: Option<u64>,
    /// virtual milliseconds allowed for progress (default: 40 of the program's timeouts, at least 20000)
    #[arg(long, value_name = "ms", value_parser = Parser::new(small))]
    patience: Option<u32>,
    /// also print the counterexample as a sequence diagram
    #[arg(long, conflicts_with = "json")]
    diagram: bool,
}

impl ProgramOptions {
    /// Returns the names of the options that were given.
    pub fn given(&self) -> impl Iterator<Item = &'static str> {
        let options = [
            ("servers", self.servers.is_some()),
            ("proposers", self.proposers.is_some()),
            ("learners", self.learners.is_some()),
            ("proposals", self.proposals.is_some()),
            ("crashes", self.crashes.is_some()),
            ("steps", self.steps.is_some()),
            ("seed", self.seed.is_some()),
            ("patience", self.patience.is_some()),
            ("diagram", self.diagram),
        ];
        options
            .into_iter()
            .filter_map(|(name, is_given)| is_given.then_some(name))
    }

    /// Draws a counterexample as text, if `--diagram` asks for that. If it cannot be drawn, the text says why.
    pub fn diagram(&self, scenario: Option<&str>) -> String {
        let draw = |scenario| {
            let file = ProgramFile::parse("the counterexample", scenario)?;
            let program = file.load(QuickJs::start())?;
            let mut playback = Playback::new(file, program, Playback::EVENTS)?;
            playback.finish()?;
            playback.export("text")
        };
        match scenario.filter(|_| self.diagram).map(draw) {
            Some(Ok(file)) => format!("\n{}", file.text),
            Some(Err(why)) => format!("\nno diagram: {why}\n"),
            None => String::new(),
        }
    }

    pub fn bounds(&self, acceptors: Option<u32>, property: Option<&str>) -> Bounds {
        let mut bounds = Bounds::default();
        (bounds.servers, bounds.acceptors) = (self.servers, acceptors);
        (bounds.proposers, bounds.learners) = (self.proposers, self.learners);
        (bounds.proposals, bounds.crashes) = (self.proposals, self.crashes);
        (bounds.steps, bounds.seed) = (self.steps, self.seed);
        bounds.patience = self.patience;
        bounds.property = property.map(String::from);
        bounds
    }
}

/// Formats an error. An error without a file is about an option and starts with the option's name, so it gets the
/// prefix `--`.
pub fn error_message(error: ProgramError) -> String {
    format!("{}{error}", if error.file.is_empty() { "--" } else { "" })
}

/// Formats the length of a counterexample, as in “in 18 steps”.
pub fn length(steps: usize) -> String {
    match steps {
        0 => "from the start".into(),
        1 => "in 1 step".into(),
        _ => format!("in {steps} steps"),
    }
}

fn write_steps(text: &mut String, steps: &[TraceStep], first: usize) {
    text.extend((!steps.is_empty()).then_some("\n"));
    for (number, step) in (first..).zip(steps) {
        let line = step
            .line
            .map(|line| format!("line {line}"))
            .unwrap_or_default();
        let _ = writeln!(text, "{number:>4}  {line:<9} {}", step.says);
        text.extend(
            step.logs
                .iter()
                .map(|log| format!("{:16}logs: {}\n", "", shorten(log, 1_000))),
        );
    }
}

/// Formats a counterexample, if there is one, and the advice.
pub fn explanation(
    [trace, retries]: [&[TraceStep]; 2],
    cause: Option<&str>,
    advice: &[String],
) -> String {
    let mut text = String::new();
    write_steps(&mut text, trace, 1);
    text.extend(cause.map(|cause| format!("\n{cause}\n")));
    text.extend((!retries.is_empty()).then_some("Selected steps of the retries:\n"));
    write_steps(&mut text, retries, trace.len() + 1);
    text.extend((!advice.is_empty()).then_some("\nsuggestions:\n"));
    text.extend(advice.iter().map(|advice| format!("  {advice}\n")));
    text
}

/// Saves the counterexample if `--save` is given, and prints the result even if saving fails. `as_text` is the result
/// as text, or `None` for JSON.
pub fn conclude(
    report: &impl serde::Serialize,
    as_text: Option<String>,
    target: Option<&Path>,
    scenario: Option<&str>,
) -> Result<(), String> {
    let saved = target
        .zip(scenario)
        .map(|(path, text)| save(path, text).map(|()| path.display()));
    let hint = saved
        .iter()
        .flatten()
        .map(|path| format!("\nsaved: {path}; replay it with `paxos run {path}`\n"));
    print(&match as_text {
        Some(as_text) => as_text + &String::from_iter(hint),
        None => serde_json::to_string(report).expect("strings and numbers are always JSON") + "\n",
    })?;
    saved.transpose().map(drop)
}
