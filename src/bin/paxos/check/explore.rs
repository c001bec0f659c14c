//! Runs a check's search, with periodic progress on standard error, until it ends or Ctrl-C stops it.

use std::io::{self, IsTerminal as _, Write as _};
use std::sync::atomic::Ordering;
use std::thread::available_parallelism;
use std::time::{Duration, Instant};

use paxos_playground::checker::{Limits, Progress};
use paxos_playground::question::Check;

use crate::interrupt::listen;
use crate::options::{number, threads};

/// The options that control the search.
#[derive(clap::Args)]
pub struct SearchOptions {
    /// stop after this many distinct states
    #[arg(long, value_name = "n", value_parser = number(Limits::default().states))]
    pub(super) max_states: Option<u64>,
    /// stop before using more memory than this (default: 4096)
    #[arg(long, value_name = "MiB", value_parser = number(1 << 24))]
    pub(super) max_memory: Option<u64>,
    /// number of threads (default: one per core)
    #[arg(long, value_name = "n", value_parser = threads())]
    threads: Option<usize>,
    /// print progress to standard error every second (always on in a terminal)
    #[arg(long)]
    progress: bool,
}

impl SearchOptions {
    /// Returns the limits at which the search stops.
    pub fn limits(&self) -> Limits {
        let default = Limits::default();
        Limits {
            states: self.max_states.unwrap_or(default.states),
            bytes: self.max_memory.map_or(default.bytes, |mib| mib << 20),
        }
    }

    /// Returns whether all options have their default values.
    pub fn is_default(&self) -> bool {
        self.limits() == Limits::default() && self.threads.is_none() && !self.progress
    }

    /// Returns the number of search threads: one per core, unless `--threads` is given.
    pub fn threads(&self) -> usize {
        let cores = || available_parallelism().map_or(1, usize::from);
        self.threads.unwrap_or_else(cores)
    }
}

/// The target duration of one slice of the search, between checks for Ctrl-C.
const SLICE: Duration = Duration::from_millis(50);
/// The minimum number of states per thread in a slice. With fewer, starting the threads dominates, and each slow slice
/// would shrink the next one further.
const MIN_STATES_PER_THREAD: usize = 2_048;

/// Runs a check to its end, or until Ctrl-C.
pub fn explore(check: &mut dyn Check, search: &SearchOptions) -> Result<(), String> {
    let interrupted = listen()?;
    let mut progress_line = ProgressLine::new(search);
    let least = MIN_STATES_PER_THREAD * search.threads();
    let mut states = least.max(10_000);
    loop {
        let begun = Instant::now();
        if check.advance(states) {
            break;
        }
        // Checked after `advance`, so that a verdict that was reached before Ctrl-C still counts.
        if interrupted.load(Ordering::Relaxed) {
            check.stop();
            break;
        }
        // Size the next slice to take about `SLICE` on this machine.
        let factor = SLICE.as_secs_f64() / begun.elapsed().as_secs_f64().max(1e-6);
        states = ((states as f64 * factor) as usize)
            .min(1_000_000)
            .max(least);
        progress_line.show(|| check.progress());
    }
    progress_line.end();
    Ok(())
}

/// Prints the progress of the search: on a terminal as one updating line, and otherwise line by line with `--progress`.
struct ProgressLine {
    begun: Instant,
    /// When the progress was last printed.
    shown: Instant,
    terminal: bool,
    /// The interval between updates, or `None` to print nothing.
    every: Option<Duration>,
    /// The memory limit, in bytes.
    limit: u64,
}

impl ProgressLine {
    fn new(search: &SearchOptions) -> Self {
        let terminal = io::stderr().is_terminal();
        let every = match (terminal, search.progress) {
            // An updating line can change often. Appended lines come less often, so that they do not fill a log file.
            (true, _) => Some(Duration::from_millis(200)),
            (false, true) => Some(Duration::from_secs(1)),
            (false, false) => None,
        };
        let now = Instant::now();
        Self {
            begun: now,
            shown: now,
            terminal,
            every,
            limit: search.limits().bytes,
        }
    }

    fn show(&mut self, progress: impl FnOnce() -> Progress) {
        if self.every.is_none_or(|every| self.shown.elapsed() < every) {
            return;
        }
        self.shown = Instant::now();
        let line = line(&progress(), self.begun.elapsed(), self.limit);
        // A failure to print progress must not stop the check.
        let _ = match self.terminal {
            // Return to the start of the line, and erase the rest of the previous text.
            true => write!(io::stderr(), "\r{line}\x1b[K"),
            false => writeln!(io::stderr(), "{line}"),
        };
    }

    fn end(&self) {
        // Erase the progress line, so that the result starts there.
        if self.terminal {
            let _ = write!(io::stderr(), "\r\x1b[K");
        }
        let _ = io::stderr().flush();
    }
}

fn line(progress: &Progress, elapsed: Duration, limit: u64) -> String {
    let Progress {
        distinct,
        depth,
        bytes,
        expected,
        ..
    } = progress;
    let seconds = elapsed.as_secs_f64();
    let rate = *distinct as f64 / seconds.max(0.001) / 1e6;
    let (used, most) = (bytes.div_ceil(1 << 20), limit >> 20);
    let expected = expected.map(|all| format!(" of about {}", rounded(all)));
    let expected = expected.unwrap_or_default();
    format!(
        "{seconds:.0} s: {distinct} states{expected} ({rate:.1} million/s), depth {depth}, {used} of {most} MiB"
    )
}

/// Rounds an estimate down to two significant digits.
fn rounded(number: u64) -> u64 {
    let unit = 10_u64.pow(number.max(1).ilog10().saturating_sub(1));
    number / unit * unit
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_line_shows_time_states_depth_and_memory() {
        let progress = Progress {
            distinct: 3_000_000,
            generated: 9_000_000,
            depth: 12,
            frontier: 500_000,
            bytes: 5 << 20,
            expected: Some(12_345_678),
        };
        let text = line(&progress, Duration::from_millis(1_500), 4 << 30);
        assert_eq!(
            text,
            "2 s: 3000000 states of about 12000000 (2.0 million/s), depth 12, 5 of 4096 MiB"
        );
    }
}
