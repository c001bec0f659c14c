//! `paxos run`: simulates a scenario and prints its events and a summary.

use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::thread::available_parallelism;

use anstyle::Style;
use clap::builder::TypedValueParser;
use paxos_playground::protocol::Milestone;
use paxos_playground::record::Record;
use paxos_playground::scenario::{LeftOut, Limit, Reached, Scenario, Watch};
use paxos_playground::simulation::{Cluster, Event, Fact, Millis, Names, shorten_value};

use super::file::{Source, read_with_misses};
use super::options::{Parser, number, path, seed, threads};
use super::screen::{ASIDE, BAD, GOOD, Output, PLAIN, WARNING, errors, output};
use super::status::Status;
use super::summary::{Summary, expects_violation, in_words, log_lines};
use super::{program, scenarios, seeds};

const NOTES: &str = "\
Without --json, each line shows an event's time in milliseconds and describes the event.
Ctrl-C interrupts --seeds and summarizes the runs so far.

Exit status:
  0    the run met every expectation of the scenario
  1    the run failed an expectation
  2    invalid input
  3    a run reached a limit before it ended; the results so far are printed

A scenario lists its expectations in the `expect` field. If `expect.violation` is null or missing,
every invariant must hold. If it names an invariant, the run must violate that one. Invariants
depend on each other, so the run may violate others too. They are listed as `also failed`
(`alsoFailed` in JSON), and the exit status is still 0.

Three things are reported but do not fail a run: a script entry whose message is never
sent, a note that refers to something missing from the run, and reaching the scenario's `until` time.

A text script (a .paxos file, or - for standard input) has one phase per line:
  acceptors A B C
  P proposes x in round 3
  P prepare -> A B
  P accept -> A B, no reply yet
  expect chosen x

A program is your own algorithm in JavaScript; `paxos test --help` shows how to write one. By itself, it
gets two competing proposals, or a client with three commands if it defines request(command).

Built-in scenarios:
";

/// The arguments of `paxos run`.
#[derive(clap::Args)]
#[command(before_help = "Run a scenario in the deterministic simulator and print its events.")]
#[command(override_usage = "paxos run [options] <file or id>")]
pub struct Request {
    /// a scenario file, a program (.js), `-` for standard input, or a built-in id
    #[arg(id = "scenario", value_name = "file or id", value_parser = path())]
    source: PathBuf,
    /// use this random seed instead of the scenario's
    #[arg(long, value_name = "n", value_parser = Parser::new(seed))]
    seed: Option<u64>,
    /// run once per seed in a range, such as 1..1000, and summarize how many runs
    /// chose a value, how long that took, and which runs failed an expectation
    #[arg(long, value_name = "range", verbatim_doc_comment)]
    #[arg(value_parser = Parser::new(|_, text| seeds::range(text)))]
    seeds: Option<RangeInclusive<u64>>,
    /// number of threads for --seeds (default: one per core)
    #[arg(long, value_name = "n", value_parser = threads())]
    threads: Option<usize>,
    /// stop a run after this many events, since it may never end (default: 1000000,
    /// or 100000 for a program)
    #[arg(long, value_name = "n", verbatim_doc_comment, value_parser = max_events())]
    max_events: Option<Limit>,
    /// print one JSON object per event, then a summary; with --seeds, print only
    /// a summary of all runs
    #[arg(long, verbatim_doc_comment)]
    json: bool,
}

/// Runs the scenario, once or with many seeds.
pub fn command(request: Request) -> Result<Status, String> {
    let (source, limit) = (request.source, request.max_events.unwrap_or_default());
    if request.seed.is_some() && request.seeds.is_some() {
        return Err("--seed and --seeds cannot be combined".into());
    }
    if request.threads.is_some() && request.seeds.is_none() {
        return Err("--threads requires --seeds: a single run uses one thread".into());
    }
    let mut missed = Vec::new();
    let mut scenario = match read_with_misses(&source, &mut missed)? {
        Source::Scenario(file) => file.0,
        Source::Program(_) if request.seeds.is_some() => {
            return Err(
                "--seeds does not support programs: `paxos test` runs many schedules".into(),
            );
        }
        Source::Program(file) => {
            let playback = program::start(*file, request.seed, request.max_events)?;
            return program::run(playback, request.json);
        }
    };
    if let Some(seed) = request.seed {
        scenario.setup.seed = seed;
    }
    if let Some(seeds) = &request.seeds {
        if scenario.setup.extensions.is_scripted {
            return Err(
                "--seeds does not support text scripts, which leave nothing to chance".into(),
            );
        }
        let cores = || available_parallelism().map_or(1, usize::from);
        let threads = request.threads.unwrap_or_else(cores);
        return seeds::command(&source, &scenario, seeds, limit, threads, request.json);
    }
    let mut screen = output();
    let end = match request.json {
        true => play_json(&scenario, &missed, limit, &mut screen)?,
        false => play_text(&scenario, &missed, limit, &mut screen)?,
    };
    // Flush the events before anything is printed to standard error.
    screen.end()?;
    match end {
        End::Limit(reached) => limited(&reached),
        End::Met => Ok(Status::AsExpected),
        End::Missed => Ok(Status::NotAsExpected),
    }
}

/// How a run ended.
enum End {
    Met,
    Missed,
    Limit(Reached),
}

impl End {
    fn of(summary: &Summary, reached: Option<Reached>) -> Self {
        match (reached, summary.met) {
            // A run that was cut short is inconclusive, because it might still have met its expectations.
            (Some(reached), _) => Self::Limit(reached),
            (None, true) => Self::Met,
            (None, false) => Self::Missed,
        }
    }
}

