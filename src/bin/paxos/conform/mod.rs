//! `paxos conform`: validates a trace of the user's own Paxos implementation.

mod input;
mod report;

use std::path::PathBuf;

use paxos_playground::conform::{Answer, Judging, Reader, Verdict};
use paxos_playground::protocol::Mutation;

use super::file::{is_input, save_scenario};
use super::model::protocols;
use super::options::{path, text};
use super::screen::{errors, output, print};
use super::status::Status;

const NOTES: &str = "\
Log a header, and then each promise and vote before you send it:

  {\"paxos\":1,\"acceptors\":[\"A\",\"B\",\"C\"],\"complete\":true}
  {\"node\":\"A\",\"step\":\"promise\",\"ballot\":[1,\"P\"],\"vote\":null}
  {\"node\":\"A\",\"step\":\"accept\",\"ballot\":[1,\"P\"],\"value\":\"x\"}

The steps are prepare, promise, propose (an Accept is sent), accept (an acceptor votes), learn, crash
and restart. Only the order of each process's own lines matters. Line prefixes and unrelated lines are
ignored. Gzip, logfmt, and TLC and Quint traces are accepted too. CASPaxos is not supported.
`paxos man conform` has the details.

Exit status:
  0    conforms: the trace justifies every step; the output says what was not checked
  1    violated: a step is unsafe, regardless of any lines missing from the trace
  2    the trace cannot be read
  3    undecided: the output says what to log or declare";

/// The arguments of `paxos conform`.
#[derive(clap::Args)]
#[command(before_help = "Validate a trace of your own Paxos or Multi-Paxos implementation.")]
#[command(override_usage = "paxos conform [options] <trace>...", after_help = NOTES)]
pub struct Request {
    /// the files of one run, such as one per node, or `-` for standard input
    #[arg(value_name = "trace", required = true, value_parser = path())]
    sources: Vec<PathBuf>,
    /// map step and field names to yours, as in accept=voted,node=fields.host
    #[arg(long, value_name = "pairs", value_parser = text())]
    map: Vec<String>,
    /// all acceptors, as in A,B,C, in place of a header line
    #[arg(long, value_name = "names", value_parser = text())]
    acceptors: Option<String>,
    /// the phase 1 quorum: a size, or sets such as A,B|C,D
    #[arg(long, value_name = "quorum", value_parser = text())]
    phase1: Option<String>,
    /// the phase 2 quorum, in the same notation
    #[arg(long, value_name = "quorum", value_parser = text())]
    phase2: Option<String>,
    /// paxos or multi-paxos; inferred from the slots by default
    #[arg(long, value_name = "name", value_parser = text().offering(protocols().map(|its| its.name())))]
    protocol: Option<String>,
    /// declare that no promise or vote is missing from the trace
    #[arg(long)]
    complete: bool,
    /// assume that missing promises were made, and report how many
    #[arg(long)]
    partial: bool,
    /// declare that all timestamps come from one clock
    #[arg(long)]
    shared_clock: bool,
    /// allow only Lamport's exact rules and the declared variants
    #[arg(long)]
    strict: bool,
    /// declare a safe variant, such as first-ballot-skips-phase-1
    #[arg(long, value_name = "name")]
    #[arg(value_parser = text().offering(Mutation::variants().map(Mutation::name)))]
    variant: Vec<String>,
    /// print a link that plays the likely cause's shortest counterexample
    #[arg(long)]
    link: bool,
    /// write a single-decree trace as a scenario, for the page or `paxos run`
    #[arg(long, value_name = "file", value_parser = path())]
    save: Option<PathBuf>,
    /// print the result as one JSON object
    #[arg(long)]
    json: bool,
}

impl Request {
    /// Returns a reader that is configured with the `--map` names and the header fields given as options.
    fn reader(&self) -> Result<Reader, String> {
        let pairs = self.map.iter().flat_map(|pairs| pairs.split(','));
        let pairs: Vec<_> = pairs.map(|pair| pair.trim().to_owned()).collect();
        let mut reader = Reader::new(&pairs).map_err(|why| format!("--map {why}"))?;
        let variants = (!self.variant.is_empty()).then(|| self.variant.join(","));
        for (field, text) in [
            ("acceptors", self.acceptors.as_deref()),
            ("phase1", self.phase1.as_deref()),
            ("phase2", self.phase2.as_deref()),
            ("protocol", self.protocol.as_deref()),
            ("complete", self.complete.then_some("true")),
            ("strict", self.strict.then_some("true")),
            ("clock", self.shared_clock.then_some("shared")),
            ("variants", variants.as_deref()),
        ] {
            if let Some(text) = text {
                reader.declare(field, text)?;
            }
        }
        Ok(reader)
    }
}

/// Validates the trace and prints the verdict.
pub fn command(request: &Request) -> Result<Status, String> {
    let options = Judging {
        is_partial: request.partial,
        // Whether to convert the trace to a scenario.
        is_played: request.save.is_some(),
    };
    let trace = input::read(request.reader()?, &request.sources)?;
    let (mut answer, protocol) = (Answer::of(&trace, options), trace.protocol());
    drop(trace);
    // Search for the shortest counterexample (`harm`) that the violation's likely cause leads to.
    answer.find_harm(protocol);
    match request.json {
        true => output().json(&answer)?,
        false => print(&report::text(&answer, request.link)).map(drop)?,
    }
    if let Some(path) = &request.save {
        let is_trace = request.sources.iter().any(|source| is_input(path, source));
        let saved = match &answer.scenario {
            _ if is_trace => Err("--save wrote nothing: that would overwrite the trace".into()),
            Some(scenario) => save_scenario(path, scenario),
            None => Err("--save wrote nothing: the simulator cannot play this trace".into()),
        };
        // A failure to save is only a warning, because the exit status reports the verdict.
        if let Err(why) = saved {
            errors().line(format_args!("paxos: warning: {why}"))?;
        }
    }
    Ok(match answer.verdict {
        Verdict::Conforms => Status::AsExpected,
        Verdict::Violated => Status::NotAsExpected,
        Verdict::Undecided => Status::Incomplete,
    })
}
