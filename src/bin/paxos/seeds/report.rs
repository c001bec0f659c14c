//! The summary of `paxos run --seeds`, as JSON and as text.

use std::collections::BTreeMap;
use std::io::Write;
use std::ops::RangeInclusive;
use std::path::Path;

use paxos_playground::scenario::{Limit, Scenario};
use paxos_playground::simulation::{SetupError, shorten_value};
use serde::Serialize;
use serde_json::{Map, Value};

use super::super::screen::{ASIDE, Output, PLAIN};
use super::super::summary::{Summary, expect_json, in_words, is_expected};
use super::tally::Tally;

/// The maximum number of seeds or values in each list.
const MAX_LISTED: usize = 5;

/// The summary of all runs. Scripts rely on the field names.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Report<'a> {
    event: &'static str,
    scenario: &'a str,
    first: u64,
    last: u64,
    runs: u64,
    /// The number of seeds that did not run because of Ctrl-C.
    left: u64,
    /// The number of runs in which a value was chosen.
    chose: usize,
    /// The chosen values, most frequent first.
    values: Vec<Chosen<'a>>,
    /// The simulated milliseconds until a value was chosen, over the runs that chose one.
    time_to_choose: Option<Spread>,
    /// The number of messages sent until a value was chosen.
    messages_to_choose: Option<Spread>,
    /// The statistics of the replicated log and its clients, if the protocol has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    log: Option<Logs<'a>>,
    violations: Vec<Violated>,
    /// The scenario's `expect` field.
    expect: Map<String, Value>,
    /// The number of runs that failed an expectation.
    missed: usize,
    /// The failing runs with the lowest seeds.
    replay: Vec<Replay>,
    /// The number of runs that were stopped after `stopped_after` events.
    stopped: usize,
    stopped_after: u64,
    stopped_seeds: &'a [u64],
    /// Whether every expectation was met by every run.
    met: bool,
    /// The expectations in words, for the text output.
    #[serde(skip)]
    expected: Option<String>,
}

#[derive(Serialize)]
struct Chosen<'a> {
    value: &'a str,
    runs: u64,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Violated {
    invariant: &'static str,
    runs: u64,
    /// The lowest seed that violates the invariant.
    seed: u64,
    expected: bool,
}

/// The statistics of the replicated log over all runs.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Logs<'a> {
    slots_chosen: Spread,
    unanswered_runs: usize,
    unanswered_commands: usize,
    /// The lowest seeds of the runs with unanswered commands.
    unanswered_seeds: Vec<u64>,
    /// The number of runs with each linearizability verdict.
    linearizability: &'a BTreeMap<&'static str, u64>,
}

impl<'a> Logs<'a> {
    fn of(tally: &'a Tally) -> Option<Self> {
        Some(Self {
            slots_chosen: Spread::of(&tally.slots)?,
            unanswered_runs: tally.unanswered.len(),
            unanswered_commands: tally.unanswered.iter().map(|(_, count)| count).sum(),
            unanswered_seeds: tally
                .unanswered
                .iter()
                .take(MAX_LISTED)
                .map(|(seed, _)| *seed)
                .collect(),
            linearizability: &tally.verdicts,
        })
    }

    fn print(&self, runs: u64, screen: &mut Output<impl Write>) -> Result<(), String> {
        screen.line(format_args!(
            "slots chosen: {}",
            self.slots_chosen.describe("")
        ))?;
        if self.unanswered_runs > 0 {
            let seeds: Vec<String> = self.unanswered_seeds.iter().map(u64::to_string).collect();
            screen.line(format_args!(
                "unanswered commands: {}, in {} of {runs} runs: seed {}{}",
                self.unanswered_commands,
                self.unanswered_runs,
                seeds.join(", "),
                if self.unanswered_runs > MAX_LISTED {
                    ", …"
                } else {
                    ""
                }
            ))?;
        }
        let verdicts = self
            .linearizability
            .iter()
            .map(|(verdict, count)| format!("{verdict} in {count} of {runs} runs"));
        screen.line(format_args!(
            "linearizability: {}",
            verdicts.collect::<Vec<_>>().join(", ")
        ))
    }
}

