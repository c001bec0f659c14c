//! Forecasts the result of a one-click experiment, such as crashing the leader, so that playback reaches the result
//! within ten seconds.

use crate::base::t;
use crate::history::{Position, Run, RunId};
use crate::simulation::Millis;

/// The real time in which an experiment reaches its result at speed 1, in milliseconds.
const DURATION: f64 = 8_500.0;
/// The forecast gives up after this many steps.
const MAX_STEPS: usize = 5_000;
/// The forecast gives up after this many election timeouts.
const MAX_TIMEOUTS: u64 = 20;

/// A function that describes the result, if the run's latest step has reached it.
type Describe = dyn Fn(&Run) -> Option<String>;

/// The expected course of an experiment whose commands have been applied.
pub(super) struct Plan {
    /// The caption that says what was done and what to watch for. It is shown until the result, so it must stay true
    /// that long.
    pub(super) intro: String,
    pub(super) result: Box<Describe>,
    /// The clause to show if the result never comes. It completes “After 500 ms, …”.
    pub(super) otherwise: &'static str,
}

/// An experiment with its forecast, which holds until the run gets another command.
pub(super) struct ExperimentForecast {
    run: RunId,
    /// The number of the user's commands, including the experiment's.
    commands: usize,
    intro: String,
    result: String,
    start: Position,
    /// The moment of the result, or the one at which the forecast gave up.
    end: Position,
}

impl ExperimentForecast {
    /// Forecasts an experiment by simulating a copy of the run up to the plan's result.
    pub(super) fn new(run: &Run, plan: Plan) -> Self {
        let (mut ahead, start) = (run.clone(), run.cursor());
        let Millis(timeout) = run.scenario().setup.retry.timeout;
        let patience = timeout.saturating_mul(MAX_TIMEOUTS);
        let (limit, mut result) = (start.time.after(Millis(patience)), None);
        for _ in 0..MAX_STEPS {
            if result.is_some() || ahead.cursor().time >= limit || !ahead.step() {
                break;
            }
            result = (plan.result)(&ahead);
        }
        let end = ahead.cursor();
        let (time, clause) = (end.time.since(start.time), plan.otherwise);
        Self {
            run: run.id(),
            commands: run.commands_done(),
            intro: plan.intro,
            result: result.unwrap_or_else(|| t!("After {time} ms, {clause}.")),
            start,
            end,
        }
    }

    /// Returns whether the forecast applies: this is the same run, with no command added or undone, and it is at or
    /// after the experiment's start.
    fn applies_to(&self, run: &Run) -> bool {
        (self.run, self.commands) == (run.id(), run.commands_done())
            && self.start.steps <= run.cursor().steps
    }

    /// Returns the introduction before the result is reached, and the result afterward. Returns `None` if the forecast
    /// no longer applies.
    pub(super) fn text(&self, run: &Run) -> Option<&str> {
        let is_over = run.cursor().steps >= self.end.steps;
        self.applies_to(run)
            .then_some(if is_over { &self.result } else { &self.intro })
    }

    /// Returns the pace that reaches the result in `DURATION`, in virtual milliseconds per real millisecond. Returns
    /// `None` once it is reached.
    pub(super) fn pace(&self, run: &Run) -> Option<f64> {
        let pace = self.end.time.since(self.start.time).0 as f64 / DURATION;
        (self.applies_to(run) && run.cursor().steps < self.end.steps).then_some(pace)
    }
}