/// Accepts a limit on the number of events. The memory that a run retains has a separate limit, which this does not
/// change.
pub fn max_events() -> impl TypedValueParser<Value = Limit> {
    number(1_000_000_000_000).map(Limit::of_events)
}

/// Reports that a limit ended the run early.
pub fn limited(reached: &Reached) -> Result<Status, String> {
    let hint = match reached.kept {
        // `kept` means that the limit on retained memory was reached, which no option raises.
        Some(_) => "",
        None => " (raise the limit with --max-events)",
    };
    errors().line(format_args!("paxos: {reached}{hint}"))?;
    Ok(Status::Incomplete)
}

/// Returns the help that follows the options. This parses every built-in scenario for its title.
pub fn notes() -> String {
    let lines = scenarios::all();
    let lines = lines.map(|scenario| format!("  {:<26}{}\n", scenario.id, scenario.title));
    NOTES.to_owned() + &lines.collect::<String>()
}

/// Simulates the scenario, and calls `each` with the events of every simulation step.
fn play(
    scenario: &Scenario,
    missed: &[String],
    limit: Limit,
    mut each: impl FnMut(&Cluster, &[Event]) -> Result<(), String>,
) -> Result<(Summary, Option<Reached>), String> {
    let mut written = Ok(());
    let mut notes = Watch::new(scenario);
    let end = scenario.play_within(limit, |cluster, events| {
        notes.see(cluster, events);
        // The callback cannot stop the run, so after a write error it skips the remaining events.
        if written.is_ok() {
            written = each(cluster, events);
        }
    });
    written?;
    let (cluster, reached) = end.map_err(|error| error.to_string())?;
    let mut summary = Summary::of(scenario, &cluster, reached);
    summary.missed.extend_from_slice(missed);
    summary.met &= missed.is_empty();
    // Only a complete run can tell which of the scenario's notes (captions) never appear. The argument `true` says that
    // the run is complete.
    if reached.is_none() {
        let left_out = notes.end(true).left_out;
        summary.notes_left_out = left_out.iter().map(LeftOut::to_string).collect();
    }
    Ok((summary, reached))
}

fn play_text(
    scenario: &Scenario,
    missed: &[String],
    limit: Limit,
    screen: &mut Output<impl std::io::Write>,
) -> Result<End, String> {
    let setup = &scenario.setup;
    let (summary, reached) = play(scenario, missed, limit, |cluster, events| {
        let names = Names::new(setup, cluster);
        let mut shown = events
            .iter()
            .filter(|event| !cluster.is_scripting(&event.fact));
        shown.try_for_each(|Event { at, fact }| {
            let (at, sentence) = (format!("{:>7}  ", at.0), names.fact(fact).to_string());
            screen.pieces(&[(ASIDE, &at), (style(fact), &sentence)])
        })
    })?;
    screen.line("")?;
    match &summary.chosen {
        _ if summary.log.is_some() => {
            let is_violated = !summary.violations.is_empty();
            for line in summary
                .log
                .iter()
                .flat_map(|log| log_lines(log, is_violated))
            {
                screen.line(line)?;
            }
        }
        Some(value)
            if summary
                .violations
                .iter()
                .any(|it| it.invariant == "agreement") =>
        {
            screen.line(format_args!(
                "chosen: “{}” first, and then another value",
                shorten_value(value)
            ))?
        }
        Some(value) => screen.line(format_args!("chosen: “{}”", shorten_value(value)))?,
        None => screen.line("chosen: nothing")?,
    }
    for violation in &summary.violations {
        let (invariant, at) = (violation.invariant, violation.at);
        screen.line(format_args!(
            "violated: {invariant}, first at {}",
            setup.network.moment(Millis(at))
        ))?;
    }
    if let Some(reached) = reached {
        screen.line(format_args!("incomplete: {reached}"))?;
        // Say nothing about the expectations, because a run that was cut short might still have met them.
        return Ok(End::Limit(reached));
    }
    if let Some(next) = summary.next {
        let until = scenario.until;
        screen.line(format_args!(
            "ended at {until} ms: the next event was due at {next} ms"
        ))?;
    }
    for sentence in &summary.never_sent {
        screen.line(format_args!("never sent: {sentence}"))?;
    }
    for sentence in &summary.notes_left_out {
        screen.line(sentence)?;
    }
    for missed in &summary.missed {
        screen.line(format_args!("missed: {missed}"))?;
    }
    if let Some(expected) = in_words(&scenario.expect).filter(|_| summary.met) {
        screen.line(format_args!("as expected: {expected}"))?;
    }
    if expects_violation(&scenario.expect) && !summary.also_failed.is_empty() {
        screen.line(format!("also failed: {}", summary.also_failed.join(", ")))?;
    }
    Ok(End::of(&summary, reached))
}

/// Returns the color of an event's line.
fn style(fact: &Fact) -> Style {
    match fact {
        Fact::Chosen { .. } => GOOD,
        Fact::Step { step, .. } if step.milestone() == Some(Milestone::Learned) => GOOD,
        Fact::Violated { .. } => BAD,
        Fact::Lost { .. }
        | Fact::TimedOut { .. }
        | Fact::Crashed { .. }
        | Fact::Cut { .. }
        | Fact::Partitioned { .. }
        | Fact::Refused { .. } => WARNING,
        _ => PLAIN,
    }
}

fn play_json(
    scenario: &Scenario,
    missed: &[String],
    limit: Limit,
    screen: &mut Output<impl std::io::Write>,
) -> Result<End, String> {
    let setup = &scenario.setup;
    let (summary, reached) = play(scenario, missed, limit, |cluster, events| {
        let mut events = events.iter();
        events.try_for_each(|event| screen.json(&Record::of(setup, cluster, event)))
    })?;
    screen.json(&summary)?;
    Ok(End::of(&summary, reached))
}
