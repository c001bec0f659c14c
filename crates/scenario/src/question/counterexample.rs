//! Turns a single-decree trace from the model checker into a scenario that the simulator can run, with a title and
//! *notes* (captions).
//!
//! A *trace* is a list of the model's actions. [`Posed`] is the model together with the names of its acceptors, ballots
//! and values.

use crate::checker::{Action, Model, ModelNames, Verdict};
use crate::protocol::Invariant;
use crate::scenario::{Expected, Scenario};
use crate::simulation::{Command, Millis, Nth, Selector};

use super::evidence;
use super::pose::Posed;
use super::replay::{Replay, ReplayError, replay};
use super::target;

impl Posed {
    /// Returns the verdict's trace as a scenario, if it has one. The trace leads to a violation, to the state that was
    /// searched for, or to a terminal state in which nothing is chosen.
    pub fn played(
        &self,
        verdict: &Verdict,
        scenario: Option<&Scenario>,
    ) -> Option<Result<Scenario, ReplayError>> {
        let (model, names) = (&self.model, &self.names);
        Some(match verdict {
            Verdict::Violated { invariant, trace } => match scenario {
                Some(scenario) => scenario.counterexample(model, trace, *invariant, names),
                None => counterexample(model, trace, *invariant, names),
            },
            Verdict::Found { trace } => self.path(trace).map(|mut path| {
                if let Some(scenario) = scenario {
                    scenario.place(&mut path);
                }
                path
            }),
            Verdict::Holds | Verdict::Incomplete(_) => return None,
        })
    }

    /// Returns the path to the state that was searched for, as a scenario.
    fn path(&self, trace: &[Action]) -> Result<Scenario, ReplayError> {
        // The trace violates no invariant. Agreement is a placeholder, for which `replay` adds no extra steps.
        let played = replay(&self.model, trace, Invariant::Agreement, &self.names)?;
        let mut scenario = Scenario::new(played.setup, played.script);
        drop_undelivered(&mut scenario);
        scenario.until = played.end;
        annotate_path(
            &mut scenario,
            self.about.reach.as_deref(),
            "nothing chosen",
            trace.len(),
        );
        Ok(scenario)
    }
}

/// Adds a title and notes to a scenario that leads to the state `reach`, or else gets stuck. `stuck_with` completes the
/// phrase "stuck with", as in "nothing chosen".
pub(super) fn annotate_path(
    scenario: &mut Scenario,
    reach: Option<&str>,
    stuck_with: &str,
    steps: usize,
) {
    let destination = reach.map_or_else(
        || format!("the run is stuck with {stuck_with}"),
        target::describe,
    );
    scenario.id = format!("there-in-{steps}-steps");
    scenario.title = format!(
        "Shortest path to “{}”: {steps} steps",
        reach.unwrap_or("stuck")
    );
    scenario.summary = "No schedule gets there sooner. Each ballot has its own proposer.".into();
    scenario.notes = evidence::notes_of_path(scenario, &destination, steps);
    // With a broken rule, the run may violate an invariant before it reaches the state. The scenario must then expect
    // that violation.
    if let Ok(cluster) = scenario.play(|_, _| ()) {
        let failed = cluster.invariants();
        let failed = failed.filter_map(|(invariant, failure)| Some((failure?.event, invariant)));
        if let Some((_, first)) = failed.min_by_key(|(event, _)| *event) {
            scenario.expect.violation = Expected::Just(first);
        }
    }
}

impl Scenario {
    /// Draws each process of `other` where this scenario draws the process with the same name. Changes nothing if a
    /// process that only `other` has would be too close to one of this scenario's.
    fn place(&self, other: &mut Scenario) {
        /// The space that a process needs in the drawing, horizontally and vertically.
        const ROOM: f64 = 200.0;
        let specs = other.setup.processes.iter().zip(&other.places);
        let mut newcomers = specs.filter(|(spec, _)| self.setup.id_of(&spec.name).is_none());
        let is_crowded = newcomers.any(|(_, new)| {
            let mut known = self.places.iter();
            known.any(|old| (old.x - new.x).abs().max((old.y - new.y).abs()) < ROOM)
        });
        if is_crowded {
            return;
        }
        for (spec, place) in other.setup.processes.iter().zip(&mut other.places) {
            // Reuse the position, so that the user recognizes the process.
            if let Some(id) = self.setup.id_of(&spec.name) {
                *place = self.places[usize::from(id.0)];
            }
        }
    }

    /// Turns a model's trace to a violation into a scenario. If there is room, processes keep the screen positions that
    /// they have in this scenario.
    ///
    /// # Errors
    /// Fails if the trace is not a trace of the model.
    pub fn counterexample(
        &self,
        model: &Model,
        trace: &[Action],
        invariant: Invariant,
        names: &ModelNames,
    ) -> Result<Scenario, ReplayError> {
        let mut scenario = counterexample(model, trace, invariant, names)?;
        self.place(&mut scenario);
        Ok(scenario)
    }
}

/// Extends the script to drop each message that the network would hold until the end, right after it is sent. The trace
/// never receives those messages, and they would clutter the drawing.
pub(super) fn drop_undelivered(scenario: &mut Scenario) {
    let Ok(cluster) = scenario.play(|_, _| ()) else {
        return;
    };
    for envelope in cluster.held() {
        let message = Selector::Nth(Nth::of(envelope));
        let mentions_it = |command: &Command| match command {
            Command::Duplicate { message: named } => *named == message,
            Command::Release { message: named } => *named == Some(message),
            _ => false,
        };
        // Skip a message if the script duplicates or releases one with the same selector, because dropping it could
        // remove the copy that the trace receives.
        if !scenario
            .script
            .iter()
            .any(|(_, command)| mentions_it(command))
        {
            let after = Millis(envelope.sent.0 + 1);
            scenario.script.push((after, Command::Drop { message }));
        }
    }
    scenario.script.sort_by_cached_key(|(at, _)| at.0);
}

/// Turns a model's trace to a violation into a scenario with a title and notes.
///
/// # Errors
/// Fails if the trace is not a trace of the model.
pub fn counterexample(
    model: &Model,
    trace: &[Action],
    invariant: Invariant,
    names: &ModelNames,
) -> Result<Scenario, ReplayError> {
    let Replay { setup, script, end } = replay(model, trace, invariant, names)?;
    let steps = trace.len();
    let mut scenario = Scenario::new(setup, script);
    drop_undelivered(&mut scenario);
    scenario.id = format!("{}-in-{steps}-steps", invariant.name());
    scenario.title = format!(
        "Shortest counterexample to {}: {steps} steps",
        invariant.name()
    );
    let Model {
        acceptors,
        values,
        ballots,
        ..
    } = model;
    scenario.summary = match model.protocol.has_ballots() {
        true => format!(
            "Checked with {acceptors} acceptors, {values} values and {ballots} ballots. Each ballot has its \
             own proposer."
        ),
        false => format!(
            "Checked with {ballots} proposals. Choosing a value takes {} of {acceptors} votes.",
            model.phase2
        ),
    };
    scenario.notes = evidence::notes(&scenario, invariant, steps);
    scenario.expect.violation = Expected::Just(invariant);
    scenario.until = end;
    Ok(scenario)
}
