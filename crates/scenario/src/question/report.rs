//! The result of a check, for machines.

use serde::Serialize;

use crate::checker::{Bounded, Outcome, Progress, Stop, Verdict};
use crate::scenario::Scenario;

use super::about::About;
use super::coverage::no_effect;
use super::headline::with_scope;

/// A protocol's model with everything that is needed to explain the result of its search.
pub trait PosedModel {
    /// The state space.
    type Model: Bounded;

    /// The model to search.
    fn model(&self) -> &Self::Model;

    /// What is checked.
    fn about(&self) -> &About;

    /// The same, for adding the limits and the source file.
    fn about_mut(&mut self) -> &mut About;

    /// Describes one step of a trace.
    fn step(&self, action: &ActionOf<Self>) -> Step;

    /// Describes a whole trace, in which a step may refer to earlier ones.
    fn steps(&self, trace: &[ActionOf<Self>]) -> Vec<Step> {
        trace.iter().map(|action| self.step(action)).collect()
    }

    /// Why the property cannot fail within these bounds, if that is known in advance.
    fn vacuous(&self) -> Option<String>;

    /// A broken rule or quorum choice that should make the property fail.
    fn threat(&self) -> Option<&'static str>;

    /// A broken rule that needs more ballots to cause a violation, and how many.
    fn more_ballots(&self) -> Option<(&'static str, u32)>;

    /// Whether a terminal state without a choice is permanent, rather than an effect of the bounds.
    fn can_get_stuck(&self) -> bool {
        false
    }

    /// Suggestions for a search that hit a limit, the most helpful first.
    fn advice(&self, stop: Stop, found: &Progress) -> Vec<String>;

    /// Turns the trace of a verdict, if it has one, into a scenario for the simulator. Processes keep their places from
    /// the checked scenario.
    fn replay(
        &self,
        verdict: &Verdict<ActionOf<Self>>,
        scenario: Option<&Scenario>,
    ) -> Option<Result<Scenario, String>>;
}

/// A step of a posed model.
pub type ActionOf<P> = <<P as PosedModel>::Model as Bounded>::Action;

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
    /// Why it proves nothing that the property holds or the state is unreachable; `None` if that is conclusive.
    pub vacuous: Option<String>,
    /// What would help, if it is incomplete.
    pub advice: Vec<String>,
    /// What was checked.
    #[serde(serialize_with = "with_scope")]
    pub about: &'a About,
    /// If the property holds, a broken rule that needs more ballots to violate it, and how many.
    #[serde(skip)]
    pub more_ballots: Option<(&'static str, u32)>,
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
    /// The result of a search of any protocol's model.
    #[cold]
    pub fn new<P: PosedModel>(posed: &'a P, outcome: &Outcome<ActionOf<P>>, seconds: f64) -> Self {
        let (about, progress) = (posed.about(), outcome.progress);
        let is_reach = about.property == "reach";
        let steps = |trace: &[ActionOf<P>]| posed.steps(trace);
        let stuck = outcome.stuck.as_deref().filter(|_| posed.can_get_stuck());
        let mut report = Self {
            verdict: "violated",
            property: about.property,
            distinct: progress.distinct,
            generated: progress.generated,
            depth: progress.depth,
            frontier: progress.frontier,
            steps: None,
            seconds,
            bytes: progress.bytes,
            trace: Vec::new(),
            stuck: stuck.map(steps),
            limit: None,
            symmetry: about.symmetry,
            vacuous: None,
            advice: Vec::new(),
            about,
            more_ballots: None,
        };
        if let Verdict::Violated { trace, .. } | Verdict::Found { trace } = &outcome.verdict {
            report.steps = Some(trace.len());
            report.trace = steps(trace);
        }
        match &outcome.verdict {
            Verdict::Holds if is_reach => {
                report.verdict = "unreachable";
                report.vacuous = about.warning().or_else(|| about.lack_of_commands());
            }
            Verdict::Holds => {
                report.verdict = "holds";
                let masked = || Some(no_effect(posed.threat()?, about.property));
                report.vacuous = posed.vacuous().or_else(|| about.warning()).or_else(masked);
                report.more_ballots = posed.more_ballots();
            }
            Verdict::Violated { invariant, .. } => report.property = invariant.name(),
            Verdict::Found { .. } if is_reach => report.verdict = "reachable",
            Verdict::Found { .. } => {}
            Verdict::Incomplete(stop) => {
                report.verdict = "incomplete";
                report.limit = Some(stop.name());
                report.advice = posed.advice(*stop, &progress);
            }
        }
        report
    }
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
