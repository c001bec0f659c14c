//! `paxos check --model duel` and its variants: the livelock check of two competing proposers.

use std::fmt::Write as _;
use std::path::Path;
use std::time::Instant;

use paxos_playground::checker::{DUEL_ACCEPTORS, Patience, duel};
use paxos_playground::question::{DuelReport, play_duel};

use super::super::file::save_scenario;
use super::super::screen::print;
use super::super::status::Status;

pub fn check(
    acceptors: Option<u32>,
    patience: Patience,
    save: Option<&Path>,
    json: bool,
) -> Result<Status, String> {
    let acceptors = acceptors.unwrap_or(3);
    if acceptors == 0 || acceptors > DUEL_ACCEPTORS {
        return Err(format!(
            "--acceptors is {acceptors}, but must be from 1 to {DUEL_ACCEPTORS} in a duel"
        ));
    }
    let begun = Instant::now();
    let found = duel(acceptors, patience);
    let report = DuelReport::of(&found, acceptors, patience, begun.elapsed().as_secs_f64());
    let played = save.and_then(|path| Some((path, play_duel(&found, acceptors)?)));
    let saved = played.map_or(Ok(()), |(path, (scenario, _))| {
        save_scenario(path, &scenario)
    });
    let text = match json {
        true => serde_json::to_string(&report).expect("strings and numbers are always JSON") + "\n",
        false => format_report(&report),
    };
    print(&text)?;
    saved?;
    // A lasso is a livelock: a path that leads to a cycle.
    Ok(match found.lasso {
        Some(_) => Status::NotAsExpected,
        None => Status::AsExpected,
    })
}

fn format_report(report: &DuelReport) -> String {
    let DuelReport {
        acceptors,
        distinct,
        depth,
        seconds,
        ..
    } = *report;
    let mut text = format!(
        "model {}: 2 proposers that retry when rejected, acceptors {acceptors}\n",
        report.model
    );
    text += &match (report.steps, report.cycle) {
        (Some(steps), Some(cycle)) => format!(
            "violated: decides (liveness); livelock: after {steps} steps, a cycle of {cycle} steps repeats forever and \
             nothing is chosen\n"
        ),
        _ => "holds: decides (liveness); a value is eventually chosen in every schedule\n".into(),
    };
    let _ = writeln!(
        text,
        "{distinct} distinct states, depth {depth}\n{seconds:.3} s"
    );
    // Mark the steps of the cycle, which begins at this index.
    let cycle_start = report.steps.unwrap_or(0);
    for (place, says) in report.trace.iter().enumerate() {
        let sign = if place < cycle_start { ' ' } else { '↻' };
        let begin = if place == 0 { "\n" } else { "" };
        let _ = writeln!(text, "{begin}{sign}{:>3}  {says}", place + 1);
    }
    text
}