/// A run that failed an expectation.
#[derive(Serialize)]
struct Replay {
    seed: u64,
    missed: Vec<String>,
    /// The shell command that replays the run.
    command: String,
}

/// The distribution of a measurement.
#[derive(Debug, PartialEq, Serialize)]
struct Spread {
    min: u64,
    median: u64,
    p95: u64,
    max: u64,
}

impl Spread {
    /// Summarizes sorted numbers, or returns `None` if there are none.
    fn of(sorted: &[u64]) -> Option<Self> {
        let at = |percent: usize| {
            // The nearest-rank percentile, so that the result is a number that occurred.
            let rank = (sorted.len() * percent).div_ceil(100);
            sorted.get(rank.checked_sub(1)?).copied()
        };
        Some(Self {
            min: *sorted.first()?,
            median: at(50)?,
            p95: at(95)?,
            max: *sorted.last()?,
        })
    }

    fn describe(&self, unit: &str) -> String {
        let Self {
            min,
            median,
            p95,
            max,
        } = self;
        format!("min {min}{unit}, median {median}{unit}, p95 {p95}{unit}, max {max}{unit}")
    }
}

impl<'a> Report<'a> {
    pub fn of(
        source: &Path,
        scenario: &'a Scenario,
        seeds: &RangeInclusive<u64>,
        left: u64,
        limit: Limit,
        tally: &'a Tally,
    ) -> Result<Self, SetupError> {
        let values = tally.values.iter();
        let mut values: Vec<_> = values
            .map(|(value, &runs)| Chosen { value, runs })
            .collect();
        // The sort is stable, so values that were chosen equally often stay in alphabetical order.
        values.sort_by_key(|chosen| std::cmp::Reverse(chosen.runs));
        let violations = tally
            .violated
            .iter()
            .map(|(invariant, &(runs, seed))| Violated {
                invariant: invariant.name(),
                runs,
                seed,
                expected: is_expected(&scenario.expect, invariant.name()),
            });
        let replay = tally.missed.iter().take(MAX_LISTED);
        let replay = replay.map(|&seed| Replay::of(source, scenario, seed));
        Ok(Self {
            event: "seeds",
            scenario: &scenario.id,
            first: *seeds.start(),
            last: *seeds.end(),
            runs: seeds.end() - seeds.start() + 1,
            left,
            chose: tally.times.len(),
            values,
            time_to_choose: Spread::of(&tally.times),
            messages_to_choose: Spread::of(&tally.messages),
            log: Logs::of(tally),
            violations: violations.collect(),
            expect: expect_json(&scenario.expect),
            missed: tally.missed.len(),
            replay: replay.collect::<Result<_, _>>()?,
            stopped: tally.stopped.len(),
            stopped_after: limit.events,
            stopped_seeds: &tally.stopped[..tally.stopped.len().min(MAX_LISTED)],
            met: tally.missed.is_empty() && tally.stopped.is_empty() && left == 0,
            expected: in_words(&scenario.expect),
        })
    }

