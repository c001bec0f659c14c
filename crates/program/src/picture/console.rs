//! Collects the latest output of `console.log` in a run.

use paxos_scenario::history::Run;
use paxos_sim::base::shorten;
use paxos_sim::simulation::Fact;

use crate::protocol::Programmed;

const MAX_LINES: usize = 4;
const MAX_CHARS: usize = 200;
/// Output from before this many events is too old to explain the current step.
const MAX_AGE: usize = 400;

fn attributed(process: &str, line: &str) -> String {
    format!("{process}: {}", shorten(line, MAX_CHARS))
}

/// Returns the lines that top-level code has printed before the first event. Each starts with its process.
pub fn startup_output(run: &Run<Programmed>) -> Vec<String> {
    let config = run.cluster().config();
    let mut output = Vec::new();
    for (id, start) in config.program.ids().zip(&config.starts) {
        for line in start.iter().flat_map(|(_, effects)| &effects.logs) {
            output.push(attributed(config.program.name(id), line));
        }
    }
    output
}

/// Returns the latest lines, oldest first. Each starts with its process, and says whether the last step printed it.
pub fn console(run: &Run<Programmed>) -> Vec<(String, bool)> {
    let (config, count) = (run.cluster().config(), run.events().len());
    let steps = (0..count)
        .rev()
        .zip(run.events().iter().rev())
        .take(MAX_AGE);
    let steps = steps.filter_map(|(index, event)| match &event.fact {
        Fact::Step { process, step } => {
            Some((*process, &step.outcome.logs, index >= run.last_step()))
        }
        _ => None,
    });
    let lines = steps.flat_map(|(process, lines, is_new)| {
        let name = config.program.name(process);
        lines
            .iter()
            .rev()
            .map(move |line| (attributed(name, line), is_new))
    });
    let starts = (count < MAX_AGE)
        .then(|| startup_output(run))
        .into_iter()
        .flatten();
    let lines = lines.chain(starts.rev().map(|line| (line, count == 0)));
    let mut lines = Vec::from_iter(lines.take(MAX_LINES));
    lines.reverse();
    lines
}
