//! `paxos run --seeds`: simulates one scenario with many seeds, and summarizes the runs.

mod report;
mod tally;

use std::ops::RangeInclusive;
use std::path::Path;

use paxos_playground::scenario::{Limit, Scenario, limits};

use super::interrupt::listen;
use super::screen::output;
use super::status::Status;
use report::Report;
use tally::play;

/// The maximum number of seeds. It bounds the memory, because a few numbers are stored for each run.
const MAX_SEEDS: u64 = 1_000_000;

/// Parses a range such as `1..1000`, with both ends included.
pub fn range(text: &str) -> Result<RangeInclusive<u64>, String> {
    let seed = |text: &str| text.parse().ok().filter(|&seed| seed <= limits::SEED);
    let ends = text.split_once("..").and_then(|(first, last)| {
        // Rust's `..=` is accepted too, and means the same.
        let last = last.strip_prefix('=').unwrap_or(last);
        Some((seed(first)?, seed(last)?))
    });
    let Some((first, last)) = ends else {
        let most = limits::SEED;
        return Err(format!(
            "--seeds is {text:?}, but must be two whole numbers up to {most}, as in 1..1000"
        ));
    };
    if first > last {
        return Err(format!(
            "--seeds is {text:?}, but must not start after it ends"
        ));
    }
    // Both ends are included, so there is one more seed than the difference.
    if last - first >= MAX_SEEDS {
        return Err(format!(
            "--seeds is {text:?}, but the limit is {MAX_SEEDS} seeds"
        ));
    }
    Ok(first..=last)
}

/// Runs the scenario with each seed, and prints the summary.
pub fn command(
    source: &Path,
    scenario: &Scenario,
    seeds: &RangeInclusive<u64>,
    limit: Limit,
    threads: usize,
    json: bool,
) -> Result<Status, String> {
    let interrupted = listen()?;
    let played = play(scenario, seeds, limit, threads, &interrupted);
    let (tally, played) = played.map_err(|error| error.to_string())?;
    // Seeds are taken in order, so those that have run are a prefix of the range, even after Ctrl-C.
    let last = seeds.start() + played - 1;
    let left = seeds.end() - last;
    let seeds = *seeds.start()..=last;
    let report = Report::of(source, scenario, &seeds, left, limit, &tally);
    let report = report.map_err(|error| error.to_string())?;
    let mut screen = output();
    match json {
        true => screen.json(&report)?,
        false => report.print(&mut screen)?,
    }
    screen.end()?;
    let ended = tally.stopped.is_empty() && left == 0;
    Ok(match (tally.missed.is_empty(), ended) {
        // One failed expectation decides the result, however many seeds are left.
        (false, _) => Status::NotAsExpected,
        (true, false) => Status::Incomplete,
        (true, true) => Status::AsExpected,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_range_includes_both_ends() {
        assert_eq!(range("1..1000"), Ok(1..=1000));
        assert_eq!(range("7..=7"), Ok(7..=7));
        assert_eq!(range("0..999999"), Ok(0..=999_999));
        for (text, why) in [
            ("", "must be two whole numbers"),
            ("5", "must be two whole numbers"),
            ("1..", "must be two whole numbers"),
            ("-1..5", "must be two whole numbers"),
            ("1..9007199254740992", "must be two whole numbers"),
            ("5..4", "must not start after it ends"),
            ("0..1000000", "the limit is 1000000 seeds"),
        ] {
            let error = range(text).unwrap_err();
            assert!(
                error.starts_with(&format!("--seeds is {text:?}, but ")),
                "{error}"
            );
            assert!(error.contains(why), "{error}");
        }
    }
}