    pub fn print(&self, screen: &mut Output<impl Write>) -> Result<(), String> {
        let Self {
            first,
            last,
            runs,
            chose,
            ..
        } = self;
        screen.line(format_args!(
            "seeds {first} to {last}: {chose} of {runs} runs chose a value"
        ))?;
        if let Some(time) = &self.time_to_choose {
            screen.line(format_args!("time to choose: {}", time.describe(" ms")))?;
        }
        if let Some(messages) = &self.messages_to_choose {
            screen.line(format_args!(
                "messages sent by then: {}",
                messages.describe("")
            ))?;
        }
        if let Some(log) = &self.log {
            log.print(*runs, screen)?;
        }
        self.outcomes(screen)?;
        for Replay {
            seed,
            missed,
            command,
        } in &self.replay
        {
            screen.pieces(&[
                (PLAIN, "  "),
                (ASIDE, &format!("seed {seed}: {}", missed.join("; "))),
            ])?;
            screen.pieces(&[(PLAIN, "    "), (PLAIN, command)])?;
        }
        if self.stopped > 0 {
            let seeds: Vec<String> = self.stopped_seeds.iter().map(u64::to_string).collect();
            let (stopped, seeds) = (self.stopped, seeds.join(", "));
            let events = self.stopped_after;
            screen.line(format_args!(
                "incomplete: {stopped} of {runs} runs had not ended after {events} events: seed {seeds}{}",
                if stopped > MAX_LISTED { ", …" } else { "" }
            ))?;
        }
        if self.left > 0 {
            screen.line(format_args!(
                "incomplete: interrupted with {} seeds left",
                self.left
            ))?;
        }
        match &self.expected {
            Some(expected) if self.met => {
                screen.line(format_args!("as expected: {expected}, in every run"))
            }
            _ => Ok(()),
        }
    }

    /// Prints how often each value was chosen and each invariant violated, and how many runs failed an expectation.
    fn outcomes(&self, screen: &mut Output<impl Write>) -> Result<(), String> {
        for Chosen { value, runs } in self.values.iter().take(MAX_LISTED) {
            screen.line(format_args!(
                "chosen: “{}” in {runs} of {} runs",
                shorten_value(value),
                self.runs
            ))?;
        }
        if self.values.len() > MAX_LISTED {
            let more = self.values.len() - MAX_LISTED;
            screen.line(format_args!(
                "{more} other values were chosen, none more often than these"
            ))?;
        }
        for Violated {
            invariant,
            runs,
            seed,
            ..
        } in &self.violations
        {
            screen.line(format_args!(
                "violated: {invariant} in {runs} of {} runs, first with seed {seed}",
                self.runs
            ))?;
        }
        if self.missed > 0 {
            let (missed, runs) = (self.missed, self.runs);
            screen.line(format_args!(
                "missed: {missed} of {runs} runs failed an expectation"
            ))?;
        }
        Ok(())
    }
}

impl Replay {
    /// Runs the scenario again with this seed, to find out which expectations the run failed.
    fn of(source: &Path, scenario: &Scenario, seed: u64) -> Result<Self, SetupError> {
        let mut scenario = scenario.clone();
        scenario.setup.seed = seed;
        // This seed's run has already ended within the limit on events, so the replay needs no limit.
        let cluster = scenario.play(|_, _| {})?;
        Ok(Self {
            seed,
            missed: Summary::of(&scenario, &cluster, None).missed,
            command: format!(
                "paxos run {} --seed {seed}",
                quoted(&source.to_string_lossy())
            ),
        })
    }
}

/// Quotes a file name for a POSIX shell, if necessary.
fn quoted(name: &str) -> String {
    let harmless = |c: char| c.is_alphanumeric() || "-_./+:@%".contains(c);
    match name.chars().all(harmless) && !name.is_empty() {
        true => name.to_owned(),
        false => format!("'{}'", name.replace('\'', r"'\''")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentiles_use_the_nearest_rank() {
        let spread = |numbers: &[u64]| {
            let Spread {
                min,
                median,
                p95,
                max,
            } = Spread::of(numbers).unwrap();
            (min, median, p95, max)
        };
        let hundred: Vec<u64> = (1..=100).collect();
        assert_eq!(spread(&hundred), (1, 50, 95, 100));
        assert_eq!(spread(&[7]), (7, 7, 7, 7));
        assert_eq!(spread(&[1, 2, 9]), (1, 2, 9, 9));
        assert_eq!(Spread::of(&[]), None);
    }

    #[test]
    fn a_file_name_is_quoted_if_a_shell_would_read_more_into_it() {
        assert_eq!(quoted("a/b-1.json"), "a/b-1.json");
        assert_eq!(quoted("a b"), "'a b'");
        assert_eq!(quoted("it's; rm"), r"'it'\''s; rm'");
    }
}
