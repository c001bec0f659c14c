//! The result of a check, for machines.

use serde::Serialize;

use crate::checker::{Action, ModelNames, Outcome, Progress, Property, Stop, Symmetry, Verdict};

use crate::protocol::Mutation;

use super::about::About;
use super::coverage::no_effect;
use super::pose::Posed;

/// The result of a check: one JSON object of the command line, or of the JavaScript module.
#[derive(Clone, Debug, Serialize)]
pub struct Report<'a> {
    /// `holds`, `violated` or `incomplete`; of a state that is looked for `reachable` or `unreachable`.
    pub verdict: &'static str,
    /// The property, or the invariant that is violated.
    pub property: &'static str,
    /// States, each counted once.
    pub distinct: u64,
    /// The initial state, and every step that changes a state.
    pub generated: u64,
    /// States on the longest shortest path, the initial one included.
    pub depth: u32,
    /// States that were found and not expanded; none if it holds. A level that was not gone through
    /// to its end is counted whole.
    pub frontier: u64,
    /// Steps to the violation.
    pub steps: Option<usize>,
    /// How long it took.
    pub seconds: f64,
    /// The most memory in use at once.
    pub bytes: u64,
    /// The steps to the violation.
    pub trace: Vec<Step>,
    /// The shortest way to a rest without a choice, if there is one: nothing is chosen, and nothing
    /// more can happen.
    pub stuck: Option<Vec<Step>>,
    /// Which limit was reached, if it is incomplete.
    pub limit: Option<&'static str>,
    /// Which states count as one.
    pub symmetry: &'static str,
    /// Why it says nothing that the property holds; nothing if it says something.
    pub vacuous: Option<String>,
    /// What would help, if it is incomplete.
    pub advice: Vec<String>,
    /// What was checked.
    pub about: &'a About,
}

/// One step of a trace. Everything is numbered from 0; of a log, a value that is none is the no-op.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Step {
    /// Lamport's name of the action, or `Forget`.
    pub action: &'static str,
    /// The acceptor that takes it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub acceptor: Option<u32>,
    /// The replica that takes it, if it is about executing a log: the leader of the ballot with this number.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replica: Option<u32>,
    /// In which ballot.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ballot: Option<u32>,
    /// For which slot of a log.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub slot: Option<u32>,
    /// For which value.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<u32>,
    /// The step as a sentence.
    pub says: String,
}

impl<'a> Report<'a> {
    /// The result of this check.
    #[cold]
    pub fn of(posed: &'a Posed, outcome: &Outcome, seconds: f64) -> Self {
        let Posed {
            model,
            names,
            about,
        } = posed;
        let progress = outcome.progress;
        let votes_once = model.mutations.has(Mutation::FirstVoteOnly);
        let mut report = Self {
            verdict: "holds",
            property: model.property.name(),
            distinct: progress.distinct,
            generated: progress.generated,
            depth: progress.depth,
            frontier: progress.frontier,
            steps: None,
            seconds,
            bytes: progress.bytes,
            trace: Vec::new(),
            // With more ballots than a model has, Paxos may go on.
            stuck: match model.wanted.is_some() || model.protocol.has_ballots() && !votes_once {
                true => None,
                false => outcome.stuck.as_ref().map(|way| steps(way, names)),
            },
            limit: None,
            symmetry: model.symmetry.name(),
            vacuous: None,
            advice: Vec::new(),
            about,
        };
        match &outcome.verdict {
            Verdict::Holds if model.property == Property::Reach => report.verdict = "unreachable",
            // Only what holds can hold for no reason; a counterexample speaks for itself.
            Verdict::Holds => {
                let known = model.vacuous().map(|why| why.to_string());
                let masked = || Some(no_effect(model.unsafe_rule()?.name(), about.property));
                report.vacuous = known.or_else(|| about.warning()).or_else(masked);
            }
            Verdict::Violated { invariant, trace } => {
                report.verdict = "violated";
                report.property = invariant.name();
                report.steps = Some(trace.len());
                report.trace = steps(trace, names);
            }
            Verdict::Found { trace } => {
                report.verdict = match model.property {
                    Property::Reach => "reachable",
                    _ => "violated",
                };
                report.steps = Some(trace.len());
                report.trace = steps(trace, names);
            }
            Verdict::Incomplete(stop) => {
                report.verdict = "incomplete";
                report.limit = Some(stop.name());
                report.advice = advice(posed, *stop, &progress);
            }
        }
        report
    }
}

fn steps(trace: &[Action], names: &ModelNames) -> Vec<Step> {
    trace.iter().map(|action| Step::of(action, names)).collect()
}

/// What helps against the limit itself.
pub(super) fn more_room(stop: Stop) -> Option<String> {
    let advice = match stop {
        Stop::Memory => "raise max-memory to store more states",
        Stop::States => "raise max-states to explore more states",
        Stop::Asked => return None,
    };
    Some(advice.into())
}

/// What makes a check of this end sooner, the most helpful first.
#[cold]
fn advice(Posed { model, about, .. }: &Posed, stop: Stop, found: &Progress) -> Vec<String> {
    let mut advice = Vec::new();
    let usual = Symmetry::usual(model);
    let more = Symmetry {
        acceptors: usual.acceptors || model.symmetry.acceptors,
        values: usual.values || model.symmetry.values,
    };
    if more != model.symmetry {
        let name = more.name();
        advice.push(format!(
            "symmetry {name} merges states that differ only in names"
        ));
    }
    let has_ballots = model.protocol.has_ballots();
    if model.ballots > 2 && has_ballots {
        let fewer = model.ballots - 1;
        advice.push(format!(
            "{fewer} ballots give far fewer states than {}",
            model.ballots
        ));
    }
    if model.property == Property::All && has_ballots {
        advice.push("checking only agreement needs less memory per state".into());
    }
    advice.extend(more_room(stop));
    // The module for TLC is made of a scenario, and there is none of bare numbers.
    if about.scenario.is_some() && has_ballots {
        // TLC keeps a fingerprint of 8 bytes for each state.
        let size = found.expected.map_or(String::new(), |all| {
            format!(
                " ({} MiB for about {} million states)",
                all >> 17,
                all / 1_000_000
            )
        });
        advice.push(format!(
            "export the scenario to TLC (`paxos export FILE --as tla`), which stores states on disk or \
             across machines{size}"
        ));
    }
    advice
}

impl Step {
    fn of(action: &Action, names: &ModelNames) -> Self {
        let (acceptor, ballot, value) = action.numbers();
        Self {
            action: action.name(),
            acceptor,
            ballot,
            value,
            says: names.describe(action),
            ..Self::default()
        }
    }
}
