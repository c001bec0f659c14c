//! The reducer for trace validation: tracks the import of a trace, and shows its replay. A *trace* is a file of events
//! from the user's own Paxos implementation.

use crate::scenario::{Scenario, TRACE};
use crate::view::wrong_line::wrong_line;

use crate::state::{Dialog, Page, TimeAction, TraceAction, TraceState, Validation};

impl Page {
    pub(in crate::state) fn reduce_trace(&mut self, action: TraceAction) {
        match action {
            TraceAction::Begin(name) => {
                (self.dialog, self.imports.trace_error) = (None, None);
                self.imports.trace = Some(TraceState::Reading(name));
            }
            TraceAction::Validated(validation) => {
                // Without a replay, open an empty sandbox: an earlier trace must not stay beside this verdict, and only
                // the sandbox has room for a verdict.
                if validation.scenario.is_none()
                    && (self.scenario().id == TRACE || !self.is_sandbox())
                {
                    self.open_sandbox(true);
                }
                let run = validation.scenario.as_deref().map(|scenario| {
                    self.show_trace(scenario.clone());
                    self.run().id()
                });
                // Announce the verdict, unless the replay has a caption on the offending line, which screen readers
                // already read.
                if !self.shows_notes() || run.is_none() {
                    self.feedback.live_region =
                        format!("{}: {}.", validation.name, validation.says).into();
                }
                self.imports.trace = Some(TraceState::Validated(validation, run));
            }
            TraceAction::Failed(why) => {
                self.imports.trace = None;
                (self.dialog, self.imports.trace_error) = (Some(Dialog::Trace), Some(why.into()));
            }
            TraceAction::Close => self.imports.trace = None,
        }
    }

    /// Simulates a trace's scenario to its end, and then seeks to the event that violates Paxos, if there is one.
    fn show_trace(&mut self, scenario: Scenario) {
        let until = scenario.until;
        self.challenge = None;
        self.stage.selected = None;
        self.begin_keeping_if(scenario, None, true);
        self.reduce_time(TimeAction::RunTo(until));
        let wrong = self
            .run()
            .built_in()
            .and_then(wrong_line)
            .map(|wrong| wrong.mark.event);
        if let Some(event) = wrong {
            self.reduce_time(TimeAction::SeekEvent(event));
        }
    }

    /// Returns the validation result, if the shown run replays its trace or the trace has no replay.
    pub fn validation(&self) -> Option<&Validation> {
        match &self.imports.trace {
            Some(TraceState::Validated(validation, run)) => {
                let shown = self.run().id();
                run.is_none_or(|run| run == shown).then_some(validation)
            }
            _ => None,
        }
    }
}
